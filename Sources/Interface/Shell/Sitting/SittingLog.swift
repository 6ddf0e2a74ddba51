import EngineAPI
import EngineHost
import Simulation
import Topologies
import Workbench

/// The log of a sitting: its seed, what has run, and the time that has passed.
///
///     after a line has run ─► line ─┬─► memory ─► \record all
///                                   └─► listeners: \record FILE, and the open comparison
///
/// Invariants:
/// 1. Only the copy in memory is bounded.
/// 2. No password is logged.
/// 3. What runs inside a command, such as the file of `\run`, has no lines, because a script
///    should not repeat it.
public final class SittingLog {
  private static let sizeBytesMax = 32 << 20

  let workbench: Workbench

  /// Nil if they are not kept, or have outgrown their bound.
  private(set) var lines: [SittingLine]?
  private var sizeBytes = 0
  /// Keeping lines slows a script down, so it keeps only its first ones.
  public var lineCountMax = Int.max
  /// The number of running commands.
  var depth = 0
  /// Each receives the lines up to its own depth.
  var recorder: Recorder?
  var experiment: (depth: Int, lines: [SittingLine])?
  /// The `\gset` or `\gx` that sends the running statement.
  var sendingCommand: String?
  var lastError: EngineError?
  /// The number of steps that a script takes for a step of the sitting, if that is not 1.
  var stepWeights: [UInt64: Int] = [:]
  /// Time that has played, and is not logged yet.
  private var played: (line: SittingLine, step: UInt64?)?
  private var endsWithPlayedTime = false

  init(_ workbench: Workbench) { self.workbench = workbench }

  var wantsLines: Bool {
    depth == 0 && lines != nil || depth <= recorder?.depth ?? -1
      || depth <= experiment?.depth ?? -1
  }

  /// The last statement or command, unless it went to a real server or had a password.
  var lastLocalLine: String? {
    guard let line = lines?.last, [.statement, .command].contains(line.kind) else { return nil }
    if case .server = line.dependency { return nil }
    return line.text
  }

  /// Other sending commands are logged as a plain statement.
  func note(sendingCommand command: String, _ argument: String?) {
    guard command == "\\gset" || command == "\\gx" && argument == nil else { return }
    sendingCommand = "\(command) \(argument ?? "")".trimmed
  }

  /// Keeps the lines from here on, for `\record all`.
  public func keepLines() { lines = [startLine] }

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

  func append(_ line: SittingLine) {
    if line.kind != .typo { endsWithPlayedTime = line.kind == .played }
    if depth <= recorder?.depth ?? -1 { recorder?.write(line) }
    if depth <= experiment?.depth ?? -1 { experiment?.lines.append(line) }
    guard depth == 0, let count = lines?.count else { return }
    if lines?[count - 1].merge(line) == true { return }
    lines?.append(line)
    sizeBytes += MemoryLayout<SittingLine>.stride + line.text.utf8.count
    if sizeBytes > Self.sizeBytesMax || count >= lineCountMax { lines = nil }
  }

  /// Collects ticks into entries of about a second. Later statements can depend on a failover
  /// during that time, and a later `\undo` reverts its step.
  /// - Parameter step: nil for the time of a comparison, which changes none of the user's data.
  func note(played duration: Tick, in session: String, step: UInt64?, continuesStep: Bool) {
    if !continuesStep { appendPlayedTime() }
    if played == nil {
      let time = step == nil ? nil : workbench.clock.passedMilliseconds
      played = (SittingLine(.played, "", in: session, at: time), step)
      played?.line.continuesStep = continuesStep
    }
    played?.line.duration += duration
    if played?.line.duration ?? 0 >= Ticks.second { appendPlayedTime() }
  }

  /// Logs the time that has been collected.
  func appendPlayedTime() {
    guard let (line, step) = played.take() else { return }
    if let step, line.continuesStep, !endsWithPlayedTime { stepWeights[step, default: 1] += 1 }
    append(line)
  }
}
