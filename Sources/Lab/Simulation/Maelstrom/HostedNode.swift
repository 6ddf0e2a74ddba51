import EngineAPI

/// A node outside of the simulator: its timers run by a real clock, and what it says goes wherever
/// its host sends it.
///
/// It has no disk. Whoever ends the process has ended the node.
struct HostedNode<Node: NodeLogic> {
  /// What came out of a step.
  struct Result {
    var messages: [(receiver: Int, message: Node.Message)] = []
    var replies: [Effects<Node.Message, Node.Record>.Reply] = []
  }

  private(set) var node: Node
  private var effects = Effects<Node.Message, Node.Record>()
  private var deadlines: [Int: Tick] = [:]

  /// - Parameters:
  ///   - node: not started yet.
  ///   - now: by a clock that never goes back.
  init(_ node: Node, seed: UInt64, now: Tick) {
    self.node = node
    effects.random = SeededRandom(seed: seed)
    // A node that begins says nothing yet, and sets its timers.
    _ = act(at: now) { node, effects in node.start(from: [], &effects) }
  }

  /// When a timer runs out next; nil if none is set.
  var nextDeadline: Tick? { deadlines.values.min() }

  mutating func act(
    at now: Tick, _ work: (inout Node, inout Effects<Node.Message, Node.Record>) -> Void
  ) -> Result {
    effects.clear()
    effects.now = now
    work(&node, &effects)
    for change in effects.timers { deadlines[change.timer] = change.delay.map { now + $0 } }
    return Result(
      messages: effects.messages.map { ($0.receiver, $0.message) }, replies: effects.replies)
  }

  /// Wakes it for each timer that has run out.
  mutating func wake(at now: Tick) -> [Result] {
    let due = deadlines.filter { $0.value <= now }.sorted {
      ($0.value, $0.key) < ($1.value, $1.key)
    }
    return due.map { timer, _ in
      deadlines[timer] = nil
      return act(at: now) { node, effects in node.wake(timer, &effects) }
    }
  }
}
