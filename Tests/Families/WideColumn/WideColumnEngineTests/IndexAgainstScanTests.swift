import EngineAPI
import TestKit
import Testing

@testable import WideColumnEngine

/// Generated queries through indexes and materialized views must return the rows that a scan of the
/// base table has, in the right order.
@Suite struct IndexAgainstScanTests {
  enum Access: CaseIterable { case legacyIndexes, storageAttachedIndexes, views }

  /// A row from the base table scan. A collection's numbers are in printed order.
  private struct ScannedRow {
    let cells: [String?]

    func numbers(_ column: String) -> [Int] {
      let text = columns.firstIndex(of: column).flatMap { cells[$0] } ?? ""
      return text.split { !$0.isNumber }.compactMap { Int($0) }
    }

    subscript(column: String) -> Int? { numbers(column).first }
  }

  private struct Condition {
    let text: String
    let holds: (ScannedRow) -> Bool
  }

  private struct View {
    let name: String
    let key: [String]
    var notNull: [String] = []
    var values = ["v", "w", "l", "e", "m", "ttl(v)", "ttl(w)", "writetime(v)", "writetime(w)"]

    /// The key columns, followed by the entries of ``values`` that do not refer to a key column.
    var selected: [String] {
      key + values.filter { value in !key.contains { value == $0 || value.hasSuffix("(\($0))") } }
    }

    var definition: String {
      let required = (key + notNull).map { "\($0) IS NOT NULL" }.joined(separator: " AND ")
      return "CREATE MATERIALIZED VIEW \(name) AS SELECT "
        + selected.filter { !$0.contains("(") }.joined(separator: ", ")
        + " FROM t WHERE \(required) PRIMARY KEY (\(key.joined(separator: ", ")))"
        + " WITH CLUSTERING ORDER BY (\(key.dropFirst().map { $0 + " ASC" }.joined(separator: ", ")))"
    }
  }

  private static let columns = [
    "p", "q", "c", "s", "v", "w", "l", "e", "m", "ttl(v)", "ttl(w)", "writetime(v)", "writetime(w)",
  ]
  private static let targets = ["v", "c", "l", "keys(m)", "w", "q", "s", "e", "m", "entries(m)"]
  private static let views = [
    View(name: "by_v", key: ["v", "c", "q", "p"]),
    View(name: "keys_only", key: ["q", "c", "p"], values: []),
    View(name: "with_w", key: ["p", "c", "q"], notNull: ["w"], values: ["v", "w", "ttl(v)"]),
  ]

  // MARK: - Writes

  private static func assignment(_ random: inout SeededRandom) -> String {
    let (a, b) = (random.below(6), random.below(6))
    let all = [
      "v = \(a)", "v = \(a)", "v = \(a), w = \(b)", "w = \(b)", "v = null", "l = l + [\(a), \(b)]",
      "l = [\(a)]", "l = l - [\(a)]", "e = e + {\(a)}", "e = e - {\(a)}", "e = {\(a), \(b)}",
      "m[\(a)] = \(b)", "m = {\(a): \(b)}", "m = m - {\(a)}", "s = \(a), w = \(b)",
    ]
    return all[random.below(all.count)]
  }

  /// Most writes go to a few rows and have explicit timestamps, so that many of them arrive after a
  /// newer write or tombstone, or tie with one.
  private static func write(_ random: inout SeededRandom) -> String {
    let isHot = random.chance(3, in: 4)
    let (p, q, c) = (random.below(isHot ? 3 : 20), random.below(isHot ? 2 : 5), random.below(4))
    let timestamp = random.chance(1, in: 40) ? [] : ["TIMESTAMP \(20 + random.below(40))"]
    let ttl = random.chance(1, in: 3) ? ["TTL \(1 + random.below(8))"] : []
    func using(_ parts: [String]) -> String {
      parts.isEmpty ? "" : " USING " + parts.joined(separator: " AND ")
    }
    let partition = "WHERE p = \(p) AND q = \(q)"
    let deletion = "FROM t\(using(["TIMESTAMP \(10 + random.below(40))"])) \(partition)"
    switch random.below(40) {
    case 0..<8:
      return "INSERT INTO t (p, q, c, v) VALUES (\(p), \(q), \(c), \(random.below(6)))"
        + using(timestamp + ttl)
    case 8..<12:
      return "DELETE \(["v", "w", "l", "e", "m"][random.below(5)]) \(deletion) AND c = \(c)"
    case 12..<15: return "DELETE \(deletion) AND c = \(c)"
    case 15, 16: return "DELETE \(deletion) AND c \([">", ">=", "<", "<="][random.below(4)]) \(c)"
    case 17: return "DELETE \(deletion)"
    default:
      return
        "UPDATE t\(using(timestamp + ttl)) SET \(assignment(&random)) \(partition) AND c = \(c)"
    }
  }

  /// Generates a random line for ``Harness/run(_:)``.
  private static func step(_ random: inout SeededRandom) -> String {
    switch random.below(100) {
    case 0, 1: "advance 1000"
    case 2: "flush"
    case 3..<15:
      "BEGIN BATCH \((0..<4).map { _ in write(&random) }.joined(separator: "; ")) APPLY BATCH"
    default: write(&random)
    }
  }

  // MARK: - Queries

  private static func condition(_ target: String, hasRanges: Bool, _ random: inout SeededRandom)
    -> Condition
  {
    let (a, b) = (random.below(6), random.below(6))
    func pairs(_ row: ScannedRow) -> [(key: Int, value: Int)] {
      let numbers = row.numbers("m")
      return stride(from: 0, to: numbers.count, by: 2).map { (numbers[$0], numbers[$0 + 1]) }
    }
    switch target {
    case "l", "e":
      return Condition(text: "\(target) CONTAINS \(a)") { $0.numbers(target).contains(a) }
    case "m": return Condition(text: "m CONTAINS \(a)") { pairs($0).contains { $0.value == a } }
    case "keys(m)":
      return Condition(text: "m CONTAINS KEY \(a)") { pairs($0).contains { $0.key == a } }
    case "entries(m)":
      return Condition(text: "m[\(a)] = \(b)") { pairs($0).contains { $0 == (a, b) } }
    case _ where hasRanges && random.chance(1, in: 3):
      return Condition(text: "\(target) > \(a - 2) AND \(target) <= \(a)") {
        $0[target].map { $0 > a - 2 && $0 <= a } ?? false
      }
    default: return Condition(text: "\(target) = \(a)") { $0[target] == a }
    }
  }

  private static func checkIndex(
    on target: String, _ scan: [ScannedRow], _ harness: Harness, isAttached: Bool,
    _ random: inout SeededRandom
  ) throws -> String? {
    var conditions = [condition(target, hasRanges: isAttached, &random)]
    let other = ["v", "w", "c", "l"][random.below(4)]
    if other != target, random.chance(1, in: 3) {
      conditions.append(condition(other, hasRanges: true, &random))
    }
    let perPartition = random.chance(1, in: 4) ? 2 : Int(Int32.max)
    let limit = random.chance(1, in: 4) ? 1 + random.below(30) : Int(Int32.max)
    var counts: [[String?]: Int] = [:]
    let expected = scan.filter { row in
      guard conditions.allSatisfy({ $0.holds(row) }) else { return false }
      counts[Array(row.cells[..<2]), default: 0] += 1
      return counts[Array(row.cells[..<2]), default: 0] <= perPartition
    }
    let query =
      "SELECT p, q, c FROM t WHERE \(conditions.map(\.text).joined(separator: " AND "))"
      + " PER PARTITION LIMIT \(perPartition) LIMIT \(limit) ALLOW FILTERING"
    let found = try harness.rows(query)
    guard harness.engine.activity.lastRead?.index != nil else { return "\(query) used no index" }
    return difference(query, found, expected.prefix(limit).map { Array($0.cells[..<3]) })
  }

  private static func check(_ view: View, _ scan: [ScannedRow], _ harness: Harness) throws
    -> String?
  {
    let columnIndexes = view.selected.compactMap(columns.firstIndex)
    var expected: [(order: [Int], cells: [String?])] = []
    for row in scan where view.notNull.allSatisfy({ row[$0] != nil }) {
      let key = view.key.compactMap { row[$0] }
      guard key.count == view.key.count else { continue }
      let token = Murmur3.token(of: BigEndian.bytes(Int32(key[0])))
      expected.append(([Int(token)] + key.dropFirst(), columnIndexes.map { row.cells[$0] }))
    }
    expected.sort { $0.order.lexicographicallyPrecedes($1.order) }
    let query = "SELECT \(view.selected.joined(separator: ", ")) FROM \(view.name)"
    return difference(query, try harness.rows(query), expected.map(\.cells))
  }

  private static func difference(_ query: String, _ found: [[String?]], _ expected: [[String?]])
    -> String?
  {
    guard found != expected else { return nil }
    let index = zip(found, expected).prefix { $0 == $1 }.count
    let (one, other) = (found.dropFirst(index).first, expected.dropFirst(index).first)
    return "\(query): row \(index) is \(one ?? []), and in the scan \(other ?? [])"
  }

  @Test func `a flush does not change the winner of a timestamp tie`() throws {
    let harness = try Harness()
    try harness.reset()
    try harness.execute("CREATE TABLE t (p int PRIMARY KEY, v int)")
    for line in [
      "INSERT INTO t (p, v) VALUES (1, 1) USING TIMESTAMP 23 AND TTL 4", "flush",
      "INSERT INTO t (p, v) VALUES (1, 2) USING TIMESTAMP 23 AND TTL 1", "advance 1000",
    ] { _ = harness.run(line) }
    for line in ["flush", "compact"] {
      _ = harness.run(line)
      #expect(try harness.rows("SELECT v FROM t") == [["1"]], "after \(line)")
    }
  }

  @Test(arguments: Access.allCases)
  func `indexes and views agree with a scan of their table`(access: Access) {
    forAll(seeds: 1) { random in
      let harness = try Harness()
      try harness.reset()
      try harness.execute(
        "CREATE TABLE t (p int, q int, c int, s int static, v int, w int, l list<int>, e set<int>,"
          + " m map<int, int>, PRIMARY KEY ((p, q), c)) WITH CLUSTERING ORDER BY"
          + " (c \(random.chance(1, in: 2) ? "ASC" : "DESC"))")
      let isAttached = access == .storageAttachedIndexes
      let definitions =
        access == .views
        ? Self.views.map(\.definition)
        : Self.targets.map { "CREATE INDEX ON t (\($0))\(isAttached ? " USING 'sai'" : "")" }
      // Half of them are maintained from the start, and the others are built from existing rows.
      var lines = Array(definitions[..<(definitions.count / 2)])
      for number in 0..<Effort.size(short: 100, long: 400) {
        let rows = stride(from: number % 4, to: 20, by: 4).map(String.init).joined(separator: ", ")
        lines.append(
          "UPDATE t USING TIMESTAMP \(1 + random.below(30)) SET "
            + "v = \(random.below(6)) WHERE p = \(number / 20) AND q = \(number / 4 % 5) AND c IN (\(rows))"
        )
      }
      let steps = 0..<Effort.size(short: 60, long: 150)
      lines += steps.map { _ in Self.step(&random) } + definitions[(definitions.count / 2)...]
      for ending in ["advance 2000", "compact", "reopen"] {
        for line in lines + steps.map({ _ in Self.step(&random) }) + [ending] {
          let output = harness.run(line)
          if output.contains("Exception") { return "\(line): \(output)" }
        }
        lines = []
        let scan = try harness.rows("SELECT \(Self.columns.joined(separator: ", ")) FROM t")
          .map(ScannedRow.init)
        guard scan.count > Effort.size(short: 250, long: 1500) else {
          return "the table has only \(scan.count) rows"
        }
        for view in Self.views where access == .views {
          if let fault = try Self.check(view, scan, harness) { return fault }
        }
        for target in Self.targets + Self.targets where access != .views {
          let fault = try Self.checkIndex(
            on: target, scan, harness, isAttached: isAttached, &random)
          if let fault { return fault }
        }
      }
      return nil
    }
  }
}
