/// Cluster-wide tables: the objects that depend on each role, and per-database statistics.
extension SystemTables {
  static let sharedTables: [SystemTable] = [
    SystemTable(
      1214, "pg_shdepend",
      """
      dbid oid, classid oid, objid oid, objsubid int4, refclassid oid=1260, refobjid oid, \
      deptype char
      """
    ) { reader in
      // Ignore the reader's scope, because a role has no list of the objects that depend on it.
      reader.catalog.databases.flatMap { database in
        roleDependencies(of: .entry(database.entry), in: 0, reader)
          + reader.catalog.contents(ofDatabase: database.id).flatMap {
            roleDependencies(of: $0, in: database.oid, reader)
          }
      }
    },
    SystemTable(
      12_343, "pg_stat_database", isView: true,
      """
      datid oid, datname name, numbackends int4, xact_commit int8, xact_rollback int8, \
      blks_read int8, blks_hit int8, tup_returned int8, tup_fetched int8, tup_inserted int8, \
      tup_updated int8, tup_deleted int8, conflicts int8, temp_files int8=0, \
      temp_bytes int8=0, \
      deadlocks int8, checksum_failures int8=null, checksum_last_failure timestamptz=null, \
      blk_read_time float8=0, blk_write_time float8=0, session_time float8=null, \
      active_time float8=null, idle_in_transaction_time float8=null, sessions int8=null, \
      sessions_abandoned int8=null, sessions_fatal int8=null, sessions_killed int8=null, \
      stats_reset timestamptz=null
      """
    ) { reader in reader.catalog.databases.map { statistics(of: $0, reader.session) } },
    SystemTable(
      12_348, "pg_stat_database_conflicts", isView: true,
      """
      datid oid, datname name, confl_tablespace int8=0, confl_lock int8, confl_snapshot int8, \
      confl_bufferpin int8=0, confl_deadlock int8=0
      """
    ) { reader in
      reader.catalog.databases.map { database in
        [CatalogReader.id(database.oid), .text(database.name)]
          + reader.session.database.conflictCounts(of: database.id).map { .int($0) }
      }
    },
    // The buffer cache model has no background writer, and a checkpoint takes no time in it.
    SystemTable(
      12_390, "pg_stat_bgwriter", isView: true,
      """
      checkpoints_timed int8=0, checkpoints_req int8, checkpoint_write_time float8=0, \
      checkpoint_sync_time float8=0, buffers_checkpoint int8, buffers_clean int8=0, \
      maxwritten_clean int8=0, buffers_backend int8, buffers_backend_fsync int8=0, \
      buffers_alloc int8, stats_reset timestamptz
      """
    ) { reader in
      let database = reader.session.database
      let reset = database.writerReset
      let counts = zip(database.writerCounts, reset?.counts ?? [0, 0, 0, 0]).map { $0 - $1 }
      let start = reset?.microseconds ?? database.statisticsStart
      return [counts.map { .int($0) } + [.int(start)]]
    },
  ]

  /// The bootstrap superuser cannot be dropped, so no dependencies on it are listed.
  private static func roleDependencies(
    of object: CatalogObject, in database: ObjectID, _ reader: CatalogReader
  ) -> [[SQLValue]] {
    func row(_ role: ObjectID, _ kind: String, column: Int? = nil) -> [SQLValue] {
      [database, catalogID(of: object), object.id].map(CatalogReader.id)
        + [.int(column.map { $0 + 1 } ?? 0), CatalogReader.id(role), .text(kind)]
    }
    let pinned = [Role.superuserID, Role.publicID]
    if case .entry(let entry) = object, entry.kind == .policy {
      return Policy(entry).roles.filter { !pinned.contains($0) }.map { row($0, "r") }
    }
    guard let rules = reader.session.privileges.accessRules(of: object.id) else { return [] }
    var seen: Set<[Int]> = []
    let granted = (rules.grants ?? []).flatMap { grant in
      [grant.grantee, grant.grantor].filter {
        $0 != rules.owner && !pinned.contains($0)
          && seen.insert([Int($0), grant.column ?? -1]).inserted
      }.map { row($0, "a", column: grant.column) }
    }
    return (pinned.contains(rules.owner) ? [] : [row(rules.owner, "o")]) + granted
  }

  /// A database's statistics. Row counts are summed over the tables and indexes that currently
  /// exist.
  private static func statistics(of database: DatabaseDefinition, _ session: SQLSession)
    -> [SQLValue]
  {
    let storages = session.catalog.contents(ofDatabase: database.id).compactMap(\.storageID)
    let indexes = storages.compactMap { session.database.indexes[$0]?.usage }
    let all = storages.compactMap { session.database.heaps[$0]?.usage } + indexes
    func total(_ counts: [UsageCounts], _ count: (UsageCounts) -> Int) -> Int {
      counts.reduce(0) { $0 + count($1) }
    }
    let buffers = session.catalog.contents(ofDatabase: database.id)
      .map { session.bufferCounts(of: $0.id) }.reduce(BufferCounts(), +)
    let counts = [
      session.engine.connectedSessions.count { $0.databaseID == database.id },
      session.database.commitCounts[database.id] ?? 0,
      session.database.rollbackCounts[database.id] ?? 0, buffers.read, buffers.hit,
      total(all, \.rowCount), total(indexes, \.rowCount), total(all, \.insertCount),
      total(all, \.updateCount), total(all, \.deleteCount),
      session.database.conflictCounts(of: database.id).reduce(0, +),
      session.database.deadlockCounts[database.id] ?? 0,
    ]
    return [CatalogReader.id(database.oid), .text(database.name)] + counts.map { .int($0) }
  }
}

extension Database {
  /// The `stats_reset` of counters that have not been reset since the database was opened.
  var statisticsStart: Int64 { openedMicroseconds - DateTimeText.epochMicroseconds }

  /// The conflicts with recovery over locks and over snapshots.
  func conflictCounts(of database: ObjectID) -> [Int] {
    [lockConflictCounts[database] ?? 0, snapshotConflictCounts[database] ?? 0]
  }

  /// The varying counters of pg_stat_bgwriter, since the database was opened.
  var writerCounts: [Int] {
    let cache = sharedBuffers
    return [
      cache.checkpointCount, cache.checkpointWriteCount, cache.counts.written,
      cache.allocationCount,
    ]
  }
}
