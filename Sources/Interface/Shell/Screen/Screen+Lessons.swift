import EngineAPI
import Rendering
import Workbench

/// The panes and animations that a lesson directs.
extension Screen {
  struct LessonPanes {
    /// Each view with its arguments. They are resolved at every refresh, because a view such as
    /// `cluster` exists only after some of the step's statements.
    var names: [String]
    var families: [String]
    /// The panes that the last statements referred to instead of printing a view.
    var revealed: [Int] = []
    /// A revealed pane that needs the room of the other one.
    var enlarged: Int?
  }

  /// A longer animation is played faster.
  private static let animationMillisecondsMax = 20_000.0

  /// Whether there is room to read a lesson beside or below its panes.
  public var fitsLesson: Bool {
    size.columns >= 120 && size.rows >= 24 || size.columns >= 80 && size.rows >= 40
  }

  /// The width of a lesson's text while there are panes.
  package var lessonColumns: Int { layout(.lesson, need: nil).textArea.columns }

  /// A comparison prints its sides next to each other, so it needs the whole window, too.
  var showsOnlyText: Bool {
    if playing.script?.hidesPanes == true {
      return console.watch.views.isEmpty && console.comparison == nil
    }
    guard let lessonPanes, console.watch.views.isEmpty, sessions == nil else { return false }
    return lessonPanes.names.isEmpty || console.comparison != nil
  }

  /// Panes above the text shrink for a question or an exercise that must be seen whole.
  var lessonNeed: ScreenLayout.Need {
    let columns = lessonColumns
    let rows =
      scrollback.entryRowCount(columns: columns) + transcript.promptRowCount
      + Canvas.rowCount(ofColored: lessonLines ?? [], columns: columns)
    return ScreenLayout.Need(columns: columns, rows: rows)
  }

  /// Replaces the panes, including those that the learner has added.
  package func showPanes(_ names: [String], families: [String]) {
    (lessonPanes, focus.lastPane) = (LessonPanes(names: names, families: families), 0)
    if isOpen { console.stopWatching() }
    console.player.unloadPlayback()
    console.player.isDriven = true
    fitPresentation()
  }

  func views(of panes: LessonPanes) -> [Watch.View] {
    panes.names.map { name in
      (try? console.view(named: name, families: panes.families))
        ?? Watch.View(
          familyIndex: console.workbench.current.familyIndex, topic: name, arguments: [])
    }
  }

  /// Makes the whole of a view visible, if it has a pane.
  /// - Returns: false if the view must be printed.
  package func reveal(_ name: String) -> Bool {
    guard let earlier = lessonPanes?.revealed,
      let view = try? console.view(named: name, families: [])
    else { return false }
    let playback = console.player.playback
    console.player.playback = nil
    defer { console.player.playback = playback }
    refresh()
    guard let index = slots.firstIndex(where: { $0.view?.name == view.name }) else { return false }
    func fits() -> Bool {
      guard let box = layOut().boxes.dropFirst(index).first ?? nil else { return false }
      let (pane, usesASCII) = (slots[index].pane, console.printer.presentation.usesASCII)
      return pane.layOut(in: box, usesASCII: usesASCII) <= box.rows
    }
    if !fits(), earlier.isEmpty {
      lessonPanes?.enlarged = index
      if !fits() { lessonPanes?.enlarged = nil }
    }
    guard fits() else { return false }
    lessonPanes?.revealed.append(index)
    return true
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
    player.load(playback)
    let milliseconds = playback.frames.reduce(0) {
      $0 + $1.readingMilliseconds + $1.motion.count * Player.tickMilliseconds
    }
    player.frameSpeed = min(
      3, max(1, (Double(milliseconds) / Self.animationMillisecondsMax).rounded()))
    (player.closesAtEnd, player.isPlaying) = (true, true)
    player.show(frame: 0, isAnimated: true)
    fitPresentation()
    return true
  }

  package func closePlayback() {
    console.player.unloadPlayback()
    fitPresentation()
  }

  /// Whether a text only moves through the current playback.
  package func controlsPlayback(_ text: String) -> Bool {
    let name = String(text.dropFirst().prefix(while: \.isLetter))
    return console.player.playback != nil && text.hasPrefix("\\") && !text.contains("\n")
      && (Self.timeCommands.contains(name) || name == "speed")
  }
}

extension Console {
  /// The screen that shows this console when it is open; nil without a terminal.
  package var attachedScreen: Screen? { screen }

  /// The view that a lesson names, from the current family or else from one of `families`.
  func view(named text: String, families: [String]) throws(EngineError) -> Watch.View {
    let words = text.split(separator: " ").map(String.init)
    let name = words.first ?? ""
    let known = ([name] + families.map { "\($0).\(name)" }).first {
      (try? workbench.views.findTopic($0)) != nil
    }
    let found = try workbench.views.findTopic(known ?? name)
    return Watch.View(
      familyIndex: found.familyIndex, topic: found.topic.name,
      arguments: try workbench.views.arguments(Array(words.dropFirst()), of: found))
  }

  /// Why a lesson's pane cannot be drawn now; nil if it can.
  package func problem(withPane text: String, families: [String]) -> String? {
    do throws(EngineError) {
      let view = try view(named: text, families: families)
      _ = try workbench.views.viewModel(
        of: view.topic, arguments: view.arguments, family: view.familyIndex)
      return nil
    } catch { return error.message }
  }
}
