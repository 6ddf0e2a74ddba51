/// An operator's pg_operator entry together with its implementation.
struct OperatorDefinition: Sendable {
  var name: String
  /// The left operand type, or ``TypeID/none`` for a prefix operator.
  var left: TypeID
  var right: TypeID
  var result: TypeID
  var isStrict: Bool
  var volatility: Volatility
  var body: TypedScalarBody
  var vectorBody: VectorBody?
}
