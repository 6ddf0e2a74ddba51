import EngineAPI

/// An engine over a copy of a shard's disk, in which rows of several shards are put together to run
/// a statement over them.
package final class GatheringEngine {
  package let engine: any Engine
  private let disk: RecordingDisk
  fileprivate let clock: StatementClock
  private var changeCount: Int?

  init(_ engine: any Engine, _ disk: RecordingDisk, _ clock: StatementClock) {
    (self.engine, self.disk, self.clock) = (engine, disk, clock)
  }

  /// Whether something was changed since it was asked last.
  package func takeChange() throws(EngineError) -> Bool {
    try engine.settle()
    let (before, operations) = (changeCount, disk.takeOperations())
    changeCount = engine.changeCount
    return changeCount == nil ? operations.contains(where: \.isChange) : changeCount != before
  }
}

extension ShardedEngine {
  /// An engine that holds what the home shard has, for its own use.
  package func gatheringEngine() throws(EngineError) -> GatheringEngine {
    let home = try home()
    try settle(home)
    let image: DiskImage
    do throws(DiskError) { image = try shards[home].disk.image() } catch { throw .device(error) }
    let clock = StatementClock(stopwatch: environment.time)
    set(clock, of: home)
    let disk = RecordingDisk(MemoryDisk(image))
    let engine = try family.open(
      Environment(
        time: clock, disk: disk, budget: environment.budget, seed: nextSeed(),
        callDepthMax: environment.callDepthMax))
    return GatheringEngine(engine, disk, clock)
  }

  /// A client's session there: it has set what the client has set, and its transaction began when
  /// the client's did.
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
