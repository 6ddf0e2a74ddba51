import Core

extension RaftNode {
  /// Draws for how long this node waits for a leader.
  mutating func draw(_ effects: inout Changes) {
    let range = options.electionTimeout
    electionTimeout =
      range.lowerBound + effects.random.below(range.upperBound - range.lowerBound + 1)
  }

  private mutating func waitForLeader(_ effects: inout Changes) {
    draw(&effects)
    effects.setTimer(Self.electionTimer, after: electionTimeout)
  }

  /// Becomes a follower.
  /// - Parameter leader: nil if it is not known.
  mutating func follow(_ leader: Int?, in newTerm: Int, _ effects: inout Changes) {
    if newTerm > term {
      (term, vote) = (newTerm, nil)
      writeBallot(&effects)
    }
    if isLeader {
      effects.tell("steps down in term \(term)")
      effects.cancelTimer(Self.heartbeatTimer)
    }
    (role, self.leader, leaseEnd) = (.follower, leader, .min)
    // Clients that wait are not told anything: whether their commands happen is not known.
    (waiting, pendingReads) = ([], [])
    waitForLeader(&effects)
  }

  /// A leader of this term has sent something.
  mutating func hear(of sender: Int, _ effects: inout Changes) {
    if role != .follower {
      follow(sender, in: term, &effects)
    } else if leader != sender {
      leader = sender
      effects.tell("follows n\(sender + 1) in term \(term)")
    }
    leaderHeard = effects.now
    effects.setTimer(Self.electionTimer, after: electionTimeout)
  }

  private func writeBallot(_ effects: inout Changes) {
    effects.write(.ballot(term: term, vote: options.defect == .forgetsVote ? nil : vote))
  }

  // Standing for election.

  /// No leader has been heard of for too long.
  mutating func stand(_ effects: inout Changes) {
    guard membership.isVoter(id) else { return follow(nil, in: term, &effects) }
    standAnyway(&effects)
  }

  private mutating func standAnyway(_ effects: inout Changes) {
    guard options.hasTrialVotes else { return campaign(isForced: false, &effects) }
    (role, leader) = (.trialCandidate, nil)
    effects.tell("hears of no leader and asks who would elect it in term \(term + 1)")
    askForVotes(in: term + 1, isTrial: true, isForced: false, &effects)
  }

  mutating func campaign(isForced: Bool, _ effects: inout Changes) {
    (role, leader, term, vote) = (.candidate, nil, term + 1, id)
    writeBallot(&effects)
    effects.tell("stands for election in term \(term)")
    askForVotes(in: term, isTrial: false, isForced: isForced, &effects)
  }

  private mutating func askForVotes(
    in term: Int, isTrial: Bool, isForced: Bool, _ effects: inout Changes
  ) {
    votes = [Bool?](repeating: nil, count: max(membership.progress.count, id + 1))
    votes[id] = true
    waitForLeader(&effects)
    guard result != .won else { return win(&effects) }
    let content = RaftMessage.Content.vote(
      lastIndex: log.lastIndex, lastTerm: log.lastTerm, isTrial: isTrial, isForced: isForced)
    for node in membership.everybody.nodes where node != id && membership.isVoter(node) {
      effects.send(RaftMessage(term: term, content: content), to: node)
    }
  }

  mutating func answerVote(
    from candidate: Int, in newTerm: Int, endingAt index: Int, _ lastTerm: Int, isTrial: Bool,
    _ effects: inout Changes
  ) {
    let isFree =
      vote == candidate || (vote == nil && leader == nil) || (isTrial && newTerm > term)
    let isCovered =
      options.defect == .ignoresLogs || log.isCovered(byLogEndingAt: index, term: lastTerm)
    let isGranted = isFree && isCovered
    if isGranted, !isTrial {
      vote = candidate
      writeBallot(&effects)
      effects.tell("votes for n\(candidate + 1) in term \(term)")
      effects.setTimer(Self.electionTimer, after: electionTimeout)
    }
    // Who grants a trial does so for the term that was asked for.
    effects.send(
      RaftMessage(
        term: isGranted ? newTerm : term,
        content: .voteAnswer(isGranted: isGranted, isTrial: isTrial)), to: candidate)
    // The candidate does not know yet that this node takes part no longer, and lacks what it has:
    // so nobody else can be elected before this one has brought it to them.
    if !isCovered, role == .follower, !membership.isVoter(id), !membership.voters.isEmpty {
      standAnyway(&effects)
    }
  }

  mutating func count(
    _ isGranted: Bool, of voter: Int, isTrial: Bool, _ effects: inout Changes
  ) {
    guard role == (isTrial ? .trialCandidate : .candidate), voter < votes.count else { return }
    if votes[voter] == nil { votes[voter] = isGranted }
    switch result {
    case .won: win(&effects)
    case .lost: follow(nil, in: term, &effects)
    case .pending: break
    }
  }

  /// How an election stands.
  ///
  /// Where a write is answered before a majority has it, fewer than that may be missing: one of the
  /// voters has to be among those that have it.
  private var result: Quorum.Result {
    let result = membership.result { $0 < votes.count ? votes[$0] : nil }
    guard result == .won, case .followers(let count) = options.acknowledgement else {
      return result
    }
    let voters = membership.everybody.nodes.filter(membership.isVoter)
    let missingCount = voters.count { votes[$0] != true }
    return missingCount <= count ? .won : .pending
  }

  private mutating func win(_ effects: inout Changes) {
    if role == .trialCandidate { campaign(isForced: false, &effects) } else { lead(&effects) }
  }

  // Leading.

  private mutating func lead(_ effects: inout Changes) {
    (role, leader) = (.leader, id)
    effects.tell("is the leader of term \(term)")
    for node in membership.progress.indices {
      guard let known = membership.progress[node] else { continue }
      membership.progress[node] = Progress(next: log.lastIndex + 1, isLearner: known.isLearner)
    }
    (round, roundStarts, leaseEnd, hasLease) = (0, [], .min, options.reads == .lease)
    effects.setTimer(Self.electionTimer, after: options.electionTimeout.lowerBound)
    effects.setTimer(Self.heartbeatTimer, after: options.heartbeatInterval)
    // Only an entry of its own term tells it what is committed.
    let first = append(.nothing, &effects)
    changeIndex = max(changeIndex, first)
    if membership.endsByItself { append(.endChange, &effects) }
    sendToAll(&effects)
  }

  /// Steps down if no majority has answered since it looked last.
  mutating func checkQuorum(_ effects: inout Changes) {
    effects.setTimer(Self.electionTimer, after: options.electionTimeout.lowerBound)
    guard options.checksQuorum else { return }
    let own = id
    let result = membership.result { node in
      node == own || membership[node]?.isActive == true
    }
    guard result == .won else {
      effects.tell("has heard of no majority")
      return follow(nil, in: term, &effects)
    }
    for node in membership.progress.indices where node != id {
      membership.progress[node]?.isActive = false
    }
  }

  /// A leader that takes part no longer, and goes on until another one can take over.
  var isLeaving: Bool { isLeader && !membership.isVoter(id) }

  /// Hands the lead to whoever has everything.
  mutating func leave(_ effects: inout Changes) {
    guard commitIndex == log.lastIndex,
      let heir = membership.voters.nodes.first(where: { membership[$0]?.match == log.lastIndex })
    else { return }
    transferLead(to: heir, &effects)
  }

  /// Hands the lead to a follower that has everything.
  mutating func transferLead(to node: Int, _ effects: inout Changes) {
    guard isLeader, membership[node]?.match == log.lastIndex else { return }
    // A forced election does not wait for the end of a lease, so there is none from here on.
    (leaseEnd, hasLease) = (.min, false)
    send(.campaign, to: node, &effects)
  }
}
