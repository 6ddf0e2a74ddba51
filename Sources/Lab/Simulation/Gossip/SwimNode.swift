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
      case ping(Int, asker: Int?)
      case answer(Int, asker: Int?)
      case askFor(Int, node: Int)
      case news
    }

    var content: Content
    var updates: [MemberUpdate]
  }

  private struct Probe: Equatable, Sendable {
    var node: Int
    var isAnswered = false
  }

  private static let periodTimer = 0
  private static let patienceTimer = 1
  private static let suspicionTimer = 2
  private static let gossipTimer = 3

  let id: Int
  let nodeCount: Int
  let options: SwimOptions
  /// This node's view of each member.
  private(set) var standings: [MemberState]
  private var broadcasts = Broadcasts()
  /// The remaining probe targets in this round. Every node is probed once before any is probed
  /// again.
  private var round: [Int] = []
  private var probe: Probe?
  private var probeCount = 0
  /// For each suspected node, the deadline for refuting the suspicion.
  private var suspicionEnds: [Tick?]

  init(id: Int, nodeCount: Int, options: SwimOptions = SwimOptions()) {
    (self.id, self.nodeCount, self.options) = (id, nodeCount, options)
    standings = [MemberState](repeating: MemberState(), count: nodeCount)
    suspicionEnds = [Tick?](repeating: nil, count: nodeCount)
  }

  mutating func start(from records: [Never], _ effects: inout Changes) {
    self = SwimNode(id: id, nodeCount: nodeCount, options: options)
    effects.setTimer(Self.periodTimer, after: options.period)
    effects.setTimer(Self.gossipTimer, after: options.gossipInterval)
  }

  mutating func take(_ request: ClientRequest, _ effects: inout Changes) {
    effects.reply(
      .refused("these nodes only track membership and store no data"), to: request.number)
  }

  // Protocol periods.

  mutating func wake(_ timer: Int, _ effects: inout Changes) {
    switch timer {
    case Self.periodTimer:
      if let probe, !probe.isAnswered { accuse(probe.node, &effects) }
      beginProbe(&effects)
      effects.setTimer(Self.periodTimer, after: options.period)
    case Self.patienceTimer: askHelpers(&effects)
    case Self.gossipTimer:
      gossip(&effects)
      effects.setTimer(Self.gossipTimer, after: options.gossipInterval)
    default: endSuspicions(&effects)
    }
  }

  private mutating func beginProbe(_ effects: inout Changes) {
    probe = nil
    if !round.contains(where: isThere) {
      round = (0..<nodeCount).filter { $0 != id }
      effects.random.shuffle(&round)
    }
    while let node = round.popLast() {
      guard isThere(node) else { continue }
      probeCount += 1
      probe = Probe(node: node)
      send(.ping(probeCount, asker: nil), to: node, &effects)
      effects.setTimer(Self.patienceTimer, after: options.patience)
      return
    }
  }

  private func isThere(_ node: Int) -> Bool { node != id && standings[node].state != .dead }

  private mutating func askHelpers(_ effects: inout Changes) {
    guard let probe, !probe.isAnswered else { return }
    for helper in some(options.helperCount, besides: probe.node, &effects) {
      send(.askFor(probeCount, node: probe.node), to: helper, &effects)
    }
  }

  private mutating func gossip(_ effects: inout Changes) {
    guard !broadcasts.isEmpty else { return }
    for node in some(options.gossipCount, besides: id, &effects) {
      send(.news, to: node, &effects)
    }
  }

  /// Up to `count` random live peers, excluding `other`.
  private func some(_ count: Int, besides other: Int, _ effects: inout Changes) -> [Int] {
    var nodes = (0..<nodeCount).filter { $0 != other && isThere($0) }
    effects.random.shuffle(&nodes)
    return Array(nodes.prefix(count))
  }

  // Suspicion.

  private mutating func accuse(_ node: Int, _ effects: inout Changes) {
    guard standings[node].state == .alive else { return }
    let state: MemberState.State = options.suspectsFirst ? .suspected : .dead
    learn(
      MemberUpdate(
        node: node, standing: MemberState(incarnation: standings[node].incarnation, state: state)),
      &effects)
  }

  private mutating func endSuspicions(_ effects: inout Changes) {
    for node in 0..<nodeCount {
      guard let end = suspicionEnds[node], end <= effects.now else { continue }
      learn(
        MemberUpdate(
          node: node,
          standing: MemberState(incarnation: standings[node].incarnation, state: .dead)), &effects)
    }
    waitForObjections(&effects)
  }

  private func waitForObjections(_ effects: inout Changes) {
    guard let next = suspicionEnds.compactMap({ $0 }).min() else {
      return effects.cancelTimer(Self.suspicionTimer)
    }
    effects.setTimer(Self.suspicionTimer, after: max(0, next - effects.now))
  }

  /// Applies an update and queues it for gossip, if it is newer than the known state.
  private mutating func learn(_ update: MemberUpdate, _ effects: inout Changes) {
    guard update.standing > standings[update.node] else { return }
    var update = update
    if update.node == id, update.standing.state != .alive {
      // Refute the suspicion about this node by incrementing its incarnation number.
      update.standing = MemberState(incarnation: update.standing.incarnation + 1)
      effects.tell("refutes the suspicion")
    }
    standings[update.node] = update.standing
    broadcasts.add(update)
    suspicionEnds[update.node] =
      update.standing.state == .suspected
      ? effects.now + options.suspicionTime(nodeCount: nodeCount) : nil
    waitForObjections(&effects)
    if update.node != id {
      effects.tell("marks n\(update.node + 1) as \(update.standing.state)")
    }
  }

  // Messages.

  private mutating func send(
    _ content: Message.Content, to node: Int, _ effects: inout Changes
  ) {
    var updates = broadcasts.take(
      countMax: options.updateCountPerMessageMax,
      sentCountMax: options.transmissionCountMax(nodeCount: nodeCount))
    if standings[node].state != .alive, !updates.contains(where: { $0.node == node }) {
      updates.append(MemberUpdate(node: node, standing: standings[node]))
    }
    effects.send(Message(content: content, updates: updates), to: node)
  }

  mutating func receive(_ message: Message, from sender: Int, _ effects: inout Changes) {
    // An update with an outdated suspicion means that the sender missed the refutation, so send it.
    let missed = message.updates.filter {
      $0.standing.state != .alive && $0.standing < standings[$0.node]
    }
    for update in message.updates { learn(update, &effects) }
    if !missed.isEmpty {
      let news = missed.map { MemberUpdate(node: $0.node, standing: standings[$0.node]) }
      effects.send(Message(content: .news, updates: news), to: sender)
    }
    switch message.content {
    case .ping(let number, let asker):
      send(.answer(number, asker: asker), to: sender, &effects)
    case .askFor(let number, let node): send(.ping(number, asker: sender), to: node, &effects)
    case .answer(let number, let asker?):
      send(.answer(number, asker: nil), to: asker, &effects)
    case .answer(let number, nil):
      if number == probeCount { probe?.isAnswered = true }
    case .news: break
    }
  }

  static func words(for message: Message) -> String {
    let news = message.updates.map { "n\($0.node + 1) is \($0.standing.state)" }
    let text =
      switch message.content {
      case .ping: "ping"
      case .answer: "ack"
      case .askFor(_, let node): "ping-req n\(node + 1)"
      case .news: "gossip"
      }
    return ([text] + news).joined(separator: ", ")
  }
}
