import EngineAPI

/// Patterns that assume no leader.
extension ScheduleGenerator {
  /// Concurrent requests and faults of all kinds.
  mutating func addMixture(roundCount: Int) {
    let kinds = (0..<13).filter { _ in chance(35) }
    let (writes, pace) = (pick(30, 50, 70), pick(5, 30, 300))
    if chance(50) { addNoise() } else if chance(50) { addJitter() }
    if design != .available { add(.wait(.nextPhase, milliseconds: 1000)) }
    for _ in 0..<roundCount {
      for _ in 0..<pick(0, 1, 1, 2, 3) {
        addRequest(at: chance(40) ? 0 : anyRole(), writes: writes)
      }
      let activity: ReactiveSchedule.Activity = pick(
        [], [], .reply, .reply, .save, .send, .newRound, .nextPhase, .response)
      add(.wait(activity, milliseconds: activity.isEmpty ? random.below(pace) + 1 : pick(30, 300)))
      for _ in 0..<pick(0, 1, 1, 2) where !kinds.isEmpty {
        addFault(kinds[random.below(kinds.count)])
      }
      if chance(25) { add(pick(.heal, .recover, .recover)) }
    }
  }

  private mutating func addFault(_ kind: Int) {
    let (role, count) = (chance(60) ? 0 : anyRole(), nodeCount)
    let other = (role + 1 + random.below(max(1, count - 1))) % count
    switch kind {
    case 0: add(.isolate([role]))
    case 1: add(.isolate([role, other]))
    case 2: add(pick(.cut(role, from: [other]), .cutOneWay(role, to: other)))
    case 3: add(.crash(role))
    case 4: add(.restart(role))
    case 5:
      for role in 0..<count { add(.crash(role)) }
      add(.wait([], milliseconds: 10))
      add(.recover)
    case 6: add(.pause(role))
    case 7: add(.crashBeforeSave)
    case 8: addCopies(to: role)
    case 9: addSkew(role)
    case 10: add(.cut(role, from: roles(count - 2, except: role)))
    case 11: addCopies(to: 0)
    default: addNoise()
    }
  }

  /// A node is unreachable for long enough that a program runs out of retries.
  mutating func addOutage() {
    addRequest(at: 0, writes: 100, count: pick(1, 3))
    add(.wait(pick(.send, .nextPhase), milliseconds: 20))
    add(pick(.isolate([0]), .isolate([1]), .crash(1)))
    addRequest(at: 0, writes: 100)
    addDelay(2500, 8000, 20_000, schedule.seed < 60 ? 60_000 : 8000)
  }

  /// Interrupts writes, and then reads through one quorum after another.
  mutating func addPartialWrites() {
    let (restarts, copies, jitter) = (pick(0, 30, 80), pick(0, 0, 50), pick(0, 50, 100))
    let (crashes, overlaps) = (pick(0, 0, 0, 70), pick(0, 0, 50))
    if design != .available { add(.wait(.nextPhase, milliseconds: 1000)) }
    for _ in 0..<(design == .quorums && schedule.seed >= 8 ? 4 : pick(1, 2)) {
      if chance(jitter) { addJitter() }
      if chance(restarts) { add(.crashBeforeSave) }
      if chance(crashes) {
        addCrashedWriter()
      } else if chance(overlaps) {
        addOvertakenRead()
      } else {
        addConcurrentWrites(copies: copies)
      }
      add(.noise(.off))
      addRestarts(percent: restarts)
      for number in 0..<3 { addQuorumRead(at: number == 0 ? pick(0, 0, 1) : anyRole(), copies) }
    }
  }

  /// Leaves a node with a bare majority, or with exactly half of the nodes.
  private mutating func addQuorum(around role: Int) {
    add(.isolate(roles((nodeCount - pick(0, 1)) / 2, except: role)))
  }

  private mutating func addConcurrentWrites(copies: Int) {
    if chance(50) { addQuorum(around: 0) } else { add(.heal) }
    for _ in 0..<pick(1, 1, 2, 3) { addRequest(at: pick(0, 0, 0, 1), writes: 100) }
    add(.wait(pick(.nextPhase, .nextPhase, .nextPhase, .save, .reply), milliseconds: 60))
    if chance(70) { add(.isolate(pick([0], minority, minority, [1]))) }
    addDelay(10, 40)
    if chance(copies) { addCopies(to: 0) }
  }

  /// A node crashes in the middle of a write, and then starts another one.
  private mutating func addCrashedWriter() {
    addQuorum(around: 0)
    addRequest(at: 0, writes: 100)
    add(.wait(.nextPhase, milliseconds: 60))
    add(.crash(0))
    addDelay(6)
    add(.recover)
    addQuorum(around: 0)
    addOperations(1, writes: 100)
  }

  /// A write begins during a read, and may stop after it has reached a single node.
  private mutating func addOvertakenRead() {
    add(.heal)
    addRequest(at: 0, writes: 0)
    addDelay(1, 2, 3, 5)
    addRequest(at: pick(0, 1), writes: 100)
    add(.wait(.save, milliseconds: 30))
    add(pick(.isolate([0]), .cutOneWay(0, to: 1), .cut(1, from: Array(2..<nodeCount))))
    addDelay(12)
  }

  private mutating func addQuorumRead(at role: Int, _ copies: Int) {
    let isAlone = chance(copies / 2)
    if isAlone {
      add(.isolate([role] + roles(nodeCount / 2 - 1, except: role)))
    } else {
      addQuorum(around: role)
    }
    addRequest(at: role, writes: 0)
    if isAlone { addDelay(11) }
    if isAlone || chance(copies) { addCopies(to: role) }
    if isAlone { add(.heal) }
    add(.wait(.reply, milliseconds: 50))
  }
}
