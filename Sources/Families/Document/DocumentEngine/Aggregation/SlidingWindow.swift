import EngineAPI

/// Aggregates windows that move forward, in constant amortized time for each row.
///
///     rows     start ········· pivot ········· end
///              └─ suffixes ───┘└──── tail ────┘      a window is one suffix and the tail
///
/// No value is subtracted, so a row that has left the window cannot affect the result.
///
/// **Source:** the two-stacks algorithm, in Tangwongsan, Hirzel and Schneider, *Low-Latency
/// Sliding-Window Aggregation in Worst-Case Constant Time*, 2017.
struct SlidingWindow {
  /// The minimum window size for this algorithm. Narrower windows are faster to compute one by one.
  private static let rowCountMin = 32

  private let windows: [Range<Int>]
  private let partition: WindowPartition
  private let input: Expression

  /// - Returns: nil if the windows are narrow, or all the same.
  init?(_ windows: [Range<Int>], in partition: WindowPartition, input: Expression) {
    guard windows.first != windows.last, windows.contains(where: { $0.count > Self.rowCountMin })
    else { return nil }
    (self.windows, self.partition, self.input) = (windows, partition, input)
  }

  /// Computes `$sum` or `$avg` for each window.
  func sums(isMean: Bool) throws(EngineError) -> [BSONValue] {
    try aggregate(
      empty: (sum: RunningSum(), count: 0),
      single: { value in
        var sum = RunningSum()
        guard let number = value?.number else { return (sum, 0) }
        sum.add(number)
        return (sum, 1)
      },
      combine: { ($0.sum.adding($1.sum), $0.count + $1.count) },
      finish: { !isMean ? $0.sum.number.value : $0.count == 0 ? .null : $0.sum.mean($0.count) })
  }

  /// Computes `$firstN`, `$lastN`, `$minN` or `$maxN` for each window.
  func picks(_ name: String, count: Int) throws(EngineError) -> [BSONValue] {
    let collation = partition.scope.context.collation
    func pick(_ values: [BSONValue]) -> [BSONValue] {
      NValue.pick(name, count, from: values, collation).array ?? []
    }
    return try aggregate(
      empty: [], single: { [$0 ?? .null] }, combine: { pick($0 + $1) }, finish: { .array($0) })
  }

  /// Computes `$min`, `$max`, `$first` or `$last` for each window.
  func picks(_ choice: PickingAccumulator.Choice) throws(EngineError) -> [BSONValue] {
    let context = partition.scope.context
    let skipsNull = choice == .least || choice == .greatest
    return try aggregate(
      empty: BSONValue?.none,
      single: { skipsNull && ExpressionLibrary.isNull($0) ? nil : $0 ?? .null },
      combine: { earlier, later in
        guard let earlier, let later else { return earlier ?? later }
        switch choice {
        case .first: return earlier
        case .last: return later
        case .least: return context.compare(later, earlier) < 0 ? later : earlier
        case .greatest: return context.compare(later, earlier) > 0 ? later : earlier
        }
      }, finish: { $0 ?? .null })
  }

  /// - Parameter combine: associative; its first argument covers the earlier rows.
  private func aggregate<State>(
    empty: State, single: (BSONValue?) -> State, combine: (State, State) -> State,
    finish: (State) -> BSONValue
  ) throws(EngineError) -> [BSONValue] {
    let scope = partition.scope
    func state(of row: Int) throws(EngineError) -> State {
      try scope.context.spend(bytes: MemoryLayout<State>.stride)
      return try partition.documents[row].withView { (view) throws(EngineError) in
        scope.enter(view.start)
        return single(try input.evaluate(scope))
      }
    }
    var (suffixes, tail, results) = ([State](), empty, [BSONValue]())
    var (start, end) = (0, 0)
    for window in windows {
      if !suffixes.indices.contains(window.lowerBound - start) || window.upperBound < end {
        suffixes = try window.map(state)
        for index in suffixes.indices.dropLast().reversed() {
          try scope.context.spend(bytes: MemoryLayout<State>.stride)
          suffixes[index] = combine(suffixes[index], suffixes[index + 1])
        }
        (start, end, tail) = (window.lowerBound, window.upperBound, empty)
      }
      for row in end..<window.upperBound { tail = combine(tail, try state(of: row)) }
      end = window.upperBound
      let value = finish(
        suffixes.isEmpty ? empty : combine(suffixes[window.lowerBound - start], tail))
      try scope.context.admit(value)
      results.append(value)
    }
    return results
  }
}
