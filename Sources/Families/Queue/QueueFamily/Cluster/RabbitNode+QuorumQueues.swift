import EngineAPI
import QueueEngine
import Simulation
import Topologies

/// A node's members of quorum queues, and its view of their leaders.
extension RabbitNode {
  var sortedMembers: [QuorumMember] { members.sorted { $0.key < $1.key }.map(\.value) }

  static func initialName(of queue: QueuePlacement) -> String { "initial\(queue.id)" }
  private static func logName(of queue: QueuePlacement) -> String { "quorum\(queue.id)" }

  func addQuorumQueue(_ queue: QueuePlacement, to broker: NodeBroker) throws(EngineError) {
    guard let name = broker.name(of: queue.id) else { return }
    for node in queue.nodes where node != id && isConnected(node) {
      send(.findLeader(queue: queue.id), to: node)
    }
    guard queue.nodes.contains(id) else { return }
    let messages = try machine.read(Self.initialName(of: queue)) ?? []
    guard let replica = try broker.makeReplica(of: queue.id, messages: messages) else { return }
    let member = QuorumMember(queue, replica, in: model.group(of: queue, named: name), on: self)
    members[queue.id] = member
    let log = try NodeLog(Self.logName(of: queue), on: machine.disk)
    try member.group.start(id, machine: member, storage: log)
    if queue.nodes.count == 1 || queue.home == id && member.group[id]?.currentTerm == 0 {
      member.group.campaign(id)
    }
  }

  func removeQuorumQueue(_ queue: QueuePlacement) throws(EngineError) {
    leaders[queue.id] = nil
    guard let member = members.removeValue(forKey: queue.id) else { return }
    member.stop()
    model.removeGroupIfUnused(of: queue)
    do throws(DiskError) {
      for name in try machine.disk.names()
      where name == Self.initialName(of: queue) || name.hasPrefix(Self.logName(of: queue) + "-") {
        try machine.disk.remove(name)
      }
    } catch { throw .device(error) }
  }

  /// Lets each leader on this node append the entries that are due for policies, lost nodes and
  /// timers.
  func maintainQuorumQueues() {
    broker?.wakeMilliseconds = nil
    for member in sortedMembers { member.maintain() }
  }

  /// Catches up a newly connected node, which may have missed a leader's announcement and events.
  func resumeQuorumQueues(with node: Int) {
    for member in sortedMembers { member.announce(to: node) }
  }

  /// Resends the pending commands to a leader, which ignores any that it has already applied.
  func follow(_ leader: Int, term: Int, of queue: String) {
    guard let broker, term >= leaders[queue]?.term ?? 0,
      let placement = broker.placement(of: queue)
    else { return }
    assert(
      leaders[queue]?.term != term || leaders[queue]?.node == leader
        || !model.intactQueues.contains(queue), "a term has at most one leader")
    leaders[queue] = (leader, term)
    for command in broker.pendingCommands(for: queue) {
      send(.command(placement, command), to: leader)
    }
  }
}
