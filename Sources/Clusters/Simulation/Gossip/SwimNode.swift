/// A node of the SWIM protocol, which tracks cluster membership without a central registry.
///
///     n1 ── ping ──► n2                         if no ack arrives in time:
///     n1 ── ping-req n2 ──► n3 n4 n5 ── ping ──► n2
///     still no ack: suspected ── not refuted in time ──► dead
///
/// Membership updates are piggybacked on these messages, and for a while also gossiped to a few
/// other nodes. The load per node is therefore nearly independent of the cluster size.
///
/// **Source:** A. Das, I. Gupta, A. Motivala, "SWIM: Scalable Weakly-consistent Infection-style
/// Process Group Membership Protocol", 2002. **Differs:** a suspected node is notified in the next
/// message sent to it, as in A. Dadgar et al., "Lifeguard", 2018.
struct SwimNode: NodeLogic {
  typealias Changes = Effects<Message, Never>

  /// A SWIM message with piggybacked updates. In an indirect probe, `requester` is the node that
  /// the ack is relayed to.
  struct Message: Equatable, Sendable {
    enum Content: Equatable, Sendable {
      case ping(Int, requester: Int?)
      case ack(Int, requester: Int?)
      case pingRequest(Int, node: Int)
      case gossip
    }

    var content: Content
    var updates: [MemberUpdate]
  }

  private struct Probe: Equatable, Sendable {
    var node: Int
    var isAcknowledged = false
  }

  private static let periodTimer = 0
  private static let ackTimer = 1
  private static let suspicionTimer = 2
  private static let gossipTimer = 3

  let id: Int
  let nodeCount: Int
  let options: SwimOptions
  /// This node's view of each member.
  private(set) var statuses: [MemberState]
  private var broadcasts = Broadcasts()
  /// The remaining probe targets in this round. Every node is probed once before any is probed
  /// again.
  private var round: [Int] = []
  private var probe: Probe?
  private var probeCount = 0
  /// For each suspected node, the deadline for refuting the suspicion.
  private var suspicionDeadlines: [Tick?]

  init(id: Int, nodeCount: Int, options: SwimOptions = SwimOptions()) {
    (self.id, self.nodeCount, self.options) = (id, nodeCount, options)
    statuses = [MemberState](repeating: MemberState(), count: nodeCount)
    suspicionDeadlines = [Tick?](repeating: nil, count: nodeCount)
  }

  mutating func start(from records: [Never], _ effects: inout Changes) {
    self = SwimNode(id: id, nodeCount: nodeCount, options: options)
    effects.setTimer(Self.periodTimer, after: options.period)
    effects.setTimer(Self.gossipTimer, after: options.gossipInterval)
  }

  mutating func handle(_ request: ClientRequest, _ effects: inout Changes) {
    effects.reply(
      .refused("these nodes only track membership and store no data"), to: request.number)
  }

  // Protocol periods.

  mutating func wake(_ timer: Int, _ effects: inout Changes) {
    switch timer {
    case Self.periodTimer:
      if let probe, !probe.isAcknowledged { suspect(probe.node, &effects) }
      beginProbe(&effects)
      effects.setTimer(Self.periodTimer, after: options.period)
    case Self.ackTimer: sendIndirectProbes(&effects)
    case Self.gossipTimer:
      gossip(&effects)
      effects.setTimer(Self.gossipTimer, after: options.gossipInterval)
    default: expireSuspicions(&effects)
    }
  }

  private mutating func beginProbe(_ effects: inout Changes) {
    probe = nil
    if !round.contains(where: isLivePeer) {
      round = (0..<nodeCount).filter { $0 != id }
      effects.random.shuffle(&round)
    }
    while let node = round.popLast() {
      guard isLivePeer(node) else { continue }
      probeCount += 1
      probe = Probe(node: node)
      send(.ping(probeCount, requester: nil), to: node, &effects)
      effects.setTimer(Self.ackTimer, after: options.probeTimeout)
      return
    }
  }

  private func isLivePeer(_ node: Int) -> Bool { node != id && statuses[node].state != .dead }

  private mutating func sendIndirectProbes(_ effects: inout Changes) {
    guard let probe, !probe.isAcknowledged else { return }
    for helper in randomPeers(options.helperCount, excluding: probe.node, &effects) {
      send(.pingRequest(probeCount, node: probe.node), to: helper, &effects)
    }
  }

  private mutating func gossip(_ effects: inout Changes) {
    guard !broadcasts.isEmpty else { return }
    for node in randomPeers(options.gossipCount, excluding: id, &effects) {
      send(.gossip, to: node, &effects)
    }
  }

  /// Up to `count` random live peers, excluding `other`.
  private func randomPeers(_ count: Int, excluding other: Int, _ effects: inout Changes) -> [Int] {
    var nodes = (0..<nodeCount).filter { $0 != other && isLivePeer($0) }
    effects.random.shuffle(&nodes)
    return Array(nodes.prefix(count))
  }

  // Suspicion.

  private mutating func suspect(_ node: Int, _ effects: inout Changes) {
    guard statuses[node].state == .alive else { return }
    let state: MemberState.State = options.suspectsFirst ? .suspected : .dead
    applyUpdate(
      MemberUpdate(
        node: node, status: MemberState(incarnation: statuses[node].incarnation, state: state)),
      &effects)
  }

  private mutating func expireSuspicions(_ effects: inout Changes) {
    for node in 0..<nodeCount {
      guard let end = suspicionDeadlines[node], end <= effects.now else { continue }
      applyUpdate(
        MemberUpdate(
          node: node,
          status: MemberState(incarnation: statuses[node].incarnation, state: .dead)), &effects)
    }
    scheduleSuspicionTimer(&effects)
  }

  private func scheduleSuspicionTimer(_ effects: inout Changes) {
    guard let next = suspicionDeadlines.compactMap({ $0 }).min() else {
      return effects.cancelTimer(Self.suspicionTimer)
    }
    effects.setTimer(Self.suspicionTimer, after: max(0, next - effects.now))
  }

  /// Applies an update and queues it for gossip, if it is newer than the known state.
  private mutating func applyUpdate(_ update: MemberUpdate, _ effects: inout Changes) {
    guard update.status > statuses[update.node] else { return }
    var update = update
    if update.node == id, update.status.state != .alive {
      // Refute the suspicion about this node by incrementing its incarnation number.
      update.status = MemberState(incarnation: update.status.incarnation + 1)
      effects.trace("refutes the suspicion")
    }
    statuses[update.node] = update.status
    broadcasts.add(update)
    suspicionDeadlines[update.node] =
      update.status.state == .suspected
      ? effects.now + options.suspicionTime(nodeCount: nodeCount) : nil
    scheduleSuspicionTimer(&effects)
    if update.node != id {
      effects.trace("marks n\(update.node + 1) as \(update.status.state)")
    }
  }

  // Messages.

  private mutating func send(
    _ content: Message.Content, to node: Int, _ effects: inout Changes
  ) {
    var updates = broadcasts.take(
      countMax: options.updateCountPerMessageMax,
      sentCountMax: options.transmissionCountMax(nodeCount: nodeCount))
    if statuses[node].state != .alive, !updates.contains(where: { $0.node == node }) {
      updates.append(MemberUpdate(node: node, status: statuses[node]))
    }
    effects.send(Message(content: content, updates: updates), to: node)
  }

  mutating func receive(_ message: Message, from sender: Int, _ effects: inout Changes) {
    // An update with an outdated suspicion means that the sender missed the refutation, so send it.
    let missed = message.updates.filter {
      $0.status.state != .alive && $0.status < statuses[$0.node]
    }
    for update in message.updates { applyUpdate(update, &effects) }
    if !missed.isEmpty {
      let news = missed.map { MemberUpdate(node: $0.node, status: statuses[$0.node]) }
      effects.send(Message(content: .gossip, updates: news), to: sender)
    }
    switch message.content {
    case .ping(let number, let requester):
      send(.ack(number, requester: requester), to: sender, &effects)
    case .pingRequest(let number, let node):
      send(.ping(number, requester: sender), to: node, &effects)
    case .ack(let number, let requester?):
      send(.ack(number, requester: nil), to: requester, &effects)
    case .ack(let number, nil):
      if number == probeCount { probe?.isAcknowledged = true }
    case .gossip: break
    }
  }

  static func summary(for message: Message) -> String {
    let news = message.updates.map { "n\($0.node + 1) is \($0.status.state)" }
    let text =
      switch message.content {
      case .ping: "ping"
      case .ack: "ack"
      case .pingRequest(_, let node): "ping-req n\(node + 1)"
      case .gossip: "gossip"
      }
    return ([text] + news).joined(separator: ", ")
  }
}
