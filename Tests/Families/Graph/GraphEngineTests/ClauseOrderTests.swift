import EngineAPI
import Foundation
import TestKit
import Testing

@testable import GraphEngine

/// No clause sees another's partial effects. A query's results and side effects must be the same as
/// if all rows passed through each clause before the next one began.
@Suite struct ClauseOrderTests {
  /// Generates random queries. Node IDs differ when clauses run one at a time, so no query may
  /// depend on row order: values are incremented instead of being set from a row.
  private struct ClauseGenerator {
    var random: SeededRandom
    private var (nodes, links, count): ([String], [String], Int) = ([], [], 0)
    private var hasWritten = false

    init(_ random: SeededRandom) { self.random = random }

    private mutating func name() -> String {
      count += 1
      return "v\(count)"
    }

    private mutating func known() -> String? {
      nodes.isEmpty ? nil : Gen.oneOf(&random, nodes)
    }

    private mutating func label() -> String { Gen.oneOf(&random, ["A", "B", "C"]) }

    private mutating func type() -> String { Gen.oneOf(&random, ["R", "S"]) }

    private mutating func value() -> String {
      guard let known = known(), random.chance(1, in: 2) else { return "\(random.below(3))" }
      return Gen.oneOf(
        &random,
        [
          "coalesce(\(known).x, 7)", "coalesce(\(known)['y'], 8)", "size(keys(\(known)))",
          "size([(\(known))-[:R]->(q) | q.x])", "count { (\(known))--() }",
          "size(labels(\(known)))",
          "coalesce(properties(\(known)).x, 9)", "\(known) {.x, .y}.x IS NULL",
        ])
    }

    private mutating func reading() -> String {
      let (first, second, link) = (name(), name(), name())
      let patterns = [
        "(\(first):\(label()))", "(\(first) {x: \(random.below(3))})",
        "(\(first):\(label())) WHERE \(first).y > 0",
        "(\(first))-[\(link):\(type())]->(\(second))",
        "(\(first):\(label()))-[\(link)]-(\(second))",
        "(\(known() ?? first))-[\(link):\(type())]-(\(second))",
        "(\(first):\(label()))-[:\(type())*1..2]->(\(second))",
        "(\(first)) ((p)-[:\(type())]->(q)){1,2} (\(second))",
      ]
      let pattern = Gen.oneOf(&random, patterns)
      for name in [first, second] where pattern.contains(name) { nodes.append(name) }
      if pattern.contains(link) { links.append(link) }
      return "MATCH \(pattern)"
    }

    private mutating func change(of node: String) -> String {
      Gen.oneOf(
        &random,
        [
          "SET \(node).x = coalesce(\(node).x, 0) + 1", "SET \(node):\(label())",
          "SET \(node) += {y: 5}", "REMOVE \(node):\(label())", "REMOVE \(node).x",
          "SET \(node).z = \(value())", "SET \(node)['y'] = coalesce(\(node).y, 0) + 2",
        ])
    }

    private mutating func creation() -> String {
      let new = name()
      defer { nodes.append(new) }
      guard let known = known(), random.chance(1, in: 2) else {
        return Gen.oneOf(
          &random,
          [
            "CREATE (\(new):\(label()) {x: \(value())})", "CREATE (\(new) {y: 1})",
            "MERGE (\(new):\(label()) {x: \(value())})",
            "MERGE (\(new):\(label()) {x: \(random.below(3))}) ON CREATE SET \(new).y = 1 "
              + "ON MATCH SET \(new).y = coalesce(\(new).y, 0) + 1",
          ])
      }
      return Gen.oneOf(
        &random,
        [
          "CREATE (\(known))-[:\(type())]->(\(new):\(label()))",
          "MERGE (\(known))-[:\(type())]->(\(new):\(label()))",
        ])
    }

    private mutating func writing() -> String {
      guard let known = known() else { return creation() }
      switch random.below(8) {
      case 0...2: return change(of: known)
      case 3:
        let (one, two) = (change(of: known), change(of: known))
        return "FOREACH (i IN [1, 2] | \(one) CREATE (:\(label()) {x: i}) \(two))"
      case 4:
        return "FOREACH (i IN [0, 1] | MERGE (m:\(label()) {x: i}) SET m.y = coalesce(m.y, 0) + 1)"
      case 5 where !links.isEmpty: return "DELETE \(Gen.oneOf(&random, links))"
      case 6 where random.chance(1, in: 2): return "DETACH DELETE \(known)"
      default: return creation()
      }
    }

    private mutating func subquery() -> String {
      let (new, tally) = (name(), name())
      let text = Gen.oneOf(
        &random,
        [
          "CALL { CREATE (:\(label())) WITH 1 AS o MATCH (q)-[r:\(type())]->() RETURN r AS "
            + "\(new) }",
          "CALL { MATCH (q:\(label())) SET q.y = coalesce(q.y, 0) + 1 RETURN q AS \(new) }",
          "CALL { MATCH (q:\(label())) RETURN q AS \(new) UNION MATCH (q:\(label())) RETURN q AS "
            + "\(new) }",
          "CALL { MATCH (q:\(label())) CREATE (:\(label()) {x: q.x}) }",
          "CALL { MATCH (q:\(label())) WITH q.x AS x CREATE (c:\(label()) {x: x}) RETURN count(c) "
            + "AS \(tally) }",
          "CALL apoc.create.addLabels([], ['A']) YIELD node AS \(new)",
        ])
      if text.contains(new) {
        if text.contains(" r AS ") { links.append(new) } else { nodes.append(new) }
      }
      return text
    }

    mutating func query() -> String {
      (nodes, links, count, hasWritten) = ([], [], 0, false)
      var text = random.chance(1, in: 3) ? "UNWIND [1, 2] AS i" : reading()
      // Each reading clause multiplies the number of rows.
      var readingCount = 0
      for _ in 0..<(1 + random.below(5)) {
        let isReading = readingCount < 1 && random.chance(1, in: 3)
        if isReading { readingCount += 1 }
        if isReading, hasWritten { text += " WITH *" }
        text +=
          " "
          + (isReading
            ? reading() : readingCount < 2 && random.chance(1, in: 3) ? subquery() : writing())
        hasWritten = !isReading
      }
      let sums = nodes.prefix(3).map { "sum(coalesce(\($0).x, 0))" }
      return text + " RETURN " + (["count(*)"] + sums).joined(separator: ", ") + ";"
    }
  }

  /// Queries that dump the graph's contents, without node IDs.
  private static let stateQueries = [
    "MATCH (n) RETURN labels(n), n.x, n.y, n.z;",
    "MATCH (a)-[r]->(b) RETURN type(r), labels(a), a.x, a.y, labels(b), b.x, b.y;",
    // Read the same nodes through the index.
    "UNWIND range(0, 9) AS i MATCH (n:A {x: i}) RETURN i, labels(n), n.y;",
  ]

  /// Interrupts a query that runs away. A subquery that creates what it matches doubles the graph
  /// for each row.
  private final class GrowthLimit: MemoryGauge {
    let interrupt = InterruptFlag()
    var pollsLeft = 2

    func freeBytes(wanted: Int) -> Int {
      pollsLeft -= 1
      if pollsLeft < 0 { interrupt.set() }
      return 1 << 30
    }
  }

  private static func environment(_ disk: any Disk, _ limit: GrowthLimit? = nil) -> Environment {
    let budget = StatementBudget(interrupt: limit?.interrupt ?? InterruptFlag(), memory: limit)
    return Environment(time: VirtualClock(), disk: disk, budget: budget, seed: 1)
  }

  private static func state(of database: GraphDatabase) throws -> [[String]] {
    try stateQueries.map { try Rows.sorted($0, in: database) }
  }

  private static func result(_ query: String, in database: GraphDatabase) throws -> [String] {
    do throws(EngineError) { return try Rows.sorted(query, in: database) } catch {
      return [error.code]
    }
  }

  private static func database(on disk: MemoryDisk, _ limit: GrowthLimit) throws -> GraphDatabase {
    let database = try GraphDatabase(environment(disk, limit))
    let session = GraphSession(name: "main", database)
    for line in [
      "CREATE INDEX FOR (a:A) ON (a.x);", "UNWIND range(0, 1) AS i CREATE (:A {x: i});",
      "UNWIND range(0, 1) AS i CREATE (:B {x: i, y: i});",
      "MATCH (a:A), (b:B) WHERE a.x <= b.x CREATE (a)-[:R]->(b), (b)-[:S]->(a);",
    ] { _ = try session.execute(line) }
    return database
  }

  @Test func `read-write queries behave as if clauses ran one at a time`() {
    var runawayCount = 0
    forAll(seeds: 10) { random in
      var author = ClauseGenerator(random.split())
      for _ in 0..<4 {
        let query = author.query()
        let (disk, limit) = (MemoryDisk(), GrowthLimit())
        let (database, inTurns) = (
          try Self.database(on: disk, limit), try Self.database(on: MemoryDisk(), limit)
        )
        inTurns.choices.separatesClauses = true
        let (found, expected) = (
          try Self.result(query, in: database), try Self.result(query, in: inTurns)
        )
        if limit.interrupt.isSet {
          runawayCount += 1
          continue
        }
        limit.pollsLeft = .max
        if found != expected { return "\(query)\n\(found) is not \(expected)" }
        let state = try Self.state(of: inTurns)
        if try Self.state(of: database) != state { return "\(query)\nleft something else" }
        // Committed changes survive a crash, with or without a snapshot.
        if random.chance(1, in: 2) { try database.checkpoint() }
        disk.crash(tearing: &random)
        if try Self.state(of: GraphDatabase(Self.environment(disk))) != state {
          return "\(query)\nleft something else on the disk"
        }
      }
      return nil
    }
    #expect(runawayCount <= Effort.times(1))
  }

  @Test func `every function that depends on the graph declares it`() throws {
    let database = try GraphDatabase(Self.environment(MemoryDisk()))
    let session = GraphSession(name: "main", database)
    _ = try session.execute("CREATE (:N {x: 1})-[:R {x: 1}]->(:N {x: 5});")
    let entities: [GraphValue] = [
      .node(NodeID(number: 0)), .relationship(RelationshipID(number: 0)), .integer(0),
    ]
    func values(of function: GraphFunction) -> [GraphValue?] {
      let frame = Frame(
        slotCount: 1,
        session.makeContext(GraphMap(), GraphTransaction(database.store), random: .init(seed: 1)))
      return entities.map { entity in
        switch function.body {
        case .one(let body): return try? body(entity, frame)
        case .many(let body):
          let count = function.argumentCount.lowerBound
          return try? body([GraphValue](repeating: entity, count: count), frame)
        }
      }
    }
    let functions = GraphFunction.all.values.sorted { $0.name < $1.name }
    let before = functions.map(values)
    _ = try session.execute("MATCH (n:N)-[r]->() SET n.x = 2, n.y = 3, n:M, r.x = 2, r.y = 3;")
    let changed = zip(functions, before).filter { function, before in
      zip(before, values(of: function)).contains {
        GraphValue.compare($0 ?? .null, $1 ?? .null) != 0
      }
    }.map(\.0)
    #expect(changed.contains { $0.name == "properties" })
    #expect(changed.filter { !$0.readsGraph }.map(\.name) == [])
  }
}
