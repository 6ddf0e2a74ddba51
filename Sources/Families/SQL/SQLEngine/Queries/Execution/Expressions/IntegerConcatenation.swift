import EngineAPI

extension StringOperators {
  /// Rewrites `text || integer` as `text || integer::text`, which can be vectorized.
  /// - Returns: nil if the call does not have that form.
  static func rewriteIntegerConcatenation(_ call: BoundCall) -> BoundCall? {
    guard call.isOperator, call.name == "||", call.types.result.id == .text,
      let integerIndex = call.types.arguments.firstIndex(where: {
        [.int2, .int4, .int8].contains($0.id)
      })
    else { return nil }
    var joining = call
    joining.arguments[integerIndex] = .cast(
      call.arguments[integerIndex], to: SQLType(.text), isExplicit: true)
    joining.types.arguments[integerIndex] = SQLType(.text)
    joining.body = .scalar(joinedTexts)
    joining.vectorBody = joinedColumns
    return joining
  }
}
