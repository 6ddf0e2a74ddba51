import EngineAPI

/// Generates the schedule for a seed. Low seeds give short schedules, so simple bugs appear first.
///
/// Protocols fail when a fault hits just as a node changes its role, so most schedules aim their
/// faults at such instants. Each one uses a random subset of the faults, with its own frequencies
/// (A. Groce et al., "Swarm Testing", 2012).
struct ScheduleGenerator {
  private typealias Step = LabSchedule.Step

  private let settings: LabSettings
  private var random: SeededRandom
  private var schedule: LabSchedule

  static func schedule(seed: UInt64, _ settings: LabSettings) -> LabSchedule {
    let sizes = seed < 8 ? [3] : settings.workload.nodeCounts
    var random = SeededRandom(seed: seed)
    let count =
      settings.workload.hasDisk ? 1 : settings.nodeCount ?? sizes[random.below(sizes.count)]
    var generator = Self(
      settings: settings, random: random,
      schedule: LabSchedule(seed: seed, nodeCount: count, waitsInFull: seed % 25 == 0))
    // A plain register needs no leader, so it gets more schedules that assume none.
    switch seed % (settings.workload.name == "register" ? 12 : 8) {
    case _ where settings.workload.hasDisk: generator.addPowerFailures()
    case 7 where settings.workload.needsQuorum && seed % 16 == 7: generator.addForgetfulVoter()
    case 2, 8, 9, 10: generator.addPartialWrites()
    case 1, 3, 5, 6, 7:
      if settings.workload.needsQuorum { generator.addTakeovers() } else { generator.addMixture() }
    default: generator.addMixture()
    }
    return generator.schedule
  }

  private mutating func pick<Value>(_ values: Value...) -> Value {
    values[random.below(values.count)]
  }

  private mutating func chance(_ percent: Int) -> Bool { random.chance(percent, in: 100) }

  /// Role 0 and the nodes that are cut off along with it.
  private var minority: [Int] {
    [0] + (0..<max(0, schedule.nodeCount / 2 - 1)).map { schedule.nodeCount - 1 - $0 }
  }

  private mutating func anyRole() -> Int { random.below(schedule.nodeCount) }

  private mutating func add(_ step: Step) {
    let needed: LabSettings.FaultKind? =
      switch step {
      case .wait, .request, .recover, .heal, .noise: nil
      case .isolate, .cut: .partitions
      case .crash, .restart, .crashBeforeSave, .losePower: .crashes
      case .pause: .pauses
      case .echo: .duplication
      case .skew: .skew
      }
    if needed.map(settings.faults.contains) ?? true { schedule.steps.append(step) }
  }

  private mutating func addRequest(at role: Int, writes percent: Int) {
    add(.request(role: role, isWrite: chance(percent), choice: random.below(1 << 20)))
  }

  private mutating func addNoise() {
    let shares = [LabSettings.FaultKind.loss, .reordering, .duplication].map {
      settings.faults.contains($0) ? pick(0, 10, 30, 60) : 0
    }
    add(
      .noise(
        .init(
          lost: shares[0], delayed: shares[1], duplicated: shares[2],
          delayMillisecondsMax: pick(20, 60, 200, 800))))
  }

  private mutating func addSkew(_ role: Int) {
    add(.skew(role, milliseconds: pick(-1, -1, -2, -50, -1000, 1000)))
  }

  /// Repeatedly cuts off the node that has just taken the lead or acknowledged an operation. The
  /// node that was cut off before it returns with its outdated state.
  private mutating func addTakeovers() {
    let (early, restarts, echoes) = (pick(20, 50, 70), pick(0, 0, 50, 90), pick(0, 0, 70))
    let (last, timeout) = (schedule.nodeCount - 1, pick(800, 1200, 2500))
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
        if case .wait(.nextPhase, _) = schedule.steps.last { add(.wait(.reply, milliseconds: 150)) }
        if chance(echoes) { add(.echo(0, age: pick(1, 1, 2, 3))) }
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
      if writes == nil { add(.wait(.reply, milliseconds: 300)) }
      add(.isolate(minority))
      add(.recover)
      if let writes { addRequest(at: 0, writes: writes) }
    }
  }

  /// Two nodes that never hear of each other rely on a third, which restarts between them.
  private mutating func addForgetfulVoter() {
    add(.isolate(minority))
    add(.pause(0))
    for round in 0..<2 {
      add(.wait(.nextPhase, milliseconds: 5000))
      if round == 1 {
        addRequest(at: 0, writes: 100)
        add(.wait(.reply, milliseconds: 500))
      }
      add(.isolate(minority))
      if round == 0 || chance(50) { add(.restart(2)) }
      add(.recover)
    }
    addRequest(at: 1, writes: 20)
    add(.wait(.reply, milliseconds: 500))
  }

  /// Interrupts concurrent writes, and then reads through one quorum after another.
  private mutating func addPartialWrites() {
    if settings.workload.needsQuorum { add(.wait(.nextPhase, milliseconds: 1000)) }
    for _ in 0..<pick(1, 2) {
      if chance(30) { addNoise() }
      if chance(30), settings.faults.contains(.reordering) {
        add(.noise(.init(delayed: 50, delayMillisecondsMax: 10)))
      }
      for _ in 0..<pick(1, 1, 2, 3) { addRequest(at: pick(0, 0, 0, 1), writes: 100) }
      add(.wait(pick(.nextPhase, .nextPhase, .nextPhase, .save, .reply), milliseconds: 100))
      if chance(70) { add(.isolate(pick([0], [0], [0], [1]))) }
      add(.wait([], milliseconds: pick(10, 60)))
      add(.noise(.init()))
      for role in 0..<(chance(20) ? schedule.nodeCount : 0) { add(.restart(role)) }
      for _ in 0..<4 {
        let role = anyRole()
        add(.isolate([role > 0 && chance(50) ? 0 : role + pick(1, 2)]))
        if chance(10) { add(.restart(anyRole())) }
        addRequest(at: role, writes: 0)
        add(.wait(.reply, milliseconds: 50))
      }
      add(.heal)
    }
  }

  /// Concurrent requests and faults of all kinds.
  private mutating func addMixture() {
    let kinds = (0..<11).filter { _ in chance(35) }
    let (writes, pace) = (pick(30, 50, 70), pick(5, 30, 300))
    if chance(50) { addNoise() }
    if settings.workload.needsQuorum { add(.wait(.nextPhase, milliseconds: 1000)) }
    for _ in 0..<4 + random.below(Int(min(schedule.seed, 12)) + 1) {
      for _ in 0..<pick(0, 1, 1, 2, 3) {
        addRequest(at: chance(40) ? 0 : anyRole(), writes: writes)
      }
      let activity: LabSchedule.Activity = pick(
        [], [], .reply, .reply, .save, .send, .newRound, .nextPhase, .response)
      add(.wait(activity, milliseconds: activity.isEmpty ? random.below(pace) + 1 : pick(30, 300)))
      for _ in 0..<pick(0, 1, 1, 2) where !kinds.isEmpty {
        addFault(kinds[random.below(kinds.count)])
      }
      if chance(25) { add(pick(.heal, .recover, .recover)) }
    }
    // Long enough for a program to run out of retries.
    if chance(10) { add(.wait([], milliseconds: pick(2500, 2500, 8000))) }
  }

  private mutating func addFault(_ kind: Int) {
    let (role, count) = (chance(60) ? 0 : anyRole(), schedule.nodeCount)
    let other = (role + 1 + random.below(max(1, count - 1))) % count
    switch kind {
    case 0: add(.isolate([role]))
    case 1: add(.isolate([role, other]))
    case 2: add(.cut(role, other, isOneWay: chance(50)))
    case 3: add(.crash(role))
    case 4: add(.restart(role))
    case 5:
      for role in 0..<count { add(.crash(role)) }
      add(.wait([], milliseconds: 10))
      add(.recover)
    case 6: add(.pause(role))
    case 7: add(.crashBeforeSave)
    case 8: add(.echo(role, age: random.below(8)))
    case 9: addSkew(role)
    default: addNoise()
    }
  }

  /// Writes and reads on one node. Long runs reach the flushes and compactions of larger stores.
  private mutating func addPowerFailures() {
    let length = schedule.seed < 20 ? 10 : schedule.seed % 50 == 49 ? 400 : pick(20, 40, 80, 120)
    let keyCount = length > 200 ? pick(40, 120) : pick(3, 10, 20, 30)
    for _ in 0..<length {
      for index in 0..<(random.chance(5, in: length) ? pick(1, 1, 2, 3) : 0) {
        let position = 1 + random.below(index > 0 ? pick(4, 8) : pick(2, 2, 12, 24, 48))
        add(.losePower(.init(position: position, isInRecovery: index > 0, seed: random.next())))
      }
      if random.chance(1, in: length) { add(.restart(0)) }
      let choice = StoreWorkload.choice(key: random.below(keyCount), isDelete: chance(20))
      add(.request(role: 0, isWrite: chance(85), choice: choice))
    }
  }
}
