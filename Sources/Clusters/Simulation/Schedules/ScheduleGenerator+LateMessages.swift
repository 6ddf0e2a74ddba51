import EngineAPI

/// Patterns in which a partition withholds a message, which then arrives at the worst moment.
extension ScheduleGenerator {
  /// A leader is replaced between two of its heartbeats, and gets old responses during a read.
  mutating func addUnnoticedElection() {
    awaitLeader()
    for _ in 0..<2 {
      addOperations(1, writes: 100)
      addDelay(20)
      add(.cut(0, from: [1 + random.below(nodeCount - 1)]))
      awaitLeader()
      add(.isolate([1]))
      addOperations(1, writes: 100)
      addRequest(at: 1, writes: 10)
      add(.redeliver(1, percent: pick(50, 100, 100), count: nodeCount))
      addDelay(10)
      add(.heal)
    }
  }

  /// A lagging voter hears from the winner of a term, and only then from the loser.
  mutating func addLateCandidate() {
    awaitLeader()
    addOperations(1, writes: 100)
    add(.crash(1))
    addOperations(2, writes: 100)
    add(.restart(0))
    add(.wait(.newRound, milliseconds: 1500))
    add(.isolate([0]))
    addDelay(6, 60)
    add(.recover)
    awaitLeader()
    addDelay(6)
    add(.isolate([0]))
    if chance(30) { add(.restart(2)) }
    // The loser's request is the second newest of its kind.
    add(.redeliver(2, percent: 99, count: 1))
    add(.wait(.nextPhase, milliseconds: 30))
    for role in 0..<2 {
      addOperations(1, at: role, writes: 100)
      add(.isolate([0]))
    }
  }

  /// A leader misses a follower's acknowledgments, so it sends entries and snapshots that are
  /// outdated when they arrive. In the end, that follower may hold the only other copy of an entry.
  mutating func addLateAcknowledgments() {
    awaitLeader()
    for _ in 0..<pick(3, 6, 10) {
      add(.cutOneWay(1, to: 0))
      addRequest(at: 0, writes: 100, count: 1 + random.below(5))
      addDelay(6)
      add(.isolate([1]))
      addDelay(6, 120, 120)
      add(.redeliver(0, percent: 100, count: 20))
      add(.isolate([2]))
      addOperations(pick(1, 2), writes: 100)
      add(.redeliver(1, percent: 100, count: pick(1, 4)))
    }
    add(.isolate([0]))
    awaitLeader()
    addOperations(1, writes: 0)
  }

  /// A follower gets a snapshot of a prefix of its log. Only then does its acknowledgment of the
  /// later entries reach the leader, which commits them and is cut off.
  mutating func addLateSnapshot() {
    awaitLeader()
    addOperations(1 + random.below(8), writes: 100)
    // Both followers get a first batch, and the leader hears from neither.
    add(.pause(2))
    add(.cutOneWay(1, to: 0))
    addRequest(at: 0, writes: 100, count: pick(10, 20, 40))
    addDelay(6)
    // Only role 1 gets a second batch. In 5 ms a message arrives, but its response does not.
    add(.isolate([2]))
    addRequest(at: 0, writes: 100, count: 2)
    addDelay(5)
    // The leader commits the first batch with role 2, compacts it, and sends role 1 the snapshot.
    add(.isolate([1]))
    add(.recover)
    addDelay(5)
    add(.isolate([0]))
    addDelay(90, 130)
    add(.redeliver(1, percent: 100, count: 1))
    add(.redeliver(0, percent: 100, count: 4))
    awaitLeader()
    addOperations(2, writes: 100)
  }
}
