import EngineAPI
import Foundation
import SQLFamily
import ServerKit
import TestKit
import Testing

@testable import Topologies

/// A sharded cluster returns the same rows as a single engine for any statement.
@Suite struct ShardedStatementTests {
  @Test(
    arguments: zip(
      ["sharded by=a", "sharded by=a range=3,6", "spanner split_rows=4"],
      [UInt64(0), 10_000, 20_000]))
  func `random statements return the same rows on shards`(topology: String, first: UInt64) throws {
    Fuzzing.onLargeStack {
      forAll(
        seeds: 1, from: first, generate: { RandomStatements.lines(&$0, count: 20) },
        holds: { lines in
          var comparison = try StatementComparison(topology)
          return comparison.mismatch(in: lines)
        })
    }
  }
}

/// Runs the same statements on a sharded cluster and a standalone engine, and compares the results.
private struct StatementComparison {
  private let cluster: ClusterBench
  private let standalone: ClusterBench
  private var isInTransaction = false

  init(_ topology: String) throws(EngineError) {
    cluster = try ClusterBench(sqlFamily, topology)
    standalone = try ClusterBench(sqlFamily, nil)
    for line in RandomStatements.setup {
      _ = cluster.run(line)
      _ = standalone.run(line)
    }
  }

  mutating func mismatch(in lines: [String]) -> String? {
    for line in lines {
      if let mismatch = mismatch(in: line) { return mismatch }
    }
    for line in ["COMMIT;"] + RandomStatements.stateQueries {
      if let mismatch = mismatch(in: line) { return mismatch }
    }
    return nil
  }

  private mutating func mismatch(in line: String) -> String? {
    let output = cluster.run(line)
    if line.hasPrefix("\\") {
      if line == "\\crash" { loseTransaction() }
      return nil
    }
    if output.hasPrefix("error 0A000") {
      // An unsupported statement has no effect, but aborts the transaction like any other error.
      if isInTransaction { _ = standalone.run("SELECT 1 / 0;") }
      return nil
    }
    let expected = standalone.run(line)
    if line == "BEGIN;" { isInTransaction = true }
    if line == "COMMIT;" || line == "ROLLBACK;" { isInTransaction = false }
    if Self.rows(output) == Self.rows(expected) { return nil }
    return "\(line) answers \(output), and one engine \(expected)"
  }

  /// Mirrors a crash on the standalone engine by rolling back its open transaction.
  private mutating func loseTransaction() {
    _ = standalone.run("ROLLBACK;")
    isInTransaction = false
  }

  /// Returns the sorted rows without the trailing shard statistics, or only the code of an error.
  private static func rows(_ output: String) -> [String] {
    if output.hasPrefix("error ") { return [String(output.prefix { $0 != ":" })] }
    let end = output.range(of: " (")?.lowerBound ?? output.endIndex
    return output[..<end].components(separatedBy: "; ").sorted()
  }
}
