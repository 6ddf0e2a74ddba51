import EngineAPI
import Storage

/// The `Engine` methods that the shell calls between statements.
extension KeyValueEngine {
  func advance() throws(EngineError) {
    if restoredPause != nil { pause = restoredPause.take() }
    let now = environment.time.nowMilliseconds
    hasAdvanced = true
    if let due = idleCheckMilliseconds, due <= now { closeIdleClients(now: now) }
    if keyspace.waits.nextDeadline.map({ $0 <= now }) == true { endDueWaits(now: now) }
    if keyspace.hasDueKeys(now: now), now >= (pause?.end ?? .min) {
      keyspace.expireDue(now: now, limit: 1000)
      try serveWaits()
    }
    if store.needsPeriodicSync(keyspace.settings.pointee.logSync, now: now) {
      syncPeriodically(now)
    }
  }

  var nextDeadlineMilliseconds: Int64? {
    func earlier(_ a: Int64?, _ b: Int64?) -> Int64? { a.map { min($0, b ?? $0) } ?? b }
    let nextSync = store.nextSync(keyspace.settings.pointee.logSync)
    let nextExpiry: Int64? = keyspace.nextExpiry.map { max($0, pause?.end ?? $0) }
    return earlier(
      earlier(keyspace.waits.nextDeadline, nextExpiry),
      earlier(nextSync, idleCheckMilliseconds))
  }

  /// The background fsync. A failure is recorded, causes the next write to be rejected, and is
  /// retried.
  func syncPeriodically(_ now: Int64) {
    do throws(StorageError) {
      store.log?.lastSyncMilliseconds = now
      try repairLog()
      try store.sync(at: now)
    } catch {
      assert(!store.health.isHealthy, "a failed write remains pending")
    }
  }

  func flushBuffers() throws(EngineError) {
    do throws(StorageError) {
      try repairLog()
      try store.write()
    } catch {
      throw .notLogged(error)
    }
  }

  var unsyncedWrites: UnsyncedWrites { store.log?.unsyncedWrites ?? .none }

  func close() throws(EngineError) {
    do throws(StorageError) {
      store.nextRewriteMilliseconds = 0
      try repairLog()
      try store.sync(at: environment.time.nowMilliseconds)
      try store.log?.close()
    } catch {
      throw .notLogged(error)
    }
  }

  /// Resets the random seed, which determines what later SPOP and RANDOMKEY commands return.
  ///
  /// Eviction depends on access clocks, which are not logged, and OOM errors depend on exact memory
  /// use. A small keyspace is therefore reloaded from disk, so that it matches an engine opened
  /// from the same disk image. A large one is reloaded only if `maxmemory` is set; a limit set
  /// later may see memory use that differs by a few bytes.
  func reseed(_ seed: UInt64) {
    let isSmall =
      keyspace.keyCount <= Self.rereadKeyCountMax
      && keyspace.heap.usedBytes <= Self.rereadMemoryBytesMax
    if isSmall || keyspace.settings.pointee.maxMemoryBytes > 0,
      (store.log?.segmentSizeBytes ?? 0) <= Self.rereadSizeBytesMax
    {
      // If reloading fails, keep the current keyspace.
      do throws(StorageError) { try reload() } catch {}
    }
    // Views show the load of each hash table, so it must be the same in a copy of this engine.
    keyspace.normalize(now: environment.time.nowMilliseconds)
    keyspace.reseed(
      Environment(
        time: environment.time, disk: environment.disk, interrupt: environment.interrupt,
        seed: seed))
    // Discard the internal state of function libraries, which a restart would lose too.
    if hasRunScripts { scriptRuntime.close() }
  }

  private static let rereadSizeBytesMax = 1 << 20
  private static let rereadMemoryBytesMax = 4 << 20
  private static let rereadKeyCountMax = 10_000

  var restoreStatements: [String]? {
    ConfigCommand.statements(for: keyspace.settings.pointee) + scripts.statements + pauseStatements
  }

  var changeCount: Int? { keyspace.changeCount }

  func perform(_ task: MaintenanceTask) throws(EngineError) -> Outcome {
    switch task {
    case .checkpoint:
      try checkpoint()
      return .tag("CHECKPOINT", notices: [])
    case .flush:
      do throws(StorageError) {
        try repairLog()
        try store.sync(at: environment.time.nowMilliseconds)
      } catch {
        throw .notLogged(error)
      }
      return .tag("FLUSH", notices: [])
    case .compact:
      throw EngineError(
        "unsupported", .unsupported,
        "the kv family keeps its data in memory, so there is nothing to compact",
        hint: "\\checkpoint writes a snapshot and shortens the log")
    }
  }
}
