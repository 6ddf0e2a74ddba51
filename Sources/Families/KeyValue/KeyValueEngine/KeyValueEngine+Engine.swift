import EngineAPI
import Storage

/// What the shell asks of the engine between statements.
extension KeyValueEngine {
  func advance() throws(EngineError) {
    let now = environment.time.nowMilliseconds
    if keyspace.waits.nextDeadline.map({ $0 <= now }) == true { endDueWaits(now: now) }
    if keyspace.hasDueKeys(now: now) { keyspace.expireDue(now: now, limit: 1000) }
    if store.needsPeriodicSync(keyspace.settings.pointee.logSync, now: now) {
      syncPeriodically(now)
    }
  }

  var nextDeadlineMilliseconds: Int64? {
    func earlier(_ a: Int64?, _ b: Int64?) -> Int64? { a.map { min($0, b ?? $0) } ?? b }
    let nextSync = store.nextSync(keyspace.settings.pointee.logSync)
    return earlier(earlier(keyspace.waits.nextDeadline, keyspace.nextExpiry), nextSync)
  }

  /// Nobody waits for this. What fails is remembered, refuses the next change, and is tried again.
  private func syncPeriodically(_ now: Int64) {
    do throws(StorageError) {
      store.log?.lastSyncMilliseconds = now
      try heal()
      try store.sync(at: now)
    } catch {
      assert(!store.health.isWell, "what a disk refused leaves something to do")
    }
  }

  func settle() throws(EngineError) {
    do throws(StorageError) {
      try heal()
      try store.write()
    } catch {
      throw .notLogged(error)
    }
  }

  var exposure: Exposure { store.log?.exposure ?? .none }

  func close() throws(EngineError) {
    do throws(StorageError) {
      store.nextRewriteMilliseconds = 0
      try heal()
      try store.sync(at: environment.time.nowMilliseconds)
      try store.log?.close()
    } catch {
      throw .notLogged(error)
    }
  }

  /// Which member a later SPOP or RANDOMKEY draws depends on this seed.
  ///
  /// Which keys are evicted depends on access clocks, which no log has, and what is refused depends
  /// on every byte of memory. So an engine that can be read quickly is: it is then like the one
  /// that will be opened over the image. A large one is only while memory has a bound: one that is
  /// set later may find it a few bytes off.
  func reseed(_ seed: UInt64) {
    let isSmall =
      keyspace.keyCount <= Self.rereadKeyCountMax
      && keyspace.heap.usedBytes <= Self.rereadMemoryBytesMax
    if isSmall || keyspace.settings.pointee.maxMemoryBytes > 0,
      (store.log?.segmentSizeBytes ?? 0) <= Self.rereadSizeBytesMax
    {
      // If it can't be read, it stays as it is.
      do throws(StorageError) { try read() } catch {}
    }
    // How full a table is shows in views, which copies try.
    keyspace.settle(now: environment.time.nowMilliseconds)
    keyspace.reseed(
      Environment(
        time: environment.time, disk: environment.disk, interrupt: environment.interrupt,
        seed: seed))
    // What libraries keep to themselves is gone with the machine.
    if hasRunScripts { scriptRuntime.close() }
  }

  private static let rereadSizeBytesMax = 1 << 20
  private static let rereadMemoryBytesMax = 4 << 20
  private static let rereadKeyCountMax = 10_000

  var preamble: [String]? {
    ConfigCommand.statements(for: keyspace.settings.pointee) + scripts.statements
  }

  var changeCount: Int? { keyspace.changeCount }

  func perform(_ task: MaintenanceTask) throws(EngineError) -> Outcome {
    switch task {
    case .checkpoint:
      try checkpoint()
      return .tag("CHECKPOINT", notices: [])
    case .flush:
      do throws(StorageError) {
        try heal()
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
