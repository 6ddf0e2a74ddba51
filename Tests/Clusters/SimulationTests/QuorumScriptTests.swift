import TestKit
import Testing

@testable import Simulation

/// Runs etcd's quorum and configuration change scripts unmodified.
@Suite(.enabled(if: ConformanceScripts.isAvailable, "the conformance cases are not here"))
struct QuorumScriptTests {
  private typealias Scripts = ConformanceScripts

  private func expect(_ found: [String], _ block: Scripts.Block, _ file: String) {
    guard found != block.output else { return }
    Issue.record(
      Comment(
        rawValue: "\(file): \(block.commands.joined(separator: "; "))\n"
          + "due:\n\(block.output.joined(separator: "\n"))\n"
          + "found:\n\(found.joined(separator: "\n"))"))
  }

  @Test func `quorum commit indexes and votes match etcd`() throws {
    for file in try Scripts.names(in: "etcd-raft/quorum/testdata") {
      let path = "etcd-raft/quorum/testdata/\(file)"
      for block in try Scripts.blocks(of: path, separator: "----") {
        let (words, values) = Scripts.parse(block.commands[0])
        expect(words[0] == "vote" ? vote(values) : committed(values), block, file)
      }
    }
  }

  private func nodes(_ text: String?) -> [Int] {
    text == "zero" ? [] : Scripts.list(text).compactMap { Int($0) }
  }

  /// Pairs node IDs with the values of `name`, which are listed in the order in which the nodes
  /// first appear. IDs go up to 123.
  private func numbered(_ values: [String: String], _ name: String) -> [(id: Int, value: String)] {
    var ids: [Int] = []
    for id in nodes(values["cfg"]) + nodes(values["cfgj"]) where !ids.contains(id) {
      ids.append(id)
    }
    let given = Scripts.list(values[name])
    return ids.enumerated().map { ($1, $0 < given.count ? given[$0] : "_") }
  }

  private func set(_ text: String?) -> NodeSet { NodeSet(nodes(text).map { $0 % 64 }) }

  private func vote(_ values: [String: String]) -> [String] {
    let votes = numbered(values, "votes")
    func vote(_ node: Int) -> Bool? {
      switch votes.first(where: { $0.id % 64 == node })?.value {
      case "y"?: true
      case "n"?: false
      default: nil
      }
    }
    let results =
      [Quorum.result(of: set(values["cfg"]), vote)]
      + (values["cfgj"] == nil ? [] : [Quorum.result(of: set(values["cfgj"]), vote)])
    if results.contains(.lost) { return ["VoteLost"] }
    return [results.allSatisfy { $0 == .won } ? "VoteWon" : "VotePending"]
  }

  private func committed(_ values: [String: String]) -> [String] {
    let indexes = numbered(values, "idx").map { (id: $0.id, index: Int($0.value)) }
      .sorted { $0.id < $1.id }
    func reached(_ node: Int) -> Int { indexes.first { $0.id % 64 == node }?.index ?? 0 }
    let result = min(
      Quorum.committed(by: set(values["cfg"]), reached),
      Quorum.committed(by: set(values["cfgj"]), reached))
    guard !indexes.isEmpty else { return ["<empty majority quorum>∞"] }
    // A bar's length is the number of nodes with a lower index.
    let count = indexes.count
    let lines = indexes.map { entry -> String in
      let bar: String
      if let index = entry.index {
        let lower = indexes.count { ($0.index ?? 0) < index }
        bar =
          String(repeating: "x", count: lower) + ">" + String(repeating: " ", count: count - lower)
      } else {
        bar = "?" + String(repeating: " ", count: count)
      }
      return bar + " " + padded("\(entry.index ?? 0)", to: 5) + "    (id=\(entry.id))"
    }
    return [String(repeating: " ", count: count) + "    idx"] + lines + ["\(result)"]
  }

  private func padded(_ text: String, to width: Int) -> String {
    String(repeating: " ", count: max(0, width - text.count)) + text
  }

  @Test func `configuration changes match etcd`() throws {
    for file in try Scripts.names(in: "etcd-raft/confchange/testdata") {
      let path = "etcd-raft/confchange/testdata/\(file)"
      var membership = Membership()
      // Each command counts as one more log entry.
      for (number, block) in try Scripts.blocks(of: path, separator: "----").enumerated() {
        let steps = block.commands.dropFirst().flatMap { $0.split(separator: " ") }
          .compactMap(step)
        let (words, values) = Scripts.parse(block.commands[0])
        do throws(Membership.ChangeError) {
          membership =
            switch words[0] {
            case "simple": try membership.simpleChange(by: steps, next: number)
            case "enter-joint":
              try membership.enteringJoint(
                with: steps, next: number, autoLeave: values["autoleave"] == "true")
            default: try membership.leavingJoint()
            }
          expect(description(of: membership), block, file)
        } catch { expect([error.reason], block, file) }
      }
    }
  }

  private func step(_ text: Substring) -> MembershipStep? {
    guard let id = Int(text.dropFirst()), id > 0 else { return nil }
    return switch text.first {
    case "v": .addVoter(id - 1)
    case "l": .addLearner(id - 1)
    case "r": .remove(id - 1)
    default: nil
    }
  }

  private func description(of membership: Membership) -> [String] {
    ["\(membership)"]
      + membership.progress.enumerated().compactMap { node, progress in
        progress.map {
          "\(node + 1): StateProbe match=\($0.matchIndex) next=\($0.nextIndex)"
            + ($0.isLearner ? " learner" : "")
        }
      }
  }
}
