import EngineAPI

/// An aggregate function. Its state is a short list of values, so that it can be persisted.
///
/// | function | values |
/// | --- | --- |
/// | `COUNT` | the count |
/// | `SUM`, `MIN`, `MAX`, `LATEST_BY_OFFSET`, `EARLIEST_BY_OFFSET` | the value |
/// | `AVG` | sum, count |
/// | `HISTOGRAM` | alternating values and their counts |
/// | `COLLECT_LIST`, `COLLECT_SET`, `TOPK`, `TOPKDISTINCT` | the values |
/// | `COUNT_DISTINCT` | the values, sorted |
struct Aggregate: Equatable, Sendable {
  static let names: Set<String> = [
    "COUNT", "COUNT_DISTINCT", "SUM", "AVG", "MIN", "MAX", "LATEST_BY_OFFSET",
    "EARLIEST_BY_OFFSET", "HISTOGRAM", "COLLECT_LIST", "COLLECT_SET", "TOPK", "TOPKDISTINCT",
  ]
  /// The maximum size of a collected list, as in ksqlDB.
  static let listCountMax = 1_000

  typealias State = [QueryValue]

  var name: String
  /// The aggregated expression; nil for `COUNT(*)`.
  var argument: QueryExpression?
  /// The number of values that `TOPK` keeps.
  var countMax = 0
  /// The sum of no values.
  var zero = QueryValue.integer(0)

  var initial: State { name == "COUNT" ? [.integer(0)] : [] }

  /// Adapts a state from the changelog. Earlier releases did not sort distinct values.
  func restored(_ state: State) -> State {
    name == "COUNT_DISTINCT" ? state.sorted(by: Self.precedes) : state
  }

  private static func precedes(_ a: QueryValue, _ b: QueryValue) -> Bool {
    a.compare(b).map { $0 < 0 }
      ?? (a.plainText ?? "").utf8.lexicographicallyPrecedes((b.plainText ?? "").utf8)
  }

  func add(_ row: [QueryValue], to state: inout State, _ meter: QueryMeter) {
    guard let argument else { return Self.add(.integer(1), to: &state) }
    collect(argument.value(row, meter), into: &state)
  }

  private func collect(_ value: QueryValue, into state: inout State) {
    guard !value.isNull || name.hasPrefix("COLLECT_") else { return }
    switch name {
    case "COUNT": Self.add(.integer(1), to: &state)
    case "SUM": Self.add(value, to: &state)
    case "AVG": addToAverage(.double(value.number ?? 0), .integer(1), &state)
    case "MIN", "MAX":
      guard let old = state.first else { return state = [value] }
      let order = value.compare(old) ?? 0
      if name == "MIN" ? order < 0 : order > 0 { state = [value] }
    case "LATEST_BY_OFFSET": state = [value]
    case "EARLIEST_BY_OFFSET": if state.isEmpty { state = [value] }
    case "COUNT_DISTINCT":
      let index = state.partitionPoint { Self.precedes($0, value) }
      if index == state.count || state[index] != value { state.insert(value, at: index) }
    case "COLLECT_SET": insert(value, into: &state)
    case "HISTOGRAM": count(.text(value.plainText ?? ""), .integer(1), &state)
    case "TOPK", "TOPKDISTINCT": insertTop(value, into: &state)
    default: if state.count < Self.listCountMax { state.append(value) }
    }
  }

  private static func add(_ value: QueryValue, to state: inout State) {
    state = [state.first.map { QueryExpression.arithmetic("+", $0, value) } ?? value]
  }

  private func addToAverage(_ sum: QueryValue, _ count: QueryValue, _ state: inout State) {
    guard state.count == 2 else { return state = [sum, count] }
    state = [
      QueryExpression.arithmetic("+", state[0], sum),
      QueryExpression.arithmetic("+", state[1], count),
    ]
  }

  private func count(_ value: QueryValue, _ number: QueryValue, _ state: inout State) {
    let index = stride(from: 0, to: state.count - 1, by: 2).first { state[$0] == value }
    if let index {
      state[index + 1] = QueryExpression.arithmetic("+", state[index + 1], number)
    } else if state.count < 2 * Self.listCountMax {
      state += [value, number]
    }
  }

  private func insert(_ value: QueryValue, into state: inout State) {
    if state.count < Self.listCountMax, !state.contains(value) { state.append(value) }
  }

  private func insertTop(_ value: QueryValue, into state: inout State) {
    if name == "TOPKDISTINCT", state.contains(value) { return }
    let index = state.firstIndex { (value.compare($0) ?? 0) > 0 } ?? state.count
    state.insert(value, at: index)
    if state.count > countMax { state.removeLast() }
  }

  /// Merges the state of a later window into `state`.
  func merge(_ other: State, into state: inout State) {
    switch name {
    case "COUNT", "SUM": for value in other { Self.add(value, to: &state) }
    case "AVG": if other.count == 2 { addToAverage(other[0], other[1], &state) }
    case "LATEST_BY_OFFSET": if !other.isEmpty { state = other }
    case "HISTOGRAM":
      for index in stride(from: 0, to: other.count - 1, by: 2) {
        count(other[index], other[index + 1], &state)
      }
    case "EARLIEST_BY_OFFSET": if state.isEmpty { state = other }
    default: for value in other { collect(value, into: &state) }
    }
  }

  func result(_ state: State) -> QueryValue {
    switch name {
    case "AVG":
      guard state.count == 2, let sum = state[0].number, let count = state[1].number else {
        return .null
      }
      return .double(sum / count)
    case "SUM": return state.first ?? zero
    case "COUNT_DISTINCT": return .integer(Int64(state.count))
    case "HISTOGRAM":
      return .nested(
        .object(
          stride(from: 0, to: state.count - 1, by: 2).map {
            JSON.Member(state[$0].plainText ?? "", state[$0 + 1].json)
          }))
    case "COLLECT_LIST", "COLLECT_SET", "TOPK", "TOPKDISTINCT":
      return .nested(.array(state.map(\.json)))
    default: return state.first ?? .null
    }
  }

  func type(_ argument: QueryType?) -> QueryType {
    switch name {
    case "COUNT", "COUNT_DISTINCT": .bigint
    case "AVG": .double
    // **Differs:** in ksqlDB the sum of INTEGER values is an INTEGER and can overflow.
    case "SUM": argument == .integer ? .bigint : argument ?? .bigint
    case "HISTOGRAM": .map(.bigint)
    case "COLLECT_LIST", "COLLECT_SET", "TOPK", "TOPKDISTINCT": .array(argument ?? .text)
    default: argument ?? .bigint
    }
  }
}

extension Aggregate {
  /// Binds the column names in a parsed aggregate call.
  init(_ expression: QueryExpression, _ scope: QueryScope) throws(EngineError) {
    guard case .call(let name, let arguments) = expression else {
      throw .query("an aggregate is a function")
    }
    guard arguments.allSatisfy(\.aggregates.isEmpty) else {
      throw .query("Aggregate functions can not be nested: \(name)")
    }
    let isTop = name.hasPrefix("TOPK")
    guard arguments.count == (isTop ? 2 : 1) || name == "COUNT" && arguments.isEmpty else {
      throw .query("\(name) takes \(isTop ? "a column and a number" : "one column")")
    }
    self.init(name: name)
    argument = try arguments.first.map { (e) throws(EngineError) in try scope.bind(e) }
    if argument.map(scope.type) == .double { zero = .double(0) }
    if isTop {
      guard case .literal(.integer(let count)) = arguments[1], (1...1000).contains(count) else {
        throw .query("\(name) keeps 1 to 1000 values")
      }
      countMax = Int(count)
    }
  }
}
