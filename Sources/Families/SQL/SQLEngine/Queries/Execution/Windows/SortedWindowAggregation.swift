import EngineAPI
import SQLSyntax

/// Evaluates window functions over input that is already in their order, and returns each row once
/// no later input can change its values.
///
/// An unfinished partition is evaluated again whenever the buffer has grown to four times its size,
/// so the total work stays linear. The functions must therefore have no side effects.
struct SortedWindowAggregation: PlanOperator {
  let input: PlanNode
  /// At least one, all with the same partitioning and order.
  let windows: [CompiledWindow]
  /// A window whose values never decrease, and the greatest value that the parent accepts.
  let runCondition: (window: Int, bound: any Evaluator)?

  func open(_ context: ExecutionContext) throws(EngineError) -> BatchStream {
    var stream: BatchStream? = try input.open(context)
    var rows = Batch.empty(columnCount: input.outputs.count)
    var returnedCount = 0
    var output = BatchStream.empty
    return BatchStream { () throws(EngineError) in
      while true {
        if let batch = try output.next() { return batch }
        guard stream != nil else { return nil }
        let wanted = max(1, 4 * rows.count)
        while rows.count < wanted, stream != nil {
          try context.checkInterrupt()
          if let batch = try stream?.next() { rows.append(batch) } else { stream = nil }
        }
        guard rows.count > 0 else { return nil }
        var (result, runs, end) = (rows, [WindowRun](), rows.count)
        for window in windows {
          let run = try WindowRun(window, rows, context, after: runs.first)
          result.columns.append(ColumnVector(try run.values(), type: window.call.types.result))
          if stream != nil { end = min(end, try run.finalRowCount()) }
          runs.append(run)
        }
        if let stop = try firstRejectedRow(of: result, context), stop <= end {
          (end, stream) = (stop, nil)
        }
        end = max(end, returnedCount)
        output = .over(result, at: Array(returnedCount..<end))
        let start = runs[0].lastPartitionStart
        (rows, returnedCount) = (rows.slice(start..<rows.count), end - start)
      }
    }
  }

  private func firstRejectedRow(of rows: Batch, _ context: ExecutionContext) throws(EngineError)
    -> Int?
  {
    guard let runCondition, case .int(let bound) = try runCondition.bound.value([], context)
    else { return nil }
    let values = rows.columns[input.outputs.count + runCondition.window]
    return (0..<rows.count).first {
      if case .int(let value) = values[$0] { value > bound } else { false }
    }
  }
}

extension WindowRun {
  fileprivate var lastPartitionStart: Int { partitionStarts[partitionStarts.count - 2] }

  /// The number of leading rows whose values stay the same if the last partition continues.
  fileprivate func finalRowCount() throws(EngineError) -> Int {
    let distance: SQLValue
    switch window.call.lookahead {
    case .partition: return lastPartitionStart
    case .peers: return peerStarts[peerStarts.count - 2]
    case .currentRow: return order.count
    case .frameOffset: distance = try offset(isStart: false, 0)
    case .argument: distance = arguments.count > 1 ? argument(1, 0) : .int(1)
    }
    guard case .int(let count) = distance else { return lastPartitionStart }
    return max(lastPartitionStart, order.count - Int(clamping: count.magnitude))
  }
}

extension WindowCall {
  /// How far a function reads beyond the current row.
  enum Lookahead { case currentRow, peers, frameOffset, argument, partition }

  var lookahead: Lookahead {
    switch function {
    case .native(.rowNumber), .native(.rank), .native(.denseRank): .currentRow
    case .native(.percentRank), .native(.cumulativeDistribution), .native(.ntile): .partition
    case .native(.lag), .native(.lead):
      arguments.count < 2 || arguments[1].isFixed ? .argument : .partition
    case .native(.firstValue), .native(.lastValue), .native(.nthValue), .aggregate:
      switch frame.end {
      case .currentRow: frame.mode == .rows ? .currentRow : .peers
      case .offset(let offset, _, _) where frame.mode == .rows && offset.isFixed: .frameOffset
      case .offset(_, true, _): .peers
      case .offset, .unbounded: .partition
      }
    }
  }
}
