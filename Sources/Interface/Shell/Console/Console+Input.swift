import EngineAPI
import EngineHost
import Rendering
import Workbench

/// The ways in which input other than a statement reaches a console.
extension Console {
  /// Whether there is a backslash command with this name or alias.
  package static func hasCommand(named name: String) -> Bool { MetaCommand.named(name) != nil }

  /// Whether a line is the command that loads a data file.
  package static func importsFile(_ line: String) -> Bool {
    if case .importedFile? = MetaCommand.named(by: line)?.argument { true } else { false }
  }

  /// What a typed command would do; nil if the line is none, or does not parse. Nothing runs.
  package func effect(ofCommand line: String) -> Effect? { action(ofCommand: line)?.effect }

  func action(ofCommand line: String) -> Action? {
    guard var arguments = try? CommandArguments(parsing: line, in: workbench, files: files),
      (try? arguments.substituteVariables(of: line, at: self)) != nil
    else { return nil }
    return (try? ParsedCommand(arguments))?.action
  }

  /// Runs a script file; `-` means standard input.
  /// - Throws: only if the file cannot be opened. Statement failures are reported in the status.
  public func play(_ path: String) throws(EngineError) -> ExitStatus {
    let file = ScriptFile(path, at: self)
    return file.play(try file.open())
  }

  /// Runs text as if it had been typed, such as one prompt entry or a `-c` argument.
  /// - Parameter keepsGoing: whether to continue after a failed statement; nil uses the console's
  ///   setting.
  public func runText(_ text: String, keepsGoing: Bool? = nil) -> ExitStatus {
    sittingLog.appendPlayedTime()
    var runner = ScriptRunner(
      self, source: MemoryInput(text), name: nil, keepsGoing: keepsGoing)
    return runner.run()
  }

  /// Handles `quit` and Ctrl-D.
  /// - Returns: false if there is no mode to leave, so that the user means to end Loupe.
  public func leaveMode() -> Bool {
    guard let mode = modes.top else { return false }
    mode.leave(self)
    return true
  }

  /// Handles Ctrl-C at an empty prompt, which a mode takes, or else a running consumer.
  public func endTool() {
    if modes.offer({ $0.interrupt(at: self) }) == .passed { tools.endListener(at: self) }
  }

  /// Handles Ctrl-C at the prompt by canceling the current session's wait.
  public func cancelCurrentWait() {
    sittingLog.appendPlayedTime()
    if let runner = modes.runner { return _ = runner.interrupt(at: self) }
    guard let session = workbench.currentSessionIfOpen, session.isWaiting else { return }
    workbench.engines.cancelWait(of: session)
    sittingLog.noteCancel(in: session.label)
    show(workbench.takeEvents(), beside: nil)
  }

  /// Fails if the input has ended inside a race, which has then tested nothing.
  public func expectNoOpenRace() -> ExitStatus {
    dropUnfinishedBlock(of: "the input").map { report($0, in: "", at: nil) } ?? .ok
  }

  /// Leaves a mode that is still collecting statements when their source has ended.
  func dropUnfinishedBlock(of source: String) -> EngineError? {
    guard let mode = modes.router, mode.collectsStatements else { return nil }
    modes.remove(mode)
    return .usage("\(source) ends without the \(mode.endingCommand) of a \\\(mode.name)")
  }

  /// - Parameter line: any text between statements.
  func note(comment line: String) {
    guard !observers.isEmpty || sittingLog.wantsLines, !line.hasPrefix("#!") else { return }
    if line.hasPrefix("/*"), line.hasSuffix("*/") {
      let body = line.dropFirst(2).dropLast(2)
      guard !workbench.passwords.isIn(String(body)) else { return }
      for part in body.split(omittingEmptySubsequences: false, whereSeparator: \.isNewline) {
        note(commentText: part.drop(while: \.isWhitespace).drop { $0 == "*" }.trimmed)
      }
    } else if let mark = ["#", "--", "//"].first(where: line.hasPrefix) {
      note(commentText: line.drop { $0 == mark.first }.trimmed)
    }
  }

  private func note(commentText text: String) {
    // An empty comment or a ruler only separates paragraphs.
    guard !text.allSatisfy("-=*#/".contains) else { return sittingLog.endsParagraph = true }
    guard !workbench.passwords.isIn(text) else { return }
    if script.runDepth <= 1 { notify(.comment(text)) }
    var line = SittingLine(.comment, text)
    line.startsParagraph = exchange(&sittingLog.endsParagraph, with: false)
    sittingLog.append(line)
  }
}

extension Console {
  /// A separate console over a copy of the workbench, with the same settings. Changes there do not
  /// affect this one.
  public func copied(output: any TextOutput, errors: any TextOutput) throws(EngineError) -> Console
  {
    try copier()(output, errors)
  }

  typealias Copier = (_ output: any TextOutput, _ errors: any TextOutput) throws(EngineError) ->
    Console

  /// Captures the present state for later copies. No engine runs until a copy is made.
  func copier() throws(EngineError) -> Copier {
    var presentation = printer.presentation
    presentation.hasPrompt = false
    let (copyWorkbench, errorRenderer) = (try workbench.copier(), printer.errorRenderer)
    let (variables, operations) = (script.variables, script.operations)
    let (keepsGoing, picksFamily) = (script.keepsGoing, script.picksFamilyByExtension)
    let commands = sittingLog.commands
    return { [files, stopwatch, timeLimit, watch] (output, errors) throws(EngineError) in
      let copy = Console(
        workbench: try copyWorkbench(), presentation: presentation, output: output, errors: errors,
        files: files, stopwatch: stopwatch, timeLimit: timeLimit)
      copy.printer.errorRenderer = errorRenderer
      copy.script.variables = variables
      copy.script.operations = operations
      copy.script.keepsGoing = keepsGoing
      copy.script.picksFamilyByExtension = picksFamily
      copy.watch = watch
      copy.sittingLog.commands = commands
      return copy
    }
  }
}
