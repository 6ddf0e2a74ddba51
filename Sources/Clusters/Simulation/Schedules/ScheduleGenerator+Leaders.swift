import EngineAPI

/// Patterns for protocols that elect a leader.
extension ScheduleGenerator {
  mutating func awaitLeader() { add(.wait(.nextPhase, milliseconds: 1500)) }

  /// Makes a node the next candidate, by keeping all others down until its timer has expired.
  private mutating func nominate(_ role: Int) {
    for other in 0..<nodeCount where other != role { add(.crash(other)) }
    add(.wait(.newRound, milliseconds: 1500))
    add(.recover)
    awaitLeader()
  }

  /// Repeatedly cuts off the node that has just taken the lead or acknowledged an operation. The
  /// node that was cut off before it returns with its outdated state.
  mutating func addTakeovers() {
    let (early, restarts, copies) = (pick(20, 50, 70), pick(0, 0, 50, 90), pick(0, 0, 70))
    let (last, timeout) = (nodeCount - 1, pick(800, 1200, 2500))
    if chance(10) { addNoise() }
    addSkew(anyRole())
    if chance(15) { add(.crashBeforeSave) }
    if chance(70) { add(.isolate(minority)) }
    // A paused node misses an election without advancing its own term.
    if chance(restarts) { add(.pause(0)) }
    let hasRivals = chance(25)
    if hasRivals { addRivalLeaders(timeout: timeout) }
    for _ in 0..<(hasRivals ? 0 : 2) + random.below(hasRivals ? 2 : 4) {
      if chance(10) { addRequest(at: pick(1, last), writes: 60) }
      add(.wait(.nextPhase, milliseconds: timeout))
      let isEarly = chance(early)
      if !isEarly {
        // A read comes first, because a write would hide the loss of an earlier one.
        for writes in pick([], [100], [0, 100], [0, 100]) as [Int] {
          addRequest(at: 0, writes: writes)
          add(.wait(.reply, milliseconds: 150))
        }
        if case .wait(.nextPhase, _) = schedule.steps.last {
          add(.wait([.reply, .apply], milliseconds: 150))
        }
        if chance(copies) { addRecentCopies() }
      }
      add(.isolate(minority))
      if chance(restarts) { add(.restart(chance(80) ? last : anyRole())) }
      add(.recover)
      if chance(isEarly ? 80 : 30) { addRequest(at: 0, writes: 50) }
      if chance(isEarly ? 10 : 60) { addRequest(at: 1, writes: 10) }
      if chance(restarts / 4) { add(.crash(0)) }
    }
    add(.wait(.nextPhase, milliseconds: timeout))
    addRequest(at: 0, writes: 0)
    add(.wait(.reply, milliseconds: 150))
  }

  /// Two leaders in turn accept an operation that they cannot replicate. A third one then has to
  /// decide on these operations, with no new one to help it.
  private mutating func addRivalLeaders(timeout: Int) {
    for writes in [90, 20, nil] {
      add(.wait(.nextPhase, milliseconds: timeout))
      if writes == nil { add(.wait([.reply, .apply], milliseconds: 300)) }
      add(.isolate(minority))
      add(.recover)
      if let writes { addRequest(at: 0, writes: writes) }
    }
  }

  /// Figure 8 of the Raft paper for a leader that begins its term with a no-op. Its older entries
  /// reach a majority without the no-op only if they fill a whole batch.
  mutating func addBacklog() {
    for count in [pick(20, 40, 70), 1] {
      awaitLeader()
      add(.isolate([0]))
      addRequest(at: 0, writes: 100, count: count)
    }
    add(.wait([.reply, .apply], milliseconds: 5000))
    add(.isolate([0]))
    awaitLeader()
    addOperations(1, writes: 0)
  }

  /// Two nodes that never hear of each other rely on a third, which restarts between them.
  mutating func addForgetfulVoter() {
    add(.isolate(minority))
    add(.pause(0))
    for round in 0..<2 {
      add(.wait(.nextPhase, milliseconds: 5000))
      if round == 1 {
        addRequest(at: 0, writes: 100)
        add(.wait(.reply, milliseconds: 500))
      }
      add(.isolate(minority))
      if chance(round == 0 ? 80 : 50) { add(.restart(2)) }
      add(.recover)
    }
    addRequest(at: 1, writes: 20)
    add(.wait(.reply, milliseconds: 500))
  }

  /// A long series of leaders, each of which gets a random part of its work done.
  mutating func addSuccession() {
    let (restarts, copies, noise) = (pick(0, 0, 30, 80), pick(0, 30, 80), pick(0, 0, 30))
    let (early, burst, bridges) = (pick(20, 50, 80), pick(2, 4, 8), pick(0, 0, 30))
    let (candidates, reunions) = (pick(0, 0, 40), pick(0, 50))
    for _ in 0..<pick(6, 10, 16) {
      if chance(noise) { addNoise() } else if noise > 0 { add(.noise(.off)) }
      if chance(restarts) { add(.crashBeforeSave) }
      if chance(candidates) {
        add(.wait(.newRound, milliseconds: 1500))
        if chance(copies) { addCopies(to: 0) }
        if chance(restarts / 2) { add(.restart(anyRole())) }
        addRequest(at: 0, writes: 50)
      }
      awaitLeader()
      if !chance(early) {
        if chance(reunions) {
          add(pick(.heal, .isolate(nodeCount > 4 ? [2, 3] : [2])))
          if chance(50) { addDelay(4, 10, 30) }
        }
        addTerm(burst: burst)
        if chance(copies) { addRecentCopies() }
      }
      add(
        chance(bridges)
          ? .cut(0, from: roles(nodeCount - 2, except: 0))
          : .isolate([0] + roles(nodeCount / 2 - 1, except: 0)))
      if chance(70) { addRequest(at: 0, writes: 60, count: 1 + random.below(burst)) }
      if chance(copies) { addCopies(to: 0) }
      if chance(30) { addRequest(at: 1, writes: 20) }
      if chance(restarts) { add(.restart(anyRole())) }
      add(.recover)
      if chance(restarts / 3) { add(pick(.crash(0), .pause(0))) }
    }
    awaitLeader()
    addOperations(1, writes: 0)
  }

  /// A new leader works until it has committed something.
  private mutating func addTerm(burst: Int) {
    guard chance(70) else { return add(.wait([.reply, .apply], milliseconds: 150)) }
    if chance(50) { addOperations(1, writes: 0) } else { addRequest(at: 0, writes: 0) }
    addRequest(at: 0, writes: 80, count: 1 + random.below(burst))
    if chance(20) { addRequest(at: anyRole(), writes: 80) }
    add(.wait(pick(.reply, [.reply, .apply]), milliseconds: 150))
    if chance(30) { addDelay(10, 120) }
  }

  /// A candidate is frozen in a minority while a rival wins the same term. Then it gets another
  /// chance, with copies of old votes or with voters that have restarted.
  mutating func addSplitElection() {
    let (restarts, copies) = (pick(0, 50, 100), pick(0, 50, 100))
    if chance(25) { addNoise() }
    if chance(40) {
      awaitLeader()
      addOperations(1, writes: 100)
      if chance(50) { add(.restart(0)) } else { addRestarts(percent: 100) }
    }
    if chance(restarts) { add(.crashBeforeSave) }
    add(.wait(.newRound, milliseconds: 1500))
    if chance(20) {
      // The votes of its first term arrive in its second one, and the voters miss that term.
      addDelay(5)
      add(.isolate([0]))
      add(.wait(.send, milliseconds: 1500))
    }
    add(.isolate(chance(40) ? [0] : minority))
    addDelay(12)
    if chance(copies) { addCopies(to: 0) }
    addRequest(at: 0, writes: 100)
    add(.pause(0))
    awaitLeader()
    if chance(60) { addOperations(1, writes: 100) } else { addRequest(at: 0, writes: 100) }
    add(pick(.isolate(minority), .cut(0, from: [1]), .heal))
    let voters = (0..<nodeCount).filter { $0 != 1 }
    for role in voters where chance(restarts) { add(.restart(role)) }
    add(.recover)
    for role in voters { add(.redeliver(role, percent: 100, count: nodeCount)) }
    add(.wait(.nextPhase, milliseconds: 30))
    for role in 0..<2 {
      addRequest(at: role, writes: 50)
      addDelay(20)
    }
  }

  /// A minority stores entries that the next leader overwrites. Then that minority matters again.
  mutating func addComeback() {
    awaitLeader()
    addOperations(pick(0, 1, 1, 6, 20), writes: 90)
    add(.isolate(minority))
    addRequest(at: 0, writes: 90, count: pick(1, 4, 8))
    awaitLeader()
    addOperations(pick(0, 0, 0, 1, 3), writes: 90)
    if chance(40) { addSharedFollower() } else { addSecondTerm() }
    awaitLeader()
    addOperations(1, writes: 0)
  }

  /// The new leader commits with one node of the old minority. No other node of the next majority
  /// has that entry.
  private mutating func addSharedFollower() {
    let follower = nodeCount > 3 ? nodeCount - 1 : 1
    add(.isolate(nodeCount > 3 ? [1, 2] : [2]))
    if chance(50) { addDelay(2, 5, 9) }
    addOperations(1, writes: 100)
    add(.isolate(nodeCount > 3 ? [0, 3] : [0]))
    if chance(70) { add(.restart(follower)) }
    add(.redeliver(follower, percent: 40 + random.below(50), count: pick(1, 2, 8)))
  }

  /// The first leader is elected again, and may still trust the responses of its first term.
  private mutating func addSecondTerm() {
    let side = nodeCount > 3 ? [0, 2] : [0]
    add(.heal)
    addRequest(at: 0, writes: 90)
    addDelay(150)
    if chance(30) { add(.restart(1)) }
    nominate(1)
    if chance(70) { add(.isolate(side)) }
    addRequest(at: 0, writes: 90, count: pick(1, 3, 8))
    if chance(50) { add(.redeliver(0, percent: 100, count: 60)) }
    add(.wait(.reply, milliseconds: 150))
    add(.isolate(side))
  }

  /// A node misses many entries, catches up in batches or from a snapshot, and then has to lead.
  mutating func addLaggingFollower() {
    let (writes, copies, restarts) = (pick(10, 50, 100), pick(0, 70), pick(0, 50, 100))
    awaitLeader()
    addOperations(pick(1, 1, 5, 20), writes: 90)
    add(.isolate([pick(0, 1)]))
    if schedule.steps.last == .isolate([0]) {
      addRequest(at: 0, writes: 90, count: pick(1, 4, 30))
      awaitLeader()
    }
    addOperations(3, writes: 100)
    addOperations(design == .compactedLog ? pick(8, 16, 32) + random.below(16) : 12, writes: writes)
    if chance(30) { addJitter() }
    if chance(restarts) { add(.crashBeforeSave) }
    // Without role 2, the leader needs the lagging node for a majority.
    add(pick(.heal, .isolate([2])))
    add(.wait(.nextPhase, milliseconds: pick(150, 600)))
    addOperations(pick(0, 1, 3, 10), writes: writes)
    add(.noise(.off))
    add(.isolate([0]))
    for role in 1..<nodeCount where chance(copies) { addCopies(to: role) }
    addRestarts(percent: restarts)
    if chance(50) { nominate(1) } else { awaitLeader() }
    addOperations(3, writes: 0)
  }
}
