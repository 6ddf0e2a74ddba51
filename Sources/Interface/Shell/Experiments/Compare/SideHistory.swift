import EngineAPI
import Experiments
import Simulation
import Workbench

/// The operations of one side: the lines of its log whose steps are in effect.
///
///     log:       SET a 1 ── ok ── DEL a ── 1 ── GET a ── "1"       after `\back`, and a read
///     selected:  SET a 1 ── ok ──────────────── GET a ── "1"       `\forward` selects DEL instead
///
/// Invariant: ``operations`` can be computed again from the log and the timeline.
struct SideHistory {
  private let log: SittingLog
  /// By the index of a line in the log.
  private var isSelected: [Bool] = []
  /// The newest step of the side's undo history when the lines were selected.
  private var undoStep: UInt64 = 0
  private var clusterMilliseconds: Int64 = 0
  private(set) var operations: [RecordedOperation] = []
  /// The commands among them, by the time of their operation.
  private(set) var commands: [Int: CommandFacts] = [:]
  /// The newest logical timestamp.
  private(set) var time = 0
  /// A counter that changes whenever ``operations`` does.
  private(set) var revision = 0

  init(_ log: SittingLog) {
    self.log = log
    log.keepAllLines()
  }

  /// The number of the last step that is in effect.
  var stepCount: Int { operations.last { $0.step > 0 }?.step ?? 0 }

  /// The cluster time that the newest operation took.
  var lastLatency: Tick? { operations.last?.completion?.latencyNanoseconds }

  /// The commands that do more than let time pass, or start or stop a load.
  var faults: [RecordedOperation] { operations.filter { commands[$0.time]?.disturbs == true } }

  mutating func begin(_ operation: RecordedOperation, as command: CommandFacts?) {
    var operation = operation
    time += 1
    operation.time = time
    var line = SittingLine(command == nil ? .statement : .command, operation.shownLine)
    line.command = command
    line.observation = .began(operation)
    write(line)
  }

  /// - Parameter session: nil for the newest operation.
  mutating func complete(
    _ completion: RecordedOperation.Completion, in session: String?, clusterMilliseconds now: Int64
  ) {
    let waiting = operations.last {
      $0.completion == nil && (session == nil || $0.session == session)
    }
    guard var operation = waiting else { return }
    var completion = completion
    time += 1
    completion.time = time
    operation.completion = completion
    if operation.kind == .statement, !operation.wasDisrupted {
      completion.clusterMilliseconds = max(0, now - clusterMilliseconds)
      clusterMilliseconds = now
    }
    var line = SittingLine(.result, "")
    line.observation = .ended(time: operation.time, completion)
    write(line)
  }

  /// Selects the lines again, if the side has moved through time.
  /// - Returns: whether operations were undone.
  mutating func followTimeline() -> Bool {
    guard case let newest = log.workbench.newestUndoStep, newest != undoStep else { return false }
    undoStep = newest
    let lines = log.lines?.prefix(isSelected.count) ?? []
    let applied = log.workbench.timeline.areApplied(lines.map(\.steps.lowerBound))
    let selection = zip(applied, isSelected).map { $0 ?? $1 }
    guard selection != isSelected else { return false }
    let wasUndone = zip(isSelected, selection).contains { $0 && !$1 }
    isSelected = selection
    operations = []
    commands = [:]
    clusterMilliseconds = 0
    for (line, isSelected) in zip(lines, selection) where isSelected { read(line) }
    revision += 1
    return wasUndone
  }

  private mutating func write(_ line: SittingLine) {
    var line = line
    undoStep = log.workbench.newestUndoStep
    line.steps = undoStep..<undoStep + 1
    // Lines without an observation, such as those of played time, are never read.
    isSelected += repeatElement(false, count: (log.lines?.count ?? 0) - isSelected.count) + [true]
    log.append(line)
    assert(isSelected.count == log.lines?.count, "the log keeps every line")
    read(line)
    revision += 1
  }

  private mutating func read(_ line: SittingLine) {
    switch line.observation {
    case .began(let operation):
      operations.append(operation)
      commands[operation.time] = line.command
    case .ended(let time, let completion):
      guard let index = operations.lastIndex(where: { $0.time == time }) else { return }
      operations[index].completion = completion
    case nil: break
    }
  }

  /// Whether a session has run a statement since it last connected.
  func hasUsed(_ session: String, of family: Int) -> Bool {
    for operation in operations.reversed() where operation.family == family {
      if operation.kind == .statement, operation.step > 0, operation.session == session {
        return true
      }
      switch commands[operation.time]?.closes {
      case .all?: return false
      case .session(let name)? where name ?? operation.session == session: return false
      default: continue
      }
    }
    return false
  }
}
