import EngineAPI

/// Gossip and failure detection on a ``ClusterNetwork``. Every second, each node increments its
/// heartbeat and exchanges all heartbeats that it knows with a random peer. Each node decides for
/// itself which peers are down, from the time since their heartbeats last changed.
///
/// **Source:** Cassandra 4.0, `Gossiper` and `FailureDetector`. **Differs:** there are no seed
/// nodes, and only heartbeats are gossiped. Every node knows the tokens and the schema at once.
package final class Gossiper {
  /// One node's view of another node.
  package struct Peer: Sendable {
    /// The peer's generation, which increases with each restart.
    package var generation: Int
    package var heartbeat: Int
    /// When this node marked it down, on a correct clock; nil while it is up.
    package var downSinceMicroseconds: Int64?
    var detector: AccrualDetector

    package var isUp: Bool { downSinceMicroseconds == nil }
    /// When its heartbeat last changed.
    package var lastHeartbeat: Tick { detector.lastHeartbeat }
    package func phi(at now: Tick) -> Double { detector.phi(at: now) }
  }

  package static let interval = Ticks.second
  /// Cassandra's `phi_convict_threshold`.
  package var phiMax = 8.0
  /// A longer gap between heartbeats is an outage, and does not count toward the mean.
  private static let intervalMax = 2 * Ticks.second
  /// A node that was itself paused for longer than this does not mark its peers down.
  private static let localPauseMax = 5 * Ticks.second
  /// A new detector starts with this many regular heartbeats, as in a cluster that has been
  /// running.
  private static let initialSampleCount = 30

  private let network: ClusterNetwork
  private var random: SeededRandom
  /// Indexed by observer and then by node; nil for nodes that are not members.
  package private(set) var views: [[Peer?]]
  /// The nodes that each node considers up, including itself.
  package private(set) var liveNodes: [NodeSet]
  private var members = NodeSet()

  package init(_ network: ClusterNetwork, seed: UInt64) {
    self.network = network
    network.history.routinePrefixes.append("GOSSIP")
    random = RandomStreams.stream("gossip", seed)
    views = Array(repeating: [], count: ClusterNetwork.nodeCountMax)
    liveNodes = Array(repeating: NodeSet(), count: ClusterNetwork.nodeCountMax)
  }

  // MARK: - Membership

  /// Makes a node known to all members.
  package func add(_ node: Int) {
    members.insert(node)
    views[node] = Array(repeating: nil, count: ClusterNetwork.nodeCountMax)
    for observer in members.nodes {
      learn(node, at: observer, isUp: true)
      learn(observer, at: node, isUp: true)
    }
  }

  package func remove(_ node: Int) {
    members.remove(node)
    for observer in members.nodes {
      views[observer][node] = nil
      liveNodes[observer].remove(node)
    }
  }

  /// Starts a node's gossip. Like Cassandra, it waits for gossip to settle before it serves
  /// clients, so it already knows which peers it can reach.
  /// - Parameter round: the node's other periodic work.
  package func start(_ node: Int, eachRound round: @escaping () -> Void) {
    for peer in members.nodes {
      let isCut =
        network.links.isCut(from: node, to: peer) || network.links.isCut(from: peer, to: node)
      learn(peer, at: node, isUp: peer == node || network.state(of: peer) == .running && !isCut)
    }
    views[node][node]?.generation = network.life(of: node)
    views[node][node]?.heartbeat = 0
    if network.life(of: node) > 1 {
      for peer in members.nodes where peer != node { exchange(node, with: peer) }
    }
    schedule(node, after: 1 + random.below(Self.interval), round)
  }

  /// Lets the peers mark a node down at once, without waiting for their failure detectors.
  package func announceShutdown(of node: Int) {
    for peer in members.nodes where peer != node {
      network.send("GOSSIP_SHUTDOWN", from: node, to: peer) { [self] in
        learn(node, at: peer, isUp: false)
        network.note("marks n\(node + 1) DOWN (shutdown)", at: peer)
      }
    }
  }

  private func learn(_ node: Int, at observer: Int, isUp: Bool) {
    let own = views[node].isEmpty ? nil : views[node][node]
    views[observer][node] = Peer(
      generation: own?.generation ?? 1, heartbeat: own?.heartbeat ?? 0,
      downSinceMicroseconds: isUp ? nil : network.microseconds,
      detector: AccrualDetector(
        interval: Self.interval, count: Self.initialSampleCount, now: network.now))
    if isUp { liveNodes[observer].insert(node) } else { liveNodes[observer].remove(node) }
  }

  // MARK: - Rounds

  private func schedule(_ node: Int, after delay: Tick, _ round: @escaping () -> Void) {
    let due = network.now + delay
    network.after(delay, on: node) { [self] in
      if network.now - due > Self.localPauseMax {
        for peer in members.nodes { views[node][peer]?.detector.skip(to: network.now) }
      }
      gossip(from: node)
      round()
      schedule(node, after: Self.interval, round)
    }
  }

  private func gossip(from node: Int) {
    views[node][node]?.heartbeat += 1
    let peers = members.nodes.filter { $0 != node }
    let live = peers.filter(liveNodes[node].contains)
    let down = peers.filter { !liveNodes[node].contains($0) }
    if !live.isEmpty { exchange(node, with: live[random.below(live.count)]) }
    if !down.isEmpty, random.below(live.count + 1) < down.count {
      exchange(node, with: down[random.below(down.count)])
    }
    for peer in live {
      guard let phi = views[node][peer]?.phi(at: network.now), phi > phiMax else { continue }
      views[node][peer]?.downSinceMicroseconds = network.microseconds
      liveNodes[node].remove(peer)
      network.note("marks n\(peer + 1) DOWN (phi \(Math.format(phi, decimals: 1)))", at: node)
    }
  }

  private typealias Heartbeats = [(node: Int, generation: Int, heartbeat: Int)]

  private func exchange(_ node: Int, with peer: Int) {
    network.request(("GOSSIP_DIGEST_SYN", "GOSSIP_DIGEST_ACK"), from: node, to: peer) { [self] in
      heartbeats(at: peer)
    } receive: { [self] (theirs: Heartbeats) in
      merge(theirs, at: node)
      let mine = heartbeats(at: node)
      network.send("GOSSIP_DIGEST_ACK2", from: node, to: peer) { [self] in merge(mine, at: peer) }
    }
  }

  private func heartbeats(at observer: Int) -> Heartbeats {
    members.nodes.compactMap { node in
      views[observer][node].map { (node, $0.generation, $0.heartbeat) }
    }
  }

  private func merge(_ heartbeats: Heartbeats, at observer: Int) {
    for (node, generation, heartbeat) in heartbeats where node != observer {
      guard
        let known = views[observer][node].map({ ($0.generation, $0.heartbeat, $0.lastHeartbeat) }),
        (generation, heartbeat) > (known.0, known.1)
      else { continue }
      views[observer][node]?.generation = generation
      views[observer][node]?.heartbeat = heartbeat
      if network.now - known.2 > Self.intervalMax {
        views[observer][node]?.detector.skip(to: network.now)
      } else {
        views[observer][node]?.detector.recordHeartbeat(at: network.now)
      }
      if !liveNodes[observer].contains(node) { confirm(node, at: observer) }
    }
  }

  /// A heartbeat may have come through other nodes, so a peer is marked up only after it responds
  /// directly.
  private func confirm(_ node: Int, at observer: Int) {
    network.request(("ECHO_REQ", "ECHO_RSP"), from: observer, to: node) {
      true
    } receive: { [self] (_: Bool) in
      guard views[observer][node]?.isUp == false else { return }
      views[observer][node]?.downSinceMicroseconds = nil
      liveNodes[observer].insert(node)
      network.note("marks n\(node + 1) UP", at: observer)
    }
  }
}
