import EngineAPI
import EngineHost
import GraphEngine
import Server
import Workbench

// Handles the Bolt messages for queries and transactions.
extension BoltHandler {
  /// The empty name stands for the default database.
  private static let databaseNames: Set<String> = ["", "neo4j", "system"]

  static func validationError(ofDatabase text: String) -> EngineError? {
    let name = DatabaseName(text)
    guard name.copy == nil, !databaseNames.contains(name.name) else { return nil }
    return EngineError(
      "DatabaseNotFound", .reference, "Database does not exist. Database name: '\(text)'.",
      hint: "There is one database, neo4j; `\(text)@test` is a copy of it.")
  }

  /// Opens the session for the copy of the data that the `db` option names.
  func openSession(_ options: Value) throws(EngineError) -> ClientSession {
    let text = options["db"]?.string ?? ""
    database = text
    if let refusal = Self.validationError(ofDatabase: text) { throw refusal }
    let copy = DatabaseName(text).copy
    if let session, copy == connection.client.copyName { return session }
    try connection.client.useCopy(named: copy)
    let opened = try connection.client.session()
    session = opened
    return opened
  }

  private var isOnSystem: Bool { DatabaseName(database).name == "system" }

  private func queryOptions(_ options: Value) throws(EngineError) -> CypherRequest.Options {
    var result = defaults
    try result.read(options)
    result.isOnSystem = isOnSystem
    if isInCluster() { result.requiredTransactionID = try requiredTransactionID(options) }
    return result
  }

  /// Handles RUN. An invalid parameter fails the query and leaves the connection open.
  func run(_ reader: inout PackStreamReader) {
    query = []
    do throws(EngineError) {
      var request = try CypherRequest(&reader)
      let options = try reader.metadata()
      query = request.query
      // A transaction keeps the database that it began in, regardless of the options of its
      // queries.
      let session = try openSession(transaction == nil ? options : ["db": .text(database)])
      // Outside a transaction, a new query discards the unread results of earlier ones.
      if transaction == nil { results = [:] }
      request.options = if let transaction { transaction } else { try queryOptions(options) }
      let start = nanoseconds
      session.run(request: request) { [unowned self] response in
        connection.client.wakeMilliseconds = nil
        switch response {
        case .success(let outcome): begin(outcome, since: start)
        case .failure(let error): fail(error)
        }
      }
      // A cluster has several kinds of waits, and times them out itself.
      if session.isWaiting, !isInCluster() {
        connection.client.wakeMilliseconds =
          connection.client.nowMilliseconds + Int64(CypherRequest.lockTimeoutSeconds) * 1000
      }
    } catch {
      fail(error)
    }
  }

  private var nanoseconds: UInt64 {
    connection.client.clock.stopwatch.monotonicNanoseconds
  }

  private func milliseconds(since start: UInt64) -> [UInt8] {
    PackStreamWriter.encoded(.int64(Int64((nanoseconds &- start) / 1_000_000)))
  }

  /// Responds to RUN with the column names. The client fetches the rows with PULL.
  private func begin(_ outcome: Outcome, since start: UInt64) {
    guard var result = BoltResult(outcome) else {
      return fail(
        EngineError("unsupported", .unsupported, "this statement is available only at the prompt"))
    }
    result.availableNanoseconds = nanoseconds
    lastResult += 1
    results[lastResult] = result
    var fields = [("fields", result.columns), ("t_first", milliseconds(since: start))]
    if transaction != nil { fields.append(("qid", PackStreamWriter.encoded(.int64(lastResult)))) }
    succeed(PackStreamWriter.map(adding: fields))
  }

  /// - Parameter number: the query ID (`qid`) of the result; nil or -1 for the last one.
  func streamRecords(upTo count: Int64, of number: Int64?, sendsRecords: Bool) {
    let number = number.flatMap { $0 < 0 ? nil : $0 } ?? lastResult
    guard var result = results.removeValue(forKey: number) else {
      return fail(EngineError("InvalidRequest", .usage, "there is no open result"))
    }
    result.consume(count, sendsRecords: sendsRecords, to: &connection.output)
    guard result.isAtEnd else {
      results[number] = result
      return succeed(PackStreamWriter.encoded(["has_more": true]))
    }
    var fields = [
      ("t_last", milliseconds(since: result.availableNanoseconds)),
      ("db", PackStreamWriter.encoded(.text(isOnSystem ? "system" : "neo4j"))),
    ]
    if transaction == nil { fields.append(("bookmark", bookmark)) }
    succeed(PackStreamWriter.map(result.summary, adding: fields))
  }

  // MARK: - Transactions

  func begin(_ options: Value) {
    query = []
    do throws(EngineError) {
      guard transaction == nil else {
        throw EngineError(
          "TransactionStartFailed", .usage, "There is already an open transaction")
      }
      let session = try openSession(options)
      results = [:]
      let parsed = try queryOptions(options)
      let finish: (ClientSession.StatementResult) -> Void = { [unowned self] response in
        if case .failure(let error) = response { return fail(error) }
        transaction = parsed
        succeed()
      }
      if isInCluster() || parsed.affectsTransaction {
        return session.run(request: CypherRequest.begin(parsed), then: finish)
      }
      let statement = Array("BEGIN".utf8)
      session.run(statement.span, then: finish)
    } catch {
      fail(error)
    }
  }

  func end(isCommitted: Bool) {
    query = []
    guard let session, transaction != nil else {
      return fail(
        EngineError("TransactionNotFound", .usage, "There is no open transaction"))
    }
    (transaction, results) = (nil, [:])
    let statement = Array((isCommitted ? "COMMIT" : "ROLLBACK").utf8)
    session.run(statement.span) { [unowned self] response in
      if case .failure(let error) = response { return fail(error) }
      succeed(isCommitted ? PackStreamWriter.map(adding: [("bookmark", bookmark)]) : [0xA0])
    }
  }

  /// Rolls back the open transaction, which the engine may have aborted already.
  func finishTransaction(then resume: @escaping () -> Void) {
    guard let session, transaction != nil else { return resume() }
    transaction = nil
    let statement = Array("ROLLBACK".utf8)
    session.run(statement.span) { _ in resume() }
  }

  // MARK: - Lock waits

  func pollPending() {
    guard let deadline = connection.client.wakeMilliseconds,
      deadline <= connection.client.nowMilliseconds
    else { return }
    connection.client.wakeMilliseconds = nil
    if !connection.client.isRunning { session?.endWait(CypherRequest.lockTimeout) }
  }

  /// Neo4j terminates the transaction of a closed connection, even an auto-commit one. A `COMMIT`,
  /// which has no query, is completed.
  var disconnectRule: DisconnectRule { query.isEmpty ? .finish : .cancel }
}
