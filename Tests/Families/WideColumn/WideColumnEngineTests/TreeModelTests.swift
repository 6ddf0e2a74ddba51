import EngineAPI
import Storage
import TestKit
import Testing

@testable import WideColumnEngine

@Suite struct TreeModelTests {
  @Test(arguments: ["SizeTieredCompactionStrategy", "LeveledCompactionStrategy"])
  func `a table matches its model through growth, deletes, restarts and undo`(strategy: String) {
    FamilyHarness.checkModel(
      wideColumnEngineFamily, RowsModel(strategy), seeds: 1, steps: Effort.size(short: 30, long: 60)
    )
  }
}

/// Three partitions whose values range from empty to many blocks, and sometimes fill a memtable.
private struct RowsModel: UndoableModel {
  private var partitions: [[Int: String]] = [[:], [:], [:]]

  let setup: [String]
  /// The commit log is synced every ten seconds.
  let maintenance = [
    ["\\restart"], ["\\advance 11000", "\\crash"], ["\\flush"], ["\\flush"],
    ["\\flush", "\\crash"],
    ["\\compact"],
  ]

  init(_ strategy: String) {
    setup = [
      "CREATE KEYSPACE m WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 1}",
      "CREATE TABLE m.t (p int, c int, v text, PRIMARY KEY (p, c)) "
        + "WITH compaction = {'class': '\(strategy)'} AND gc_grace_seconds = 15",
    ]
  }

  mutating func change(_ random: inout SeededRandom) -> String {
    let (partition, first) = (random.below(3), random.below(60))
    let size = Gen.oneOf(&random, [0, 1, 1, 12, 12, 100, 100, 300, 5000, 5000, 40_000, 270_000])
    let value = String(repeating: Gen.oneOf(&random, ["a", "b", "c"]), count: size)
    let rows = first..<first + Gen.oneOf(&random, size > 300 ? [1, 2] : [1, 5, 50])
    let list = rows.map { "\($0)" }.joined(separator: ", ")
    switch random.below(30) {
    case 0..<19:
      for row in rows { partitions[partition][row] = value }
      return "UPDATE m.t SET v = '\(value)' WHERE p = \(partition) AND c IN (\(list))"
    case 19..<23:
      for row in rows { partitions[partition][row] = nil }
      return "DELETE FROM m.t WHERE p = \(partition) AND c IN (\(list))"
    case 23..<27:
      for row in rows { partitions[partition][row] = nil }
      return "DELETE FROM m.t WHERE p = \(partition) AND c >= \(first) AND c < \(rows.upperBound)"
    case 27..<29:
      partitions[partition] = [:]
      return "DELETE FROM m.t WHERE p = \(partition)"
    default:
      partitions = [[:], [:], [:]]
      return "TRUNCATE m.t"
    }
  }

  func violation(in harness: FamilyHarness) throws -> String? {
    for (number, rows) in partitions.enumerated() {
      let wanted = rows.sorted { $0.key < $1.key }.map { ["\($0.key)", "\"\($0.value)\""] }
      let found = try harness.cells(of: "SELECT c, v FROM m.t WHERE p = \(number)")
      if found != wanted {
        return "partition \(number) has \(found.count) rows of \(wanted.count), or others"
      }
    }
    for table in try #require(harness.runningEngine as? WideColumnEngine).store.sortedTrees {
      if let violation = try table.tree.checkTables() { return violation }
    }
    return nil
  }
}
