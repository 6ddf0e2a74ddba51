import EngineAPI

/// The part of an index that a scan reads: keys that begin with some values, and perhaps a range of
/// the following keys. Lower and upper refer to the order of the index.
struct IndexStretch {
  var lower: [SQLValue]
  var isLowerInclusive: Bool
  var upper: [SQLValue]
  var isUpperInclusive: Bool

  /// Applies a bound, unless it already has a tighter one.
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

/// The values of an index path, compiled: says at each run which stretches of the index are read.
struct IndexProbe {
  let storage: ObjectID
  let isBackward: Bool
  private let equal: [(value: any Evaluator, isArray: Bool)]
  private let bounds: [(values: [any Evaluator], isStart: Bool, isInclusive: Bool)]
  private let excludesNulls: Bool
  private let order: KeyOrder

  init(_ path: IndexPath, _ compiler: ExpressionCompiler) throws(EngineError) {
    storage = path.index.storage
    isBackward = path.isBackward
    excludesNulls = path.excludesNulls || !path.bounds.isEmpty
    var equal: [(value: any Evaluator, isArray: Bool)] = []
    for term in path.equal {
      let value = try compiler.compile(term.expression)
      if case .anyOf = term { equal.append((value, true)) } else { equal.append((value, false)) }
    }
    self.equal = equal
    bounds = try path.bounds.map { (bound) throws(EngineError) in
      (try compiler.compile(bound.values), bound.isStart, bound.isInclusive)
    }
    order = path.index.order
  }

  /// One lookup for each row: every key has one value, and the row says which.
  var isSingleLookup: Bool { !equal.contains(where: \.isArray) && !excludesNulls }

  /// The columns of keys for the rows of a batch; for ``isSingleLookup``.
  func keys(_ batch: Batch, _ context: ExecutionContext) throws(EngineError) -> [ColumnVector] {
    var columns: [ColumnVector] = []
    for term in equal { columns.append(try term.value.evaluate(batch, context)) }
    return columns
  }

  /// The stretches in the order in which they are to be read. What is compared with NULL finds
  /// nothing.
  func stretches(_ context: ExecutionContext) throws(EngineError) -> [IndexStretch] {
    var prefixes: [[SQLValue]] = [[]]
    for (place, term) in equal.enumerated() {
      let value = try term.value.value([], context)
      if value.isNull { return [] }
      guard term.isArray, case .array(let array) = value else {
        prefixes = prefixes.map { $0 + [value] }
        continue
      }
      let values = distinct(array.elements, place)
      // Several arrays multiply.
      guard prefixes.count == 1 || prefixes.count * values.count < 1_000_000 else {
        throw .sql("53200", "out of memory")
      }
      prefixes = prefixes.flatMap { prefix in values.map { prefix + [$0] } }
    }
    var result = prefixes.map(stretch(under:))
    for bound in bounds {
      // In a row comparison, the columns before a NULL can still decide.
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

  private func stretch(under prefix: [SQLValue]) -> IndexStretch {
    var result = IndexStretch(
      lower: prefix, isLowerInclusive: true, upper: prefix, isUpperInclusive: true)
    if excludesNulls {
      let isStart = order.terms[prefix.count].nullsFirst
      result.narrow(to: prefix + [.null], isStart: isStart, isInclusive: false, order)
    }
    return result
  }

  /// In the order of the index, NULLs and repetitions aside.
  private func distinct(_ values: [SQLValue], _ place: Int) -> [SQLValue] {
    let term = order.terms[place]
    let sorted = values.filter { !$0.isNull }.sorted { KeyOrder.compare($0, $1, term) < 0 }
    var result: [SQLValue] = []
    for value in sorted {
      if let last = result.last, KeyOrder.compare(last, value, term) == 0 { continue }
      result.append(value)
    }
    return result
  }
}
