import EngineAPI

/// A scratch engine over a copy of a shard's disk. Rows from several shards are gathered into it to
/// run a cross-shard statement.
package final class GatheringEngine {
  package let engine: any Engine
  private let disk: RecordingDisk
  fileprivate let clock: StatementClock
  private var changeCount: Int?

  init(_ engine: any Engine, _ disk: RecordingDisk, _ clock: StatementClock) {
    (self.engine, self.disk, self.clock) = (engine, disk, clock)
  }

  /// Whether the engine's data has changed since the last call.
  package func takeChange() throws(EngineError) -> Bool {
    try engine.flushBuffers()
    let (before, operations) = (changeCount, disk.takeOperations())
    changeCount = engine.changeCount
    return changeCount == nil ? operations.contains(where: \.isChange) : changeCount != before
  }
}

extension ShardedCluster {
  /// Opens a scratch engine over a private copy of the home shard's disk.
  package func gatheringEngine() throws(EngineError) -> GatheringEngine {
    let home = try homeShard()
    try flush(home)
    let image: DiskImage
    do throws(DiskError) { image = try shards[home].disk.image() } catch { throw .device(error) }
    let clock = StatementClock(stopwatch: environment.time)
    set(clock, of: home)
    let disk = RecordingDisk(MemoryDisk(image))
    let engine = try family.open(cluster.environment(clock, disk, seed: nextSeed()))
    return GatheringEngine(engine, disk, clock)
  }

  /// Opens a session in a scratch engine with the client's settings and transaction start time.
  package func session(of client: ShardClient, in gathering: GatheringEngine) throws(EngineError)
    -> any Session
  {
    let session = try gathering.engine.openSession(named: client.name)
    for setting in client.settings { _ = try setting.statement.run(in: session) }
    let now = gathering.clock.nowMilliseconds
    defer { gathering.clock.nowMilliseconds = now }
    for replayable in client.transaction?.opening ?? [] {
      gathering.clock.nowMilliseconds = replayable.milliseconds
      _ = try replayable.statement.run(in: session)
    }
    return session
  }
}
