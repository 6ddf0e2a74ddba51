import EngineAPI
import SQLSyntax

/// A range of an index to scan: an equality prefix, optionally followed by bounds on the next key
/// columns. Lower and upper refer to index order.
struct IndexScanRange {
  var lower: [SQLValue]
  var isLowerInclusive: Bool
  var upper: [SQLValue]
  var isUpperInclusive: Bool

  func interval(_ order: KeyOrder) -> KeyInterval? {
    KeyInterval(
      from: KeyInterval(lower, order), isLowerInclusive, to: KeyInterval(upper, order),
      isUpperInclusive)
  }

  /// Applies a bound unless the range already has a tighter one.
  mutating func narrow(to values: [SQLValue], isStart: Bool, isInclusive: Bool, _ order: KeyOrder) {
    let (old, wasInclusive) = isStart ? (lower, isLowerInclusive) : (upper, isUpperInclusive)
    let gain = order.comparePrefix(values, old) * (isStart ? 1 : -1)
    // Where one bound is a prefix of the other, the shorter one is tighter only if it is exclusive.
    guard gain > 0 || gain == 0 && (values.count > old.count ? wasInclusive : !isInclusive)
    else { return }
    if isStart {
      (lower, isLowerInclusive) = (values, isInclusive)
    } else {
      (upper, isUpperInclusive) = (values, isInclusive)
    }
  }
}

/// The compiled conditions of an index path. Computes the index ranges to read on each execution.
final class IndexProbe {
  let storage: ObjectID
  let isBackward: Bool
  /// Whether it looks up one value of a unique key.
  let isUnique: Bool
  /// See ``IndexPath/firstRowCount``.
  let firstRowCount: Int?
  private let equal: [(value: any Evaluator, isArray: Bool)]
  private let bounds: [(values: [any Evaluator], isStart: Bool, isInclusive: Bool)]
  /// The positions of the keys that must be NULL.
  private let nullPositions: [Int]
  private let excludesNulls: Bool
  private let order: KeyOrder

  init(_ path: IndexPath, _ compiler: ExpressionCompiler) throws(EngineError) {
    (storage, firstRowCount) = (path.index.storage, path.firstRowCount)
    (isBackward, isUnique) = (path.isBackward, path.isUnique)
    excludesNulls = path.excludesNulls || !path.bounds.isEmpty
    var equal: [(value: any Evaluator, isArray: Bool)] = []
    for term in path.equal {
      let value = try compiler.compile(term.expression)
      if case .anyOf = term { equal.append((value, true)) } else { equal.append((value, false)) }
    }
    self.equal = equal
    let nulls = path.equal.indices.filter { if case .null = path.equal[$0] { true } else { false } }
    let isRange = path.excludesNulls || !path.bounds.isEmpty || equal.contains(where: \.isArray)
    (nullPositions, isSingleLookup) = (nulls, !isRange && nulls.isEmpty)
    bounds = try path.bounds.map { (bound) throws(EngineError) in
      (try compiler.compile(bound.values), bound.isStart, bound.isInclusive)
    }
    order = path.index.order
  }

  /// True if every key column has a single value, so each outer row needs one index lookup.
  let isSingleLookup: Bool

  /// Evaluates the lookup keys for each row of a batch. Requires ``isSingleLookup``.
  func keys(_ batch: Batch, _ context: ExecutionContext) throws(EngineError) -> [ColumnVector] {
    try equal.map { (term) throws(EngineError) in try term.value.evaluate(batch, context) }
  }

  /// The encoded key for one row; nil if a value is NULL. Requires ``isSingleLookup``.
  func key(_ row: [SQLValue], _ context: ExecutionContext) throws(EngineError) -> [UInt8]? {
    var key: [UInt8] = []
    key.reserveCapacity(TreeKey.wordsLength)
    for position in equal.indices {
      let value = try equal[position].value.value(row, context)
      if value.isNull { return nil }
      KeyEncoding.append(value, order.terms[position], to: &key)
    }
    return key
  }

  /// Returns the index ranges in scan order. A comparison with NULL matches nothing.
  func ranges(_ context: ExecutionContext) throws(EngineError) -> [IndexScanRange] {
    var prefixes: [[SQLValue]] = [[]]
    for (keyPosition, term) in equal.enumerated() {
      let value = try term.value.value([], context)
      if value.isNull, !nullPositions.contains(keyPosition) { return [] }
      guard term.isArray, case .array(let array) = value else {
        for index in prefixes.indices { prefixes[index].append(value) }
        continue
      }
      let values = distinct(array.elements, keyPosition)
      // Several arrays produce the cross product of their elements.
      guard prefixes.count == 1 || prefixes.count * values.count < 1_000_000 else {
        throw .sql(.outOfMemory, "out of memory")
      }
      prefixes = prefixes.flatMap { prefix in values.map { prefix + [$0] } }
    }
    var result = prefixes.map(scanRange(under:))
    for bound in bounds {
      // In a row comparison, the columns before a NULL can still determine the result.
      let values = try bound.values.values([], context).prefix { !$0.isNull }
      if values.isEmpty { return [] }
      for index in result.indices {
        result[index].narrow(
          to: prefixes[index] + values, isStart: bound.isStart, isInclusive: bound.isInclusive,
          order)
      }
    }
    return isBackward ? result.reversed() : result
  }

  private func scanRange(under prefix: [SQLValue]) -> IndexScanRange {
    var result = IndexScanRange(
      lower: prefix, isLowerInclusive: true, upper: prefix, isUpperInclusive: true)
    if excludesNulls {
      let isStart = order.terms[prefix.count].nullsFirst
      result.narrow(to: prefix + [.null], isStart: isStart, isInclusive: false, order)
    }
    return result
  }

  /// Sorts `values` in index order and removes NULLs and duplicates.
  private func distinct(_ values: [SQLValue], _ keyPosition: Int) -> [SQLValue] {
    let term = order.terms[keyPosition]
    let sorted = values.filter { !$0.isNull }.sorted { KeyOrder.compare($0, $1, term) < 0 }
    var result: [SQLValue] = []
    for value in sorted {
      if let last = result.last, KeyOrder.compare(last, value, term) == 0 { continue }
      result.append(value)
    }
    return result
  }
}
