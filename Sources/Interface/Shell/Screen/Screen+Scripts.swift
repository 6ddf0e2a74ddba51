import Demos
import EngineAPI
import Rendering
import Samples
import Workbench

/// Scripts, tours and demos, which open the screen by themselves.
extension Screen {
  /// Shows the first line of a script, in place of any other script.
  /// - Parameters:
  ///   - path: the title; its extension selects the family, as for `\run`.
  ///   - subjects: for each caption, the views that get room first.
  public func play(_ source: any InputSource, named path: String, subjects: [[String]] = [])
    throws(EngineError)
  {
    let script = ScriptMode(
      try ScriptPlayer(source, named: path, in: console), hidesPanes: !showsPanes,
      subjects: subjects)
    console.player.unloadPlayback()
    open()
    remove(playedScript)
    leavePane()
    push(script)
  }

  /// `\play FILE`. A name that is not a file may be a tour.
  func play(named path: String) throws(EngineError) {
    guard !console.workbench.families.isEmpty else { throw .noFamilies() }
    if let tour = Tour.all.first(where: { $0.name == path }), (try? console.files.open(path)) == nil
    {
      return try tour.play(on: self)
    }
    try play(try ScriptFile(path, at: console).open(), named: path)
  }

  /// Runs an entry of the prompt, and keeps a played script's position up to date.
  public func perform(_ work: () -> Void) {
    if let playedScript { playedScript.perform(work, on: self) } else { work() }
  }

  /// Plays a demo's story if the user is at a terminal without panes.
  /// - Returns: false if the caller should show the outcome as usual.
  func playStory(of demo: Outcome) throws(EngineError) -> Bool {
    let printer = console.printer
    guard !isOpen, canBeTakenOver, printer.redirection == nil, console.recorder?.form != .lesson,
      [.aligned, .box, .vertical].contains(printer.presentation.format)
    else { return false }
    offer()
    try console.render(demo, to: printer.target)
    guard console.player.playback != nil else { return true }
    printer.output.write("The last step has the results. \\panes off closes the panes.\n")
    try console.player.start(hasPrompt: true)
    return true
  }

  /// Whether a user is at the keys, and no mode narrates.
  var canBeTakenOver: Bool {
    console.printer.presentation.hasPrompt && !isPicture && narration == nil
  }

  /// The room for the statement that is being typed.
  public var promptArea: Area {
    let area = playedScript == nil ? textArea : Area(rows: 0, columns: size.inner.columns)
    // The transcript grows with the statement.
    return Area(rows: max(area.rows, size.rows / 2), columns: area.columns)
  }

  var cardRowCount: Int {
    playedScript?.card.rowCount(in: size, promptRowCount: transcript.promptRowCount) ?? 0
  }
}

extension Tour {
  /// Runs the setup, and shows the first line.
  func play(on screen: Screen) throws(EngineError) {
    let (console, workbench) = (screen.console, screen.console.workbench)
    let index: Int = try workbench.families.requireIndex(named: family)
    guard workbench.store.isInMemory, workbench.servers.chosen(of: index) == nil else {
      throw .usage(
        "a tour changes data, so it does not run in a data folder or on a real server",
        hint: "Start `loupe` with no arguments.")
    }
    screen.leaveSplit()
    console.player.pause()
    console.switchTo(family: index, session: Workbench.mainSession)
    _ = console.runText("\\panes")
    for line in setup where !Sample.isLoaded(by: line, in: workbench) {
      screen.begin(line, shownAs: [console.prompt + line])
      // The script would otherwise change the user's own tables of the same names.
      guard console.runText(line) == .ok else {
        throw .usage(
          "the tour did not start, because its setup failed",
          hint: "Play it in a new `loupe`, or delete this family's data with \\reset.")
      }
    }
    // The first caption is not about the setup's last answer.
    console.printer.output.flush()
    screen.scrollback.beginEntry()
    try screen.play(MemoryInput(script), named: name, subjects: steps.map(\.subjects))
  }
}
