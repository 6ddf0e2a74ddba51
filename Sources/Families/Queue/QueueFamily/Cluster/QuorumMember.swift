import EngineAPI
import QueueEngine
import Simulation
import Topologies

/// One node's member of a quorum queue: it applies the Raft log to a ``QuorumReplica``, and as the
/// leader sends the results and deliveries to the clients' nodes.
final class QuorumMember: RaftStateMachine {
  /// A proposal is dropped after this time. Its client resends it to the next leader.
  private static let proposalTimeout = 10 * Ticks.second

  let replica: QuorumReplica
  unowned let group: RaftGroup
  private let queue: QueuePlacement
  private weak var node: RabbitNode?
  /// Whether a maintenance entry that the leader appended is still uncommitted.
  private var isMaintaining = false {
    didSet { node?.pendingMaintenanceCount += isMaintaining ? 1 : -1 }
  }

  init(_ queue: QueuePlacement, _ replica: QuorumReplica, in group: RaftGroup, on node: RabbitNode)
  {
    (self.queue, self.replica) = (queue, replica)
    self.group = group
    self.node = node
  }

  /// This member's node, if it is the leader and has applied all entries of earlier terms.
  private var leadingNode: RabbitNode? {
    guard let node, node.members[queue.id] === self, group.isReadyLeader(node.id) else {
      return nil
    }
    return node
  }

  /// Stops the member after its queue has been deleted.
  func stop() {
    guard let node else { return }
    if isMaintaining { isMaintaining = false }
    group.stop(node.id)
  }

  func propose(_ command: QueueCommand) {
    guard let node else { return }
    append(QuorumReplica.entry(for: command, at: node.machine.nowMilliseconds), on: node) {}
  }

  private func append(_ entry: [UInt8], on node: RabbitNode, then done: @escaping () -> Void) {
    group.propose(entry, at: node.id, timeout: Self.proposalTimeout) { _ in done() }
  }

  /// Announces this member's leadership to a node, and resends events that it may have missed.
  func announce(to receiver: Int) {
    guard let node = leadingNode, node.isConnected(receiver), let raft = group[node.id] else {
      return
    }
    if let batch = replica.unconfirmedEvents(for: receiver) {
      node.send(.events(queue: queue.id, batch), to: receiver)
    }
    node.send(.leader(queue: queue.id, term: raft.currentTerm), to: receiver)
  }

  /// A closed connection to the leader starts an election at once. The delays differ, so that the
  /// votes are not split.
  func suspect(_ lost: Int) {
    guard let node, node.members[queue.id] === self, group[node.id]?.leader == lost,
      let rank = queue.nodes.filter({ $0 != lost }).firstIndex(of: node.id)
    else { return }
    group.suspectLeader(at: node.id, electionAfter: (2 + 10 * rank) * Ticks.millisecond)
  }

  func maintain() {
    guard !isMaintaining, let node = leadingNode, let broker = node.broker else { return }
    guard let entry = broker.dueEntry(for: replica, of: queue.id, isConnected: node.isConnected)
    else {
      let times = [broker.wakeMilliseconds, replica.nextDeadlineMilliseconds]
      broker.wakeMilliseconds = times.compactMap { $0 }.min()
      return
    }
    isMaintaining = true
    append(entry, on: node) { [weak self, weak node] in
      guard let self, let node, isMaintaining else { return }
      isMaintaining = false
      node.network.after(0, on: node.id) { [weak self] in self?.maintain() }
    }
  }

  // MARK: - RaftStateMachine

  func apply(_ payload: [UInt8], at index: Int) {
    do throws(EngineError) {
      let effects = try replica.apply(payload)
      guard let node = leadingNode else { return }
      assert(
        node.model.isOnMajority(index, of: queue, in: group),
        "a majority has an entry before the leader sends its results")
      for batch in effects.batches where node.isConnected(batch.node) {
        node.send(.events(queue: queue.id, batch), to: batch.node)
      }
      applyEffects(effects, on: node)
    } catch { fail(error) }
  }

  private func applyEffects(_ effects: QuorumReplica.Effects?, on node: RabbitNode) {
    // This runs inside a step of the group, and the work can delete the queue or append an entry.
    node.network.after(0, on: node.id) { [weak self, weak node] in
      guard let self, let node, node.members[queue.id] === self else { return }
      node.perform { (broker) throws(EngineError) in
        try broker.perform(effects, of: replica, id: queue.id)
      }
      maintain()
    }
  }

  func snapshot() -> [UInt8] { replica.snapshot() }

  func restore(_ snapshot: [UInt8], at index: Int) {
    do throws(EngineError) { try replica.restore(snapshot) } catch { fail(error) }
  }

  func leadershipChanged() {
    guard let node = leadingNode else { return }
    for receiver in node.allNodes { announce(to: receiver) }
    applyEffects(nil, on: node)
  }

  func fail(_ error: EngineError) {
    if let node { node.cluster.crash(node.id, because: error) }
  }
}
