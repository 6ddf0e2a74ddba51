import EngineAPI

/// The operations of one side. Those that were undone are kept until something new happens.
struct SideHistory {
  private var all: [RecordedOperation] = []
  private var appliedCount = 0
  /// The highest step number that the side's undo history has had.
  private var newestUndoStep: UInt64 = 0
  private var time = 0
  private var clusterMilliseconds: Int64 = 0
  /// Changes whenever ``operations`` does.
  private(set) var revision = 0

  /// The number of the last step that is in effect.
  var stepCount: Int { all[..<appliedCount].last { $0.step > 0 }?.step ?? 0 }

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
    all = operations
    time += 1
    all.append(operation)
    all[all.count - 1].time = time
    (appliedCount, revision) = (all.count, revision + 1)
    noteNewest(operation.undoStep)
  }

  /// - Parameter session: nil for the newest operation.
  mutating func complete(
    _ completion: RecordedOperation.Completion, in session: String?, clusterMilliseconds now: Int64
  ) {
    let index = all[..<appliedCount].lastIndex {
      $0.completion == nil && (session == nil || $0.session == session)
    }
    guard let index else { return }
    (time, revision) = (time + 1, revision + 1)
    all[index].completion = completion
    all[index].completion?.time = time
    guard all[index].kind == .statement, !all[index].isIndeterminate else { return }
    all[index].completion?.clusterMilliseconds = max(0, now - clusterMilliseconds)
    clusterMilliseconds = now
  }

  /// - Parameter undoStep: the newest step of the side's undo history now.
  /// - Returns: whether operations were undone.
  mutating func follow(_ undoStep: UInt64) -> Bool {
    guard undoStep <= newestUndoStep else {
      // Cluster time has advanced, so the undone operations cannot be redone.
      (all, newestUndoStep) = (operations, undoStep)
      return false
    }
    let count = all.firstIndex { $0.undoStep > undoStep } ?? all.count
    guard count != appliedCount else { return false }
    defer { (appliedCount, revision, clusterMilliseconds) = (count, revision + 1, 0) }
    return count < appliedCount
  }

  /// Whether a session has run a statement since it last connected.
  func hasUsed(_ session: String, of family: Int) -> Bool {
    for operation in all[..<appliedCount].reversed() where operation.family == family {
      if operation.kind == .statement, operation.step > 0, operation.session == session {
        return true
      }
      guard case .command(let line) = operation.kind else { continue }
      let words = MetaCall.words(of: line)
      if words.first == "\\restart" || words.first == "\\reset" { return false }
      if words.first == "\\close", words.dropFirst().first ?? operation.session == session {
        return false
      }
    }
    return false
  }
}
