import Experiments
import EngineAPI
import Simulation

/// The operations of one side. Those that were undone are kept, because they can be redone.
struct SideHistory {
  private static let branchCountMax = 64

  private var all: [RecordedOperation] = []
  /// Earlier values of `all` that ended in undone operations. A read after going back starts a new
  /// branch, and `\forward` returns to the old one.
  private var branches: [(operations: [RecordedOperation], newestUndoStep: UInt64)] = []
  /// The sessions that commands have closed, by the time of the operation.
  private var closings: [Int: ComparedCommand.Closing] = [:]
  private var appliedCount = 0
  /// The highest step number that the side's undo history has had.
  private var newestUndoStep: UInt64 = 0
  /// The newest logical timestamp.
  private(set) var time = 0
  private var clusterMilliseconds: Int64 = 0
  /// A counter that changes whenever ``operations`` does.
  private(set) var revision = 0

  /// The number of the last step that is in effect.
  var stepCount: Int { all[..<appliedCount].last { $0.step > 0 }?.step ?? 0 }

  /// The cluster time that the newest operation took.
  var lastLatency: Tick? { all[..<appliedCount].last?.completion?.latencyNanoseconds }

  /// The operations that are in effect.
  var operations: [RecordedOperation] {
    guard appliedCount < all.count else { return all }
    let stepCount = stepCount
    return all[..<appliedCount].map { operation in
      var operation = operation
      if operation.completion?.step ?? 0 > stepCount { operation.completion = nil }
      return operation
    }
  }

  mutating func noteNewest(_ undoStep: UInt64) { newestUndoStep = max(newestUndoStep, undoStep) }

  mutating func append(_ operation: RecordedOperation) {
    leaveBranch()
    time += 1
    all.append(operation)
    all[all.count - 1].time = time
    appliedCount = all.count
    revision += 1
    noteNewest(operation.undoStep)
  }

  /// Notes that the newest operation has closed sessions.
  mutating func noteClosing(_ closing: ComparedCommand.Closing) {
    if let time = all.last?.time { closings[time] = closing }
  }

  /// - Parameter session: nil for the newest operation.
  mutating func complete(
    _ completion: RecordedOperation.Completion, in session: String?, clusterMilliseconds now: Int64
  ) {
    let index = all[..<appliedCount].lastIndex {
      $0.completion == nil && (session == nil || $0.session == session)
    }
    guard let index else { return }
    time += 1
    revision += 1
    all[index].completion = completion
    all[index].completion?.time = time
    guard all[index].kind == .statement, !all[index].wasDisrupted else { return }
    all[index].completion?.clusterMilliseconds = max(0, now - clusterMilliseconds)
    clusterMilliseconds = now
  }

  /// - Parameter undoStep: the newest step of the side's undo history now.
  /// - Returns: whether operations were undone.
  mutating func follow(_ undoStep: UInt64) -> Bool {
    guard undoStep <= newestUndoStep else {
      // Cluster time has advanced.
      leaveBranch()
      newestUndoStep = undoStep
      return false
    }
    func lastStep(of operations: [RecordedOperation]) -> UInt64 {
      operations.last { $0.undoStep <= undoStep }?.undoStep ?? 0
    }
    let branch = branches.filter { undoStep <= $0.newestUndoStep }.map(\.operations)
      .max { lastStep(of: $0) < lastStep(of: $1) }
    var hasLeft = false
    if let branch, lastStep(of: branch) > lastStep(of: all) {
      all = branch
      hasLeft = true
    }
    let count = all.firstIndex { $0.undoStep > undoStep } ?? all.count
    guard hasLeft || count != appliedCount else { return false }
    let wasUndone = hasLeft || count < appliedCount
    appliedCount = count
    revision += 1
    clusterMilliseconds = 0
    return wasUndone
  }

  private mutating func leaveBranch() {
    guard appliedCount < all.count else { return }
    branches = (branches + [(all, newestUndoStep)]).suffix(Self.branchCountMax)
    all = operations
  }

  /// Whether a session has run a statement since it last connected.
  func hasUsed(_ session: String, of family: Int) -> Bool {
    for operation in all[..<appliedCount].reversed() where operation.family == family {
      if operation.kind == .statement, operation.step > 0, operation.session == session {
        return true
      }
      switch closings[operation.time] {
      case .all?: return false
      case .session(let name)? where name ?? operation.session == session: return false
      default: continue
      }
    }
    return false
  }
}
