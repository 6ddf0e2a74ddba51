import EngineAPI
import EngineHost
import Rendering
import Shell
import Workbench

/// A run of a plain script for `loupe test`: on empty databases in memory, with a fixed seed and a
/// virtual clock.
///
/// The transcript has each statement after its prompt, and its output. It has no comments, paths or
/// line numbers, so that neither editing a comment nor moving the script changes it.
struct ScriptRun {
  /// Tables are never cut, so this limits only other long lines.
  private static let width = 2000

  let status: ExitStatus
  let transcript: [String]
  /// The errors of lines that are not marked with `!`, each after its file and line.
  let errors: [String]

  /// - Throws: if the script cannot be opened.
  init(
    _ path: String, _ options: LessonRunner.Options, with configuration: SandboxConfiguration,
    files: any FileStore
  ) throws(EngineError) {
    let output = TextBuffer()
    let console = try Self.makeConsole(options, configuration, files: files, output: output)
    console.hooks.echo = { [unowned console] text, label in
      let shown = console.workbench.passwords.hiding(text.trimmed)
      let prompt = label.map { $0 + "> " } ?? console.prompt
      let lines = LessonParser.lines(of: shown).map(\.trimmedRight)
      for (index, line) in lines.enumerated() {
        let escaped = TerminalText.escaped(line, keepsColors: false)
        output.write((index == 0 ? prompt : "...> ") + escaped + "\n")
      }
    }
    let reported = TextBuffer()
    console.printer.takeLocation = { [unowned console] error, location in
      guard !console.script.expectsFailure else { return }
      reported.write((location.map { "\($0.file):\($0.line)" } ?? path) + ": ")
      console.printer.errorRenderer.render(error, in: "", to: reported)
    }
    var status = try console.play(path)
    if status == .ok { status = console.awaitAll() }
    if status == .ok { status = console.expectNoOpenRace() }
    console.endRecording()
    if !console.endRedirection() || console.sittingLog.hasLostRecording {
      status.record(.cannotOpen)
    }
    do throws(EngineError) { try console.workbench.close() } catch {
      status.record(console.report(error, in: "", at: nil))
    }
    self.status = status
    (transcript, errors) = (Self.lines(of: output.text), Self.lines(of: reported.text))
  }

  /// Splits a text, without what editors and Git change: a byte order mark, carriage returns,
  /// whitespace at the end of a line, and blank lines at the end.
  static func lines(of text: String) -> [String] {
    var lines = LessonParser.lines(of: text).map(\.trimmedRight)
    while lines.last == "" { lines.removeLast() }
    return lines
  }

  private static func makeConsole(
    _ options: LessonRunner.Options, _ configuration: SandboxConfiguration, files: any FileStore,
    output: TextBuffer
  ) throws(EngineError) -> Console {
    let workbench = Workbench(
      families: configuration.families, disks: .memory,
      clock: WorkbenchClock(virtual: VirtualClock()), budget: configuration.budget,
      options: Workbench.Options(seed: options.seed ?? 0, callDepthMax: configuration.callDepthMax))
    if let name = options.family {
      workbench.current.switchTo(family: try workbench.families.requireIndex(named: name))
    }
    var presentation = Presentation(format: .aligned, isTerminal: true, width: width)
    presentation.isPaged = true
    let console = Console(
      workbench: workbench, presentation: presentation, output: output, errors: output, files: files
    )
    console.script.picksFamilyByExtension = options.family == nil
    console.script.keepsSeed = options.seed != nil
    for (name, value) in options.variables { console.script.variables[name] = value }
    console.printer.hints.familyHints = FamilyHints()
    console.hooks.glossary = configuration.glossary
    var drafting = configuration
    drafting.files = files
    console.hooks.finalizeDraft = { [drafting] (path) throws(EngineError) in
      try LessonRunner(with: drafting, output: output, errors: output).finalizeDraft(path)
    }
    console.sittingLog.keepLines()
    return console
  }
}
