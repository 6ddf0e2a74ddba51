/// Autovacuum: once a minute, vacuums and analyzes the tables that have changed enough.
///
/// The engine starts no threads, so a round runs just before the first statement after its time.
///
/// **Source:** PostgreSQL 15, manual, "The Autovacuum Daemon". **Differs:** it refreshes only the
/// counts in `pg_class`. The planner samples a table itself when it needs to (``StatisticsStore``).
struct Autovacuum {
  /// The default of `autovacuum_naptime`.
  static let naptimeMicroseconds: Int64 = 60_000_000

  let engine: SQLEngine

  /// - Parameter now: microseconds since 2000.
  func runIfDue(at now: Int64) {
    guard now >= engine.nextAutovacuumMicroseconds, engine.pausedRuns.isEmpty else { return }
    let isFirst = engine.nextAutovacuumMicroseconds == .min
    engine.nextAutovacuumMicroseconds = now + Self.naptimeMicroseconds
    guard !isFirst, !engine.isStandby else { return }
    for relation in engine.database.catalog.userRelations where !relation.isTemporary {
      guard let heap = engine.database.heaps[relation.heap], heap.versionCount > 0,
        engine.database.catalog.autovacuums(relation),
        !engine.isLocked(relation.id, for: .shareUpdateExclusive)
      else { continue }
      process(relation, heap)
    }
  }

  private func process(_ relation: Relation, _ heap: Heap) {
    let (layout, transactions) = (heap.layout, engine.database.transactions)
    let (census, stored) = (layout.census(transactions), layout.statistics)
    func exceeds(_ count: Int, _ name: String, _ threshold: Double, _ factor: Double) -> Bool {
      let base = StorageOptions.number("autovacuum_\(name)_threshold", in: relation.options)
      let scale = StorageOptions.number("autovacuum_\(name)_scale_factor", in: relation.options)
      return base != -1
        && Double(count) > (base ?? threshold) + (scale ?? factor) * Double(max(0, stored.rowCount))
    }
    if exceeds(layout.deadCount(in: census), "vacuum", 50, 0.2)
      || exceeds(census.liveCount - stored.rowCountAtVacuum, "vacuum_insert", 1000, 0.2),
      var vacuum = Vacuum(relation, engine.database)
    {
      vacuum.run(engine, PageVacuum.Options(for: relation), isAutomatic: true)
    }
    let changeCount = max(
      heap.versionCount - stored.versionCountAtAnalyze, stored.rowCount - census.liveCount)
    guard exceeds(changeCount, "analyze", 50, 0.1) else { return }
    layout.noteAnalyzed(transactions)
    engine.database.storeIndexStatistics(of: relation, engine)
  }
}
