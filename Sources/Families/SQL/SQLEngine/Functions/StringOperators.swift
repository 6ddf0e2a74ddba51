import EngineAPI

/// String operators: `||` (including with non-text operands), LIKE, and prefix tests.
enum StringOperators {
  static var operators: [OperatorDefinition] { concatenation + patterns }

  /// Casts a value to text. For some types, this differs from their output format.
  static func text(
    of value: SQLValue, _ type: SQLType, _ context: inout EvaluationContext
  ) throws(EngineError) -> [UInt8] {
    if case .bool(let flag) = value { return Array((flag ? "true" : "false").utf8) }
    if type.id.base == .inet {
      return try CastRegistry.cast(value, from: type, to: .text, isExplicit: true, &context).bytes
    }
    let text = try TextForm.printed(value, as: type, &context)
    return type.id.base == .bpchar ? ValueOrder.withoutPadding(text) : text
  }

  private static func joined(_ a: [UInt8], _ b: [UInt8], _ budget: StatementBudget)
    throws(EngineError) -> SQLValue
  {
    try LargeValues.check(a.count + b.count, budget)
    return .text(a + b)
  }

  static let joinedTexts: ScalarBody = { values, context throws(EngineError) in
    try joined(values[0].bytes, values[1].bytes, context.budget)
  }

  /// Vectorized `||` for small batches. Large inputs use the scalar path, which checks each
  /// result's size.
  static func joinedColumns(
    _ columns: [ColumnVector], _ context: inout EvaluationContext
  ) throws(EngineError) -> ColumnVector? {
    guard case .texts(let left) = columns[0].storage, case .texts(let right) = columns[1].storage,
      left.bytes.count + right.bytes.count <= StatementBudget.batchSizeBytes
    else { return nil }
    var joined = ColumnVector.TextArena()
    joined.bytes.reserveCapacity(left.bytes.count + right.bytes.count)
    joined.ends.reserveCapacity(left.count)
    for row in 0..<left.count {
      joined.bytes.append(contentsOf: left.bytes[left.range(at: row)])
      joined.append(right.bytes[right.range(at: row)])
    }
    return ColumnVector(
      .texts(joined), nulls: ColumnVector.union(columns[0].nulls, columns[1].nulls))
  }

  private static let concatenation: [OperatorDefinition] = [
    operation("text || text = text", vector: joinedColumns, joinedTexts),
    operation("bytea || bytea = bytea") { a, context throws(EngineError) in
      try joined(a[0].bytes, a[1].bytes, context.budget)
    },
    typedOperation("text || anynonarray = text", .stable) { a, types, context throws(EngineError) in
      .text(a[0].bytes + (try text(of: a[1], types.arguments[1], &context)))
    },
    typedOperation("anynonarray || text = text", .stable) { a, types, context throws(EngineError) in
      .text((try text(of: a[0], types.arguments[0], &context)) + a[1].bytes)
    },
    operation("varbit || varbit = varbit") { a, _ in
      var result = a[0].bitString
      let other = a[1].bitString
      for index in 0..<other.count { result.append(other[index]) }
      return .bits(result)
    },
    operation("text ^@ text = bool") { a, _ in .bool(a[0].bytes.starts(with: a[1].bytes)) },
  ]

  private static var patterns: [OperatorDefinition] {
    var table: [OperatorDefinition] = []
    for type in ["text", "bpchar", "name", "bytea"] {
      for (name, ignoresCase, negates) in [
        ("~~", false, false), ("!~~", false, true), ("~~*", true, false), ("!~~*", true, true),
      ] where type != "bytea" || !ignoresCase {
        let right = type == "bytea" ? "bytea" : "text"
        table.append(
          operation(
            "\(type) \(name) \(right) = bool",
            vector: ignoresCase ? nil : LikeVectors.body(isNegated: negates)
          ) { a, context throws(EngineError) in
            let matched = try LikePattern.matches(
              a[0].bytes, a[1].bytes, ignoresCase: ignoresCase, budget: context.budget)
            return .bool(matched != negates)
          })
      }
    }
    return table
  }
}
