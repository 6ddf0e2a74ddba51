import EngineAPI

/// SHOW and TERMINATE TRANSACTIONS, which cover open transactions, waiting statements and the
/// current statement.
extension Listing {
  private struct Activity {
    let session: GraphSession
    let isCurrent: Bool

    var queued: QueuedWork? {
      isCurrent ? nil : session.database.statementQueue.statement(of: session)
    }
    var isBlocked: Bool { session.database.isWaiting(session) || queued != nil }
    var isRunning: Bool {
      isCurrent || session.database.pausedQueries.contains { $0.session === session }
    }

    /// The current statement; nil while the transaction is idle.
    var statement: LastStatement? {
      switch queued?.work {
      case .text(let text, _)?: LastStatement(text: text, parameters: session.parameters)
      case .request(let request as CypherRequest, _)?:
        LastStatement(text: request.query, parameters: request.parameters)
      default: isRunning || isBlocked ? session.last : nil
      }
    }

    var startMilliseconds: Int64 {
      guard let queued, session.transaction == nil else { return session.startMilliseconds }
      return session.database.environment.time.nowMilliseconds - Int64(queued.elapsedMilliseconds)
    }

    var waitStartMilliseconds: Int64? {
      let now = session.database.environment.time.nowMilliseconds
      return queued.map { now - Int64($0.elapsedMilliseconds) }
        ?? session.database.waitStart(of: session)
    }

    func time(since start: Int64) -> GraphValue {
      let milliseconds = Int(max(0, session.database.environment.time.nowMilliseconds - start))
      let duration = Duration(
        months: 0, days: 0, seconds: milliseconds / 1000,
        nanoseconds: milliseconds % 1000 * 1_000_000)
      return .temporal(.duration(duration))
    }

    var status: String {
      if session.isMarkedForTermination { return "Terminated" }
      let database = session.database
      let blockers =
        queued != nil ? database.pausedQueries.map(\.session) : [database.writer].compactMap { $0 }
      guard isBlocked, !blockers.isEmpty else { return "Running" }
      return "Blocked by: [\(blockers.map(\.transactionID).joined(separator: ", "))]"
    }
  }

  private static func activities(_ context: QueryContext) -> [Activity] {
    guard let current = context.session else { return [] }
    let others = (current.database.monitored ?? current.database).activeSessions.filter {
      $0.name != current.name
    }
    return (others + [current]).map { Activity(session: $0, isCurrent: $0 === current) }
  }

  static let transactions = Listing(
    "SHOW TRANSACTIONS", .names,
    columns: [
      Column<Activity>("database") { _ in .text("neo4j") },
      Column("transactionId") { .text($0.session.transactionID) },
      Column("currentQueryId") { _ in .null },
      Column("connectionId") { .text($0.session.name) },
      Column("clientAddress") { _ in .text("") },
      // As in Neo4j, the user name is empty while authentication is off.
      Column("username") { _ in .text("") },
      Column("currentQuery") {
        .text(Texts.trim($0.statement?.text ?? [], left: true, right: true))
      },
      Column("startTime") {
        let start = Int($0.startMilliseconds)
        return .text(
          Temporal.dateTime(
            unixSeconds: start / 1000, nanoseconds: start % 1000 * 1_000_000, zone: .utc
          ).text)
      },
      Column("status") { .text($0.status) },
      Column("elapsedTime") { $0.time(since: $0.startMilliseconds) },
      Column("metaData", isDefault: false) { .map($0.session.metadata) },
      Column("parameters", isDefault: false) { .map($0.statement?.parameters ?? [:]) },
      Column("currentQueryStatus", isDefault: false) {
        .text($0.isBlocked ? "waiting" : $0.isRunning ? "running" : "")
      },
      Column("activeLockCount", isDefault: false) {
        .count($0.session.database.writer === $0.session ? 1 : 0)
      },
      Column("waitTime", isDefault: false) {
        $0.time(since: $0.waitStartMilliseconds ?? .max)
      },
    ]
  ) { (argument, context) throws(EngineError) in
    let ids = try names(in: argument)
    return activities(context).filter { ids?.contains($0.session.transactionID) ?? true }
  }

  static let termination = Listing(
    "TERMINATE TRANSACTIONS", .names,
    columns: [
      Column<(id: String, isFound: Bool)>("transactionId") { .text($0.id) },
      Column("username") { $0.isFound ? .text("") : .null },
      Column("message") {
        .text($0.isFound ? "Transaction terminated." : "Transaction not found.")
      },
    ]
  ) { (argument, context) throws(EngineError) in
    guard context.session?.database.replication == nil else {
      throw .unsupported("TERMINATE TRANSACTIONS in a cluster")
    }
    return (try names(in: argument) ?? []).map { id in
      let session = activities(context).map(\.session).first { $0.transactionID == id }
      if let session { context.session?.database.markForTermination(session) }
      return (id, session != nil)
    }
  }
}
