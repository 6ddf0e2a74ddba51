import EngineAPI

/// Streaming aggregation over input sorted by the group keys. A group is emitted as soon as the
/// next one begins.
///
/// Memory: the groups of one batch, plus one group's rows if an aggregate needs them all.
final class SortedAggregateRun {
  private let grouping: CompiledGrouping
  private let context: ExecutionContext
  /// The pending groups, of which the last may be incomplete, and that last group's key.
  private var pending: AggregateRun?
  private var lastKey: [UInt8] = []

  init(_ grouping: CompiledGrouping, _ context: ExecutionContext) {
    self.grouping = grouping
    self.context = context
  }

  func open(_ input: BatchStream) -> BatchStream {
    BatchStream { () throws(EngineError) in
      while let batch = try input.next() {
        try self.context.checkInterrupt()
        if let groups = try self.add(batch), groups.count > 0 { return groups }
      }
      guard let last = self.pending else { return nil }
      self.pending = nil
      return try last.finish()
    }
  }

  /// - Returns: the groups that are complete.
  private func add(_ batch: Batch) throws(EngineError) -> Batch? {
    guard batch.count > 0 else { return nil }
    let start = try lastBoundary(batch)
    let run = if let pending { pending } else { try newRun() }
    guard let start else {
      try run.add(batch)
      pending = run
      return nil
    }
    if start > 0 { try run.add(batch.slice(0..<start)) }
    let next = try newRun()
    try next.add(batch.slice(start..<batch.count))
    let isEmpty = pending == nil && start == 0
    pending = next
    return isEmpty ? nil : try run.finish()
  }

  /// The row at which the batch's last group starts; nil if it started in an earlier batch.
  private func lastBoundary(_ batch: Batch) throws(EngineError) -> Int? {
    let columns = try grouping.keys.evaluate(batch, context)
    func encoded(_ row: Int) -> [UInt8] {
      var bytes: [UInt8] = []
      for (column, type) in zip(columns, grouping.types) {
        column.appendKey(row, type.comparedAs.forEquality, to: &bytes)
      }
      return bytes
    }
    let last = encoded(batch.count - 1)
    var start = batch.count - 1
    while start > 0, encoded(start - 1) == last { start -= 1 }
    let continues = start == 0 && pending != nil && last == lastKey
    lastKey = last
    return continues ? nil : start
  }

  private func newRun() throws(EngineError) -> AggregateRun {
    try AggregateRun(grouping, set: Array(grouping.keys.indices), context)
  }
}
