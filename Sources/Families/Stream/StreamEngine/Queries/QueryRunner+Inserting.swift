import EngineAPI

/// Executes `INSERT INTO`.
extension QueryRunner {
  /// Starts an `INSERT INTO … SELECT` as a persistent query.
  func insert(
    into name: String, _ select: QuerySelect, _ text: [UInt8], _ session: StreamSession
  ) throws(EngineError) -> Outcome {
    let statement = String(decoding: text, as: UTF8.self)
    let id = "INSERTQUERY_\(nextQueryNumber)"
    let query = try insertion(into: name, select, id: id, statement)
    return try start(query, ChangeSet(), session)
  }

  func insert(
    into name: String, _ columns: [String], _ expressions: [QueryExpression],
    _ session: StreamSession
  ) throws(EngineError) -> Outcome {
    let source = try source(name)
    guard source.queryID == nil else {
      throw .query("Cannot insert into \(name): the query \(source.queryID ?? "") writes into it")
    }
    let names = columns.isEmpty ? source.columns.map(\.name) : columns
    guard names.count == expressions.count else {
      throw .query(
        "Expected a value for each column. Expected Columns: "
          + "[\(names.joined(separator: ", "))]. Got \(expressions.count) values")
    }
    var scope = QueryScope()
    scope.now = engine.now
    var values: [String: QueryValue] = [:]
    var time = engine.now
    let meter = QueryMeter(engine.environment.budget)
    for (name, expression) in zip(names, expressions) {
      let value = try scope.bind(expression).value([], meter)
      try meter.check()
      guard let column = source.columns.first(where: { $0.name == name }) else {
        guard name == "ROWTIME", case .integer(let given) = value else {
          throw .query(
            "Column name \(name) does not exist.",
            hint: NearestName.hint(name, among: source.columns.map(\.name)))
        }
        time = given
        continue
      }
      let converted = column.type.convert(value)
      let isTruncated = converted.integerValue != nil && (converted.compare(value) ?? 0) != 0
      guard converted.isNull == value.isNull, !isTruncated else {
        throw .query(
          "Expected type \(column.type.name) for field '\(name)' but got "
            + (value.plainText ?? "NULL")
        )
      }
      values[name] = converted
    }
    let key = source.encodedKey(source.keyColumns.map { values[$0.name] ?? .null })
    guard key != nil || !source.isTable else {
      throw .query(
        "Failed to insert values into '\(name)'. Value for primary key column(s) is required for "
          + "tables"
      )
    }
    let message = Message(
      timestamp: time, key: key,
      value: source.encoded(source.valueColumns.map { values[$0.name] ?? .null }))
    try session.send([message], to: source.topic)
    return .tag("", notices: [])
  }
}
