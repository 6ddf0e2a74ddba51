import DateTime
import EngineAPI
import RegularExpressions

/// An ES|QL scalar function.
struct ESQLFunction: Sendable {
  typealias Body = @Sendable ([ESQLValue], ESQLContext) throws(SearchError) -> ESQLValue

  /// The minimum and maximum number of arguments.
  let arity: (least: Int, most: Int)
  /// Computes the result type from the argument types.
  let type: @Sendable ([ESQLType]) -> ESQLType
  /// Whether a null argument yields null without calling `body`.
  let isStrict: Bool
  let body: Body

  init(
    _ least: Int, _ most: Int, of type: @escaping @Sendable ([ESQLType]) -> ESQLType,
    isStrict: Bool = true, _ body: @escaping Body
  ) {
    (arity, self.type, self.isStrict, self.body) = ((least, most), type, isStrict, body)
  }

  init(
    _ least: Int, _ most: Int, _ type: ESQLType, isStrict: Bool = true, _ body: @escaping Body
  ) {
    self.init(least, most, of: { _ in type }, isStrict: isStrict, body)
  }

  /// A function from one number to a double.
  static func number(_ body: @escaping @Sendable (Double) -> Double) -> ESQLFunction {
    ESQLFunction(1, 1, .double) { arguments, _ in
      let result = body(arguments[0].number ?? .nan)
      return result.isFinite ? .double(result) : .null
    }
  }

  /// A function from one string to a string.
  static func text(_ body: @escaping @Sendable (String) -> String) -> ESQLFunction {
    ESQLFunction(1, 1, .keyword) { arguments, _ in
      .multivalue(arguments[0].values.map { .text(body($0.text)) })
    }
  }

  /// The widest of the given numeric types.
  static func widest(_ types: [ESQLType]) -> ESQLType {
    types.contains(.double) ? .double : types.contains(.long) ? .long : types.first ?? .null
  }

  /// The first type that is not null, widened to hold the other numbers.
  static func common(_ types: [ESQLType]) -> ESQLType {
    let known = types.filter { $0 != .null }
    return known.allSatisfy(\.isNumeric) ? widest(known) : known[0]
  }

  /// Whether a function takes multivalued arguments. Any other function returns null for them.
  static func takesLists(_ name: String) -> Bool {
    lists[name] != nil || conversions[name] != nil
      || ["mv_concat", "to_lower", "to_upper", "is null", "is not null", "and", "or", "in"]
        .contains(name)
  }

  static let all: [String: ESQLFunction] = operators.merging(numbers) { first, _ in first }
    .merging(texts) { first, _ in first }.merging(dates) { first, _ in first }
    .merging(lists) { first, _ in first }.merging(conversions) { first, _ in first }
}

/// The evaluation context that functions receive besides their arguments.
struct ESQLContext {
  let now: Int64
  let budget: StatementBudget
}

// Operators.

extension ESQLFunction {
  private static func comparison(_ isTrue: @escaping @Sendable (Bool?) -> Bool) -> ESQLFunction {
    ESQLFunction(2, 2, .boolean) { arguments, _ in
      // A date can be compared with a string that parses as a date.
      let (a, b) = coerced(arguments[0], arguments[1])
      let order = a.precedes(b)
      // Comparing incomparable values yields null.
      guard order != nil || a == b || a.number != nil && b.number != nil else { return .null }
      return .bool(isTrue(order))
    }
  }

  /// Coerces a string to a date, an IP address or a Boolean to match the other operand.
  static func coerced(_ a: ESQLValue, _ b: ESQLValue) -> (ESQLValue, ESQLValue) {
    func date(_ value: ESQLValue) -> ESQLValue {
      guard case .text(let text) = value, let instant = DateFormat.standard.parse(text) else {
        return value
      }
      return .date(instant.milliseconds)
    }
    switch (a, b) {
    case (.ip, .text(let text)): return (a, IPAddress.bytes(of: text).map { .ip($0) } ?? b)
    case (.text(let text), .ip): return (IPAddress.bytes(of: text).map { .ip($0) } ?? a, b)
    case (.date, .text): return (a, date(b))
    case (.text, .date): return (date(a), b)
    case (.bool, .text(let text)): return (a, .bool(text.lowercased() == "true"))
    case (.text(let text), .bool): return (.bool(text.lowercased() == "true"), b)
    default: return (a, b)
    }
  }

  private static func arithmetic(
    _ whole: @escaping @Sendable (Int64, Int64) -> Int64?,
    _ floating: @escaping @Sendable (Double, Double) -> Double
  ) -> ESQLFunction {
    ESQLFunction(2, 2, of: widest) { arguments, _ in
      if case .int(let a) = arguments[0], case .int(let b) = arguments[1] {
        return whole(a, b).map { .int($0) } ?? .null
      }
      guard let a = arguments[0].number, let b = arguments[1].number else { return .null }
      let result = floating(a, b)
      return result.isFinite ? .double(result) : .null
    }
  }

  /// Adds a time span to a date, or subtracts it.
  private static func shiftedDate(_ arguments: [ESQLValue], by sign: Int) -> ESQLValue? {
    let (date, span) = sign > 0 && arguments[0].number == nil ? (1, 0) : (0, 1)
    guard case .date(let milliseconds) = arguments[date],
      case .span(let count, let unit) = arguments[span]
    else { return nil }
    let (seconds, rest) = Calendar.floorDivide(milliseconds, 1000)
    return unit.adding(sign * count, to: seconds).map { .date($0 * 1000 + rest) } ?? .null
  }

  private static func sum(_ types: [ESQLType]) -> ESQLType {
    types.contains(.date) ? .date : widest(types)
  }

  static let operators: [String: ESQLFunction] = [
    "==": comparison { $0 == nil }, "!=": comparison { $0 != nil },
    "<": comparison { $0 == true }, ">": comparison { $0 == false },
    "<=": comparison { $0 != false }, ">=": comparison { $0 != true },
    "=~": ESQLFunction(2, 2, .boolean) { arguments, _ in
      .bool(arguments[0].text.lowercased() == arguments[1].text.lowercased())
    },
    "+": ESQLFunction(2, 2, of: sum) { (arguments, context) throws(SearchError) in
      if let moved = shiftedDate(arguments, by: 1) { return moved }
      return try plus.body(arguments, context)
    },
    "-": ESQLFunction(2, 2, of: sum) { (arguments, context) throws(SearchError) in
      if let moved = shiftedDate(arguments, by: -1) { return moved }
      return try minus.body(arguments, context)
    },
    "*": arithmetic(
      { a, b in
        let (product, overflows) = a.multipliedReportingOverflow(by: b)
        return overflows ? nil : product
      }, *),
    "/": arithmetic({ a, b in b == 0 ? nil : a.dividedReportingOverflow(by: b).partialValue }, /),
    "%": arithmetic({ a, b in
      b == 0 ? nil : a.remainderReportingOverflow(dividingBy: b).partialValue
    }
    ) { $0.truncatingRemainder(dividingBy: $1) },
    "negative": ESQLFunction(1, 1, of: widest) { arguments, _ in
      if case .int(let value) = arguments[0] { return value == .min ? .null : .int(-value) }
      return arguments[0].number.map { .double(-$0) } ?? .null
    },
    "and": ESQLFunction(2, .max, .boolean, isStrict: false) { arguments, _ in
      if arguments.contains(.bool(false)) { return .bool(false) }
      return arguments.contains(.null) ? .null : .bool(true)
    },
    "or": ESQLFunction(2, .max, .boolean, isStrict: false) { arguments, _ in
      if arguments.contains(.bool(true)) { return .bool(true) }
      return arguments.contains(.null) ? .null : .bool(false)
    },
    "not": ESQLFunction(1, 1, .boolean) { arguments, _ in .bool(arguments[0] != .bool(true)) },
    "is null": ESQLFunction(1, 1, .boolean, isStrict: false) { arguments, _ in
      .bool(arguments[0].isNull)
    },
    "is not null": ESQLFunction(1, 1, .boolean, isStrict: false) { arguments, _ in
      .bool(!arguments[0].isNull)
    },
    "in": ESQLFunction(2, 10_000, .boolean, isStrict: false) { arguments, _ in
      guard !arguments[0].isNull, !arguments[0].isList else { return .null }
      let isFound = arguments.dropFirst().contains { other in
        let (a, b) = coerced(arguments[0], other)
        return !b.isNull && a.precedes(b) == nil && (a == b || a.number != nil && b.number != nil)
      }
      return isFound
        ? .bool(true) : arguments.contains { $0.isNull || $0.isList } ? .null : .bool(false)
    },
    "like": ESQLFunction(2, 2, .boolean) { arguments, _ in
      .bool(Glob(arguments[1].text, .lucene).matches(arguments[0].text))
    },
    "rlike": ESQLFunction(2, 2, .boolean) { (arguments, context) throws(SearchError) in
      let pattern = try Pattern(term: arguments[1].text)
      return .bool(try pattern.hasMatch(in: Array(arguments[0].text.utf8), context.budget))
    },
  ]

  private static let plus = arithmetic(
    { a, b in
      let (sum, overflows) = a.addingReportingOverflow(b)
      return overflows ? nil : sum
    }, +)

  private static let minus = arithmetic(
    { a, b in
      let (difference, overflows) = a.subtractingReportingOverflow(b)
      return overflows ? nil : difference
    }, -)
}
