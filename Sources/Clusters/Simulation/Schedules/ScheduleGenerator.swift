import EngineAPI

/// Generates the ``ReactiveSchedule`` for a seed, for the labs and for `\shake PROTOCOL`.
///
/// Protocols fail when a fault hits just as a node changes its role, so most schedules aim their
/// faults at such instants. The seeds take turns among several patterns. Each schedule uses a
/// random subset of the faults, with its own frequencies (A. Groce et al., "Swarm Testing", 2012).
package struct ScheduleGenerator {
  package enum FaultKind: String, CaseIterable, Sendable {
    case partitions, loss, duplication, reordering, crashes, pauses, skew, corruption

    package static let standard = Set(allCases).subtracting([.skew, .corruption])
  }

  /// The kind of protocol under test, which determines the patterns.
  package enum Design: Sendable {
    /// Every node responds, even during a partition.
    case available
    case quorums, atomicCommit, election, log, compactedLog
  }

  private enum Pattern {
    case mixture, longMixture, outage, partialWrites, takeovers, succession, forgetfulVoter
    case splitElection, comeback, laggingFollower
    case unnoticedElection, lateCandidate, lateAcknowledgments, backlog, lateSnapshot

    /// Most quorum bugs need the fewest faults on three nodes. Four nodes test the size of a
    /// majority, and only five have a minority with a follower.
    var nodeCounts: [Int] {
      switch self {
      case .takeovers, .forgetfulVoter, .laggingFollower: [3, 3, 3, 3, 3, 3, 3, 3, 4, 5]
      case .comeback: [3, 3, 5, 5, 5]
      case .unnoticedElection, .lateCandidate, .lateAcknowledgments, .backlog, .lateSnapshot: [3]
      default: [3, 3, 3, 4, 5, 5]
      }
    }
  }

  let design: Design
  private let faults: Set<FaultKind>
  var random: SeededRandom
  private(set) var schedule: ReactiveSchedule

  /// - Parameter nodeCount: nil to vary it between schedules.
  package static func schedule(
    seed: UInt64, for design: Design, faults: Set<FaultKind> = FaultKind.standard,
    nodeCount: Int? = nil
  ) -> ReactiveSchedule {
    let patterns = patterns(for: design, seed: seed)
    let pattern = patterns[Int(seed % UInt64(patterns.count))]
    let sizes = seed < 8 ? [3] : pattern.nodeCounts
    var random = SeededRandom(seed: seed)
    let count = nodeCount ?? sizes[random.below(sizes.count)]
    var generator = Self(
      design: design, faults: faults, random: random,
      schedule: ReactiveSchedule(seed: seed, nodeCount: count))
    generator.schedule.waitsInFull = seed % 47 == 0
    generator.addPattern(pattern)
    return generator.schedule
  }

  /// Short patterns come first, so that a simple bug gets a simple report. Those for the
  /// rarest bugs of a log take the last hundred of every 700 seeds.
  private static func patterns(for design: Design, seed: UInt64) -> [Pattern] {
    switch design {
    case .log where seed % 700 > 690: [.backlog]
    case .compactedLog where seed % 700 > 690: [.lateSnapshot]
    case .log where seed % 700 > 600, .compactedLog where seed % 700 > 600:
      [.unnoticedElection, .lateCandidate, .lateAcknowledgments]
    case .available:
      [
        .mixture, .mixture, .partialWrites, .mixture, .mixture, .mixture, .mixture, .mixture,
        .mixture, .longMixture, .mixture, .outage,
      ]
    case .quorums:
      [
        .mixture, .takeovers, .partialWrites, .partialWrites, .partialWrites, .longMixture,
        .partialWrites, .partialWrites,
      ]
    case .atomicCommit:
      [
        .mixture, .takeovers, .partialWrites, .mixture, .mixture, .takeovers, .mixture, .takeovers,
        .mixture, .longMixture, .mixture, .outage,
      ]
    case .election:
      [
        .mixture, .takeovers, .splitElection, .forgetfulVoter, .splitElection, .takeovers,
        .splitElection, .succession,
      ]
    case .log:
      [
        .mixture, .takeovers, .splitElection, .takeovers, .comeback, .forgetfulVoter, .takeovers,
        .splitElection, .comeback, .succession, .takeovers, .partialWrites, .splitElection,
        .comeback, .takeovers, .longMixture, .splitElection, .succession, .takeovers,
        .laggingFollower,
      ]
    case .compactedLog:
      [
        .mixture, .takeovers, .splitElection, .comeback, .laggingFollower, .takeovers,
        .succession, .forgetfulVoter, .laggingFollower, .splitElection, .takeovers, .comeback,
        .longMixture,
      ]
    }
  }

  private mutating func addPattern(_ pattern: Pattern) {
    switch pattern {
    case .mixture: addMixture(roundCount: 4 + random.below(Int(min(schedule.seed, 12)) + 1))
    case .longMixture: addMixture(roundCount: pick(25, 25, 50))
    case .outage: addOutage()
    case .partialWrites: addPartialWrites()
    case .takeovers: addTakeovers()
    case .succession: addSuccession()
    case .forgetfulVoter: addForgetfulVoter()
    case .splitElection: addSplitElection()
    case .comeback: addComeback()
    case .laggingFollower: addLaggingFollower()
    case .unnoticedElection: addUnnoticedElection()
    case .lateCandidate: addLateCandidate()
    case .lateAcknowledgments: addLateAcknowledgments()
    case .backlog: addBacklog()
    case .lateSnapshot: addLateSnapshot()
    }
  }

  // MARK: - Choices

  var nodeCount: Int { schedule.nodeCount }

  mutating func pick<Value>(_ values: Value...) -> Value { values[random.below(values.count)] }

  mutating func chance(_ percent: Int) -> Bool { random.chance(percent, in: 100) }

  /// Role 0 and the nodes that are cut off along with it.
  var minority: [Int] { [0] + (0..<max(0, nodeCount / 2 - 1)).map { nodeCount - 1 - $0 } }

  mutating func anyRole() -> Int { random.below(nodeCount) }

  mutating func roles(_ count: Int, except role: Int) -> [Int] {
    var others = (0..<nodeCount).filter { $0 != role }
    random.shuffle(&others)
    return Array(others.prefix(count))
  }

  // MARK: - Steps

  /// Adds a step, unless its kind of fault is turned off.
  mutating func add(_ step: ReactiveSchedule.Step) {
    if step.fault.map(faults.contains) ?? true { schedule.steps.append(step) }
  }

  mutating func addRequest(at role: Int, writes percent: Int, count: Int = 1) {
    for _ in 0..<count {
      add(.request(role: role, isWrite: chance(percent), choice: random.below(1 << 20)))
    }
  }

  /// Requests, each of which waits for the reply to the one before.
  mutating func addOperations(_ count: Int, at role: Int = 0, writes percent: Int) {
    for _ in 0..<count {
      addRequest(at: role, writes: percent)
      add(.wait(.reply, milliseconds: 150))
    }
  }

  mutating func addDelay(_ milliseconds: Int...) {
    add(.wait([], milliseconds: milliseconds[random.below(milliseconds.count)]))
  }

  mutating func addNoise() {
    let seed = random.next()
    addNoise(
      .init(
        lost: pick(0, 0, 10, 30, 60), delayed: pick(0, 10, 30, 60), duplicated: pick(0, 10, 30, 60),
        delayMillisecondsMax: pick(10, 20, 60, 200, 800, 3000),
        scope: pick(.all, .all, .someLinks(seed: seed), .someKinds(seed: seed))))
  }

  /// Noise that reorders the messages of concurrent operations, but lets most of them finish.
  mutating func addJitter() {
    addNoise(
      .init(
        lost: pick(0, 20), delayed: 50, duplicated: pick(0, 40),
        delayMillisecondsMax: pick(5, 10, 40)))
  }

  private mutating func addNoise(_ wanted: ReactiveSchedule.Noise) {
    var noise = wanted
    if !faults.contains(.loss) { noise.lost = 0 }
    if !faults.contains(.reordering) { noise.delayed = 0 }
    if !faults.contains(.duplication) { noise.duplicated = 0 }
    add(.noise(noise))
  }

  mutating func addCopies(to role: Int) {
    let (percent, count) = (random.below(100), nodeCount)
    add(
      .redeliver(
        role, percent: pick(0, 100, 100, percent, percent),
        count: pick(2, count, 2 * count, 4 * count)))
  }

  /// The followers of role 0 get their last few messages again.
  mutating func addRecentCopies() {
    for role in 1..<nodeCount { add(.redeliver(role, percent: 100, count: pick(2, 3, 6))) }
  }

  mutating func addRestarts(percent: Int) {
    for role in 0..<nodeCount where chance(percent) { add(.restart(role)) }
  }

  mutating func addSkew(_ role: Int) {
    add(.skew(role, milliseconds: pick(-1, -1, -2, -50, -1000, 1000)))
  }
}
