import EngineAPI

/// The sessions and locks of a real server, from `pg_stat_activity` and `pg_locks`.
struct PostgresActivity {
  struct Backend {
    var process: Int
    var transaction: TransactionID?
    /// The oldest transaction that its snapshots still regard as running.
    var xmin: TransactionID?
    /// Empty if the user may not see it.
    var state: String
    var heldMilliseconds: Int64?
    var blockers: [Int]
    var isInThisDatabase: Bool
    var application: String
    var query: String
  }

  struct Lock {
    /// 0 for a prepared transaction.
    var process: Int
    var type: String
    var mode: String
    var isGranted: Bool
    /// Nil unless it is on a relation of this database.
    var relation: Int?
    var target: String
    var waitMilliseconds: Int64
  }

  private static let lockCountMax = 2000
  private static let blockedCountMax = 50
  private static let queryLengthMax = 120

  let backends: [Backend]
  let locks: [Lock]
  let nextID: TransactionID
  /// VACUUM may remove the versions that older transactions have replaced.
  let horizon: TransactionID
  private let names: [Int: String]

  init(_ reader: PostgresReader) throws(EngineError) {
    names = Dictionary(
      reader.inspection.sessions.compactMap { own in own.process.map { ($0, own.name) } }
    ) { $1 }
    locks = try reader.rows(Self.lockQuery).map(Self.lock)
    let blocked = locks.filter { !$0.isGranted }.prefix(Self.blockedCountMax).map {
      "\($0.process)"
    }
    backends = try reader.rows(
      """
      SELECT pid, backend_xid, backend_xmin, state,
        (extract(epoch FROM clock_timestamp() - xact_start) * 1000)::bigint,
        CASE WHEN pid = ANY ('{\(blocked.joined(separator: ","))}')
          THEN array_to_string(pg_blocking_pids(pid), ' ') END, datname = current_database(),
        application_name, CASE WHEN state IS NOT NULL THEN left(query, 1000) END
      FROM pg_stat_activity WHERE pid <> pg_backend_pid() AND datname IS NOT NULL
      ORDER BY xact_start, pid
      """
    ).map {
      Backend(
        process: $0.number(0) ?? 0, transaction: $0.id(1), xmin: $0.id(2), state: $0[3],
        heldMilliseconds: Int64($0[4]),
        blockers: $0[5].split(separator: " ").compactMap { Int($0) },
        isInThisDatabase: $0.flag(6), application: $0[7], query: $0[8])
    }
    // Without a transaction ID of its own, `age` counts from the next one.
    let ids = try reader.row(
      """
      SELECT (xmax + age((xmax % 4294967296)::text::xid)) % 4294967296, coalesce((
        SELECT max(age(id)) FROM (
          SELECT unnest(ARRAY[backend_xid, backend_xmin]) FROM pg_stat_activity
          WHERE pid <> pg_backend_pid() AND coalesce(datname = current_database(), true)
          UNION ALL SELECT transaction FROM pg_prepared_xacts WHERE database = current_database()
          UNION ALL SELECT xmin FROM pg_replication_slots) AS holders (id)), 0)
      FROM txid_snapshot_xmax(txid_current_snapshot()) AS xmax
      """)
    nextID = ids.id(0) ?? 0
    horizon = nextID &- TransactionID(clamping: ids.number(1) ?? 0)
  }

  private static let lockQuery = """
    SELECT pid, locktype, mode, granted, c.oid, c.relname, c.relkind, relation, transactionid,
      page, tuple, classid, objid, objsubid, CASE WHEN NOT granted THEN (1000 * extract(epoch FROM
        clock_timestamp() - (to_jsonb(l) ->> 'waitstart')::timestamptz))::bigint END
    FROM pg_locks l LEFT JOIN pg_class c ON c.oid = relation
      AND database IN (0, (SELECT oid FROM pg_database WHERE datname = current_database()))
    WHERE pid IS DISTINCT FROM pg_backend_pid() AND (NOT granted OR locktype <> 'transactionid')
    ORDER BY granted, mode <> 'AccessExclusiveLock', c.relkind DESC NULLS LAST, pid, relation
    LIMIT \(lockCountMax)
    """

  private static func lock(_ row: PostgresReader.Row) -> Lock {
    let name = row[5].isEmpty ? "\(row[7]) of another database" : row[5]
    let (high, low) = (UInt32(row[11]) ?? 0, UInt32(row[12]) ?? 0)
    let target =
      switch row[1] {
      case "relation": (["i", "I"].contains(row[6]) ? "index " : "table ") + name
      case "tuple": "row of \(name) at (\(row[9]),\(row[10]))"
      case "transactionid": "transaction T\(row[8])"
      case "virtualxid": "a transaction's end"
      case "advisory" where row[13] == "1":
        "advisory \(Int64(Int32(bitPattern: high)) << 32 | Int64(low))"
      case "advisory": "advisory \(Int32(bitPattern: high)), \(Int32(bitPattern: low))"
      default: row[1] + (row[7].isEmpty ? "" : " of \(name)")
      }
    return Lock(
      process: row.number(0) ?? 0, type: row[1], mode: row[2], isGranted: row.flag(3),
      relation: row.number(4), target: target, waitMilliseconds: Int64(row[14]) ?? 0)
  }

  var gap: String? {
    locks.count == Self.lockCountMax
      ? "locks after the first \(Self.lockCountMax)"
      : locks.count { !$0.isGranted } > Self.blockedCountMax
        ? "the blockers of waits after the first \(Self.blockedCountMax)" : nil
  }

  func name(of process: Int) -> String {
    names[process] ?? (process == 0 ? "a prepared transaction" : "pid \(process)")
  }

  /// The backends with these names, each once.
  func summaries(of sessions: [String]) -> [BackendSummary] {
    var seen: Set<String> = []
    return sessions.filter { seen.insert($0).inserted }.compactMap { session in
      backends.first { name(of: $0.process) == session }.map {
        let query = $0.query.split(whereSeparator: \.isWhitespace).joined(separator: " ")
        let shown = ArraySlice(SecretWords.truncating(query).utf8)
        return BackendSummary(
          session: session, process: $0.process, application: $0.application, state: $0.state,
          query: Excerpt.line(of: shown, lengthMax: Self.queryLengthMax))
      }
    }
  }

  /// What a user with few privileges cannot see of these backends.
  static func gap(in summaries: [BackendSummary], _ reader: PostgresReader) throws(EngineError)
    -> String?
  {
    guard summaries.contains(where: \.state.isEmpty) else { return nil }
    return try reader.missingStatisticsGrant().map { "the queries of other users, until \($0)" }
  }

  func isOwn(_ backend: Backend) -> Bool { names[backend.process] != nil }

  func blockers(of process: Int) -> [Int] {
    var seen: Set<Int> = []
    return (backends.first { $0.process == process }?.blockers ?? []).filter {
      seen.insert($0).inserted
    }
  }

  /// The waits, the longest first.
  var awaited: [Lock] {
    locks.filter { !$0.isGranted }.sorted { $0.waitMilliseconds > $1.waitMilliseconds }
  }

  var waits: Waits {
    Waits(
      all: awaited.map { lock in
        Waits.Wait(
          session: name(of: lock.process), blockers: blockers(of: lock.process).map(name),
          isForAdvisoryLock: lock.type == "advisory")
      }, sessions: backends.filter(isOwn).map { name(of: $0.process) })
  }

  /// A writer that waits for a row holds the row's tuple lock, and waits for a transaction.
  func row(of wait: Lock) -> LocksViewModel.Row {
    let tuple = locks.first { $0.process == wait.process && $0.type == "tuple" }
    return LocksViewModel.Row(
      target: (wait.type == "transactionid" ? tuple : nil)?.target ?? wait.target,
      mode: tuple != nil ? "wanted" : wait.type == "transactionid" ? "its end" : wait.mode,
      session: name(of: wait.process), isGranted: false, waitMilliseconds: wait.waitMilliseconds,
      blockers: blockers(of: wait.process).map(name))
  }
}

extension LocksViewModel {
  @Sendable static func read(_ reader: PostgresReader, _ arguments: [String]) throws(EngineError)
    -> ServerReading
  {
    let only = arguments.isEmpty ? nil : try reader.relation(named: arguments[0], kinds: "rmp")
    let activity = try PostgresActivity(reader)
    let model = LocksViewModel(activity, only: only?.id)
    return ServerReading(
      model,
      gaps: [
        "row locks without a waiter, which PostgreSQL keeps in the rows", activity.gap,
        try PostgresActivity.gap(in: model.backends, reader),
      ])
  }

  private init(_ activity: PostgresActivity, only: Int?) {
    let held = activity.locks.filter {
      $0.isGranted && !["virtualxid", "tuple"].contains($0.type)
        && (only == nil || $0.relation == only)
    }
    let all =
      activity.awaited.map(activity.row)
      + held.map {
        Row(
          target: $0.target, mode: $0.mode, session: activity.name(of: $0.process), isGranted: true)
      }
    (rows, waits) = (Array(all.prefix(Self.rowsShownMax)), activity.waits)
    (waitCount, omittedCount) = (waits.all.count, all.count - rows.count)
    backends = activity.summaries(of: rows.flatMap { [$0.session] + $0.blockers.prefix(2) })
    let obstacles = held.compactMap { lock -> (rank: Int, Obstacle)? in
      let table = lock.target.trimmingPrefix("table ")
      guard lock.type == "advisory" || table != lock.target && lock.relation != nil else {
        return nil
      }
      let (rank, waiter) =
        switch lock.mode {
        case _ where lock.type == "advisory":
          (3, "a request for advisory lock \(lock.target.trimmingPrefix("advisory "))")
        case "AccessExclusiveLock": (1, "a query that reads \(table)")
        case "ShareLock", "ShareRowExclusiveLock", "ExclusiveLock": (2, "a write to \(table)")
        default: (4, "a DROP or ALTER of \(table)")
        }
      let holder = activity.name(of: lock.process)
      return lock.mode == "SIReadLock"
        ? nil : (rank, Obstacle(waiter: waiter, holder: holder, statements: []))
    }
    obstacle = obstacles.min { $0.rank < $1.rank }?.1
  }
}

extension WaitsViewModel {
  @Sendable static func read(_ reader: PostgresReader, _: [String]) throws(EngineError)
    -> ServerReading
  {
    let activity = try PostgresActivity(reader)
    let model = WaitsViewModel(activity)
    return ServerReading(
      model,
      gaps: [
        "deadlocks, which are in the server's log", activity.gap,
        try PostgresActivity.gap(in: model.backends, reader),
      ])
  }

  private init(_ activity: PostgresActivity) {
    let all = activity.awaited.flatMap { lock in
      activity.blockers(of: lock.process).map { blocker in
        let theirs = activity.locks.filter { $0.process == blocker && $0.target == lock.target }
        return WaitDescription(
          waiter: activity.name(of: lock.process), blocker: activity.name(of: blocker),
          target: activity.row(of: lock).target + (lock.type == "relation" ? ", \(lock.mode)" : ""),
          isQueued: !theirs.isEmpty && !theirs.contains(where: \.isGranted))
      }
    }
    (edges, waits) = (Array(all.prefix(Self.edgesShownMax)), activity.waits)
    omittedCount = all.count - edges.count
    backends = activity.summaries(of: edges.flatMap { [$0.blocker, $0.waiter] })
  }
}

extension TransactionsViewModel {
  @Sendable static func read(_ reader: PostgresReader, _: [String]) throws(EngineError)
    -> ServerReading
  {
    let activity = try PostgresActivity(reader)
    let model = TransactionsViewModel(activity)
    let age = activity.nextID &- activity.horizon
    let isHeldElsewhere = age > 0 && !model.rows.contains { $0.keepsView || $0.hasWritten }
    return ServerReading(
      model,
      gaps: [
        "isolation levels and whole snapshots, which PostgreSQL does not reveal",
        try reader.missingStatisticsGrant().map {
          "the states and queries of other users, until \($0)"
        },
      ],
      conclusion: isHeldElsewhere && model.waits.all.isEmpty
        ? "a prepared transaction, a replication slot or a standby holds VACUUM back at "
          + "T\(activity.horizon)" : nil)
  }

  private init(_ activity: PostgresActivity) {
    let open = Set(activity.locks.filter { $0.type == "virtualxid" }.map(\.process))
    rows = activity.backends.compactMap { backend in
      let isFailed = backend.state.hasSuffix("(aborted)")
      guard backend.isInThisDatabase, open.contains(backend.process) || isFailed else { return nil }
      let state: Row.State =
        !backend.blockers.isEmpty
        ? .waits
        : isFailed
          ? .failed : backend.state.isEmpty ? .unknown : backend.state == "active" ? .active : .idle
      return Row(
        id: backend.transaction, session: activity.name(of: backend.process), state: state,
        viewRunning: [], keepsView: backend.xmin != nil, hasWritten: backend.transaction != nil,
        heldMilliseconds: backend.heldMilliseconds, comesAfter: [], comesBefore: [],
        isDoomed: false,
        xmin: backend.xmin)
    }
    (nextID, waits) = (activity.nextID, activity.waits)
    writers = rows.filter(\.hasWritten).map(\.session)
    backends = activity.summaries(of: rows.prefix(Self.rowsShownMax).map(\.session))
  }
}
