import EngineAPI
import Simulation

/// Orders lightweight transactions by running one Paxos instance for each slot of a log.
///
///     slot       1          2          3
///     chosen     write 7    no-op      undecided: the next transaction resumes this instance
///
/// A transaction that timed out may still have been chosen. The next proposer discovers it,
/// completes it, and retries its own transaction in the following slot.
///
/// **Source:** Cassandra 4.0's documentation, "Lightweight transactions"; L. Lamport, "Paxos Made
/// Simple", 2001, §3. **Differs:** all partitions share one log.
struct PaxosLog {
  enum Decision {
    /// The caller's proposal was chosen.
    case own
    /// An earlier, unfinished proposal was chosen. It is nil if it changes nothing.
    case earlier(LeaderlessEngine.Write?)
    case undecided
  }

  static let patience = Ticks.second
  private static let pause = 200 * Ticks.millisecond

  private let nodeCount: Int
  private let seed: UInt64
  private var slot: UInt64 = 0
  /// The unfinished instance for the next slot.
  private var instance: World<PaxosNode>?
  /// The proposals for that slot. A Paxos value is an index into this array.
  private var proposals: [LeaderlessEngine.Write?] = []
  /// Of the last transaction: the next one is later, whatever clocks say.
  private(set) var lastMilliseconds = Int64.min

  init(nodeCount: Int, seed: UInt64) { (self.nodeCount, self.seed) = (nodeCount, seed) }

  /// Runs Paxos for the next slot.
  /// - Parameters:
  ///   - write: what is proposed; nil for a transaction whose condition does not hold.
  ///   - cluster: whose nodes and links these are.
  /// - Returns: what was decided, and what the nodes told each other for it.
  mutating func decide(
    on write: LeaderlessEngine.Write?, at node: Int, in cluster: World<RingNode>
  ) -> (Decision, MessageTrace, duration: Tick) {
    var world = instance ?? newInstance(cluster)
    copyFaults(cluster, into: &world)
    let (start, value) = (world.now, proposals.count)
    proposals.append(write)
    var chosen: Int?
    while chosen == nil, world.now < start + Self.patience {
      _ = world.ask(node, for: .write(key: 0, value: value))
      let end = world.now + Self.pause
      while chosen == nil, world.next(until: end) != nil {
        for reply in world.takeReplies() {
          if case .value(let value?) = reply.answer { chosen = value }
        }
      }
    }
    let talk = MessageTrace(start: start, lines: world.trace.lines)
    let duration = world.now - start
    guard let chosen else {
      instance = world
      return (.undecided, talk, duration)
    }
    let winner = proposals[chosen]
    lastMilliseconds = max(lastMilliseconds, winner?.milliseconds ?? .min)
    (instance, proposals, slot) = (nil, [], slot + 1)
    return (chosen == value ? .own : .earlier(winner), talk, duration)
  }

  private func newInstance(_ cluster: World<RingNode>) -> World<PaxosNode> {
    let options = PaxosNode.Options(backOffMax: 20 * Ticks.millisecond)
    var world = World(
      (0..<nodeCount).map { PaxosNode(id: $0, nodeCount: nodeCount, options: options) },
      latency: cluster.network.latency, seed: StableHash.hash(slot, seed: seed))
    world.trace.isTold = true
    world.start()
    return world
  }

  /// Gives the Paxos nodes the cluster's current network and node failures.
  private func copyFaults(_ cluster: World<RingNode>, into world: inout World<PaxosNode>) {
    world.network = cluster.network
    for node in 0..<nodeCount {
      switch cluster.members[node].state {
      case .running: world.apply(.start(node))
      case .paused: world.apply(.pause(node))
      case .stopped: world.apply(.stop(node))
      }
    }
    world.trace.forgetLines()
  }
}

extension LeaderlessEngine {
  private static let attemptCountMax = 10

  /// Runs a lightweight transaction: reads what is newest, sees whether the condition holds, and
  /// has the nodes agree that nothing comes between.
  func execute(
    conditional: LeaderlessStatement, _ decided: ClientStatement, at node: Int, as name: String,
    _ use: (Place) -> Void
  ) throws(EngineError) -> Outcome {
    let before = settings(of: name)
    for _ in 0..<Self.attemptCountMax {
      let seed = nextSeed()
      let numbers: [Int]
      do throws(EngineError) {
        numbers = try ask(.read(key: 0), at: node, .count(Quorum.size(of: nodeCount)))
      } catch {
        // Its client has written, whatever that needs.
        throw replication.errors.unanswered(isRead: false, 1, of: Quorum.size(of: nodeCount))
      }
      let replica = try replica(of: node, having: numbers)
      // Within the order a later place is a later time.
      let milliseconds = max(replica.clock.nowMilliseconds, serialOrder.lastMilliseconds + 1)
      replica.clock.nowMilliseconds = milliseconds
      let (outcome, isWrite) = try run(conditional, as: name, in: replica, seed, use)
      let write = Write(
        statement: decided, isRandom: conditional.isRandom, preamble: before,
        milliseconds: milliseconds,
        seed: seed, node: node)
      // What the engine has done is nobody's until it is decided on.
      if isWrite { replicas[node] = nil }
      guard try decide(on: isWrite ? write : nil, at: node) else { continue }
      guard isWrite else { return outcome }
      replicas[node] = replica
      try tell(write, doneBy: replica, level(of: conditional, isRead: false))
      return outcome
    }
    throw replication.errors.unanswered(isRead: false, 0, of: 1)
  }

  /// Has the nodes vote on a place in the order.
  /// - Returns: false if an earlier transaction was left off there: then it is finished now.
  private func decide(on write: Write?, at node: Int) throws(EngineError) -> Bool {
    let (decision, talk, duration) = serialOrder.decide(on: write, at: node, in: world)
    let shift = world.now - talk.start
    for var line in talk.lines {
      line.time += shift
      world.trace.tell(line)
    }
    world.run(until: world.now + duration)
    switch decision {
    case .own: return true
    case .undecided:
      throw replication.errors.unanswered(isRead: false, 1, of: Quorum.size(of: nodeCount))
    case .earlier(let earlier):
      guard let earlier else { return false }
      let number = append(earlier)
      changes += 1
      try keepAll()
      _ = try ask(.step(number), at: node, .count(Quorum.size(of: nodeCount)))
      return false
    }
  }

  /// Completes any unfinished transaction, so that a serial read sees every chosen write.
  func finishBallot(at node: Int) throws(EngineError) {
    for _ in 0..<Self.attemptCountMax where try decide(on: nil, at: node) { return }
  }
}
