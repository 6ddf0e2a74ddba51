import EngineAPI
import SQLEngine
import SQLSyntax
import Topologies

/// Prepared statements and cursors.
///
/// The router keeps a prepared statement's text, and routes each execution by its parameter values.
/// The home shard has a copy, which validates the statement and fills `pg_prepared_statements`.
extension SQLRequest {
  private static let argumentStatement = "(arguments)"

  /// - Parameter text: the text of the statement to prepare.
  func prepare(_ name: String, _ text: [UInt8]) throws(EngineError) -> Outcome {
    guard state.prepared[name] == nil else {
      throw EngineError(
        .duplicatePreparedStatement, .reference, "prepared statement \"\(name)\" already exists")
    }
    client.route.reason = "the router keeps prepared statements"
    let home = try homeSession()
    let started = cluster.noteWait(
      try statement.run(in: home), of: client, at: try cluster.homeShard())
    let outcome = try cluster.awaitResult(of: started, for: client)
    state.prepared[name] = home.statementPreparer?.preparedStatement(named: name).map {
      PreparedText(text: text, parameterTypes: $0.parameterTypes)
    }
    return outcome
  }

  func run(_ execute: ExecuteStatement) throws(EngineError) -> Outcome {
    let (name, count) = (execute.name.text, execute.arguments.count)
    let prepared = try preparedStatement(name)
    guard prepared.parameterTypes.count == count else {
      throw EngineError(
        .syntaxError, .syntax, "wrong number of parameters for prepared statement \"\(name)\"",
        detail: "Expected \(prepared.parameterTypes.count) parameters but got \(count).")
    }
    var request = self
    request.statement = ClientStatement(
      prepared.text, try parameters(execute.arguments, prepared.parameterTypes))
    return try router.route(request)
  }

  /// Has the home shard evaluate and convert the arguments of EXECUTE.
  /// - Returns: the values as a driver would bind them.
  private func parameters(_ arguments: [Expression], _ types: [UInt32]) throws(EngineError)
    -> Parameters
  {
    guard !types.isEmpty else { return .none }
    guard !SQLReferences(arguments, in: tables).needsShards else {
      throw refused(
        "an argument of EXECUTE cannot read tables on several shards",
        hint: "Compute the value first, and pass it as a constant.")
    }
    let (home, name) = (try homeSession(), Self.argumentStatement)
    let markers = types.indices.map { "$\($0 + 1)" }
    let query = Array("SELECT \(markers.joined(separator: ", "))".utf8)
    _ = try home.execute(request: DriverRequest.prepare(name: name, text: query, types: types))
    defer { _ = try? home.execute(request: DriverRequest.deallocate(name: name)) }
    let list = arguments.map { Deparser.text($0) }.joined(separator: ", ")
    let values = try home.rows("EXECUTE \(Deparser.quoted(name)) (\(list));").first ?? []
    return .named(
      zip(zip(markers, types), values).map { marker, value in
        JSON.Member("\(marker.0)::\(marker.1)", value.map { .string($0) } ?? .null)
      })
  }

  func preparedStatement(_ name: String) throws(EngineError) -> PreparedText {
    guard let prepared = state.prepared[name] else {
      throw EngineError(
        .invalidSQLStatementName, .reference, "prepared statement \"\(name)\" does not exist")
    }
    return prepared
  }

  /// Any shard can have the copy, because the home shard changes when it stops.
  func deallocate(_ names: [String]) {
    for name in names {
      state.prepared[name] = nil
      for node in cluster.serving {
        _ = try? cluster.session(of: client, at: node).execute(
          request: DriverRequest.deallocate(name: name))
      }
    }
  }

  /// Runs the cursor's query at once, and declares the cursor over the result at the home shard.
  func run(_ declare: DeclareCursorStatement) throws(EngineError) -> Outcome {
    guard declare.isHeld || state.transactionState == .open else {
      throw EngineError(
        .noActiveSQLTransaction, .usage, "DECLARE CURSOR can only be used in transaction blocks")
    }
    guard declare.query.locking.isEmpty else {
      throw refused(
        "a cursor cannot lock rows on shards", hint: "Use SELECT … FOR UPDATE without a cursor.")
    }
    guard SQLReferences(.query(declare.query), in: tables).needsShards, declare.query.into == nil,
      case .rows(let source) = try result(of: declare.query)
    else { return try runAtHome() }
    let (columns, rows) = (source.columns, try source.cellTexts())
    let items = columns.enumerated().map { index, column in
      "CAST(column\(index + 1) AS \(column.type)) AS \(Deparser.quoted(column.name))"
    }
    // VALUES needs a row even if the result is empty, and a column even if the result has none.
    let values = (rows.isEmpty ? [columns.map { _ in nil }] : rows).map { row in
      "(" + (row + [nil]).map { $0.map { Deparser.literal($0) } ?? "NULL" }.joined(separator: ", ")
        + ")"
    }
    let options = (declare.isBinary ? "BINARY " : "") + (declare.isScrollable == false ? "NO " : "")
    let text =
      "DECLARE \(Deparser.quoted(declare.name.text)) \(options)SCROLL CURSOR "
      + "\(declare.isHeld ? "WITH HOLD " : "")FOR SELECT \(items.joined(separator: ", ")) "
      + "FROM (VALUES \(values.joined(separator: ", "))) AS gathered"
      + (rows.isEmpty ? " LIMIT 0;" : ";")
    return try run([(try cluster.homeShard(), ClientStatement(Array(text.utf8)))], isWrite: false)
  }
}
