import EngineAPI

/// Runs a node outside the simulator. Its timers use a real clock, and the host delivers its
/// messages.
///
/// The node has no disk, so its state is lost when the process exits.
struct HostedNode<Node: NodeLogic> {
  /// The messages and client replies that one step produced.
  struct Result {
    var messages: [(receiver: Int, message: Node.Message)] = []
    var replies: [Effects<Node.Message, Node.Record>.Reply] = []
  }

  private(set) var node: Node
  private var effects = Effects<Node.Message, Node.Record>()
  private var deadlines: [Int: Tick] = [:]

  /// - Parameters:
  ///   - node: a node that has not been started.
  ///   - now: the time on a monotonic clock.
  init(_ node: Node, seed: UInt64, now: Tick) {
    self.node = node
    effects.random = SeededRandom(seed: seed)
    // Starting a node only sets its timers, so there are no messages to send.
    _ = step(at: now) { node, effects in node.start(from: [], &effects) }
  }

  /// The time at which the next timer expires; nil if none is set.
  var nextDeadline: Tick? { deadlines.values.min() }

  mutating func step(
    at now: Tick, _ work: (inout Node, inout Effects<Node.Message, Node.Record>) -> Void
  ) -> Result {
    effects.clear()
    effects.now = now
    work(&node, &effects)
    for change in effects.timers { deadlines[change.timer] = change.delay.map { now + $0 } }
    return Result(
      messages: effects.messages.map { ($0.receiver, $0.message) }, replies: effects.replies)
  }

  /// Fires all expired timers in deadline order.
  mutating func wake(at now: Tick) -> [Result] {
    let due = deadlines.filter { $0.value <= now }.sorted {
      ($0.value, $0.key) < ($1.value, $1.key)
    }
    return due.map { timer, _ in
      deadlines[timer] = nil
      return step(at: now) { node, effects in node.wake(timer, &effects) }
    }
  }
}
