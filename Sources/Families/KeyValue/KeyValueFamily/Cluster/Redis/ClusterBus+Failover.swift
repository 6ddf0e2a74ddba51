import EngineAPI
import KeyValueEngine
import Simulation
import Topologies

/// The election of a replica, and CLUSTER FAILOVER.
extension ClusterBus {
  private static let manualFailoverTimeout = 5 * Ticks.second

  private var electionTimeout: Tick { max(2 * nodeTimeout, 2 * Ticks.second) }

  /// Whether the replica was in contact with its primary recently enough to replace it.
  private var hasRecentData: Bool {
    let factor = server.node.setting(.validityFactor)
    guard factor > 0 else { return true }
    let lastContact = server.link.flatMap { $0.isUp ? $0.lastHeard : nil } ?? server.linkDownSince
    guard let lastContact else { return false }
    return now - lastContact - nodeTimeout <= server.seconds(.pingPeriod) + nodeTimeout * factor
  }

  private var mayReplacePrimary: Bool {
    guard let primary = server.primary else { return false }
    return peers[primary].health == .failed && slots.hasSlots(primary) && hasRecentData
      && server.node.setting(.forbidsFailover) == 0
  }

  /// Schedules an election. Each replica with a higher offset delays it by a second.
  func considerElection() {
    guard mayReplacePrimary, election.map({ now - $0.start > 2 * electionTimeout }) ?? true
    else { return }
    let siblings = replicas(of: shardPrimary).filter { $0 != id }
    send("PONG with the offset", to: siblings) { _, _ in }
    let delay = (500 + server.network.random.below(500)) * Ticks.millisecond
    election = Election(start: now + delay)
    server.network.after(delay, on: id) { [weak self] in
      guard let self else { return }
      let rank = siblings.count { self.peers[$0].offset > self.server.history.offset }
      server.network.after(rank * Ticks.second, on: id) { [weak self] in
        guard let self, let election, election.epoch == nil else { return }
        if mayReplacePrimary { requestVotes(isManual: false) } else { self.election = nil }
      }
    }
  }

  private func requestVotes(isManual: Bool) {
    server.configuration.currentEpoch += 1
    server.save()
    let epoch = server.configuration.currentEpoch
    election = Election(start: now, epoch: epoch)
    server.note("starts an election for epoch \(epoch)")
    send("FAILOVER_AUTH_REQUEST", to: others) { voter, request in
      guard voter.grantsVote(to: request, isManual: isManual) else { return }
      voter.send("FAILOVER_AUTH_ACK", to: [request.sender]) { bus, vote in
        bus.countVote(of: vote.sender, epoch: epoch)
      }
    }
  }

  private func grantsVote(to request: Header, isManual: Bool) -> Bool {
    let (claim, epoch) = (request.claim, server.configuration.currentEpoch)
    guard server.primary == nil, slots.hasSlots(id), request.currentEpoch >= epoch,
      server.configuration.lastVoteEpoch < epoch, isManual || peers[claim.owner].health == .failed,
      peers[claim.owner].voteTime.map({ now - $0 >= 2 * nodeTimeout }) ?? true,
      slots.runs(within: claim.slots).allSatisfy({
        roles[$0.owner].configEpoch <= claim.configEpoch
      })
    else { return false }
    (server.configuration.lastVoteEpoch, peers[claim.owner].voteTime) = (epoch, now)
    server.save()
    assert(server.recordVote(in: epoch), "a primary votes once per epoch, and stores its vote")
    return true
  }

  private func countVote(of voter: Int, epoch: Int) {
    guard let start = election?.start, election?.epoch == epoch, now - start <= electionTimeout
    else { return }
    election?.voters.insert(voter)
    guard election?.voters.count ?? 0 >= quorum else { return }
    server.note("wins the election for epoch \(epoch)")
    server.configuration.roles[id].configEpoch = max(epoch, roles[id].configEpoch)
    replacePrimary()
  }

  private func replacePrimary() {
    for range in slots.slots(of: shardPrimary) { server.configuration.slots.assign(range, to: id) }
    server.configuration.roles[id].primary = nil
    (election, manualFailover) = (nil, nil)
    server.replicate(nil)
    updateState()
    broadcast()
  }

  // MARK: - Manual failover

  /// `CLUSTER FAILOVER [FORCE | TAKEOVER]`. Without an option, the primary pauses writes until the
  /// replica has caught up, so no write is lost.
  func failOver(_ command: RedisCommand) throws(EngineError) {
    try command.expectCount(2...3)
    guard command.count == 2 || ["force", "takeover"].contains(command[2]) else {
      throw .redisSyntax
    }
    guard let primary = server.primary else {
      throw .redis("ERR You should send CLUSTER FAILOVER to a replica")
    }
    switch command[2] {
    case "takeover": takeOver()
    case "force": requestVotes(isManual: true)
    default:
      guard peers[primary].health != .failed, server.link?.isUp == true else {
        throw .redis("ERR Master is down or failed, please use CLUSTER FAILOVER FORCE", .conflict)
      }
      manualFailover = (now + Self.manualFailoverTimeout, nil)
      send("MFSTART", to: [primary]) { bus, request in bus.pause(for: request.sender) }
    }
  }

  /// Replaces the primary without an election.
  func takeOver() {
    bumpConfigEpoch()
    replacePrimary()
  }

  private func pause(for replica: Int) {
    guard server.primary == nil else { return }
    let resume = server.pauseWrites()
    resumeWrites.take()?()
    resumeWrites = resume
    server.network.after(2 * Self.manualFailoverTimeout, on: id, resume)
    send("PING with the paused offset", to: [replica]) { bus, header in
      bus.manualFailover?.offset = header.offset
      bus.continueManualFailover()
    }
  }

  func continueManualFailover() {
    guard let offset = manualFailover?.offset, server.history.offset >= offset else { return }
    manualFailover = nil
    requestVotes(isManual: true)
  }
}
