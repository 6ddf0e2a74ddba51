import EngineAPI
import Foundation

@testable import Simulation

/// Plays a toydb Raft script and compares the outcome: the entries that each node appends, the
/// leader of each term, what leaders commit, which clients get a response, and each node's `status`
/// output.
///
/// toydb's followers learn of commits only from heartbeats, while ours also learn from appends, so
/// follower commits are not compared. Neither are messages, because toydb uses a separate round for
/// reads. A candidate that loses remains a candidate in toydb, but becomes a follower here.
struct ToyDBPlayer {
  private static let unit = Ticks.second

  /// How much is compared. If finding where two logs diverge takes one message more or less, the
  /// same outcome occurs a step apart.
  enum Depth: CaseIterable {
    case everything
    /// Only the output of `status`.
    case status
    /// Only the output of `status` after the cluster has stabilized.
    case rest
  }

  let depth: Depth
  private var table = ManualRaftCluster(nodeCount: 1, RaftOptions())
  private var groups: [[Int]] = []
  /// The number of script lines compared.
  private(set) var comparedCount = 0

  /// - Returns: the first mismatch or unsupported command, or nil if there is none.
  mutating func play(_ blocks: [ConformanceScripts.Block]) -> String? {
    for block in blocks {
      var (status, happened): ([String], [String]) = ([], [])
      for command in block.commands {
        // A command in parentheses produces no output.
        let isSilent = command.hasPrefix("(")
        let (words, values) = ConformanceScripts.parse(
          isSilent ? String(command.dropFirst().dropLast()) : command)
        guard run(words, values) else { return "what is \(command)" }
        // Send messages immediately, so that they are in flight before any later partition.
        for node in table.nodes.indices { table.send(from: node) }
        if !isSilent { status += self.status(after: words, values) }
        if let broken = table.violation { return broken }
        let events = takeEvents()
        if !isSilent, words[0] != "cluster" { happened += events }
      }
      if let mismatch = compare(block, status, happened) { return mismatch }
    }
    return comparedCount == 0 ? "nothing was compared" : nil
  }

  /// Returns the node status lines that a command prints.
  private func status(after words: [String], _ values: [String: String]) -> [String] {
    let nodes = words.dropFirst().compactMap { Int($0).map { table.nodes[$0 - 1] } }
    switch words[0] {
    case "status" where values["request"] == "true":
      return table.nodes.first(where: \.isLeader).map { ["\(matches(known: $0))"] } ?? []
    case "status" where nodes.isEmpty, "restart" where nodes.isEmpty:
      return table.nodes.map(Self.status(of:))
    case "restart": return nodes.map(Self.status(of:))
    default: return []
    }
  }

  /// Formats the leader's match indexes as `{1: 2, 2: 2}`.
  private func matches(known leader: RaftNode) -> String {
    let list = leader.membership.progress.enumerated().compactMap { node, progress in
      progress.map { "\(node + 1): \($0.matchIndex)" }
    }
    return "{" + list.joined(separator: ", ") + "}"
  }

  private mutating func compare(
    _ block: ConformanceScripts.Block, _ status: [String], _ happened: [String]
  ) -> String? {
    let commands = block.commands.joined(separator: "; ")
    let isAtRest = block.commands.contains { $0.contains("stabilize heartbeat=true") }
    if !status.isEmpty, isAtRest || depth != .rest {
      let expected = block.output.compactMap(Self.core(of:))
      comparedCount += expected.count
      if expected != status { return "\(commands): \(status), not \(expected)" }
    }
    guard depth == .everything else { return nil }
    let expected = block.output.compactMap(event).sorted()
    // Every request is checked for a response, although a toydb error may correspond to no response
    // here.
    comparedCount += expected.count
    comparedCount += block.output.count { $0.hasPrefix("c") && $0.contains(" ClientRequest ") }
    return expected == happened.sorted()
      ? nil : "\(commands): \(happened.sorted()), not \(expected)"
  }

  // MARK: - Normalized events

  init(_ depth: Depth) { self.depth = depth }

  private static func describe(_ old: RaftNode, _ new: RaftNode) -> [String] {
    guard new.isLeader else { return [] }
    var events: [String] = []
    if !old.isLeader || old.currentTerm != new.currentTerm {
      events.append("n\(new.id + 1) leads \(new.currentTerm)")
    }
    if old.commitIndex < new.commitIndex {
      events.append(
        "n\(new.id + 1) commit \(new.commitIndex)@\(new.log.term(at: new.commitIndex) ?? 0)")
    }
    return events
  }

  private mutating func takeEvents() -> [String] {
    var events = table.takeDescriptions()
    for (node, record) in table.takeWritten() {
      guard case .entries(let first, let entries) = record else { continue }
      events += entries.enumerated().map { "n\(node + 1) append \(first + $0)@\($1.term)" }
    }
    for reply in table.takeReplies() {
      guard let node = table.requestNodes[reply.request] else { continue }
      switch reply.result {
      case .done: events.append("c\(node + 1) put")
      case .value: events.append("c\(node + 1) get")
      default: break
      }
    }
    return events
  }

  /// Converts a toydb output line to a normalized event, or returns nil if it is not compared.
  private func event(_ line: String) -> String? {
    let words = line.split(separator: " ").map(String.init)
    guard words.count > 2, let name = words[0].split(separator: "@").first else { return nil }
    if words[1] == "append" { return "\(name) append \(words[2])" }
    if words.contains("⇒") {
      return ["put", "get"].contains(words[1]) && !line.contains("Error")
        ? "\(name) \(words[1])" : nil
    }
    if let arrow = words.firstIndex(of: "⇨"), words.last == "leader" {
      return "\(name) leads \(words[arrow + 1].split(separator: "@").last ?? "")"
    }
    guard words[1] == "commit", let node = Int(name.dropFirst()), node <= table.nodes.count,
      table.nodes[node - 1].isLeader
    else { return nil }
    return "\(name) commit \(words[2])"
  }

  // MARK: - Commands

  private mutating func run(_ words: [String], _ values: [String: String]) -> Bool {
    let numbers = words.dropFirst().compactMap { Int($0).map { $0 - 1 } }
    let all = Array(table.nodes.indices)
    switch words[0] {
    case "cluster": begin(values)
    case "status", "log", "state": return true
    case "step": return step(to: numbers[0], words[2])
    case "campaign":
      for node in numbers { table.act(node) { $0.startElection(isTransfer: true, &$1) } }
    case "put":
      table.submit(numbers[0], .write(key: 0, value: table.nodes[numbers[0]].log.lastIndex))
    case "get": table.submit(numbers[0], .read(key: 0))
    case "heartbeat": for node in numbers { table.act(node) { $0.broadcastHeartbeat(&$1) } }
    case "tick":
      for node in numbers.isEmpty ? all : numbers { table.tick(node, by: Self.unit) }
    case "deliver":
      let sender = values["from"].flatMap { Int($0) }.map { $0 - 1 }
      for node in numbers.isEmpty ? all : numbers {
        table.deliver(to: node) { sender == nil || $0.sender == sender }
      }
    case "stabilize":
      table.stabilize(numbers.isEmpty ? nil : numbers)
      if values["heartbeat"] == "true" {
        for node in all where table.nodes[node].isLeader {
          table.act(node) { $0.broadcastHeartbeat(&$1) }
        }
        table.stabilize(numbers.isEmpty ? nil : numbers)
      }
    case "partition":
      groups.append(numbers)
      let groups = groups
      table.isPartitioned = { one, other in
        groups.contains { $0.contains(one) != $0.contains(other) }
      }
    case "heal":
      groups = []
      table.isPartitioned = { _, _ in false }
    case "restart":
      for node in numbers.isEmpty ? all : numbers { table.start(node) }
      table.drop(to: numbers.isEmpty ? all : numbers)
    default: return false
    }
    return true
  }

  /// Injects a forged message, such as `{"from":2,"term":1,"message":{"AppendResponse":{…}}}`.
  private mutating func step(to node: Int, _ text: String) -> Bool {
    let json = try? JSONSerialization.jsonObject(with: Data(text.utf8)) as? [String: Any]
    guard let json, let sender = json["from"] as? Int, let term = json["term"] as? Int,
      let message = json["message"] as? [String: [String: Int]], let (kind, fields) = message.first
    else { return false }
    let content: RaftMessage.Content
    switch kind {
    case "Heartbeat":
      content = .heartbeat(commit: fields["commit_index"] ?? 0, round: fields["read_seq"] ?? 0)
    case "AppendResponse":
      let refused = fields["reject_index"] ?? 0
      content =
        refused == 0
        ? .appendAccepted(index: fields["match_index"] ?? 0)
        : .appendRejected(index: refused, hintIndex: refused - 1, hintTerm: 0)
    default: return false
    }
    table.act(node) {
      $0.receive(RaftMessage(term: term, content: content), from: sender - 1, &$1)
    }
    return true
  }

  private mutating func begin(_ values: [String: String]) {
    var options = RaftOptions()
    (options.usesPreVote, options.checksQuorum, options.sendsConflictHints) = (false, false, false)
    let timeout = values["election_timeout"].flatMap { Int($0) } ?? 1000
    options.electionTimeout = timeout * Self.unit...timeout * Self.unit
    options.heartbeatInterval =
      (values["heartbeat_interval"].flatMap { Int($0) } ?? 1000) * Self.unit
    table = ManualRaftCluster(nodeCount: values["nodes"].flatMap { Int($0) } ?? 1, options)
    groups = []
    table.describe = Self.describe
    // The only node of a cluster becomes leader immediately.
    let alone = table.nodes.count == 1 ? 1 : nil
    guard let leader = values["leader"].flatMap({ Int($0) }) ?? alone else { return }
    table.act(leader - 1) { $0.startElection(isTransfer: true, &$1) }
    table.stabilize()
    table.act(leader - 1) { $0.broadcastHeartbeat(&$1) }
    table.stabilize()
  }

  private static func status(of node: RaftNode) -> String {
    let role =
      switch node.role {
      case .leader: "leader"
      case .candidate, .preCandidate: "follower()"
      case .follower: "follower(\(node.leader.map { "n\($0 + 1)" } ?? ""))"
      }
    return
      "n\(node.id + 1)@\(node.currentTerm) \(role) last=\(node.log.lastIndex)@\(node.log.lastTerm)"
  }

  /// Extracts the comparable part of a toydb status line.
  private static func core(of line: String) -> String? {
    if let matches = line.range(
      of: "ClientResponse id=.* match_index: ", options: .regularExpression)
    {
      // A follower forwards the response, which prints it twice. Keep only the line addressed to
      // the client.
      guard line.contains("→ c") else { return nil }
      return String(line[matches.upperBound...].prefix { $0 != "}" }) + "}"
    }
    guard line.contains(" last="), line.contains(" commit=") else { return nil }
    return line.split(separator: " ").prefix(3).joined(separator: " ")
      .replacing("candidate", with: "follower()")
  }
}
