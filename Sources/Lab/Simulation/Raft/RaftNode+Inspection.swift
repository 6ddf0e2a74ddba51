extension RaftNode {
  /// The nodes that have granted a vote or pre-vote in the current election, including this one.
  package var supporters: [Int] {
    role == .candidate || role == .preCandidate ? votes.indices.filter { votes[$0] == true } : []
  }
}

extension World where Node == RaftNode {
  /// The time left on a node's election timer, and the timeout that it counts down from. Nil for a
  /// leader, which uses that timer to check its quorum, and for a stopped node.
  package func electionTimer(of node: Int) -> (remaining: Tick, timeout: Tick)? {
    let member = members[node]
    guard member.state != .stopped, !member.node.isLeader else { return nil }
    let deadline = member.timers.deadline(of: RaftNode.electionTimer) ?? now
    return (deadline - now, member.node.electionTimeout)
  }

  /// The time until a leader sends its next heartbeat.
  package func timeToHeartbeat(of node: Int) -> Tick? {
    members[node].timers.deadline(of: RaftNode.heartbeatTimer).map { $0 - now }
  }

  /// Makes the election timers of all running nodes expire together with the earliest one.
  /// - Returns: the nodes whose timers were aligned.
  package mutating func alignElectionTimers() -> [Int] {
    let nodes = members.indices.filter {
      members[$0].state == .running && !members[$0].node.isLeader
    }
    guard let delay = nodes.compactMap({ electionTimer(of: $0)?.remaining }).min() else {
      return []
    }
    for node in nodes {
      step(node) { _, effects in effects.setTimer(RaftNode.electionTimer, after: delay) }
    }
    return nodes
  }
}
