import EngineAPI

/// The comparison operators `=`, `<>`, `<`, `<=`, `>`, `>=` for all ordered types, including mixed
/// integer and float types.
enum ComparisonOperators {
  private static let types = [
    "bool", "char", "name", "text", "bpchar", "bytea", "oid", "numeric", "date", "time", "timetz",
    "timestamp", "timestamptz", "interval", "uuid", "bit", "varbit", "jsonb", "anyarray",
    "record", "anyenum", "anyrange", "anymultirange", "xid", "tid", "pg_lsn", "money", "xid8",
  ]

  static var operators: [OperatorDefinition] {
    var table: [OperatorDefinition] = []
    for type in types { table += comparisons(type, type, BuiltinTypes.byName[type] ?? .text) }
    // These types cannot be compared by their stored bytes.
    for type in [
      "citext", "ltree", "inet", "macaddr", "macaddr8", "tsvector", "tsquery", "vector", "issn",
      "issn13", "upc",
    ] {
      table += comparisons(type, type, BuiltinTypes.byName[type] ?? .text).map { definition in
        var definition = definition
        definition.vectorBody = nil
        return definition
      }
    }
    for left in ["int2", "int4", "int8"] {
      for right in ["int2", "int4", "int8"] { table += comparisons(left, right, .int8) }
    }
    for left in ["float4", "float8"] {
      for right in ["float4", "float8"] { table += comparisons(left, right, .float8) }
    }
    table += comparisons("xid", "int4", .int8).filter { ["=", "<>"].contains($0.name) }
    return table + temporal + names
  }

  /// Operators that compare `name` with `text`, treating both as text.
  private static var names: [OperatorDefinition] {
    comparisons("name", "text", .text) + comparisons("text", "name", .text)
  }

  /// Cross-type operators for dates and timestamps, which convert both operands to a common
  /// timestamp type.
  private static var temporal: [OperatorDefinition] {
    let pairs: [(String, String, TypeID, TypeID)] = [
      ("date", "timestamp", .date, .timestamp), ("timestamp", "date", .timestamp, .date),
      ("date", "timestamptz", .date, .timestamptz), ("timestamptz", "date", .timestamptz, .date),
      ("timestamp", "timestamptz", .timestamp, .timestamptz),
      ("timestamptz", "timestamp", .timestamptz, .timestamp),
    ]
    var table: [OperatorDefinition] = []
    for (left, right, leftID, rightID) in pairs {
      let common: TypeID =
        leftID == .timestamptz || rightID == .timestamptz ? .timestamptz : .timestamp
      for (name, test) in tests {
        table.append(
          operation("\(left) \(name) \(right) = bool", common == .timestamp ? .immutable : .stable)
          {
            a, context throws(EngineError) in
            let x = try timestamp(a[0], leftID, common, &context)
            let y = try timestamp(a[1], rightID, common, &context)
            return .bool(test(x < y ? -1 : x > y ? 1 : 0))
          })
      }
    }
    return table
  }

  /// Converts an operand to the common timestamp type. An out-of-range date stays finite.
  private static func timestamp(
    _ value: SQLValue, _ type: TypeID, _ common: TypeID, _ context: inout EvaluationContext
  ) throws(EngineError) -> Int64 {
    if type == common { return value.integer }
    do throws(EngineError) {
      return try TemporalCasts.convert(value, from: type, to: common, &context).integer
    } catch {
      return value.integer > 0 ? DateTimeRange.infinity - 1 : DateTimeRange.negativeInfinity + 1
    }
  }

  private static let tests: [(String, @Sendable (Int) -> Bool)] = [
    ("=", { $0 == 0 }), ("<>", { $0 != 0 }), ("<", { $0 < 0 }), ("<=", { $0 <= 0 }),
    (">", { $0 > 0 }), (">=", { $0 >= 0 }),
  ]

  private static func comparisons(_ left: String, _ right: String, _ type: TypeID)
    -> [OperatorDefinition]
  {
    tests.enumerated().map { index, entry in
      let (name, test) = entry
      return operation(
        "\(left) \(name) \(right) = bool", vector: ComparisonVectors.body(index, type)
      ) { a, _ in .bool(test(ValueOrder.compare(a[0], a[1], as: type))) }
    }
  }
}

/// Vectorized comparison of two columns.
enum ComparisonVectors {
  /// - Parameter index: the operator's position in `=`, `<>`, `<`, `<=`, `>`, `>=`.
  static func body(_ index: Int, _ type: TypeID) -> VectorBody {
    { columns, _ throws(EngineError) in
      let nulls = ColumnVector.union(columns[0].nulls, columns[1].nulls)
      switch (columns[0].storage, columns[1].storage) {
      case (.ints(let a), .ints(let b)):
        return ColumnVector(.bools(compare(a, b, index)), nulls: nulls)
      case (.decimals(let a, let x), .decimals(let b, let y)) where x == y:
        return ColumnVector(.bools(compare(a, b, index)), nulls: nulls)
      case (.doubles(let a), .doubles(let b))
      where !a.contains(where: \.isNaN) && !b.contains(where: \.isNaN):
        return ColumnVector(.bools(compare(a, b, index)), nulls: nulls)
      case (.texts(let a), .texts(let b)):
        return ColumnVector(
          .bools(compare(a, b, index, isPadded: type == .bpchar)), nulls: nulls)
      default: return nil
      }
    }
  }

  private static func compare<Element: Comparable>(_ a: [Element], _ b: [Element], _ index: Int)
    -> [Bool]
  {
    precondition(a.count == b.count)
    return a.withUnsafeBufferPointer { a in
      b.withUnsafeBufferPointer { b in
        [Bool](uninitializedCapacity: a.count) { result, count in
          count = a.count
          switch index {
          case 0: for i in 0..<count { result[i] = a[i] == b[i] }
          case 1: for i in 0..<count { result[i] = a[i] != b[i] }
          case 2: for i in 0..<count { result[i] = a[i] < b[i] }
          case 3: for i in 0..<count { result[i] = a[i] <= b[i] }
          case 4: for i in 0..<count { result[i] = a[i] > b[i] }
          default: for i in 0..<count { result[i] = a[i] >= b[i] }
          }
        }
      }
    }
  }

  private static func compare(
    _ a: ColumnVector.TextArena, _ b: ColumnVector.TextArena, _ index: Int, isPadded: Bool
  ) -> [Bool] {
    a.bytes.withUnsafeBufferPointer { x in
      b.bytes.withUnsafeBufferPointer { y in
        (0..<a.count).map { row in
          var (left, right) = (a.range(at: row), b.range(at: row))
          if isPadded {
            left = TextBytes.withoutPadding(x, left)
            right = TextBytes.withoutPadding(y, right)
          }
          let other = UnsafeBufferPointer(rebasing: y[right])
          switch index {
          case 0: return TextBytes.areEqual(x, left, other)
          case 1: return !TextBytes.areEqual(x, left, other)
          case 2: return TextBytes.compare(x, left, other) < 0
          case 3: return TextBytes.compare(x, left, other) <= 0
          case 4: return TextBytes.compare(x, left, other) > 0
          default: return TextBytes.compare(x, left, other) >= 0
          }
        }
      }
    }
  }
}
