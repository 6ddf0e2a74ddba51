import EngineAPI
import Foundation
import SQLFamily
import ServerKit
import TestKit
import Testing

@testable import Topologies

/// Whatever a client asks of shards, it gets the rows that one engine would have given it.
@Suite struct ShardedStatementTests {
  @Test(arguments: zip(["sharded by=a", "sharded by=a range=3,6"], [UInt64(0), 10_000]))
  func `random statements have the same rows on shards`(topology: String, first: UInt64) throws {
    Fuzzing.onLargeStack {
      forAll(
        seeds: 1, from: first, generate: { RandomStatements.lines(&$0, count: 20) },
        holds: { lines in
          var comparison = try StatementComparison(topology)
          return comparison.complaint(about: lines)
        })
    }
  }
}

/// Shards and one engine alone that are told the same.
private struct StatementComparison {
  private let cluster: ClusterBench
  private let alone: ClusterBench
  private var isInTransaction = false

  init(_ topology: String) throws(EngineError) {
    cluster = try ClusterBench(sqlFamily, topology)
    alone = try ClusterBench(sqlFamily, nil)
    for line in RandomStatements.setup {
      _ = cluster.run(line)
      _ = alone.run(line)
    }
  }

  mutating func complaint(about lines: [String]) -> String? {
    for line in lines {
      if let complaint = complaint(about: line) { return complaint }
    }
    for line in ["COMMIT;"] + RandomStatements.questions {
      if let complaint = complaint(about: line) { return complaint }
    }
    return nil
  }

  private mutating func complaint(about line: String) -> String? {
    let answer = cluster.run(line)
    if line.hasPrefix("\\") {
      if line == "\\crash" { lose() }
      return nil
    }
    if answer.hasPrefix("error 0A000") {
      // What is refused has not happened, and fails the transaction like any other error.
      if isInTransaction { _ = alone.run("SELECT 1 / 0;") }
      return nil
    }
    let due = alone.run(line)
    if line == "BEGIN;" { isInTransaction = true }
    if line == "COMMIT;" || line == "ROLLBACK;" { isInTransaction = false }
    if Self.rows(answer) == Self.rows(due) { return nil }
    return "\(line) answers \(answer), and one engine \(due)"
  }

  /// An open transaction is gone with the power.
  private mutating func lose() {
    _ = alone.run("ROLLBACK;")
    isInTransaction = false
  }

  /// In any order, and without what shards have cost. Of errors the code.
  private static func rows(_ answer: String) -> [String] {
    if answer.hasPrefix("error ") { return [String(answer.prefix { $0 != ":" })] }
    let end = answer.range(of: " (")?.lowerBound ?? answer.endIndex
    return answer[..<end].components(separatedBy: "; ").sorted()
  }
}
