import EngineAPI
import SQLEngine
import SQLSyntax
import Simulation
import Topologies

/// Promotion, rejoining, and the failover manager of `failover=auto`.
extension StreamingServer {
  /// Ends recovery and starts a new timeline. With a lease store, the node takes the lease.
  func promote() throws(EngineError) {
    guard isStandby else { return }
    let timeline = try model.store?.grant(to: id, standbyNames: standbyNames) ?? history.current + 1
    assert(
      model.store == nil || model.servers.values.allSatisfy { $0.history.current < timeline },
      "each lease starts a new timeline")
    let lsn = database.flushLSN
    network.note(
      "is promoted, and starts timeline \(timeline) at \(ReplicatedDatabase.text(ofLSN: lsn))",
      at: id)
    file.isStandby = false
    file.history.fork(.init(id: timeline, startLSN: lsn, origin: "\(name)@\(network.now)"))
    try file.write(to: disk)
    guard (try? database.promote()) == true else {
      model.endings[id] = .promotion
      return try model.restart(id)
    }
    try database.logEndOfRecovery()
    try discardUnloggedState(isPromotion: true)
    (leader, receiver.conflictStart) = (nil, nil)
    closeSenders()
    try configure()
    guard model.store != nil else { return }
    // The other managers watch the lease.
    for other in model.members where other.id != id {
      send("lease changed", to: other.id) { (server) throws(EngineError) in
        try server.leaseDidChange()
      }
    }
  }

  private func leaseDidChange() throws(EngineError) {
    guard let store = model.store, !isStandby, store.isReachable(from: id), store.holder != id
    else { return try retry() }
    try demote(because: "it has lost the lease")
  }

  /// Runs each second. A primary renews its lease after a third of the lease time, and demotes
  /// itself after two thirds without a renewal, as with Patroni's default `loop_wait` and
  /// `retry_timeout`.
  func manageFailover() throws(EngineError) {
    guard let store = model.store else { return }
    guard isStandby else { return try maintainLease(in: store) }
    guard store.isReachable(from: id) else { return }
    let holder = store.currentHolder()
    if holder == id { return try promote() }
    if holder != leader {
      if holder == nil { network.note("sees that the primary's lease has expired", at: id) }
      leader = holder
      try configure()
    }
    assert(holder != nil || !receiver.isStreaming, "a candidate has stopped streaming")
    guard holder == nil, store.report(position, of: id) else { return }
    assert(hasConfirmedCommits, "an elected primary has every synchronous commit")
    try promote()
  }

  private func maintainLease(in store: LeaseStore) throws(EngineError) {
    let age = network.now - lastRenewal
    guard age >= store.leaseTime / 3 else { return }
    if !store.isReachable(from: id) {
      if age >= store.leaseTime * 2 / 3 { try demote(because: "it cannot renew the lease") }
    } else if try store.renew(by: id, standbyNames: standbyNames) {
      lastRenewal = network.now
      if haveStandbysCaughtUp { try store.forgetEarlierStandbys(of: id) }
    } else {
      try demote(because: "it has lost the lease")
    }
  }

  /// Whether the synchronous standbys have the WAL from before the settings were last loaded.
  private var haveStandbysCaughtUp: Bool {
    synchronousSenders.count { $0.sender.flushLSN >= configuredLSN } >= synchronous.count
  }

  private func demote(because reason: String) throws(EngineError) {
    network.note("demotes itself, because \(reason)", at: id)
    file.isStandby = true
    try file.write(to: disk)
    try model.restart(id)
  }

  /// Replaces the node's data with a base backup, and restarts it as a standby of the source.
  func rejoin(_ source: Int, _ backup: DiskImage, history theirs: TimelineHistory)
    throws(EngineError)
  {
    try database.flush()
    if let fork = history.divergence(from: theirs, endingAt: database.flushLSN) {
      let discarded = database.transactions(from: fork.lsn)
      model.lastRewind = StreamingCluster.Rewind(node: id, fork: fork, discarded: discarded)
      network.note(
        "rewinds to \(ReplicatedDatabase.text(ofLSN: fork.lsn)), discarding "
          + counted(discarded.count, "committed transaction"), at: id, isLoss: !discarded.isEmpty)
    }
    var new = file
    (new.isStandby, new.history) = (true, theirs)
    new.settings[ConnectionInfo.settingName] = "host=n\(source + 1)"
    try model.restart(id, with: new.added(to: backup))
  }

  func rewind(from sourceName: String) throws(EngineError) -> (lsn: UInt64, timeline: Int)? {
    func refusal(_ message: String, hint: String? = nil) -> EngineError {
      EngineError(.objectNotInPrerequisiteState, .conflict, message, hint: hint)
    }
    guard model.store == nil else {
      throw refusal("with failover=auto, a node rewinds and rejoins by itself")
    }
    guard let node = cluster.present.first(where: { $0.name == sourceName })?.id, node != id else {
      throw EngineError(
        .invalidParameterValue, .usage, "\"\(sourceName)\" is not another node of this cluster",
        hint: "Name the primary to follow. \\nodes lists the nodes.")
    }
    guard let source = model.servers[node], cluster.isRunning(node), network.areLinked(id, node)
    else {
      throw EngineError(
        .sqlclientUnableToEstablishSqlconnection, .conflict,
        "could not connect to server \(sourceName)")
    }
    guard !source.isStandby else { throw refusal("source server must not be in recovery mode") }
    try database.flush()
    requests.append(.rewind(source: node))
    scheduleWake()
    return history.divergence(from: source.history, endingAt: database.flushLSN).map {
      (lsn: $0.lsn, timeline: $0.timeline)
    }
  }
}
