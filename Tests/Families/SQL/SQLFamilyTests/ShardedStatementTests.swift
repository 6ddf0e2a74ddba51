import EngineAPI
import Foundation
import SQLFamily
import ServerKit
import TestKit
import Testing

@testable import Topologies

/// A sharded cluster returns the same rows as a single engine for any statement.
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

/// Runs the same statements on a sharded cluster and a standalone engine, and compares the results.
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
      // An unsupported statement has no effect, but aborts the transaction like any other error.
      if isInTransaction { _ = alone.run("SELECT 1 / 0;") }
      return nil
    }
    let due = alone.run(line)
    if line == "BEGIN;" { isInTransaction = true }
    if line == "COMMIT;" || line == "ROLLBACK;" { isInTransaction = false }
    if Self.rows(answer) == Self.rows(due) { return nil }
    return "\(line) answers \(answer), and one engine \(due)"
  }

  /// Mirrors a crash on the standalone engine by rolling back its open transaction.
  private mutating func lose() {
    _ = alone.run("ROLLBACK;")
    isInTransaction = false
  }

  /// Returns the sorted rows without the trailing shard statistics, or only the code of an error.
  private static func rows(_ answer: String) -> [String] {
    if answer.hasPrefix("error ") { return [String(answer.prefix { $0 != ":" })] }
    let end = answer.range(of: " (")?.lowerBound ?? answer.endIndex
    return answer[..<end].components(separatedBy: "; ").sorted()
  }
}
