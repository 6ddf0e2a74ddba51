import EngineAPI
import Storage

/// The calls that the host makes between commands.
extension QueueEngine {
  func advance() throws(EngineError) {
    defer { broker.cluster?.didAdvance?() }
    let now = environment.time.nowMilliseconds
    if let due = broker.clock.timers.nextDue, due <= now {
      var failure: EngineError?
      do throws(EngineError) { try broker.advance(to: now) } catch {
        failure = error
        try broker.drainDeadLetters()
      }
      try withEngineError { () throws(StorageError) in
        try broker.wal.commit(at: now)
      }
      if let failure { throw failure }
    }
    if let log = broker.wal.log, log.isSyncDue(at: now) {
      do throws(StorageError) { try log.sync() } catch {
        restart()
        throw error.engineError
      }
    }
  }

  var nextDeadlineMilliseconds: Int64? {
    let next = min(
      broker.clock.timers.nextDue ?? .max, broker.wal.log?.nextSyncMilliseconds ?? .max,
      broker.cluster?.wakeMilliseconds ?? .max)
    return next < Self.horizonMilliseconds ? next : nil
  }

  /// The year 10000. A policy can set a later expiry, which no clock reaches.
  private static let horizonMilliseconds: Int64 = 253_402_300_800_000

  func flushBuffers() throws(EngineError) {
    if hasLostConfirms {
      hasLostConfirms = false
      throw EngineError("disk", .device, "a disk write failed, and the broker restarted")
    }
    try withEngineError { () throws(StorageError) in try broker.wal.flushBuffers() }
  }

  var unsyncedWrites: UnsyncedWrites { broker.wal.log?.unsyncedWrites ?? .none }

  var recovery: any ViewModel { recoveryReport }

  var changeCount: Int? { broker.changeCount }

  func close() throws(EngineError) {
    try withEngineError { () throws(StorageError) in try broker.wal.log?.close() }
  }

  func reseed(_ seed: UInt64) {
    broker.names = NameGenerator(SeededRandom(seed: StableHash.hash("queue.names", seed: seed)))
  }

  var restoreStatements: [String]? {
    TransientState.statements(for: broker).map { broker.limits.restoreStatements + $0 }
  }

  func perform(_ task: MaintenanceTask) throws(EngineError) -> Outcome {
    switch task {
    case .checkpoint:
      try withEngineError { () throws(StorageError) in try CheckpointWriter(broker).write() }
      return .tag("CHECKPOINT", notices: [])
    case .flush:
      try withEngineError { () throws(StorageError) in try broker.wal.log?.sync() }
      return .tag("FLUSH", notices: [])
    case .compact:
      throw EngineError(
        "unsupported", .unsupported, "the queue family has nothing to compact",
        hint: "\\checkpoint saves the current state and truncates the journal.")
    }
  }
}
