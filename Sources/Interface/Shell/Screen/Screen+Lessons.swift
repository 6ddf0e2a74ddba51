import EngineAPI
import Rendering
import Workbench

/// The panes and animations that a lesson directs through its ``Narration``.
extension Screen {
  /// A longer animation is played faster.
  private static let animationMillisecondsMax = 20_000.0

  /// Whether there is room to read a lesson beside or below its panes.
  public var fitsLesson: Bool {
    size.columns >= 120 && size.rows >= 24 || size.columns >= 80 && size.rows >= 40
  }

  /// The width of a lesson's text while there are panes.
  package var lessonColumns: Int { usualTextArea(.lesson).columns }

  /// A comparison prints its sides next to each other, so it needs the whole window, too.
  var showsOnlyText: Bool {
    if playedScript?.hidesPanes == true {
      return console.watch.views.isEmpty && split == nil
    }
    guard let named = narration?.panes, console.watch.views.isEmpty, transcript.sessions == nil
    else { return false }
    return named.names.isEmpty || split != nil
  }

  /// Replaces the panes, including those that the learner has added.
  package func showPanes(_ names: [String], families: [String]) {
    narration?.panes = Narration.Panes(names: names, families: families)
    focus.lastPane = 0
    if isOpen { console.stopWatching() }
    console.player.unloadPlayback()
    console.player.isDriven = true
    fitPresentation()
  }

  /// Makes the whole of a view visible, if it has a pane.
  /// - Returns: false if the view must be printed.
  package func reveal(_ name: String) -> Bool {
    guard let earlier = narration?.panes?.revealed,
      let view = try? Watch.View(named: name, families: [], in: console.workbench)
    else { return false }
    let playback = console.player.playback
    console.player.playback = nil
    defer { console.player.playback = playback }
    refresh()
    guard let index = slots.firstIndex(where: { $0.view?.name == view.name }) else { return false }
    narration?.panes?.revealed.append(index)
    let boxes = layOut().boxes
    guard (earlier + [index]).contains(where: { $0 < boxes.count && boxes[$0] == nil }) else {
      return true
    }
    narration?.panes?.revealed = earlier
    return false
  }

  /// Plays the frames that the last statement printed, or else those of a pane or of the cluster.
  /// - Returns: false if there is nothing to play.
  package func playLastStatement() -> Bool {
    let (player, workbench) = (console.player, console.workbench)
    let shown = views.lazy.compactMap {
      try? workbench.views.viewModel(of: $0.topic, arguments: $0.arguments, family: $0.familyIndex)
        .playback
    }
    let playback =
      player.playback?.playback ?? shown.first
      ?? Playback("cluster", frames: (try? workbench.events.framesOfLastStep()) ?? [])
    guard playback.frames.count > 1 else { return false }
    show(playback)
    let milliseconds = playback.frames.reduce(0) {
      $0 + $1.readingMilliseconds + $1.motion.count * Player.tickMilliseconds
    }
    player.frameSpeed = min(
      3, max(1, (Double(milliseconds) / Self.animationMillisecondsMax).rounded()))
    player.closesAtEnd = true
    player.isPlaying = true
    player.show(frame: 0, isAnimated: true)
    fitPresentation()
    return true
  }

  package func closePlayback() {
    console.player.unloadPlayback()
    fitPresentation()
  }

  /// Whether an entry goes into the transcript. One that only moves a narration on does not.
  package func echoes(_ text: String) -> Bool {
    narration == nil || !text.trimmed.isEmpty && !controlsPlayback(text)
  }

  /// Whether a text only moves through the current playback.
  package func controlsPlayback(_ text: String) -> Bool {
    console.player.playback != nil && text.hasPrefix("\\") && !text.contains("\n")
      && console.action(ofCommand: text)?.controlsPlayback == true
  }
}
