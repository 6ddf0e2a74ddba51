import EngineAPI
import Foundation

@testable import Simulation

/// Plays an etcd raft test script and compares the delivered messages.
struct EtcdPlayer {
  private var table = ManualRaftCluster(nodeCount: 1, RaftOptions())

  /// - Returns: the first mismatch or unsupported command, or nil if there is none.
  mutating func play(_ blocks: [ConformanceScripts.Block]) -> String? {
    var isLogging = true
    for block in blocks {
      let (words, values) = ConformanceScripts.parse(block.commands[0])
      if words[0] == "log-level" { isLogging = words[1] != "none" }
      _ = table.takeDelivered()
      guard run(words, values) else { return "what is \(block.commands[0])" }
      if let broken = table.violation { return broken }
      if words[0] == "raft-log" {
        let found = log(of: (Int(words[1]) ?? 1) - 1)
        let expected = block.output.map { String($0.prefix { $0 != " " }) }
        if found != expected { return "\(block.commands[0]): \(found), not \(expected)" }
      }
      guard isLogging else { continue }
      let found = table.takeDelivered().map(Self.skeleton)
      let expected = Self.skeletons(in: block.output)
      if found != expected {
        let mismatchIndex = zip(found, expected).enumerated().first {
          $0.element.0 != $0.element.1
        }?.offset
        let index = mismatchIndex ?? min(found.count, expected.count)
        return "\(block.commands[0]): \(index < found.count ? found[index] : "nothing")"
          + ", not \(index < expected.count ? expected[index] : "nothing")"
      }
    }
    return nil
  }

  private mutating func run(_ words: [String], _ values: [String: String]) -> Bool {
    let nodes = words.dropFirst().compactMap { Int($0).map { $0 - 1 } }
    switch words[0] {
    case "log-level", "raft-log", "raft-state", "status": return true
    case "add-nodes": return add(Int(words[1]) ?? 1, values)
    case "campaign": table.act(nodes[0]) { $0.handleElectionTimeout(&$1) }
    case "stabilize": table.stabilize(nodes.isEmpty ? nil : nodes)
    case "process-ready": for node in nodes { table.send(from: node) }
    case "deliver-msgs":
      table.drop(to: ConformanceScripts.list(values["drop"]).compactMap { Int($0).map { $0 - 1 } })
      for node in nodes { table.deliver(to: node) }
    case "propose":
      table.submit(nodes[0], .write(key: 0, value: table.nodes[nodes[0]].log.lastIndex))
    case "tick-heartbeat":
      table.act(nodes[0]) { $0.broadcastHeartbeat(&$1) }
    default: return false
    }
    return true
  }

  private mutating func add(_ count: Int, _ values: [String: String]) -> Bool {
    let known: Set<String> = ["voters", "index", "prevote", "checkquorum"]
    guard known.isSuperset(of: values.keys),
      ConformanceScripts.list(values["voters"]).count == count
    else { return false }
    var options = RaftOptions()
    options.usesPreVote = values["prevote"] == "true"
    options.checksQuorum = values["checkquorum"] == "true"
    options.announcesCommits = true
    let voters = NodeSet(count: count)
    let snapshot = RaftSnapshot(
      index: Int(values["index"] ?? "") ?? 0, term: 1, membership: Membership(voters: voters),
      registers: Registers())
    table = ManualRaftCluster(nodeCount: count, options, records: [.snapshot(snapshot)])
    return true
  }

  private func log(of node: Int) -> [String] {
    let log = table.nodes[node].log
    return log.entries.enumerated().map { "\($1.term)/\(log.firstIndex + $0)" }
  }

  // Formats a message as etcd prints it, without entry payloads.

  static func skeleton(_ letter: ManualRaftCluster.Envelope) -> String {
    let (name, log, rest) = parts(of: letter.message.content)
    return "\(letter.sender + 1)->\(letter.receiver + 1) \(name) Term:\(letter.message.term) "
      + "Log:\(log)\(rest)"
  }

  static func name(of letter: ManualRaftCluster.Envelope) -> String {
    parts(of: letter.message.content).name
  }

  private static func parts(of content: RaftMessage.Content)
    -> (name: String, log: String, rest: String)
  {
    switch content {
    case .requestVote(let index, let term, let isPreVote, _):
      return (isPreVote ? "MsgPreVote" : "MsgVote", "\(term)/\(index)", "")
    case .requestVoteResponse(let isGranted, let isPreVote):
      return (isPreVote ? "MsgPreVoteResp" : "MsgVoteResp", "0/0", isGranted ? "" : " Rejected")
    case .appendEntries(let index, let term, let entries, let commit):
      let list = entries.enumerated().map { "\($1.term)/\(index + 1 + $0)" }
      return (
        "MsgApp", "\(term)/\(index)",
        " Commit:\(commit)" + (list.isEmpty ? "" : " [\(list.joined(separator: " "))]")
      )
    case .appendAccepted(let index): return ("MsgAppResp", "0/\(index)", "")
    case .appendRejected(let index, let hint, let term):
      return ("MsgAppResp", "\(term)/\(index)", " Rejected (Hint: \(hint))")
    case .heartbeat(let commit, _): return ("MsgHeartbeat", "0/0", " Commit:\(commit)")
    case .heartbeatResponse: return ("MsgHeartbeatResp", "0/0", "")
    default: return ("?", "", "")
    }
  }

  /// Extracts the received messages from a script's expected output.
  private static func skeletons(in output: [String]) -> [String] {
    var skeletons: [String] = []
    var isReceiving = !output.contains { $0.hasPrefix("> ") } && !output.contains("Messages:")
    var open: String?
    for line in output {
      let text = line.drop { $0 == " " }
      if line.hasPrefix("> ") { isReceiving = line.hasSuffix("receiving messages") }
      guard isReceiving else { continue }
      if let head = open {
        if text == "]" {
          skeletons.append(head + "]")
          open = nil
        } else {
          let gap = head.hasSuffix("[") ? "" : " "
          open = head + gap + text.prefix { $0 != " " }
        }
      } else if text.first?.isNumber == true, text.contains("->") {
        let normal = normalized(String(text))
        if text.hasSuffix("[") { open = normal } else { skeletons.append(normal) }
      }
    }
    return skeletons
  }

  private static func normalized(_ text: String) -> String {
    guard let range = text.range(of: " Entries:[") else {
      // Ignore the hint of a rejected vote, which is always 0.
      return text.contains("VoteResp") ? text.replacing(" (Hint: 0)", with: "") : text
    }
    let entry = text[range.upperBound...].prefix { $0 != " " }
    return text[..<range.lowerBound] + " [" + entry + (entry.isEmpty ? "" : "]")
  }
}
