/// A node that only forwards messages, used to measure the simulator's overhead. It resets its
/// timer on each message, as a follower resets its election timer.
struct RelayNode: NodeLogic {
  let id: Int
  let nodeCount: Int

  mutating func start(from records: [Never], _ effects: inout Effects<Int, Never>) {
    effects.send(0, to: (id + 1) % nodeCount)
  }

  mutating func receive(_ hop: Int, from sender: Int, _ effects: inout Effects<Int, Never>) {
    effects.setTimer(0, after: Ticks.second)
    effects.send(hop + 1, to: (id + 1) % nodeCount)
  }

  mutating func wake(_ timer: Int, _ effects: inout Effects<Int, Never>) {}

  mutating func handle(_ request: ClientRequest, _ effects: inout Effects<Int, Never>) {}

  static func summary(for hop: Int) -> String { "hop \(hop)" }
}

/// A workload that exercises only the simulator. `Benchmarks/cluster` measures it.
public enum SimulatorLoad {
  /// Relays messages among five nodes for `eventCount` events.
  /// - Returns: the trace hash, which identifies the run.
  public static func relay(eventCount: Int, seed: UInt64) -> UInt64 {
    let nodes = (0..<5).map { RelayNode(id: $0, nodeCount: 5) }
    var world = World(
      nodes, latency: .uniform(Ticks.millisecond, 10 * Ticks.millisecond), seed: seed)
    world.start()
    while world.eventCount < eventCount, world.next(until: .max) != nil {}
    return world.trace.hash
  }
}
