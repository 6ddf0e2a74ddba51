import EngineAPI

/// Evaluates set-returning functions in a select list.
struct SetProjection: PlanOperator {
  let input: PlanNode
  let sets: [CompiledSet]

  func open(_ context: ExecutionContext) throws(EngineError) -> BatchStream {
    SetProjectionRun(sets, context).open(try input.open(context))
  }
}

/// One execution of set-returning functions in a select list. Each input row is repeated once per
/// row of the longest result set.
final class SetProjectionRun {
  private let sets: [CompiledSet]
  private let context: ExecutionContext
  private var batch = Batch.empty(columnCount: 0)
  private var row = 0
  /// The running calls for the current input row, or empty before they start.
  private var runs: [SetRun] = []

  init(_ sets: [CompiledSet], _ context: ExecutionContext) {
    self.sets = sets
    self.context = context
  }

  func open(_ input: BatchStream) -> BatchStream {
    BatchStream { () throws(EngineError) in
      while true {
        while self.row < self.batch.count {
          if let result = try self.next() { return result }
        }
        guard let batch = try input.next() else { return nil }
        self.batch = batch
        self.row = 0
      }
    }
  }

  /// Returns up to one batch of output for the current input batch, or nil when that is exhausted.
  private func next() throws(EngineError) -> Batch? {
    var source: [Int] = []
    var columns: [ColumnVector] = []
    while row < batch.count, source.count < ColumnVector.batchRowCountMax {
      try context.checkInterrupt()
      if runs.isEmpty { for set in sets { runs.append(try set.open(batch, row, context)) } }
      let wanted = ColumnVector.batchRowCountMax - source.count
      var parts: [ColumnVector] = []
      for run in runs { parts.append(try run.nextColumn(wanted, context)) }
      let count = parts.map(\.count).max() ?? 0
      for index in parts.indices where parts[index].count < count {
        parts[index].append(ColumnVector(nullCount: count - parts[index].count))
      }
      source += repeatElement(row, count: count)
      if columns.isEmpty {
        columns = parts
      } else if count > 0 {
        for index in parts.indices { columns[index].append(parts[index]) }
      }
      if count < wanted {
        runs = []
        row += 1
      }
    }
    guard !source.isEmpty else { return nil }
    return Batch(columns: batch.gathering(source).columns + columns, count: source.count)
  }
}
