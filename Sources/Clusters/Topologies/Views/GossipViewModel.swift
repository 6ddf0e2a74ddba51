import EngineAPI
import Simulation

/// Which nodes each node considers up: `\view gossip`.
struct GossipViewModel: ViewModel {
  /// How a peer's heartbeats can get to an observer.
  enum Path: Sendable {
    case direct, relayed, blocked
  }

  struct Peer: Equatable, Sendable {
    var name: String
    var isUp: Bool
    var generation: Int
    var heartbeat: Int
    /// The time since the peer's heartbeat last changed.
    var silence: Tick
    var phi: Double
    var path: Path
  }

  struct Observer: Equatable, Sendable {
    var name: String
    var state: String
    var isRunning: Bool
    var heartbeat: Int
    /// The observer's view of every node, including itself. Empty while it is stopped.
    var peers: [Peer]
  }

  var family: String
  var observers: [Observer]
  /// The observer whose state is shown in detail.
  var selected: String?
  /// Whether the outcome of gossip is predictable: no random loss, and no node about to leave.
  var isPredictable: Bool
  var phiMax: Double

  init(_ cluster: RingCluster, observer: RingMember?) {
    (family, selected, phiMax) = (cluster.family.name, observer?.name, cluster.gossip.phiMax)
    isPredictable =
      cluster.hasReliableLinks && !cluster.present.contains { $0.status == .leaving }
    observers = cluster.present.map { member in
      Observer(
        name: member.name, state: cluster.stateText(of: member),
        isRunning: cluster.isRunning(member.id),
        heartbeat: cluster.gossip.views[member.id][member.id]?.heartbeat ?? 0,
        peers: member.process == nil ? [] : Self.peers(of: member.id, in: cluster))
    }
  }

  private static func peers(of observer: Int, in cluster: RingCluster) -> [Peer] {
    var connected = NodeSet([observer])
    for _ in cluster.present {
      for member in cluster.present
      where connected.nodes.contains(where: { cluster.canReach(member.id, from: $0) }) {
        connected.insert(member.id)
      }
    }
    let now = cluster.network.now
    return cluster.present.compactMap { member in
      guard let peer = cluster.gossip.views[observer][member.id] else { return nil }
      let isSelf = member.id == observer
      let isDirect = isSelf || cluster.canReach(member.id, from: observer)
      return Peer(
        name: member.name, isUp: peer.isUp, generation: peer.generation, heartbeat: peer.heartbeat,
        silence: isSelf ? 0 : now - peer.lastHeartbeat, phi: isSelf ? 0 : peer.phi(at: now),
        path: isDirect ? .direct : connected.contains(member.id) ? .relayed : .blocked)
    }
  }

  // MARK: - Claim

  private typealias Pair = (observer: String, peer: Peer, path: String)

  /// The claim prefers a node whose view of a peer is wrong over one whose view is correct.
  var claim: Claim? {
    guard isPredictable else { return nil }
    let pairs = observers.enumerated().flatMap { row, observer -> [Pair] in
      guard observer.isRunning, selected ?? observer.name == observer.name else { return [] }
      return observer.peers.enumerated().filter { $1.name != observer.name }
        .map { (observer.name, $1, "observers.\(row).peers.\($0).isUp") }
    }
    let cases: [(isUp: Bool, path: Path, staysUp: Bool, words: String)] = [
      (
        true, .blocked, false, "up, but is not getting heartbeats and will mark it down within 60 s"
      ),
      (false, .direct, true, "down, but can reach it and will mark it up within 60 s"),
      (true, .relayed, true, "up although their link is cut: other nodes relay its heartbeats"),
      (false, .relayed, false, "down, and will not mark it up until it responds directly"),
      (false, .blocked, false, "down, and will not mark it up until it responds again"),
    ]
    for (isUp, path, staysUp, words) in cases {
      guard let pair = pairs.first(where: { $0.peer.isUp == isUp && $0.peer.path == path })
      else { continue }
      return Claim(
        "\(pair.observer) considers \(pair.peer.name) \(words)",
        shownBy: [viewStep(pair, isUp), .command("\\advance 60s"), viewStep(pair, staysUp)])
    }
    guard
      let pair = pairs.last(where: { $0.observer == pairs[0].observer && $0.peer.phi < phiMax - 5 })
    else { return nil }
    return Claim(
      "if \(pair.peer.name) stopped now, \(pair.observer) would still consider it up after 5 s, "
        + "but would mark it down within 60 s",
      shownBy: [
        .command("\\stop \(pair.peer.name)"), .command("\\advance 5s"), viewStep(pair, true),
        .command("\\advance 55s"), viewStep(pair, false),
      ])
  }

  private func viewStep(_ pair: Pair, _ isUp: Bool) -> Experiment.Step {
    .inspect(pair.path, of: "\(family).gossip", due: isUp)
  }

  // MARK: - Figure

  func figure() -> Figure {
    let observer = observers.first { $0.name == selected }
    return .panel(
      Figure.Panel(
        title: "gossip", subject: family + (selected.map { "@\($0)" } ?? ""),
        facts: [
          "a node is marked down when phi > "
            + Math.format(phiMax, decimals: phiMax == phiMax.rounded() ? 0 : 1)
        ],
        body: observer.map(details) ?? matrix, claim: claim,
        keys: Figure.Key.nodeFaults + [.wait], participants: observers.map(\.name)))
  }

  private static func text(phi: Double) -> String {
    phi > 99 ? ">99" : Math.format(phi, decimals: phi < 9.95 ? 1 : 0)
  }

  private var matrix: Figure {
    let rows = observers.map { observer -> FigureTable.Row in
      guard observer.isRunning else {
        return .init(
          [observer.name + (observer.peers.isEmpty ? " stopped" : " paused")], role: .bad,
          item: observer.name)
      }
      let cells = observer.peers.map { peer -> FigureText in
        guard peer.name != observer.name else { return FigureText("-", .dim) }
        return FigureText(
          "\(peer.isUp ? "✓" : "✗") \(Self.text(phi: peer.phi))",
          !peer.isUp ? .bad : peer.path == .direct ? .good : .warning)
      }
      return .init(styled: [FigureText(observer.name)] + cells, item: observer.name)
    }
    let heartbeats = FigureTable.Row(
      ["heartbeat"] + observers.map { "\($0.heartbeat)" }, role: .dim)
    let headings = (["observer"] + observers.map(\.name)).map { FigureTable.Heading($0) }
    return .stack([
      .table(FigureTable(headings, rows: rows + [heartbeats])),
      .text("✓ up, ✗ down. The number is phi, which grows until a new heartbeat arrives."),
    ])
  }

  private func details(of observer: Observer) -> Figure {
    guard !observer.peers.isEmpty else {
      return .text("\(observer.name) is stopped, so it has no gossip state.")
    }
    let rows = zip(observer.peers, observers).map { peer, node in
      let isCut = observer.isRunning && node.isRunning && peer.path != .direct
      return FigureTable.Row(
        [
          peer.name, peer.isUp ? "UP" : "DOWN", "\(peer.generation)", "\(peer.heartbeat)",
          peer.name == observer.name ? "-" : Ticks.text(peer.silence), Self.text(phi: peer.phi),
          isCut ? "unreachable" : node.state,
        ], role: !peer.isUp ? .bad : peer.path == .direct ? .plain : .warning, item: peer.name)
    }
    let numbers = ["generation", "heartbeat", "silent for", "phi"].map {
      FigureTable.Heading($0, alignsRight: true)
    }
    return .table(
      FigureTable([.init("node"), .init("marked")] + numbers + [.init("true state")], rows: rows))
  }
}
