import EngineAPI

/// One overload of a native scalar or aggregate function.
struct Function: Sendable {
  /// The implementation of a scalar function. Nil represents null in the arguments and the result.
  typealias Scalar =
    @Sendable (_ arguments: [[UInt8]?], _ context: EvaluationContext) throws(EngineError)
    -> [UInt8]?

  enum Body: Sendable {
    case scalar(Scalar)
    case aggregate(Aggregate)
  }

  /// The lowercase function name, without the `system.` prefix.
  var name: String
  var argumentTypes: [CQLType]
  var returnType: CQLType
  var body: Body

  var isAggregate: Bool { if case .aggregate = body { true } else { false } }

  /// The signature for error messages, such as `system.max : (int) -> int`.
  var signature: String {
    "system.\(name) : (\(argumentTypes.map(\.name).joined(separator: ", "))) -> \(returnType.name)"
  }
}

/// The kind of an aggregate function.
enum Aggregate: Equatable, Sendable {
  case countRows, count
  case minimum(CQLType)
  case maximum(CQLType)
  case sum(CQLType)
  case average(CQLType)
}
