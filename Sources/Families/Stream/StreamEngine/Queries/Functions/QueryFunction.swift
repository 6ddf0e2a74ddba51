/// A scalar function of the query language.
///
/// **Source:** ksqlDB's reference, "Scalar functions" (version 0.29).
struct QueryFunction: Sendable {
  typealias Body = @Sendable ([QueryValue]) -> QueryValue
  /// The body of a function whose running time or result size can far exceed its argument size.
  typealias MeteredBody = @Sendable ([QueryValue], QueryMeter) -> QueryValue
  /// Computes the result type from the argument types.
  typealias TypeRule = @Sendable ([QueryType]) -> QueryType

  let name: String
  /// The allowed number of arguments.
  let arguments: ClosedRange<Int>
  let type: TypeRule
  let summary: String
  /// Whether the body handles a null first argument. Otherwise the result is null.
  private let acceptsNull: Bool
  private let body: MeteredBody

  init(
    _ name: String, _ arguments: ClosedRange<Int>, _ type: @escaping TypeRule, _ summary: String,
    acceptsNull: Bool = false, _ body: @escaping Body
  ) {
    self.init(
      name, arguments, type, summary, acceptsNull: acceptsNull,
      metered: { values, _ in body(values) })
  }

  init(
    _ name: String, _ arguments: ClosedRange<Int>, _ type: @escaping TypeRule, _ summary: String,
    acceptsNull: Bool = false, metered body: @escaping MeteredBody
  ) {
    self.name = name
    self.arguments = arguments
    self.type = type
    self.summary = summary
    self.acceptsNull = acceptsNull
    self.body = body
  }

  func callAsFunction(_ values: [QueryValue], _ meter: QueryMeter) -> QueryValue {
    guard acceptsNull || values.first?.isNull != true else { return .null }
    guard meter.allowsText(values.reduce(0) { $0 + $1.textSizeBytes }) else { return .null }
    return body(values, meter)
  }

  static let all = Dictionary(
    (general + numbers + texts + masks + patterns + times + collections).map { ($0.name, $0) },
    uniquingKeysWith: { first, _ in first })

  // MARK: - Types

  static let first: TypeRule = { $0.first ?? .text }
  static func always(_ type: QueryType) -> TypeRule { { _ in type } }

  // MARK: - Functions on any type

  private static let general: [QueryFunction] = [
    QueryFunction("AS_VALUE", 1...1, first, "a copy of a key column, stored in the value") {
      $0[0]
    },
    QueryFunction("COALESCE", 1...99, first, "the first non-null argument", acceptsNull: true) {
      $0.first { !$0.isNull } ?? .null
    },
    QueryFunction("IFNULL", 2...2, first, "the second, if the first is null", acceptsNull: true) {
      $0[0].isNull ? $0[1] : $0[0]
    },
    QueryFunction("NULLIF", 2...2, first, "null, if the two are equal") {
      $0[0].compare($0[1]) == 0 ? .null : $0[0]
    },
    QueryFunction("GREATEST", 1...99, first, "the greatest argument", acceptsNull: true) {
      extreme($0, sign: 1)
    },
    QueryFunction("LEAST", 1...99, first, "the least argument", acceptsNull: true) {
      extreme($0, sign: -1)
    },
  ]

  static func extreme(_ values: [QueryValue], sign: Int) -> QueryValue {
    values.filter { !$0.isNull }.reduce(.null) { best, value in
      best.isNull || (value.compare(best) ?? 0) * sign > 0 ? value : best
    }
  }
}
