import EngineAPI
import SQLSyntax

/// Evaluates one window function over all rows, one sorted partition at a time.
///
/// All data is stored in window order, and rows are identified by their position in that order:
///
///     position     0  1  2  3  4  5  6
///     partition    ├──a──┤  ├────b────┤
///     peers        ├─┤  │   ├──┤  ├───┤       rows that are equal under ORDER BY
final class WindowRun {
  let window: CompiledWindow
  let context: ExecutionContext
  /// The input row index at each position.
  let order: [Int]
  let arguments: [ColumnVector]
  let orderColumns: [ColumnVector]
  /// The FILTER result for each row, or nil if there is no FILTER clause.
  let filter: ColumnVector?
  /// The start position of each partition, followed by the row count.
  let partitionStarts: [Int]
  /// The start position of each peer group, followed by the row count; and each row's peer group
  /// number.
  let peerStarts: [Int]
  let peers: [Int]
  private let startOffsets: ColumnVector?
  private let endOffsets: ColumnVector?
  let keyOrder: KeyOrder

  /// - Parameter earlier: a run over the same window, whose sort order is reused.
  init(
    _ window: CompiledWindow, _ rows: Batch, _ context: ExecutionContext, after earlier: WindowRun?
  ) throws(EngineError) {
    func columns(_ evaluators: [any Evaluator]) throws(EngineError) -> [ColumnVector] {
      return try evaluators.evaluate(rows, context)
    }
    self.window = window
    self.context = context
    keyOrder = KeyOrder(terms: window.call.orderBy.map(\.keyTerm))
    if let earlier {
      order = earlier.order
      orderColumns = earlier.orderColumns
      partitionStarts = earlier.partitionStarts
      peerStarts = earlier.peerStarts
      peers = earlier.peers
    } else {
      let partition = KeyOrder(
        terms: window.call.partitionBy.map { KeyOrder.Term(type: $0.type.comparedAs) })
      let keys = try columns(window.partition) + (try columns(window.order))
      let all = KeyOrder(terms: partition.terms + keyOrder.terms)
      let order =
        keys.isEmpty
        ? Array(0..<rows.count)
        : try RowSorter(order: all).sortedIndexes(keys, count: rows.count, context.budget)
      let sorted = keys.map { $0.gathering(order) }
      let partitionCount = partition.terms.count
      partitionStarts = Self.starts(
        sorted[..<partitionCount], partition.terms, within: [0, rows.count])
      peerStarts = Self.starts(
        sorted[partitionCount...], keyOrder.terms, within: partitionStarts)
      orderColumns = Array(sorted[partitionCount...])
      self.order = order
      var peers: [Int] = []
      peers.reserveCapacity(rows.count)
      for (number, start) in peerStarts.dropLast().enumerated() {
        peers += repeatElement(number, count: peerStarts[number + 1] - start)
      }
      self.peers = peers
    }
    let order = order
    let filter = try window.filter?.evaluate(rows, context)
    arguments = try window.arguments.values(rows, passing: filter?.trueRows, context)
      .map { $0.gathering(order) }
    self.filter = filter?.gathering(order)
    startOffsets = try window.start?.evaluate(rows, context).gathering(order)
    endOffsets = try window.end?.evaluate(rows, context).gathering(order)
  }

  /// Splits `boundaries` further at each row that differs from the previous row in `columns`.
  private static func starts(
    _ columns: ArraySlice<ColumnVector>, _ terms: [KeyOrder.Term], within boundaries: [Int]
  ) -> [Int] {
    guard !columns.isEmpty else { return boundaries }
    var starts: [Int] = []
    for (number, first) in boundaries.dropLast().enumerated() {
      for position in first..<boundaries[number + 1] {
        let isNew =
          position == first
          || zip(columns, terms).contains { !$0.isSame(position - 1, position, $1) }
        if isNew { starts.append(position) }
      }
    }
    return starts + [boundaries[boundaries.count - 1]]
  }

  /// Returns the function's value for every row, in input order.
  func values() throws(EngineError) -> [SQLValue] {
    var results = [SQLValue](repeating: .null, count: order.count)
    for (number, start) in partitionStarts.dropLast().enumerated() {
      try context.checkInterrupt()
      let partition = WindowPartition(self, start..<partitionStarts[number + 1])
      for (offset, value) in try partition.values().enumerated() {
        results[order[start + offset]] = value
      }
    }
    return results
  }

  func argument(_ index: Int, _ position: Int) -> SQLValue {
    index < arguments.count ? arguments[index][position] : .null
  }

  /// Returns the start or end offset of a row's frame.
  func offset(isStart: Bool, _ position: Int) throws(EngineError) -> SQLValue {
    let value = (isStart ? startOffsets : endOffsets)?[position] ?? .null
    let word = isStart ? "starting" : "ending"
    if value.isNull { throw .sql(.nullValueNotAllowed, "frame \(word) offset must not be null") }
    let isNegative =
      switch value {
      case .int(let number): number < 0
      case .double(let number): number < 0
      case .interval(let interval): interval.comparableSpan < 0
      case .numeric(.small(let number, _)): number < 0
      default: false
      }
    if isNegative {
      if window.call.frame.mode == .range {
        throw .sql(
          .invalidPrecedingOrFollowingSize, "invalid preceding or following size in window function"
        )
      }
      throw .sql(.invalidPrecedingOrFollowingSize, "frame \(word) offset must not be negative")
    }
    return value
  }
}

extension WindowCall {
  /// Whether `other` has the same partitioning and sort order.
  func sharesOrder(with other: WindowCall) -> Bool {
    partitionBy.count == other.partitionBy.count && orderBy.count == other.orderBy.count
      && zip(partitionBy, other.partitionBy).allSatisfy { $0.matches($1) }
      && zip(orderBy, other.orderBy).allSatisfy { a, b in
        a.isDescending == b.isDescending && a.nullsFirst == b.nullsFirst
          && a.expression.matches(b.expression)
      }
  }
}

extension ColumnVector {
  /// Whether rows `a` and `b` have equal values in this sort key column.
  fileprivate func isSame(_ a: Int, _ b: Int, _ term: KeyOrder.Term) -> Bool {
    if case .ints(let values) = storage, nulls.isEmpty { return values[a] == values[b] }
    return KeyOrder.compare(self[a], self[b], term) == 0
  }
}
