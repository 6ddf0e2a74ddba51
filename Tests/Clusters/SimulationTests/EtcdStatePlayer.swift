import EngineAPI

@testable import Simulation

/// Plays an etcd raft test script and compares node state: roles, leaders, terms, membership and
/// logs. The messages that produce this state are not compared.
struct EtcdStatePlayer {
  private var table = ManualRaftCluster(nodeCount: 1, RaftOptions())
  private var options = RaftOptions()
  /// Whether a removed leader steps down immediately, without transferring leadership.
  private var stepsDown = false
  private var hasStarted = false
  /// The last configuration that each node switched to, according to the script.
  private var memberships: [Int: String] = [:]
  /// The number of lines compared.
  private(set) var comparedCount = 0

  /// - Returns: the first mismatch or unsupported command, or nil if there is none.
  mutating func play(_ blocks: [ConformanceScripts.Block]) -> String? {
    for block in blocks {
      let (words, values) = ConformanceScripts.parse(block.commands[0])
      let steps = block.commands.dropFirst().flatMap { $0.split(separator: " ") }
      guard run(words, values, steps) else { return "what is \(block.commands[0])" }
      if stepsDown {
        for node in table.nodes where node.isLeaving {
          table.act(node.id) { $0.becomeFollower(nil, in: $0.currentTerm, &$1) }
        }
      }
      if let broken = table.violation { return broken }
      for line in block.output { note(line) }
      if let mismatch = compareRoles(block) { return mismatch }
      let expected: [String]
      let found: [String]
      switch words[0] {
      case "raft-state": (expected, found) = (block.output, table.nodes.map(state))
      case "raft-log":
        let log = table.nodes[(Int(words[1]) ?? 1) - 1].log
        expected = block.output.filter { !$0.hasPrefix("log is empty") }
          .map { String($0.prefix { $0 != " " }) }
        found = log.entries.enumerated().map { "\($1.term)/\(log.firstIndex + $0)" }
      case "status":
        // Skip the leader's own match index, which may advance before or after its disk write.
        let own = "\(words[1]):"
        expected = block.output.filter { !$0.hasPrefix(own) }.map(Self.matches)
        found = matches(known: (Int(words[1]) ?? 1) - 1).filter { !$0.hasPrefix(own) }
      default: continue
      }
      comparedCount += expected.count
      if expected != found { return "\(block.commands[0]): \(found), not \(expected)" }
    }
    for (node, expected) in memberships.sorted(by: { $0.key < $1.key }) {
      comparedCount += 1
      let found = "\(table.nodes[node].membership)"
      if found != expected { return "n\(node + 1) ends with \(found), not \(expected)" }
    }
    return comparedCount == 0 ? "nothing was compared" : nil
  }

  private mutating func note(_ line: String) {
    let words = line.split(separator: " ")
    guard words.count > 5, words[2...4].elementsEqual(["switched", "to", "configuration"]),
      let node = Int(words[1])
    else { return }
    memberships[node - 1] = words[5...].joined(separator: " ")
  }

  /// Compares each node's role with its last transition in the output, such as `INFO 2 became
  /// candidate at term 2`.
  private mutating func compareRoles(_ block: ConformanceScripts.Block) -> String? {
    var last: [Int: (role: String, term: String)] = [:]
    for line in block.output {
      let words = line.split(separator: " ").map(String.init)
      guard words.count == 7, words[2] == "became", let node = Int(words[1]) else { continue }
      last[node - 1] = (words[3], words[6])
    }
    for (node, expected) in last.sorted(by: { $0.key < $1.key }) {
      comparedCount += 1
      let found = table.nodes[node]
      // A node that is a majority by itself becomes leader immediately.
      if found.isLeader, expected.role == "candidate", found.membership.isMajority(node) {
        continue
      }
      let role = Self.name(of: found.role).lowercased()
      guard role == expected.role.replacing("-", with: ""), "\(found.currentTerm)" == expected.term
      else {
        return "\(block.commands[0]): n\(node + 1) is a \(role) in term \(found.currentTerm), "
          + "not a \(expected.role) in term \(expected.term)"
      }
    }
    return nil
  }

  // MARK: - Node state in etcd's format

  private static func name(of role: RaftNode.Role) -> String {
    switch role {
    case .leader: "Leader"
    case .candidate: "Candidate"
    case .preCandidate: "PreCandidate"
    case .follower: "Follower"
    }
  }

  private func state(of node: RaftNode) -> String {
    "\(node.id + 1): State\(Self.name(of: node.role)) "
      + "(\(node.membership.isVoter(node.id) ? "" : "Non-")Voter) Term:\(node.currentTerm) Lead:\((node.leader ?? -1) + 1)"
  }

  /// Reduces a line such as `1: StateReplicate match=11 next=12` to its node and match index.
  private static func matches(_ line: String) -> String {
    line.split(separator: " ").filter { $0.hasSuffix(":") || $0.hasPrefix("match=") }
      .joined(separator: " ")
  }

  private func matches(known leader: Int) -> [String] {
    table.nodes[leader].membership.progress.enumerated().compactMap { node, progress in
      progress.map { "\(node + 1): match=\($0.matchIndex)" }
    }
  }

  // MARK: - Commands

  private mutating func run(
    _ words: [String], _ values: [String: String], _ steps: [Substring]
  ) -> Bool {
    let nodes = words.dropFirst().compactMap { Int($0).map { $0 - 1 } }
    if !["add-nodes", "compact"].contains(words[0]),
      nodes.contains(where: { $0 >= table.nodes.count })
    {
      return false
    }
    switch words[0] {
    case "log-level", "raft-log", "raft-state", "status": return true
    case "add-nodes": return add(Int(words[1]) ?? 1, values)
    case "campaign": table.act(nodes[0]) { $0.handleElectionTimeout(&$1) }
    case "stabilize": table.stabilize(nodes.isEmpty ? nil : nodes)
    case "process-ready": for node in nodes { table.send(from: node) }
    // Disk writes are synchronous in this simulation.
    case "process-append-thread", "process-apply-thread": return true
    case "deliver-msgs":
      table.drop(to: ConformanceScripts.list(values["drop"]).compactMap { Int($0).map { $0 - 1 } })
      for node in nodes {
        table.deliver(to: node) {
          values["type"] == nil || EtcdPlayer.name(of: $0) == values["type"]
        }
      }
    case "propose":
      table.submit(nodes[0], .write(key: 0, value: table.nodes[nodes[0]].log.lastIndex))
    case "tick-heartbeat", "tick-election", "set-randomized-election-timeout":
      advanceClock(words[0], at: nodes[0], timeout: values["timeout"].flatMap { Int($0) } ?? 1)
    case "send-snapshot":
      table.act(nodes[0]) { node, effects in
        node.takeSnapshot(&effects)
        if let snapshot = node.snapshot {
          node.send(.installSnapshot(snapshot), to: nodes[1], &effects)
        }
      }
    case "transfer-leadership":
      guard let from = values["from"].flatMap({ Int($0) }),
        let to = values["to"].flatMap({ Int($0) })
      else { return false }
      table.act(from - 1) { $0.transferLeadership(to: to - 1, &$1) }
    case "propose-conf-change":
      guard !steps.isEmpty else {
        table.submit(nodes[0], .endChange)
        break
      }
      guard var change = change(steps) else { return false }
      change.waitsForEnd = values["transition"] == "explicit"
      table.submit(nodes[0], .change(change))
    case "compact": table.act(nodes[0]) { $0.takeSnapshot(&$1) }
    case "forget-leader": table.act(nodes[0]) { node, _ in if !node.isLeader { node.leader = nil } }
    case "report-unreachable":
      table.act(nodes[0]) { node, _ in node.membership.progress[nodes[1]]?.state = .probe }
    default: return false
    }
    return true
  }

  /// Advances a node's clock, or sets its election timeout.
  private mutating func advanceClock(_ command: String, at node: Int, timeout: Int) {
    switch command {
    case "tick-heartbeat" where table.nodes[node].isLeader:
      table.act(node) { $0.broadcastHeartbeat(&$1) }
    case "tick-heartbeat": table.tick(node, by: tickLength)
    case "tick-election": table.tick(node, by: options.electionTimeout.lowerBound)
    default:
      let timeout = timeout * tickLength
      table.act(node) {
        $0.electionTimeout = timeout
        $1.setTimer(RaftNode.electionTimer, after: timeout)
      }
    }
  }

  private func change(_ steps: [Substring]) -> MembershipChange? {
    var change = MembershipChange()
    for step in steps {
      guard let node = Int(step.dropFirst()).map({ $0 - 1 }) else { return nil }
      switch step.first {
      case "v": change.voters.insert(node)
      case "l": change.learners.insert(node)
      case "r": change.removed.insert(node)
      default: return nil
      }
    }
    return steps.isEmpty ? nil : change
  }

  /// The length of one etcd tick. An election timeout is three to six ticks.
  private var tickLength: Tick { options.electionTimeout.lowerBound / 3 }

  private mutating func add(_ count: Int, _ values: [String: String]) -> Bool {
    let known: Set<String> = [
      "voters", "learners", "index", "prevote", "checkquorum", "step-down-on-removal",
      // Limits on in-flight messages and apply batches do not affect the final state.
      "inflight", "async-storage-writes", "max-committed-size-per-ready",
      "disable-conf-change-validation",
    ]
    guard known.isSuperset(of: values.keys) else { return false }
    guard let list = values["voters"] else {
      // These nodes start with an empty configuration and learn it from the leader.
      for _ in 0..<count {
        table.add(RaftNode(id: table.nodes.count, voters: NodeSet(), options: options))
      }
      return true
    }
    options.usesPreVote = values["prevote"] == "true"
    options.checksQuorum = values["checkquorum"] == "true"
    stepsDown = values["step-down-on-removal"] == "true"
    options.announcesCommits = true
    let voters = NodeSet(ConformanceScripts.list(list).compactMap { Int($0).map { $0 - 1 } })
    let learners = ConformanceScripts.list(values["learners"]).compactMap { Int($0) }
    guard
      let membership = try? Membership(voters: voters)
        .simpleChange(by: learners.map { .addLearner($0 - 1) }, next: 1)
    else { return false }
    let snapshot = RaftSnapshot(
      index: Int(values["index"] ?? "") ?? 0, term: 1, membership: membership,
      registers: Registers())
    if hasStarted {
      for _ in 0..<count {
        table.add(
          RaftNode(id: table.nodes.count, voters: voters, options: options),
          records: [.snapshot(snapshot)])
      }
    } else {
      table = ManualRaftCluster(nodeCount: count, options, records: [.snapshot(snapshot)])
    }
    hasStarted = true
    return true
  }
}
