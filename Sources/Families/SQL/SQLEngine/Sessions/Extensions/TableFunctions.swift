import EngineAPI
import SQLSyntax

/// The tablefunc extension: pivot tables, tree traversal and normally distributed numbers.
///
/// **Source:** PostgreSQL 15, manual, appendix "tablefunc". **Differs:** `crosstab2` to `crosstab4`
/// have output parameters instead of the types `tablefunc_crosstab_N`.
enum TableFunctions {
  typealias TextRow = [[UInt8]?]

  static let bundle = BundledExtension(
    name: "tablefunc", version: "1.0",
    comment: "functions that manipulate whole tables, including crosstab",
    functions: pivots + fixedPivots + TreeTraversal.functions + [normalNumbers])

  private static let pivots: [FunctionDefinition] = [
    querying("crosstab(text)", pivot), querying("crosstab(text, int4)", pivot),
    querying("crosstab(text, text)", pivotByCategory),
  ]

  private static let fixedPivots: [FunctionDefinition] = (2...4).map { count in
    let names = ["row_name"] + (1...count).map { "category_\($0)" }
    return querying("crosstab\(count)(text)", columns: names, pivot)
  }

  /// Defines a function that produces rows of text, which are then parsed as the requested column
  /// types.
  /// - Parameter columns: empty if the call supplies a column definition list.
  static func querying(
    _ signature: String, columns: [String] = [],
    _ body:
      @escaping @Sendable ([SQLValue], [SQLType], InnerQueries) throws(EngineError) -> [TextRow]
  ) -> FunctionDefinition {
    let outputs = columns.map { FunctionDefinition.Output(name: $0, type: .text) }
    return setFunction("\(signature) setof record", outputs: outputs, .stable) {
      a, call, _ throws(EngineError) in
      let types = columns.isEmpty ? call.fields.map(\.type) : columns.map { _ in SQLType.text }
      guard !types.isEmpty else {
        throw .sql(
          .featureNotSupported,
          "function returning record called in context that cannot accept type record")
      }
      return QueryingRows { queries throws(EngineError) in
        var evaluation = queries.session.evaluation
        return try body(a, types, queries).map { row throws(EngineError) in
          try zip(row, types).map { (text, type) throws(EngineError) in
            try TextForm.parsed(text, as: type, &evaluation)
          }
        }
      }
    }
  }

  /// Groups consecutive rows that have the same first column.
  private static func groups(_ rows: [TextRow]) -> [ArraySlice<TextRow>] {
    var groups: [ArraySlice<TextRow>] = []
    var rest = rows[...]
    while let first = rest.first {
      let group = rest.prefix { $0[0] == first[0] }
      groups.append(group)
      rest = rest.dropFirst(group.count)
    }
    return groups
  }

  /// Fills the output columns from left to right, ignoring the categories.
  @Sendable private static func pivot(_ a: [SQLValue], _ types: [SQLType], _ queries: InnerQueries)
    throws(EngineError) -> [TextRow]
  {
    let plan = try queries.plan(a[0].bytes)
    let rows = try queries.texts(plan)
    guard !rows.isEmpty else { return [] }
    guard plan.columns.count == 3 else {
      throw .sql(
        .invalidParameterValue, "invalid source data SQL statement",
        detail: "The provided SQL must return 3 columns: rowid, category, and values.")
    }
    guard types.count < 2 || types[0].id == plan.columns[0].type.id else {
      throw .sql(
        .datatypeMismatch, "invalid return type",
        detail: "SQL rowid datatype does not match return rowid datatype.")
    }
    guard types.count >= 2, types.dropFirst().allSatisfy({ $0.id == plan.columns[2].type.id })
    else { throw .syntax("return and sql tuple descriptions are incompatible") }
    return groups(rows).map { group in
      let values = [group[group.startIndex][0]] + group.prefix(types.count - 1).map { $0[2] }
      return values + TextRow(repeating: nil, count: types.count - values.count)
    }
  }

  /// Puts each value in the column of its category. The second query lists the categories.
  @Sendable private static func pivotByCategory(
    _ a: [SQLValue], _ types: [SQLType], _ queries: InnerQueries
  ) throws(EngineError) -> [TextRow] {
    guard types.count >= 2 else {
      throw .syntax("query-specified return tuple and crosstab function are not compatible")
    }
    let categories = try categories(a[1].bytes, queries)
    let plan = try queries.plan(a[0].bytes)
    let rows = try queries.texts(plan)
    guard !rows.isEmpty else { return [] }
    guard !categories.isEmpty else {
      throw .syntax("provided \"categories\" SQL must return 1 column of at least one row")
    }
    let keptCount = plan.columns.count - 2
    guard keptCount > 0 else {
      throw .sql(
        .invalidParameterValue, "invalid source data SQL statement",
        detail: "The provided SQL must return 3  columns; rowid, category, and values.")
    }
    guard types.count == keptCount + categories.count else {
      throw .sql(
        .syntaxError, "invalid return type",
        detail: "Query-specified return tuple has \(types.count) columns but crosstab returns "
          + "\(keptCount + categories.count).")
    }
    return groups(rows).map { group in
      var values = TextRow(repeating: nil, count: categories.count)
      for row in group {
        if let index = row[keptCount].flatMap({ categories[$0] }) {
          values[index] = row[keptCount + 1]
        }
      }
      return group[group.startIndex].prefix(keptCount) + values
    }
  }

  private static func categories(_ query: [UInt8], _ queries: InnerQueries) throws(EngineError)
    -> [[UInt8]: Int]
  {
    var indexes: [[UInt8]: Int] = [:]
    for row in try queries.texts(try queries.plan(query)) {
      guard row.count == 1 else {
        throw .syntax("provided \"categories\" SQL must return 1 column of at least one row")
      }
      guard let name = row[0] else {
        throw .syntax("provided \"categories\" SQL must not return NULL values")
      }
      guard indexes.updateValue(indexes.count, forKey: name) == nil else {
        throw .sql(.duplicateObject, "duplicate category name")
      }
    }
    return indexes
  }

  private static let normalNumbers = setFunction(
    "normal_rand(int4, float8, float8) setof float8", .volatile
  ) { a, _, _ throws(EngineError) in
    guard a[0].integer >= 0 else { throw .invalidParameter("number of rows cannot be negative") }
    return NormalNumbers(remaining: Int(a[0].integer), mean: a[1].double, deviation: a[2].double)
  }

  /// **Source:** Box and Muller, "A Note on the Generation of Random Normal Deviates" (1958).
  private struct NormalNumbers: RowProducer {
    var remaining: Int
    let mean: Double
    let deviation: Double

    mutating func next(count: Int, _ context: inout EvaluationContext) -> [[SQLValue]] {
      let count = min(count, remaining)
      remaining -= count
      func uniform() -> Double { Double(context.random.next() >> 11 + 1) * 0x1p-53 }
      return (0..<count).map { _ in
        let radius = (-2 * Math.log(uniform())).squareRoot()
        return [.double(mean + deviation * radius * Math.cos(2 * Double.pi * uniform()))]
      }
    }
  }
}
