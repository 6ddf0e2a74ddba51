import EngineAPI
import KeyValueEngine
import Simulation
import Topologies

/// One node's Redis Cluster state: gossip, failure detection, and its view of the slots.
///
///     no PONG within the node timeout ─► PFAIL ─► most primaries agree ─► FAIL ─► election
///
/// Invariants:
/// 1. A claim takes a slot from a primary only if it has a higher config epoch.
/// 2. A primary votes at most once in an epoch, and stores the vote before it sends it.
///
/// **Source:** Redis documentation, "Redis cluster specification"; cluster.c in Redis 7.0.
/// **Differs:** every slot is always assigned, `\join` and `\leave` replace MEET and FORGET, and
/// replicas do not migrate to orphaned primaries.
final class ClusterBus {
  enum Health {
    case ok, possiblyFailed, failed
  }

  struct Peer {
    var health = Health.ok
    /// When the oldest unanswered PING was sent.
    var pingSent: Tick?
    var pongReceived: Tick?
    var failTime: Tick = 0
    /// When each primary last reported this node as failing.
    var failureReports: [Int: Tick] = [:]
    var offset = 0
    /// When this node last voted for one of the peer's replicas.
    var voteTime: Tick?
  }

  /// A node's claim to slots.
  struct Claim {
    let owner: Int
    let configEpoch: Int
    let slots: [ClosedRange<Int>]
  }

  /// The header of each bus message. A replica sends its primary's claim.
  struct Header {
    let sender: Int
    let claim: Claim
    let currentEpoch: Int
    let offset: Int
    /// The nodes that the sender has flagged PFAIL or FAIL.
    let failing: [Int]
  }

  struct Election {
    var start: Tick
    /// The election's epoch, or nil until votes are requested.
    var epoch: Int?
    var voters: Set<Int> = []
  }

  unowned let server: RedisServer
  /// The state of each peer, indexed by node.
  var peers = [Peer](repeating: Peer(), count: Cluster.nodeCountMax)
  var election: Election?
  /// Set during CLUSTER FAILOVER, with the offset that this replica must reach first.
  var manualFailover: (end: Tick, offset: Int?)?
  /// Ends this primary's pause for a manual failover.
  var resumeWrites: (() -> Void)?
  private(set) var isOK = false
  /// A primary that restarts or rejoins waits, so that it first learns of a newer configuration.
  private var writableTime: Tick
  private var lastRoutinePing: Tick

  init(_ server: RedisServer) {
    let now = server.network.now
    (self.server, lastRoutinePing) = (server, now)
    let isRestart = server.deployment.isBootstrapped
    let waits = isRestart && server.configuration.slots.hasSlots(server.id)
    writableTime = waits ? now + 2 * Ticks.second : now
  }

  var id: Int { server.id }
  var now: Tick { server.network.now }
  var slots: SlotMap { server.configuration.slots }
  var roles: [ClusterRole] { server.configuration.roles }
  var members: [Int] { server.cluster.present.map(\.id) }
  var others: [Int] { members.filter { $0 != id } }
  /// The primary of this node's shard.
  var shardPrimary: Int { server.primary ?? id }
  var nodeTimeout: Tick { server.node.setting(.nodeTimeout) * Ticks.millisecond }
  /// A majority of the primaries that have slots.
  var quorum: Int { slots.owners.count / 2 + 1 }

  func replicas(of primary: Int) -> [Int] { members.filter { roles[$0].primary == primary } }

  func start() {
    updateState()
    for node in others { ping(node) }
    scheduleCron()
  }

  private func scheduleCron() {
    let outer = server.network.activity
    server.network.activity = nil
    server.network.after(min(Ticks.second, nodeTimeout / 4), on: id) { [weak self] in
      self?.scheduleCron()
      self?.runCron()
    }
    server.network.activity = outer
  }

  private func runCron() {
    let (timeout, others) = (nodeTimeout, others)
    var routine: Int?
    if now - lastRoutinePing >= Ticks.second {
      lastRoutinePing = now
      routine = others.filter { peers[$0].pingSent == nil }
        .min { peers[$0].pongReceived ?? 0 < peers[$1].pongReceived ?? 0 }
    }
    for node in others {
      let peer = peers[node]
      if let sent = peer.pingSent, now - sent > timeout, peer.health == .ok {
        peers[node].health = .possiblyFailed
        server.note("flags n\(node + 1) as PFAIL")
        markFailedIfAgreed(node)
      }
      let isDue = peer.pongReceived.map { now - $0 > timeout / 2 } ?? true
      if isDue || peer.pingSent != nil || node == routine { ping(node) }
    }
    if let manualFailover, now > manualFailover.end {
      server.note("the manual failover times out")
      self.manualFailover = nil
    }
    considerElection()
    updateState()
  }

  // MARK: - Gossip

  func claim(of node: Int) -> Claim {
    Claim(owner: node, configEpoch: roles[node].configEpoch, slots: slots.slots(of: node))
  }

  /// Sends a message with this node's header, which the receiver processes first.
  func send(_ verb: String, to nodes: [Int], _ handle: @escaping (ClusterBus, Header) -> Void) {
    let header = Header(
      sender: id, claim: claim(of: shardPrimary), currentEpoch: server.configuration.currentEpoch,
      offset: server.history.offset, failing: members.filter { peers[$0].health != .ok })
    for node in nodes {
      server.send(verb, to: node) { other in
        guard let bus = other.bus else { return }
        bus.process(header)
        handle(bus, header)
      }
    }
  }

  func expectPong(from node: Int) { peers[node].pingSent = peers[node].pingSent ?? now }

  private func ping(_ node: Int) {
    expectPong(from: node)
    send("heartbeat PING", to: [node]) { other, ping in
      other.send("heartbeat PONG", to: [ping.sender]) { bus, pong in
        bus.didReceivePong(from: pong.sender)
      }
      // Redis reconnects to a node within 100 ms of its restart.
      let peer = other.peers[ping.sender]
      if peer.health != .ok, peer.pingSent != nil { other.ping(ping.sender) }
    }
  }

  /// Announces a new configuration without waiting for the next heartbeats.
  func broadcast() { send("PONG with the new configuration", to: others) { _, _ in } }

  private func didReceivePong(from node: Int) {
    (peers[node].pingSent, peers[node].pongReceived) = (nil, now)
    guard peers[node].health != .ok else { return }
    // A primary with slots stays FAIL for a while, so that its replicas can finish an election.
    if peers[node].health == .failed, slots.hasSlots(node),
      now - peers[node].failTime <= 2 * nodeTimeout
    {
      return
    }
    peers[node].health = .ok
    server.note("clears the failure flag of n\(node + 1)")
    updateState()
  }

  private func process(_ header: Header) {
    let (sender, claim) = (header.sender, header.claim)
    let primary = claim.owner == sender ? nil : claim.owner
    peers[sender].offset = header.offset
    if header.currentEpoch > server.configuration.currentEpoch || roles[sender].primary != primary {
      server.configuration.currentEpoch = max(
        server.configuration.currentEpoch, header.currentEpoch)
      server.configuration.roles[sender].primary = primary
      server.save()
    }
    if primary == nil { accept(claim) }
    let newer = slots.runs(within: claim.slots).first {
      roles[$0.owner].configEpoch > claim.configEpoch && $0.owner != claim.owner
    }
    if let newer {
      let update = self.claim(of: newer.owner)
      server.send("UPDATE", to: sender) { $0.bus?.acceptUpdate(update) }
    }
    guard primary == nil else {
      // The cluster has no chains of replicas.
      if let primary, server.primary == sender, primary != id { follow(primary) }
      return
    }
    if server.primary == nil, claim.configEpoch == roles[id].configEpoch, id < sender {
      bumpConfigEpoch()
    }
    for node in others where node != sender {
      let isFailing = header.failing.contains(node)
      peers[node].failureReports[sender] = isFailing ? now : nil
      if isFailing { markFailedIfAgreed(node) }
    }
  }

  private func acceptUpdate(_ claim: Claim) {
    guard claim.owner != id, claim.configEpoch > roles[claim.owner].configEpoch else { return }
    server.configuration.roles[claim.owner].primary = nil
    accept(claim)
  }

  /// Assigns to a primary each claimed slot whose current owner has an older config epoch.
  private func accept(_ claim: Claim) {
    let taken = slots.runs(within: claim.slots).filter {
      $0.owner != claim.owner
        && (roles[$0.owner].configEpoch < claim.configEpoch || roles[$0.owner].primary != nil)
    }
    guard !taken.isEmpty || claim.configEpoch > roles[claim.owner].configEpoch else { return }
    let epoch = max(claim.configEpoch, roles[claim.owner].configEpoch)
    server.configuration.roles[claim.owner].configEpoch = epoch
    let lost = taken.filter { $0.owner == shardPrimary }.map(\.slots)
    assert(
      taken.allSatisfy { roles[$0.owner].primary != nil || roles[$0.owner].configEpoch < epoch },
      "a primary loses a slot only to a higher config epoch")
    for run in taken { server.configuration.slots.assign(run.slots, to: claim.owner) }
    didLose(lost, to: claim.owner)
  }

  /// Stores a new slot map in which this node's shard has lost some slots, or none.
  func didLose(_ lost: [ClosedRange<Int>], to owner: Int) {
    func isLost(_ slot: Int) -> Bool { lost.contains { $0.contains(slot) } }
    server.configuration.migrating = server.configuration.migrating.filter { !isLost($0.key) }
    if !lost.isEmpty, !slots.hasSlots(shardPrimary) {
      follow(owner)
    } else if !lost.isEmpty, server.primary == nil {
      let keys = keys(where: isLost)
      server.cluster.attempt(on: id) { () throws(EngineError) in try server.node.delete(keys) }
    }
    server.save()
    updateState()
    guard !lost.isEmpty else { return }
    redirectBlockedClients()
    endForeignSubscriptions()
  }

  /// A shard channel's messages reach only the shard that owns its slot.
  private func endForeignSubscriptions() {
    server.node.endShardSubscriptions { slots.owner(of: SlotMap.slot(of: $0)) != shardPrimary }
  }

  /// Makes this node a replica.
  func follow(_ primary: Int) {
    server.configuration.roles[id].primary = primary
    (server.configuration.migrating, server.configuration.importing) = ([:], [:])
    (election, manualFailover) = (nil, nil)
    server.replicate(primary)
    updateState()
    endForeignSubscriptions()
    resumeWrites.take()?()
    broadcast()
  }

  /// Bumps the config epoch above all known epochs, without an election.
  func bumpConfigEpoch() {
    let epoch = max(server.configuration.currentEpoch, roles.map(\.configEpoch).max() ?? 0) + 1
    (server.configuration.currentEpoch, server.configuration.roles[id].configEpoch) = (epoch, epoch)
    server.save()
  }

  func publish(_ record: ReplicationRecord) {
    let isSharded = record.kind == .shardPublication
    let receivers = others.filter { !isSharded || roles[$0].primary ?? $0 == shardPrimary }
    for node in receivers {
      server.send(isSharded ? "PUBLISHSHARD" : "PUBLISH", to: node) { other in
        other.cluster.attempt(on: node) { () throws(EngineError) in try other.node.apply(record) }
      }
    }
  }

  // MARK: - Failures

  func failureReportCount(of node: Int) -> Int {
    peers[node].failureReports.values.count { now - $0 <= 2 * nodeTimeout }
  }

  private func markFailedIfAgreed(_ node: Int) {
    guard peers[node].health == .possiblyFailed,
      failureReportCount(of: node) + (server.primary == nil ? 1 : 0) >= quorum
    else { return }
    server.note("flags n\(node + 1) as FAIL, because most primaries agree")
    markFailed(node)
    send("FAIL n\(node + 1)", to: others.filter { $0 != node }) { bus, _ in bus.markFailed(node) }
  }

  private func markFailed(_ node: Int) {
    guard peers[node].health != .failed else { return }
    (peers[node].health, peers[node].failTime) = (.failed, now)
    updateState()
    considerElection()
  }

  func updateState() {
    let owners = slots.owners
    let isInMinority = owners.count { peers[$0].health == .ok } < quorum
    if isInMinority {
      writableTime = now + min(max(nodeTimeout, 500 * Ticks.millisecond), 5 * Ticks.second)
    }
    let isUncovered =
      owners.contains { peers[$0].health == .failed }
      && server.node.setting(.requiresFullCoverage) == 1
    let new =
      !isInMinority && !isUncovered && (isOK || server.primary != nil || now >= writableTime)
    guard new != isOK else { return }
    isOK = new
    if server.deployment.isBootstrapped { server.note("cluster_state: \(new ? "ok" : "fail")") }
    if !new { redirectBlockedClients() }
  }
}
