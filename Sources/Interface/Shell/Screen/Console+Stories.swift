import Demos
import EngineAPI
import Rendering
import Workbench

/// Tours and demos, which open the panes by themselves.
extension Console {
  /// Runs a tour's setup, and shows its first line.
  func play(_ tour: Tour, on screen: Screen) throws(EngineError) {
    let family: Int = try workbench.familyIndex(named: tour.family)
    guard workbench.isInMemory, workbench.chosenServer(of: family) == nil else {
      throw .usage(
        "a tour changes data, so it does not run in a data folder or on a real server",
        hint: "Start `loupe` with no arguments.")
    }
    if comparison != nil { _ = runText("\\compare off") }
    player.pause()
    switchTo(family: family, session: Workbench.mainSession)
    _ = runText("\\panes")
    for line in tour.setup {
      screen.begin(line, shownAs: [prompt + line])
      _ = runText(line)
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
