import EngineAPI
import Rendering
import Simulation
import Topologies
import Workbench

/// `--svg --animate`: records the screen after each line of a script, and while a cluster or a demo
/// moves. If the script opens panes, the animation starts there.
public final class ScriptAnimation {
  private static let motionCountMax = 96
  private static let motionMilliseconds = 100
  private static let lineMilliseconds = 1300
  private static let millisecondsMax = 600_000

  private let screen: Screen
  private var animation = Animation()
  private var camera: ClusterCamera?
  /// The frames since the current line began.
  private var motion: [Canvas] = []
  private var hasShownPanes = false
  private var shownPlayback: Playback?

  /// - Parameter screen: from ``Screen/forPicture(of:rows:columns:)``.
  public init(_ screen: Screen) {
    self.screen = screen
    let echo = screen.console.hooks.echo
    screen.console.hooks.echo = { [weak self] text, label in
      self?.endLine(milliseconds: Self.lineMilliseconds)
      echo?(text, label)
      self?.watchCluster()
    }
  }

  private var isFull: Bool { animation.milliseconds > Self.millisecondsMax }

  /// Writes the file.
  public func save(to path: String) throws(EngineError) {
    guard !isFull else {
      throw .usage(
        "the animation would run for more than 10 minutes",
        hint: "Shorten the script, or open its panes later.")
    }
    endLine(milliseconds: 4 * Self.lineMilliseconds)
    try screen.console.files.save(animation.svg, to: path)
  }

  private func endLine(milliseconds: Int) {
    defer {
      camera = nil
      motion = []
    }
    if screen.isOpen, !hasShownPanes {
      animation = Animation()
      hasShownPanes = true
      // Earlier results were laid out for the whole width.
      screen.console.printer.output.flush()
      screen.scrollback.take()
    }
    guard !isFull else { return }
    for canvas in motion.thinned(to: Self.motionCountMax) {
      animation.append(canvas, milliseconds: Self.motionMilliseconds)
    }
    playPlayback()
    animation.append(screen.picture(rows: screen.size.rows), milliseconds: milliseconds)
  }

  private func playPlayback() {
    let player = screen.console.player
    guard let (playback, start) = player.playback, playback != shownPlayback else { return }
    shownPlayback = playback
    for (index, frame) in playback.frames.enumerated().dropFirst(start) where !isFull {
      player.show(frame: index, isAnimated: false)
      for step in Array(frame.motion.indices).thinned(to: frame.motion.count / 2) {
        player.motionIndex = step
        animation.append(screen.picture(), milliseconds: Self.motionMilliseconds)
      }
      player.motionIndex = nil
      animation.append(screen.picture(), milliseconds: frame.readingMilliseconds)
    }
  }

  /// Only the cluster's pane can be updated in the middle of a statement.
  private func watchCluster() {
    let workbench = screen.console.workbench
    guard !isFull, let engine = workbench.engines.currentEngine as? ClusterEngine,
      let pane = screen.clusterPane
    else { return }
    camera = ClusterCamera(engine)
    camera?.develop = { [unowned self] shot in
      pane.update(shot.view.figure(), title: "", startsStep: false)
      screen.playing.clock.text = "t=\(Ticks.clockText(shot.view.time))  \("▶ playing", .good)"
      motion.append(screen.draw(nil))
      screen.frame.isHeld = true
    }
  }
}
