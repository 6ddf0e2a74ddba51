import EngineHost
import EngineAPI
import Simulation
import Workbench

/// Receives the lines of a sitting as they enter its log.
protocol SittingReader: AnyObject {
  /// The number of commands that were running when it began, such as a `\run`.
  var depth: Int { get }
  func write(_ line: SittingLine)
}

/// The one record of a sitting: its seed, what has run, and the time that has passed.
///
///     after a line has run ─► line ─┬─► memory ─► \record all; a side's ``SideHistory``
///                                   └─► readers: \record FILE, and `\compare … last`
///     after a command has run ─► its facts, by step ─► ``Timeline``
///
/// A copy of a workbench, such as a side of a comparison, has a log of its own. Going back removes
/// nothing: readers select by step. The undo journals only say which steps are in effect.
///
/// Invariants:
/// 1. Only the copy in memory is bounded.
/// 2. No password is logged.
/// 3. What runs inside a command, such as the file of `\run`, has no lines, because a script
///    should not repeat it.
public final class SittingLog {
  let workbench: Workbench

  /// Nil if they are not kept, or have outgrown their bound.
  private(set) var lines: [SittingLine]?
  private var sizeBytes = 0
  private var sizeBytesMax = 32 << 20
  /// By step: the innermost command that has taken it, if that was a fault or moved the clock.
  var commands: [UInt64: CommandFacts] = [:]
  /// Keeping lines slows a script down, so it keeps only its first ones.
  public var lineCountMax = Int.max
  /// The number of running commands.
  var depth = 0
  /// Each receives the lines up to its own depth.
  private(set) var readers: [any SittingReader] = [] {
    didSet { readerDepthMax = readers.map(\.depth).max() ?? -1 }
  }
  private var readerDepthMax = -1
  /// The reader of `\record FILE`.
  private(set) var recorder: Recorder?
  /// Whether a `\record` file is incomplete because a write failed.
  public internal(set) var hasLostRecording = false
  /// The lines that stand for the running command: the whole experiment that it ends or repeats.
  var replacement: [SittingLine]?
  /// The next lines that ``ColdStart`` offers.
  var offeredLines: ArraySlice<String> = []
  var lastError: EngineError?
  /// Whether a script has had a blank line or a ruler since its last comment.
  var endsParagraph = false
  /// Time that has played, and is not logged yet.
  private var played: SittingLine?

  init(_ workbench: Workbench) { self.workbench = workbench }

  var wantsLines: Bool { depth == 0 && lines != nil || depth <= readerDepthMax }

  func add(_ reader: any SittingReader) {
    assert(!readers.contains { $0 === reader }, "a reader would get each line twice")
    readers.append(reader)
  }

  func remove(_ reader: any SittingReader) { readers.removeAll { $0 === reader } }

  /// The last statement or command, unless it went to a real server or had a password.
  var lastLocalLine: String? {
    guard let line = lines?.last, [.statement, .command].contains(line.kind) else { return nil }
    if case .server = line.dependency { return nil }
    return line.text
  }

  /// The first line of the first comment, which is the title of a page.
  var firstComment: String? { lines?.first { $0.kind == .comment && $0.dependency == nil }?.text }

  /// Keeps the lines from here on, for `\record all`.
  public func keepLines() { lines = [startLine] }

  /// Keeps every line from here on, for a checker.
  func keepAllLines() {
    lines = [startLine]
    sizeBytesMax = .max
  }

  /// Notes the steps that a command has taken. Unlike its line, they are always kept.
  func note(_ action: Action, after step: UInt64) {
    guard action.effect == .fault || action.effect == .time(.clock) else { return }
    for own in step + 1..<max(step, workbench.steps.last) + 1 where commands[own] == nil {
      commands[own] = CommandFacts(action)
    }
  }

  /// The first line of a recording that begins now.
  var startLine: SittingLine {
    var line = SittingLine(
      .start, "\(workbench.options.seed) \(workbench.clock.nowMilliseconds)",
      at: workbench.clock.passedMilliseconds)
    if workbench.store.hasStoredData { line.dependency = .folder(workbench.store.folderPath ?? "") }
    return line
  }

  /// Called when the workbench has started over with the seed of a recording.
  func noteStart() { if depth == 0 { append(startLine) } }

  /// Logs that Ctrl-C has canceled the wait of a session.
  func noteCancel(in label: String) {
    appendPlayedTime()
    let text = Directive.cancel(session: label).text
    append(SittingLine(.directive, text, at: workbench.clock.passedMilliseconds))
  }

  /// - Parameter witnesses: the readers that were there when the line began; nil for all.
  func append(_ line: SittingLine, for witnesses: [any SittingReader]? = nil) {
    for reader in readers
    where depth <= reader.depth && witnesses?.contains(where: { $0 === reader }) != false {
      reader.write(line)
    }
    guard depth == 0, let count = lines?.count else { return }
    if lines?[count - 1].merge(line) == true { return }
    lines?.append(line)
    sizeBytes += MemoryLayout<SittingLine>.stride + line.text.utf8.count
    if sizeBytes > sizeBytesMax || count >= lineCountMax { lines = nil }
  }

  /// Collects ticks into entries of about a second. Later statements can depend on a failover
  /// during that time, and a later `\undo` reverts its step.
  /// - Parameter step: nil for the time of a comparison, which changes none of the user's data.
  func note(played duration: Tick, in session: String, step: UInt64?, continuesStep: Bool) {
    if !continuesStep { appendPlayedTime() }
    if played == nil {
      let time = step == nil ? nil : workbench.clock.passedMilliseconds
      played = SittingLine(.played, "", in: session, at: time)
      played?.continuesStep = continuesStep
      if let step { played?.steps = step..<step + 1 }
    }
    played?.duration += duration
    if played?.duration ?? 0 >= Ticks.second { appendPlayedTime() }
  }

  /// Logs the time that has been collected.
  func appendPlayedTime() { if let line = played.take() { append(line) } }

  // MARK: - Recordings

  func start(_ recorder: Recorder, at console: Console) {
    assert(self.recorder == nil, "the earlier recording was not closed")
    self.recorder = recorder
    add(recorder)
    console.printer.tee = recorder.tee
    guard recorder.form == .script else { return }
    workbench.hub.recordClient = { [unowned workbench] in recorder.record($1, of: $0, in: workbench)
    }
  }

  /// `\record off`.
  func stopRecorder(at console: Console) throws(EngineError) -> Outcome {
    guard recorder != nil else { throw .usage("nothing is being recorded") }
    return .message("recording ended" + (try closeRecorder(at: console).map { ": \($0)" } ?? ""))
  }

  /// - Returns: how a draft lesson has replayed.
  func closeRecorder(at console: Console) throws(EngineError) -> String? {
    guard let recorder else { return nil }
    appendPlayedTime()
    remove(recorder)
    self.recorder = nil
    console.printer.tee = nil
    workbench.hub.recordClient = nil
    try recorder.end(with: closingLines(at: console))
    return recorder.form == .lesson ? try console.hooks.finalizeDraft?(recorder.path) : nil
  }

  /// A script shows a verdict only at the end of a comparison, and must not end in a wait.
  private func closingLines(at console: Console) -> [SittingLine] {
    let waiting = workbench.engines.activeHosts.flatMap(\.hostedSessions).filter {
      $0.isWaiting && $0.listener == nil
    }
    return (console.modes.runner.map { [SittingLine(.command, $0.endingCommand)] } ?? [])
      + waiting.map { SittingLine(.directive, Directive.cancel(session: $0.label).text) }
  }

  /// The sitting so far, as a script or the step of a lesson.
  func script(as form: SittingScript.Form, at console: Console) throws(EngineError) -> (
    String, SittingScript
  ) {
    guard var lines else {
      throw .usage(
        "this session is too long to be kept in memory",
        hint: "\\record FILE writes a session of any length as it happens.")
    }
    if form == .script, workbench.hub.hasHadClients {
      lines.insert(SittingLine(.comment, "This lacks the requests of other programs."), at: 1)
    }
    var script = SittingScript(form)
    let text = (lines + closingLines(at: console)).map { script.add($0) }.joined() + script.end()
    return (text, script)
  }
}
