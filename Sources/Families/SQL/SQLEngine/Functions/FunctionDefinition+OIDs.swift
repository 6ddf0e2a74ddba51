import EngineAPI

/// Built-in catalog functions take and return internal IDs. This extension translates between those
/// and the OIDs in SQL values; see ``OIDMap``.
extension FunctionDefinition {
  var implementationWithOIDs: Implementation {
    guard volatility != .immutable else { return implementation }
    let results = outputs.isEmpty || !returnsSet ? [result] : outputs.map(\.type)
    let (inputs, outputs) = (Self.oidPositions(arguments), Self.oidPositions(results))
    guard !inputs.isEmpty || !outputs.isEmpty else { return implementation }
    @Sendable func translated(_ body: @escaping ScalarBody) -> ScalarBody {
      { values, context throws(EngineError) in
        let oids = context.catalog.oids
        let result = try body(oids.swapped(values, at: inputs), &context)
        return outputs.isEmpty ? result : oids.swapped(result)
      }
    }
    switch implementation {
    case .scalar(let body): return .scalar(translated(body))
    case .catalogLookup(let body): return .catalogLookup(translated(body))
    case .typedScalar(let body):
      return .typedScalar { values, types, context throws(EngineError) in
        try translated { a, context throws(EngineError) in try body(a, types, &context) }(
          values, &context)
      }
    case .set(let body):
      return .set { values, types, context throws(EngineError) in
        let oids = context.catalog.oids
        let rows = try body(oids.swapped(values, at: inputs), types, &context)
        return oids.isIdentity ? rows : TranslatedRows(rows: rows, oids: oids, positions: outputs)
      }
    case .aggregate, .window, .routine: return implementation
    }
  }

  private static func oidPositions(_ types: [TypeID]) -> [Int] {
    types.indices.filter { types[$0].holdsOIDs }
  }

  private struct TranslatedRows: RowProducer {
    var rows: any RowProducer
    let oids: OIDMap
    let positions: [Int]

    mutating func next(count: Int, _ context: inout EvaluationContext) throws(EngineError)
      -> [[SQLValue]]
    {
      try rows.next(count: count, &context).map { oids.swapped($0, at: positions) }
    }
  }
}

extension OIDMap {
  func swapped(_ row: [SQLValue], at positions: [Int]) -> [SQLValue] {
    guard !isIdentity else { return row }
    var row = row
    for position in positions where position < row.count { row[position] = swapped(row[position]) }
    return row
  }
}
