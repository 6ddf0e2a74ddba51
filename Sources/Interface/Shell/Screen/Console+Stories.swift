import Demos
import EngineAPI
import Rendering
import Samples
import Workbench

/// Tours and demos, which open the panes by themselves.
extension Console {
  /// Runs a tour's setup, and shows its first line.
  func play(_ tour: Tour, on screen: Screen) throws(EngineError) {
    let family: Int = try workbench.families.requireIndex(named: tour.family)
    guard workbench.store.isInMemory, workbench.servers.chosen(of: family) == nil else {
      throw .usage(
        "a tour changes data, so it does not run in a data folder or on a real server",
        hint: "Start `loupe` with no arguments.")
    }
    if comparison != nil { _ = runText("\\compare off") }
    player.pause()
    switchTo(family: family, session: Workbench.mainSession)
    _ = runText("\\panes")
    for line in tour.setup where !Sample.isLoaded(by: line, in: workbench) {
      screen.begin(line, shownAs: [prompt + line])
      // The script would otherwise change the user's own tables of the same names.
      guard runText(line) == .ok else {
        throw .usage(
          "the tour did not start, because its setup failed",
          hint: "Play it in a new `loupe`, or delete this family's data with \\reset.")
      }
    }
    try screen.play(MemoryInput(tour.script), named: tour.name)
  }

  /// Plays a demo's story if the user is at a terminal without panes.
  /// - Returns: false if the caller should show the outcome as usual.
  func playStory(of demo: Outcome) throws(EngineError) -> Bool {
    guard let screen, !screen.isOpen, !screen.isPicture, screen.lessonLines == nil,
      printer.presentation.hasPrompt, printer.redirection == nil, recorder?.form != .lesson,
      [.aligned, .box, .vertical].contains(printer.presentation.format)
    else { return false }
    offerScreen()
    try render(demo, to: printer.target)
    guard player.playback != nil else { return true }
    printer.output.write("The last step has the results. \\panes off closes the panes.\n")
    try player.start(hasPrompt: true)
    return true
  }
}
