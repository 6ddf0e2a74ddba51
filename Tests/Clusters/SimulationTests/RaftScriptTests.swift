import EngineAPI
import TestKit
import Testing

@testable import Simulation

/// Runs the Raft test scripts of etcd and toydb that use only features implemented here.
@Suite(.enabled(if: ConformanceScripts.isAvailable, "the conformance cases are not here"))
struct RaftScriptTests {
  private typealias Scripts = ConformanceScripts

  // Compares every delivered message with etcd's, in order.

  @Test func `nodes exchange the same messages as in etcd`() throws {
    var passed: [String] = []
    var failed: [String] = []
    for file in try Scripts.names(in: "etcd-raft/interaction/testdata") {
      var player = EtcdPlayer()
      let blocks = try Scripts.blocks(
        of: "etcd-raft/interaction/testdata/" + file, separator: "----")
      guard let mismatch = player.play(blocks) else {
        passed.append(file)
        continue
      }
      failed.append("\(file): \(mismatch)")
    }
    if passed.count < 5 {
      Issue.record(
        Comment(rawValue: "\(passed.count) passed: \(passed)\n" + failed.joined(separator: "\n")))
    }
  }

  // Compares node state with etcd's, regardless of the messages exchanged.

  @Test func `nodes reach the same states as in etcd`() throws {
    var passed: [String] = []
    var failed: [String] = []
    for file in try Scripts.names(in: "etcd-raft/interaction/testdata") {
      var player = EtcdStatePlayer()
      let blocks = try Scripts.blocks(
        of: "etcd-raft/interaction/testdata/" + file, separator: "----")
      guard let mismatch = player.play(blocks) else {
        passed.append("\(file) (\(player.comparedCount))")
        continue
      }
      failed.append("\(file): \(mismatch)")
    }
    if passed.count < 26 {
      Issue.record(
        Comment(rawValue: "\(passed.count) passed: \(passed)\n" + failed.joined(separator: "\n")))
    }
  }

  // Compares appends, leaders, commits, client responses and node status with toydb's.

  @Test func `clusters reach the same states as in toydb`() throws {
    var passed: [ToyDBPlayer.Depth: [String]] = [:]
    var failed: [String] = []
    for file in try Scripts.names(in: "toydb/src/raft/testscripts/node") {
      let blocks = try Scripts.blocks(
        of: "toydb/src/raft/testscripts/node/" + file, separator: "---")
      var mismatches: [String] = []
      for depth in ToyDBPlayer.Depth.allCases {
        var player = ToyDBPlayer(depth)
        guard let mismatch = player.play(blocks) else {
          passed[depth, default: []].append("\(file) (\(player.comparedCount))")
          break
        }
        mismatches.append("\(depth): \(mismatch)")
      }
      if mismatches.count == ToyDBPlayer.Depth.allCases.count {
        failed.append("\(file): " + mismatches.joined(separator: "\n  "))
      }
    }
    if passed[.everything, default: []].count < 45 || failed.count > 3 {
      Issue.record(
        Comment(
          rawValue: passed.map { "\($0.value.count) by \($0.key): \($0.value)" }
            .joined(separator: "\n") + "\n" + failed.joined(separator: "\n")))
    }
  }
}
