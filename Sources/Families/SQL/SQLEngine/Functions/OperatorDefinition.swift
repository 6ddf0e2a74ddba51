/// One operator: a row of pg_operator and what it does.
struct OperatorDefinition: Sendable {
  var name: String
  /// ``TypeID/none`` for a prefix operator.
  var left: TypeID
  var right: TypeID
  var result: TypeID
  var isStrict: Bool
  var volatility: Volatility
  var body: TypedScalarBody
  var vectorBody: VectorBody?
}
