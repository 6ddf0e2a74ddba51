import EngineAPI
import Testing

@testable import SQLEngine

/// Single expressions that build huge or deep values, or that take quadratic time.
@Suite struct LargeValueTests {
  private let counter = PollCounter()
  private let harness: Harness

  init() throws {
    harness = try Harness(
      budget: StatementBudget(interrupt: counter.interrupt, memory: counter, intervalBytes: 0))
  }

  private static func loop(_ declaration: String, _ body: String) -> String {
    "DO $$ DECLARE \(declaration); BEGIN FOR i IN 1..1100 LOOP \(body); END LOOP; END $$"
  }

  @Test(arguments: [
    ("53200", "SELECT array_to_string(array_fill(1, ARRAY[1000]), repeat('x', 10000))"),
    ("53200", "SELECT array_fill(repeat('x', 10000), ARRAY[1000])"),
    ("53200", "SELECT string_to_array(repeat('x', 500000), NULL)"),
    ("53200", "SELECT regexp_split_to_array(repeat('x', 500000), '')"),
    ("53200", "SELECT 'a'::char(100000) FROM generate_series(1, 1000)"),
    (
      "53200",
      "SELECT jsonb_pretty((repeat('[', 300) || repeat('1,', 3000) || '1' || repeat(']', 300))::jsonb)"
    ),
    ("53200", loop("j jsonb := '1'", "j := jsonb_build_array(j, j)")),
    ("53200", loop("j jsonb := '[1]'", "j := j || j")),
    ("53200", loop("a text[] := ARRAY[repeat('x', 10000)]", "a := array_cat(a, a)")),
    ("53200", loop("a int[] := '{1}'", "a[100000000] := 1")),
    ("54000", "SELECT array_fill(1, ARRAY[2000000000, 2000000000, 2000000000])"),
    ("54001", loop("j jsonb := '1'", "j := jsonb_build_array(j)")),
    ("54001", loop("j record := ROW(1)", "SELECT ARRAY[j] a INTO j")),
    ("22023", "SELECT 1::bit(2000000000)"),
  ])
  func `a value that is too large or too deep is an error`(code: String, statement: String) {
    counter.freeBytes = 4 << 20
    #expect(harness.rows(statement).first?.prefix(5) == code[...])
  }

  @Test(arguments: [
    "SELECT repeat('a', 20000) LIKE '%' || repeat('a_', 20) || 'b%'",
    "SELECT a @> a FROM (SELECT array_agg(g) a FROM generate_series(1, 300) g) x",
    "SELECT a @> a FROM (SELECT jsonb_agg(g) a FROM generate_series(1, 300) g) x",
  ])
  func `a quadratic operator can be interrupted`(statement: String) {
    counter.stop(at: 15)
    #expect(harness.rows(statement) == ["57014: canceling statement due to user request"])
  }

  @Test(arguments: [("lower(", ")", "g::text"), ("abs(", ")", "g"), ("md5(", ")", "g::text")])
  func `nested calls can be interrupted within one batch`(
    before: String, after: String, value: String
  ) {
    let calls = String(repeating: before, count: 30) + value + String(repeating: after, count: 30)
    counter.stop(at: 25)
    #expect(
      harness.rows("SELECT count(\(calls)) FROM generate_series(1, 1000) g")
        == ["57014: canceling statement due to user request"])
  }

  @Test func `binding a deep expression can be interrupted`() {
    _ = harness.rows("CREATE TABLE empty (a text)")
    let calls = String(repeating: "lower(", count: 60) + "a" + String(repeating: ")", count: 60)
    counter.stop(at: 10)
    #expect(
      harness.rows("PREPARE deep AS SELECT \(calls) FROM empty")
        == ["57014: canceling statement due to user request"])
  }

  @Test func `a long needle is found where a plain search finds it`() {
    var random = SeededRandom(seed: 1)
    for _ in 0..<300 {
      let text = (0..<200).map { _ in UInt8(random.chance(1, in: 8) ? 1 : 0) }
      let needle = (0...random.below(20)).map { _ in UInt8(random.chance(1, in: 8) ? 1 : 0) }
      let start = random.below(50)
      let wanted = (start..<200).first { text[$0...].starts(with: needle) }
      #expect(TextSearcher.offset(of: needle, in: text, from: start) == wanted, "seed 1")
    }
  }
}
