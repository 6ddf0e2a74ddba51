import DateTime
import EngineAPI

/// A condition in the form `operand symbol value`, for matching it to a key or to another one.
struct KeyComparison {
  private static let mirrored: [String: String] = [
    "=": "=", "<>": "<>", "<": ">", ">": "<", "<=": ">=", ">=": "<=",
  ]
  /// A comparison converts the earlier of two types to the later one.
  private static let temporalTypes: [TypeID] = [.date, .timestamp, .timestamptz]
  /// Timestamps that convert without overflow: about 4300 BC to the year 287,000.
  private static let convertible: ClosedRange<Int64> =
    -200_000_000_000_000_000...9_000_000_000_000_000_000

  var operand: BoundExpression
  var symbol: String
  var value: BoundExpression

  /// Matches a built-in comparison in either order, or a Boolean test such as `NOT flag`.
  init?(_ condition: BoundExpression, where isOperand: (BoundExpression) -> Bool) {
    if case .call(let call) = condition, call.isOperator, call.routineID == nil,
      call.arguments.count == 2, let other = Self.mirrored[call.name],
      let side = call.arguments.firstIndex(where: isOperand)
    {
      (operand, value) = (call.arguments[side], call.arguments[1 - side])
      symbol = side == 0 ? call.name : other
      return
    }
    var (tested, truth) = (condition, true)
    switch condition {
    case .not(let inner): (tested, truth) = (inner, false)
    case .isTruth(let inner, let flag?, isNegated: false): (tested, truth) = (inner, flag)
    default: break
    }
    guard isOperand(tested) else { return nil }
    (operand, symbol, value) = (tested, "=", .constant(.bool(truth), .bool))
  }

  /// Whether the result of a three-way comparison satisfies an operator.
  static func holds(_ symbol: String, for order: Int) -> Bool {
    switch symbol {
    case "=": order == 0
    case "<>": order != 0
    case "<": order < 0
    case "<=": order <= 0
    case ">": order > 0
    default: order >= 0
    }
  }

  /// The value in a key's type, if comparing with that gives the same result for every key.
  func exactValue(as key: TypeID) -> BoundExpression? {
    let type = value.type.id
    if KeyEncoding.areKeyCompatible(type, key) { return value }
    if [type, key].allSatisfy([TypeID.name, .text, .varchar].contains) { return value }
    guard Self.converts(type, to: key) else { return nil }
    return converted(to: key, by: "exact") { values, context in
      // A value beyond the key's range is still finite.
      let limit =
        values[0].integer > 0 ? DateTimeRange.infinity - 1 : DateTimeRange.negativeInfinity + 1
      return (try? TemporalCasts.convert(values[0], from: type, to: key, &context)) ?? .int(limit)
    }
  }

  /// Inclusive bounds on a key that the operator converts, such as a date beside `now()`. Local
  /// time can jump, so they may include keys that fail the condition.
  func looseBounds(as key: TypeID) -> [(isLower: Bool, value: BoundExpression)] {
    guard symbol != "<>", Self.converts(key, to: value.type.id) else { return [] }
    let hasZone = value.type.id == .timestamptz
    let step: Int64 = symbol == ">" ? 1 : symbol == "<" ? -1 : 0
    let sides: [Bool] = symbol == "=" ? [true, false] : [symbol.hasPrefix(">")]
    return sides.map { isLower in
      let bound = converted(to: key, by: (isLower ? "lower" : "upper") + symbol) {
        (values, context) throws(EngineError) in
        let (given, range) = (values[0].integer, Self.convertible)
        if isLower ? given < range.lowerBound : given > range.upperBound {
          return .int(isLower ? Int64.min : Int64.max)
        }
        var time: Int64 = min(max(given, range.lowerBound), range.upperBound) + step
        if hasZone {
          let offsets = try Self.zoneOffsets(around: time, &context)
          time += (isLower ? offsets.min() : offsets.max()) ?? 0
        }
        guard key == .date else { return .int(time) }
        let day: Int64 = Calendar.microsecondsPerDay
        return .int(Calendar.floorDivide(isLower ? time + day - 1 : time, day).quotient)
      }
      return (isLower, bound)
    }
  }

  /// The session's offsets from UTC within a day of a time, which covers every jump of a clock.
  private static func zoneOffsets(around time: Int64, _ context: inout EvaluationContext)
    throws(EngineError) -> [Int64]
  {
    let reach: Int64 = Calendar.microsecondsPerDay / 24 * 25
    var offsets: [Int64] = []
    for near in [time - reach, time, time + reach] {
      let local = try TemporalCasts.convert(
        .int(near), from: .timestamptz, to: .timestamp, &context)
      offsets.append(local.integer - near)
    }
    return offsets
  }

  private static func converts(_ type: TypeID, to other: TypeID) -> Bool {
    temporalTypes.drop { $0 != type }.dropFirst().contains(other)
  }

  private func converted(to key: TypeID, by rule: String, _ body: @escaping ScalarBody)
    -> BoundExpression
  {
    .call(
      BoundCall(
        name: "key bound \(rule)", body: .scalar(body), arguments: [value],
        types: CallTypes(arguments: [value.type], result: SQLType(key)), isStrict: true,
        volatility: key == .timestamptz || value.type.id == .timestamptz ? .stable : .immutable))
  }
}

extension BoundExpression {
  /// An index condition as EXPLAIN shows it: `flag` becomes `flag = true`.
  var asIndexCondition: BoundExpression {
    if case .call = self { return self }
    guard let test = KeyComparison(self, where: { if case .column = $0 { true } else { false } })
    else { return self }
    let body: ScalarBody = { values, _ in .bool(values[0].isIdentical(to: values[1])) }
    return .call(
      BoundCall(
        name: "=", body: .scalar(body), arguments: [test.operand, test.value],
        types: CallTypes(arguments: [.bool, .bool], result: .bool), isStrict: true,
        volatility: .immutable, isOperator: true))
  }
}
