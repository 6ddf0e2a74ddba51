import DocumentEngine
import EngineAPI
import Simulation
import Topologies

extension ReplicaMember {
  /// A round of vote requests.
  struct Election {
    /// A dry run (pre-vote) requests votes without increasing the term, so that a member that
    /// cannot win does not depose the primary.
    var isDryRun: Bool
    var startTime: Tick
    var votes: Set<Int>
  }

  // MARK: - Timeouts

  /// A random offset of up to 15% makes it unlikely that two secondaries start elections at the
  /// same time.
  func resetElectionDeadline() {
    let timeout = model.settings.electionTimeout
    electionDeadline = network.now + timeout + network.random.below(timeout * 15 / 100)
  }

  /// The time at which a secondary starts an election, or the primary steps down, unless a message
  /// arrives.
  var deadline: Tick {
    guard isPrimary else { return max(electionDeadline, frozenUntil) }
    let heard = configuration.majorityValue { $0 == id ? network.now : peers[$0]?.lastHeard ?? 0 }
    return heard + model.settings.electionTimeout
  }

  func scheduleTimeout() {
    let delay = min(deadline - network.now, model.settings.electionTimeout)
    network.after(max(delay, Ticks.millisecond), on: id) { [self] in
      network.activity = nil
      if network.now >= deadline { timeOut() }
      if !isStopped { scheduleTimeout() }
    }
  }

  private func timeOut() {
    guard !isPrimary else { return stepDown(because: "it cannot reach a majority") }
    primary = nil
    resetElectionDeadline()
    startElection(isDryRun: true)
  }

  // MARK: - Elections

  var isElectable: Bool {
    state == .secondary && configuration.voters.contains(id) && network.now >= frozenUntil
  }

  func startElection(isDryRun: Bool) {
    guard isElectable else { return }
    if isDryRun {
      network.note("election timeout; starts a dry run in term \(term)", at: id)
    } else {
      (file.term, file.votedTerm, primary) = (term + 1, term + 1, nil)
      guard save() else { return }
      resetElectionDeadline()
      network.note("stands for election in term \(term)", at: id)
    }
    let start = network.now
    election = Election(isDryRun: isDryRun, startTime: start, votes: [])
    let verb = "replSetRequestVotes" + (isDryRun ? " (dry run)" : "")
    for node in configuration.voters where node != id {
      send(verb, to: node) { voter, candidate in
        let isGranted = voter.vote(for: candidate, isDryRun: isDryRun)
        voter.send(isGranted ? "vote granted" : "vote refused", to: candidate.node) { own, _ in
          guard isGranted, own.term == candidate.term, own.election?.startTime == start,
            own.election?.isDryRun == isDryRun
          else { return }
          own.countVote(of: node)
        }
      }
    }
    countVote(of: id)
  }

  private func vote(for candidate: MemberStatus, isDryRun: Bool) -> Bool {
    guard candidate.term == term, candidate.last >= store.last,
      !configuration.isNewer(than: candidate.configuration)
    else { return false }
    if isDryRun { return true }
    guard file.votedTerm < term else { return false }
    file.votedTerm = term
    network.note("votes for n\(candidate.node + 1) in term \(term)", at: id)
    return save()
  }

  private func countVote(of node: Int) {
    election?.votes.insert(node)
    guard let election,
      configuration.voters.count(where: election.votes.contains) >= configuration.majority
    else { return }
    self.election = nil
    if election.isDryRun { startElection(isDryRun: false) } else { becomePrimary() }
  }

  private func becomePrimary() {
    (primary, positions, tailing) = (id, [:], [:])
    for node in others { peers[node, default: Peer()].lastHeard = network.now }
    file.configuration.term = term
    guard save() else { return }
    if !model.hasLostDisk { assertElectionIsSafe() }
    network.note("becomes primary in term \(term)", at: id)
    attempt { () throws(EngineError) in
      try store.beginTerm(term, note: "new primary") { [weak self] in
        self?.didWrite(isJournaled: false)
      }
    }
    didWrite(isJournaled: true)
    sendHeartbeats()
  }

  // MARK: - Stepping down

  func stepDown(because reason: String) {
    network.note("steps down because \(reason)", at: id)
    (primary, isSteppingDown, positions, tailing) = (nil, false, [:], [:])
    attempt { () throws(EngineError) in try store.endTerm() }
    durable = store.last
    resetElectionDeadline()
    fail(
      waiters.filter(\.needsPrimary),
      with: .server(
        .interruptedDueToReplStateChange, "operation was interrupted",
        hint: "n\(id + 1) stepped down because \(reason)."))
    waiters.removeAll(where: \.needsPrimary)
  }

  /// A secondary that could win an election now, because it and a majority have the whole oplog.
  private var successor: Int? {
    guard store.commitPoint == store.last else { return nil }
    return configuration.voters.first {
      positions[$0] == store.last && isHealthy($0) && peers[$0]?.status?.isElectable == true
    }
  }

  /// `replSetStepDown`: waits for a secondary to catch up, and hands the election to it.
  func stepDown(_ command: BSONDocument, done: @escaping (EngineError?) -> Void) throws(EngineError)
  {
    let isForced = command["force"]?.isTrue == true
    func seconds(_ field: String) throws(EngineError) -> Int? {
      guard let value = command[field] else { return nil }
      guard let number = value.integer, (0...Int(Int32.max)).contains(number) else {
        throw .server(.badValue, "\(field) must be a positive integer")
      }
      return number
    }
    let period = try seconds("replSetStepDown").flatMap { $0 == 0 ? nil : $0 } ?? 60
    let catchUp = try seconds("secondaryCatchUpPeriodSecs") ?? (isForced ? 0 : 10)
    guard period >= catchUp else {
      throw .server(.badValue, "stepdown period must be longer than secondaryCatchUpPeriodSecs")
    }
    guard isPrimary else { throw .server(.notWritablePrimary, "not primary so can't step down") }
    guard !isSteppingDown else {
      throw .server(
        .conflictingOperationInProgress, "This node is already in the process of stepping down")
    }
    isSteppingDown = true
    let timeout = EngineError.server(
      .exceededTimeLimit,
      "No electable secondaries caught up. Please use the replSetStepDown command with the argument"
        + " {force: true} to force node to step down.")
    wait(
      until: { [self] in successor != nil }, needsPrimary: true, limits: [(catchUp * 1000, timeout)]
    ) { [self] error in
      isSteppingDown = false
      guard isPrimary, !isStopped, error == nil || isForced else { return done(error) }
      let next = successor
      frozenUntil = network.now + period * Ticks.second
      stepDown(because: "of replSetStepDown")
      model.cluster.changes += 1
      sendHeartbeats()
      if let next { handOff(to: next) }
      done(nil)
    }
  }

  private func handOff(to node: Int) {
    send("replSetStepUp", to: node) { receiver, sender in
      if receiver.term == sender.term { receiver.startElection(isDryRun: false) }
    }
  }

  // MARK: - Reconfiguration

  /// Whether the primary may change the configuration: a majority has the current one, and all
  /// committed entries.
  var canReconfigure: Bool {
    let confirmed = configuration.voters.count { node in
      node == id
        || peers[node]?.status?.configuration == configuration && peers[node]?.status?.term == term
    }
    return isPrimary && confirmed >= configuration.majority && store.commitPoint.term == term
      && majorityPosition >= store.commitPoint
  }

  func reconfigure(_ change: (inout ReplicaSetConfiguration) -> Void) {
    change(&file.configuration)
    file.configuration.version += 1
    topologyVersion += 1
    guard save() else { return }
    (positions, tailing) = (
      positions.filter { others.contains($0.key) }, tailing.filter { others.contains($0.key) }
    )
    sendHeartbeats()
    replicate()
    resumeWaiters()
  }

  /// Gives a vote to a new member that has finished its initial sync.
  func promoteSyncedMember() {
    guard configuration.voters.count < ReplicaSetConfiguration.voterCountMax,
      let node = others.first(where: { !configuration.voters.contains($0) && positions[$0] != nil }
      ), canReconfigure
    else { return }
    network.note("makes n\(node + 1) a voting member", at: id)
    reconfigure { $0.voters.append(node) }
  }
}
