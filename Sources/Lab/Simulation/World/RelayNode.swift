/// A node that hands on what it gets, and does nothing else: what is left is the simulator's own
/// work. It sets its timer anew with each message, as a follower does with that of elections.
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

  mutating func take(_ request: ClientRequest, _ effects: inout Effects<Int, Never>) {}

  static func words(for hop: Int) -> String { "hop \(hop)" }
}

/// Work for the simulator alone: `Benchmarks/cluster` measures it.
public enum SimulatorLoad {
  /// Lets five nodes hand messages on.
  /// - Returns: the hash of the trace, which tells two runs apart.
  public static func relay(eventCount: Int, seed: UInt64) -> UInt64 {
    let nodes = (0..<5).map { RelayNode(id: $0, nodeCount: 5) }
    var world = World(
      nodes, latency: .uniform(Ticks.millisecond, 10 * Ticks.millisecond), seed: seed)
    world.start()
    while world.eventCount < eventCount, world.next(until: .max) != nil {}
    return world.trace.hash
  }
}
