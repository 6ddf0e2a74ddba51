import EngineAPI

/// A node that increments its own heartbeat and gossips all heartbeats that it knows, as in
/// Cassandra. Each node decides independently that a peer is down, from the time since the peer's
/// heartbeat last changed.
///
/// **Source:** the gossip documentation of Cassandra 4.0.
struct HeartbeatNode: NodeLogic {
  typealias Changes = Effects<Message, Never>

  struct Options: Equatable, Sendable {
    var interval = Ticks.second
    /// A node whose phi exceeds this threshold is considered down.
    var phiMax = 8.0
  }

  /// A gossip message with the sender's heartbeat counts for all nodes.
  struct Message: Equatable, Sendable {
    var counts: [Int]
    var wantsReply: Bool
  }

  let id: Int
  let nodeCount: Int
  let options: Options
  private var counts: [Int]
  /// One failure detector per node.
  private(set) var detectors: [AccrualDetector] = []

  init(id: Int, nodeCount: Int, options: Options = Options()) {
    (self.id, self.nodeCount, self.options) = (id, nodeCount, options)
    counts = [Int](repeating: 0, count: nodeCount)
  }

  mutating func start(from records: [Never], _ effects: inout Changes) {
    // Start the heartbeat from the clock, so that it advances across restarts. The other counts are
    // relearned through gossip.
    counts = [Int](repeating: 0, count: nodeCount)
    counts[id] = effects.now / options.interval
    detectors = [AccrualDetector](
      repeating: AccrualDetector(interval: options.interval, now: effects.now), count: nodeCount)
    effects.setTimer(0, after: options.interval)
  }

  mutating func handle(_ request: ClientRequest, _ effects: inout Changes) {
    effects.reply(
      .refused("these nodes only exchange heartbeats and store no data"), to: request.number)
  }

  func isDown(_ node: Int, at now: Tick) -> Bool {
    node != id && detectors[node].phi(at: now) > options.phiMax
  }

  mutating func wake(_ timer: Int, _ effects: inout Changes) {
    counts[id] += 1
    if nodeCount > 1 {
      let drawn = effects.random.below(nodeCount - 1)
      effects.send(
        Message(counts: counts, wantsReply: true), to: drawn < id ? drawn : drawn + 1)
    }
    effects.setTimer(0, after: options.interval)
  }

  mutating func receive(_ message: Message, from sender: Int, _ effects: inout Changes) {
    for (node, count) in message.counts.enumerated() where count > counts[node] {
      counts[node] = count
      detectors[node].recordHeartbeat(at: effects.now)
    }
    if message.wantsReply {
      effects.send(Message(counts: counts, wantsReply: false), to: sender)
    }
  }

  static func summary(for message: Message) -> String {
    "heartbeats " + message.counts.map(String.init).joined(separator: " ")
  }
}
