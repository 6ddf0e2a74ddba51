import EngineAPI

/// A compiled aggregate function call.
struct Aggregation {
  static let names: Set<String> = [
    "count", "sum", "avg", "min", "max", "collect", "stdev", "stdevp", "percentilecont",
    "percentiledisc",
  ]

  enum Kind: String {
    case count, sum, avg, min, max, collect, stdev, stdevp, percentilecont, percentiledisc
    /// `count(*)`, which counts rows instead of values.
    case countAll
  }

  var kind: Kind
  var isDistinct: Bool
  /// The aggregated expression; nil for `count(*)`.
  var argument: Evaluator?
  /// The argument's source in a match batch, if it can be read from one.
  var part: BatchPart?
  /// The second argument: the fraction of a percentile function.
  var second: Evaluator?

  var takesBatches: Bool { second == nil && (argument == nil || part != nil) }

  /// The accumulator state for one group.
  struct State {
    var count: Int64 = 0
    var total: GraphValue = .null
    var values: [GraphValue] = []
    var seen: ValueTable?
    /// For standard deviations: the running mean and the sum of squared differences from it.
    var mean = 0.0
    var squares = 0.0
    var fraction: Double?
  }

  func add(_ frame: Frame, to state: inout State) throws(EngineError) {
    guard let argument else {
      state.count += 1
      return
    }
    let value = try argument(frame)
    if let second, state.fraction == nil {
      guard let fraction = Arithmetic.number(try second(frame)), 0...1 ~= fraction else {
        throw EngineError(
          "ArgumentError", .usage, "A percentile must be a number between 0.0 and 1.0")
      }
      state.fraction = fraction
    }
    try add(value, frame.context, to: &state)
  }

  /// Accumulates a value in its stored form, with fast paths for `count` and integer sums.
  func add(_ value: StoredValue, _ context: QueryContext, to state: inout State)
    throws(EngineError)
  {
    if value.kind == .null { return }
    if !isDistinct {
      if kind == .count {
        state.count += 1
        return
      }
      if kind == .sum || kind == .avg, value.kind == .integer,
        case .integer(let total) = state.total
      {
        let (sum, hasOverflowed) = total.addingReportingOverflow(value.integer)
        if !hasOverflowed {
          state.total = .integer(sum)
          state.count += 1
          return
        }
      }
    } else if kind == .count {
      if try isNew(value, context, &state) { state.count += 1 }
      return
    }
    try add(value.value, context, to: &state)
  }

  /// For DISTINCT: records a value and returns whether it is new to the group.
  private func isNew(_ value: StoredValue, _ context: QueryContext, _ state: inout State)
    throws(EngineError) -> Bool
  {
    let seen = state.seen ?? ValueTable(columnCount: 1)
    if state.seen == nil { state.seen = seen }
    var value = value
    guard seen.insert(&value).isNew else { return false }
    try context.grow(tableOf: seen.count, rowSizeBytes: 56)
    return true
  }

  private func add(_ value: GraphValue, _ context: QueryContext, to state: inout State)
    throws(EngineError)
  {
    if value.isNull { return }
    if value.isContainer, kind == .min || kind == .max { try context.measure(value) }
    if isDistinct {
      let stored = StoredValue(try context.admit(value))
      defer { stored.release() }
      guard try isNew(stored, context, &state) else { return }
    }
    state.count += 1
    switch kind {
    case .count, .countAll: break
    case .sum: state.total = state.total.isNull ? try number(value) : try sum(state.total, value)
    case .avg:
      // A sum of integers may overflow although their mean does not.
      if case .integer(let total) = state.total, case .integer(let next) = value,
        total.addingReportingOverflow(next).overflow
      {
        state.total = .float(Double(total))
      }
      state.total = state.total.isNull ? try number(value) : try sum(state.total, value)
    case .min:
      if state.total.isNull || GraphValue.precedes(value, state.total) { state.total = value }
    case .max:
      if state.total.isNull || GraphValue.precedes(state.total, value) { state.total = value }
    case .collect, .percentilecont, .percentiledisc:
      if kind != .collect, Arithmetic.number(value) == nil { throw typeError(value) }
      try context.append(value, to: &state.values)
    case .stdev, .stdevp:
      guard let number = Arithmetic.number(value) else { throw typeError(value) }
      // Welford's algorithm, which avoids subtracting large sums.
      let distance = number - state.mean
      state.mean += distance / Double(state.count)
      state.squares += distance * (number - state.mean)
    }
  }

  private func typeError(_ value: GraphValue) -> EngineError {
    .type("\(kind.rawValue)() can only handle numerical values, not \(value.typeNameWithArticle)")
  }

  private func number(_ value: GraphValue) throws(EngineError) -> GraphValue {
    if case .temporal(.duration) = value { return value }
    guard Arithmetic.number(value) != nil else { throw typeError(value) }
    return value
  }

  private func sum(_ total: GraphValue, _ value: GraphValue) throws(EngineError) -> GraphValue {
    try Arithmetic.apply(.add, total, try number(value))
  }

  func result(of state: State) throws(EngineError) -> GraphValue {
    switch kind {
    case .count, .countAll: return .integer(state.count)
    case .sum: return state.total.isNull ? .integer(0) : state.total
    case .avg:
      if case .temporal(.duration(let duration)) = state.total {
        return duration.divided(by: Double(state.count)).map { .temporal(.duration($0)) }
          ?? .null
      }
      return Arithmetic.number(state.total).map { .float($0 / Double(state.count)) } ?? .null
    case .min, .max: return state.total
    case .collect: return .list(state.values)
    case .stdev:
      return .float(state.count < 2 ? 0 : (state.squares / Double(state.count - 1)).squareRoot())
    case .stdevp:
      return .float(state.count == 0 ? 0 : (state.squares / Double(state.count)).squareRoot())
    case .percentilecont, .percentiledisc: return percentile(state)
    }
  }

  private func percentile(_ state: State) -> GraphValue {
    guard let fraction = state.fraction, !state.values.isEmpty else { return .null }
    let values = state.values.sorted(by: GraphValue.precedes)
    if kind == .percentiledisc {
      let rank = Int((fraction * Double(values.count)).rounded(.up)) - 1
      return values[min(max(0, rank), values.count - 1)]
    }
    let rank = fraction * Double(values.count - 1)
    let (low, high) = (Int(rank.rounded(.down)), Int(rank.rounded(.up)))
    guard let first = Arithmetic.number(values[low]), let last = Arithmetic.number(values[high])
    else {
      return .null
    }
    return .float(first + (last - first) * (rank - Double(low)))
  }
}
