import EngineAPI
import Simulation

/// The commands that play Raft by hand. They deliver no messages, so `\step` can follow each one.
extension FaultConsole {
  private func raftGroups(for subject: String) throws(EngineError) -> [ProtocolGroup<RaftNode>] {
    if let groups = engine.capabilities.raft?.raftGroups { return groups }
    throw .cluster(
      "this topology has no Raft \(subject)",
      hint: "`\\topology FAMILY raft` elects a leader with Raft.")
  }

  func align(_ names: [String]) throws(EngineError) -> Outcome {
    let groups = try raftGroups(for: "election timers")
    guard !groups.isEmpty else { return .tag(RaftStateViewModel.Empty.words, notices: []) }
    guard names.isEmpty else { return try timeOut(names, in: groups) }
    let lines = groups.compactMap { group -> String? in
      guard let (nodes, delay) = group.alignElectionTimers() else { return nil }
      let names = nodes.map { cluster.nodes[$0].name }.joined(separator: " ")
      return (group.name.isEmpty ? "" : "\(group.name): ")
        + "election timeout in \(Ticks.text(delay)) on \(names)"
        + (group.leader == nil ? "" : ", unless a heartbeat arrives first")
    }
    guard !lines.isEmpty else { throw .cluster("no follower is running") }
    cluster.changes += 1
    return .tag(lines.joined(separator: "\n"), notices: [])
  }

  private func timeOut(_ names: [String], in groups: [ProtocolGroup<RaftNode>])
    throws(EngineError) -> Outcome
  {
    let nodes = try names.map { (name) throws(EngineError) in try cluster.node(named: name) }
    for node in nodes where groups.allSatisfy({ $0.electionTimer(of: node.id) == nil }) {
      let isLeader = cluster.isRunning(node.id) && groups.contains { $0[node.id].isLeader }
      throw .cluster(
        "\(node.name) has no election timer, because it is "
          + (isLeader ? "a leader" : "not a running member"))
    }
    let lines = try traced {
      for node in Set(nodes.map(\.id)).sorted() {
        for group in groups { _ = group.expireElectionTimer(of: node) }
      }
    }
    return .tag(formatted(lines), notices: [])
  }

  func loseMessages(from: String, to: String) throws(EngineError) -> Outcome {
    try each(of: from) { (sender) throws(EngineError) in
      try each(of: to) { (receiver) throws(EngineError) in try loseMessage(sender, receiver) }
    }
  }

  /// Loses the Raft message that would arrive next on a link.
  private func loseMessage(_ from: NodeMachine, _ to: NodeMachine) throws(EngineError) -> Outcome {
    let flights = try raftGroups(for: "messages").flatMap(\.flights).filter { flight, _ in
      flight.from == from.id && flight.to == to.id && !flight.isDropped
    }
    guard let (flight, message) = flights.min(by: { $0.0.arrival < $1.0.arrival }) else {
      throw .cluster(
        "no message is in flight from \(from.name) to \(to.name)",
        hint: "`\\view raft` lists the messages, and `\\step` runs until more are sent.")
    }
    cluster.network.drop(flight)
    cluster.changes += 1
    return .tag("\(message.name) from \(from.name) to \(to.name) will be lost", notices: [])
  }
}
