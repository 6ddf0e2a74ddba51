import EngineAPI
import TestKit
import Testing

@testable import SQLEngine

@Suite struct TableModelTests {
  @Test func `heap and indexes match their model through growth, deletes, restarts and undo`() {
    FamilyHarness.checkModel(
      sqlEngineFamily, TableModel(), seeds: 1, steps: Effort.size(short: 18, long: 50))
  }
}

/// A table of more than one page, with a narrow index and one whose keys have many sizes.
private struct TableModel: UndoableModel {
  private struct Row {
    var letter: String
    var size: Int
  }

  private var rows: [Int: Row] = [:]

  let setup = [
    "CREATE TABLE t (id int PRIMARY KEY, v text)", "CREATE INDEX ON t (left(v, 500))",
    "SET enable_seqscan = off",
  ]
  let maintenance = [
    ["\\restart"], ["\\crash"], ["\\checkpoint", "\\crash"], ["VACUUM t"], ["VACUUM t"],
    ["VACUUM FULL t"], ["REINDEX TABLE t"],
    [
      "BEGIN", "UPDATE t SET v = 'z' WHERE id % 3 = 0", "DELETE FROM t WHERE id % 5 = 0",
      "ROLLBACK",
    ],
    ["BEGIN", "DELETE FROM t WHERE id % 2 = 0", "\\crash"],
  ]

  mutating func change(_ random: inout SeededRandom) -> String {
    let row = Row(
      letter: Gen.oneOf(&random, ["a", "b", "c"]),
      size: Gen.oneOf(&random, [1, 1, 7, 15, 30, 400, 9000, 70_000]))
    let first = random.below(1200)
    let ids =
      first...first
      + Gen.oneOf(&random, row.size > 400 ? [0, 2] : row.size > 30 ? [0, 40] : [0, 90, 600])
    let value = "repeat('\(row.letter)', \(row.size))"
    let range = "id BETWEEN \(first) AND \(ids.upperBound)"
    switch random.below(25) {
    case 0..<12:
      for id in ids { rows[id] = row }
      return "INSERT INTO t SELECT g, \(value) FROM generate_series(\(first), \(ids.upperBound)) g "
        + "ON CONFLICT (id) DO UPDATE SET v = excluded.v"
    case 12..<17:
      for id in ids where rows[id] != nil { rows[id] = row }
      return "UPDATE t SET v = \(value) WHERE \(range)"
    case 17..<22:
      for id in ids { rows[id] = nil }
      return "DELETE FROM t WHERE \(range)"
    case 22..<24:
      rows = rows.filter { $0.value.letter != row.letter }
      return "DELETE FROM t WHERE left(v, 1) = '\(row.letter)'"
    default:
      rows = [:]
      return "TRUNCATE t"
    }
  }

  func violation(in harness: FamilyHarness) throws -> String? {
    let sorted = rows.sorted { $0.key < $1.key }
    let wanted = sorted.map {
      ["\($0.key)", String(repeating: $0.value.letter, count: $0.value.size)]
    }
    let found = try harness.cells(of: "SELECT id, v FROM t ORDER BY id")
    if found != wanted { return "the table has \(found.count) rows of \(wanted.count), or others" }
    let looked = try harness.cells(of: "SELECT id FROM t WHERE left(v, 500) = 'b' ORDER BY id")
    if looked != wanted.filter({ $0[1] == "b" }).map({ [$0[0]] }) { return "a lookup differs" }
    return try #require(harness.runningEngine as? SQLEngine).checkInvariants()
  }
}
