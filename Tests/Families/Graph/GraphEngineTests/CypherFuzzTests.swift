import EngineAPI
import TestKit
import Testing

@testable import GraphEngine

/// Every query terminates with a result or an error, and leaves the graph usable.
@Suite struct CypherFuzzTests {
  private static let values = [
    "0", "1", "-1", "7", "9223372036854775807", "-9223372036854775808", "1e308", "-0.0",
    "0.0 / 0.0", "null", "true", "''", "'ünï'", "'a*b'", "[]", "{}", "[1, null, 'a']", "$p", "n",
    "n.v", "r", "p", "nodes(p)", "date('+999999999-12-31')", "date('-999999999-01-01')",
    "datetime('2020-03-29T02:30[Europe/Paris]')", "localtime('23:59:59.999999999')",
    "duration('P99999999999999D')", "duration({seconds: 9223372036854775807})",
    "duration({months: -9223372036854775808})", "point({x: 1e308, y: -1e308})",
    "point({longitude: 180, latitude: 90})", "{a: {b: [1]}, timezone: 'Europe/Oslo'}",
    "{year: 9223372036854775807}", "{hour: -1}", "'P1Y2M'", "'2020-02-30'", "'[a-'", "'(a*)*b'",
    "range(0, 9223372036854775807)", "range(9223372036854775807, -9223372036854775808, -1)",
    "range(9223372036854775800, 9223372036854775807, 5)", "'title:a AND (b'", "[0.5, 1.0]",
    String(repeating: "[", count: 4000) + String(repeating: "]", count: 4000),
    String(repeating: "(", count: 4000) + "1" + String(repeating: ")", count: 4000),
    "1" + String(repeating: " + 1", count: 6000), "n" + String(repeating: ".v", count: 6000),
    String(repeating: "NOT ", count: 6000) + "true", String(repeating: "-", count: 5000) + "1",
  ]
  private static let operators = [
    "+", "-", "*", "/", "%", "^", "=", "<>", "<", ">=", "=~", "IN", "AND", "OR", "XOR",
    "STARTS WITH", "CONTAINS", "||",
  ]
  private static let growth = [
    "reduce(s = 'ab', i IN range(1, 200) | s + s)", "reduce(l = [1], i IN range(1, 200) | l + l)",
    "reduce(l = [], i IN range(1, 100000) | [l])", "reduce(m = {}, i IN range(1, 9999) | {m: m})",
    "reduce(s = 'aa', i IN range(1, 50) | replace(s, 'a', s))",
    "[a IN range(1, 99999) | [b IN range(1, 99999) | b]]",
    "reduce(d = duration('P1Y'), i IN range(1, 99) | d + d)",
  ]
  /// Statement templates. Each `@` is replaced by a random expression.
  private static let statements = [
    "RETURN @;", "RETURN @ AS a, @ AS b ORDER BY a;", "UNWIND @ AS x RETURN x, @ LIMIT 3;",
    "MATCH (n)-[r]->(m) WHERE @ RETURN @ LIMIT 5;", "MATCH p = (n)-[r:R*]-(m) RETURN count(@);",
    "MATCH p = (n)-[:R*0..9223372036854775807]->(m) WITH n, p WHERE @ RETURN count(*);",
    "MATCH p = shortestPath((n {v: 1})-[*]-(m {v: 2})) WHERE @ RETURN p;",
    "MATCH p = ALL SHORTEST (n)-[:R]-+(m) RETURN @ LIMIT 4;",
    "MATCH p = SHORTEST 3 (n)((a)-[r]->(b) WHERE a.v <> b.v){1,9}(m) RETURN count(@);",
    "MATCH p = (n)((a)-[r]-(b)-[s]-(c))+ (m) RETURN size(r), @ LIMIT 9;",
    "MATCH (n) WITH n.v AS k, collect(@) AS l RETURN k, size(l), sum(@);",
    "MATCH (n) RETURN percentileCont(n.v, @), stdev(@), max(@);", "CREATE (:T {v: @});",
    "MERGE (n:T {v: @}) ON CREATE SET n.w = @ RETURN n;", "MATCH (n:T) SET n.v = @;",
    "MATCH (n:T) SET n += @;", "FOREACH (x IN @ | CREATE (:T {v: x}));",
    "UNWIND range(1, 5) AS i CALL { WITH i CREATE (:T {v: @}) } IN TRANSACTIONS OF 2 ROWS ON ERROR "
      + "CONTINUE;",
    "RETURN CASE @ WHEN @ THEN @ ELSE @ END;", "RETURN [x IN @ WHERE @ | x], all(x IN @ WHERE @);",
    "RETURN @[@], @[@..@];",
    "CALL apoc.periodic.iterate('UNWIND range(1, 9) AS x RETURN x', 'CREATE "
      + "(:T {v: x})', {batchSize: @});", "CALL apoc.cypher.run($q, {q: $q});",
    "MATCH (n) RETURN n SKIP @ LIMIT @;", "MATCH (n:T) DETACH DELETE n;",
  ]

  /// Reports little free memory, and interrupts a statement after a fixed number of polls.
  private final class InterruptingGauge: MemoryGauge {
    let interrupt = InterruptFlag()
    var pollCount = 0

    func freeBytes(wanted: Int) -> Int {
      pollCount += 1
      if pollCount > Effort.size(short: 12, long: 3000) { interrupt.set() }
      return 64 << 20
    }
  }

  private static func expression(_ random: inout SeededRandom, _ depth: Int = 0) -> String {
    switch random.below(depth > 2 ? 3 : 12) {
    case 0...4: return Gen.oneOf(&random, values)
    case 5: return Gen.oneOf(&random, growth)
    case 6, 7:
      return "(\(expression(&random, depth + 1)) \(Gen.oneOf(&random, operators)) "
        + "\(expression(&random, depth + 1)))"
    default:
      let functions = GraphFunction.all.values.sorted { $0.name < $1.name }
      let function = Gen.oneOf(&random, functions)
      let counts = function.argumentCount.clamped(to: 0...3)
      let count = counts.lowerBound + random.below(counts.count)
      let arguments = (0..<count).map { _ in expression(&random, depth + 1) }
      return "\(function.name)(\(arguments.joined(separator: ", ")))"
    }
  }

  private static func statement(_ random: inout SeededRandom) -> String {
    if random.chance(1, in: 8) {
      let procedures = GraphProcedure.all.values.sorted { $0.name < $1.name }
      let procedure = Gen.oneOf(&random, procedures)
      let arguments = procedure.parameters.map { _ in expression(&random, 2) }
      return "MATCH p = (n)-[r]->() WITH n, r, p LIMIT 1 CALL \(procedure.name)("
        + arguments.joined(separator: ", ") + ")"
        + (procedure.columns.first.map { " YIELD \($0.name) AS value" } ?? "") + " RETURN *;"
    }
    var parts = Gen.oneOf(&random, statements).split(
      separator: "@", omittingEmptySubsequences: false)
    var text = String(parts.removeFirst())
    for part in parts { text += expression(&random) + part }
    return text
  }

  @Test func `a statement that is nested too deeply is rejected`() throws {
    let value = String(repeating: "[", count: 20_000) + String(repeating: "]", count: 20_000)
    let output = try FamilyHarness(graphEngineFamily).run("RETURN \(value);")
    #expect(output.hasPrefix("ERROR StackOverflow"), "\(output.prefix(200))")
  }

  @Test func `random queries terminate with a result or an error`() {
    Fuzzing.run("cypher queries", seeds: 1) { random, count in
      let gauge = InterruptingGauge()
      let database = try GraphDatabase(
        Environment(
          time: VirtualClock(), disk: MemoryDisk(),
          budget: StatementBudget(
            interrupt: gauge.interrupt, memory: gauge, intervalBytes: 0),
          seed: random.next()))
      let session = GraphSession(name: "main", database)
      for line in [
        ":param p => {a: [1, 2]}", ":param q => 'CALL apoc.cypher.run($q, {q: $q})'",
        // A complete graph, which has too many paths to enumerate.
        "UNWIND range(1, 6) AS v CREATE (:N {v: v, t: 'a b ' + v});",
        "MATCH (a:N), (b:N) WHERE a <> b CREATE (a)-[:R {w: a.v}]->(b);",
        "CREATE FULLTEXT INDEX words FOR (n:N) ON EACH [n.t];",
      ] { _ = try session.execute(line) }
      for _ in 0..<40 {
        let text = Self.statement(&random)
        count += 1
        gauge.pollCount = 0
        gauge.interrupt.clear()
        do throws(EngineError) {
          if case .rows(let rows) = try session.execute(text) {
            while try rows.nextBatch() != nil {}
          }
        } catch {
          // The disk never fails here, so a storage error is a bug.
          if error.category == .device || error.category == .corruption || error.message.isEmpty {
            return "\(text.prefix(500)): \(error)"
          }
        }
      }
      gauge.pollCount = 0
      gauge.interrupt.clear()
      guard case .rows = try session.execute("MATCH (n:N) RETURN count(n);") else {
        return "the graph does not answer"
      }
      return nil
    }
  }
}
