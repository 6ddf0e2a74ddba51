import EngineAPI
import TestKit
import Testing

@testable import SQLEngine

/// Prefix ranges, INCLUDE columns, GIN and BRIN return the rows of a sequential scan, whatever has
/// happened to the table.
@Suite struct SearchIndexTests {
  private static let columns = """
    id int, at int, n numeric, name text, icu text COLLATE "und-x-icu", code char(6), tags int[],
    labels text[], doc jsonb, path jsonb, pairs hstore, words tsvector, body text
    """

  private static let indexes = [
    "(name DESC) INCLUDE (n, doc)", "(icu text_pattern_ops)", "(code)", "((id % 3), lower(body))",
    "USING gin (tags)", "USING gin (at, labels)", "USING gin (doc)", "USING gin (pairs)",
    "USING gin (path jsonb_path_ops) WHERE id > 9", "USING gin (words)",
    "USING gin (to_tsvector('simple', body))", "USING gin (body gin_trgm_ops, icu gin_trgm_ops)",
    "USING brin (id, n) WITH (pages_per_range = 1)", "USING brin ((id / 2))",
  ]

  private static let selectedIDs = "SELECT id FROM t WHERE "

  @Test(arguments: [false, true])
  func `every index returns the rows of a sequential scan`(isPartitioned: Bool) {
    forAll(seeds: 1, from: isPartitioned ? 1000 : 1) { random in
      let harness = try Harness()
      var generator = SearchGenerator(random: random)
      for round in 0..<Effort.size(short: 3, long: 5) {
        for statement in round == 0
          ? Self.definitions(isPartitioned, &generator) : generator.changes()
        {
          let output = harness.run(statement)
          guard !output.contains(": ") else { return "\(statement): \(output)" }
        }
        if let broken = try harness.engine.checkInvariants() { return broken }
        for name in ["indexscan", "indexonlyscan", "bitmapscan"] {
          _ = harness.rows("SET enable_\(name) = off", in: "scan")
        }
        for session in ["bitmap", "index"] {
          _ = harness.rows("SET enable_seqscan = off", in: session)
        }
        _ = harness.rows("SET enable_bitmapscan = off", in: "index")
        for _ in 0..<Effort.size(short: 15, long: 80) {
          if let failure = Self.compare(generator.search(), harness) { return failure }
        }
      }
      return nil
    }
  }

  @Test func `a text search rechecks weights, phrases and negations`() throws {
    let harness = try Harness()
    for statement in [
      "CREATE TABLE t AS SELECT id, (ARRAY['a:1A b:2', 'b:1 a:2', 'a:1 c:2'])[id % 3 + 1]::tsvector v"
        + " FROM generate_series(1, 60) id",
      "CREATE INDEX ON t USING gin (v)", "SET enable_seqscan = off",
    ] {
      #expect(harness.rows(statement).isEmpty)
    }
    for (query, count) in [
      ("a", 60), ("a & b", 40), ("c | b:*", 60), ("a:A", 20), ("a <-> b", 20), ("a & !b", 20),
    ] {
      let select = "SELECT count(*) FROM t WHERE v @@ '\(query)'"
      #expect(harness.rows(select) == ["\(count)"], "\(query)")
      #expect(harness.rows(select + " AND id > 30") == ["\(count / 2)"], "\(query)")
    }
  }

  @Test func `a full queue is read through its partial index`() throws {
    let harness = try Harness()
    for statement in [
      "CREATE TABLE t (id int PRIMARY KEY, worker int)",
      "CREATE INDEX waiting ON t (id) WHERE worker IS NULL",
      "INSERT INTO t SELECT generate_series(1, 1000)", "ANALYZE t",
    ] {
      #expect(harness.rows(statement).isEmpty)
    }
    let plan = harness.rows("EXPLAIN SELECT * FROM t WHERE worker IS NULL ORDER BY id LIMIT 1")
    #expect(plan.contains { $0.contains("using waiting") }, "\(plan)")

    // Scans skip the finished jobs, but not while a snapshot sees them, and not a job that returns.
    let first = "SELECT id FROM t WHERE worker IS NULL ORDER BY id LIMIT 1"
    func expectFirst(_ id: Int, after statement: String, in name: String = "probe") {
      #expect(harness.rows(statement, in: name).isEmpty)
      for _ in 0..<2 { #expect(harness.rows(first, in: name) == ["\(id)"], "\(statement)") }
    }
    expectFirst(1, after: "BEGIN ISOLATION LEVEL REPEATABLE READ", in: "old")
    expectFirst(300, after: "UPDATE t SET worker = 1 WHERE id < 300")
    expectFirst(1, after: "SAVEPOINT s", in: "old")
    #expect(harness.engine.database.indexes.values.allSatisfy { $0.deadRange == nil })
    expectFirst(300, after: "COMMIT", in: "old")
    #expect(harness.engine.database.indexes.values.contains { $0.deadRange != nil })
    expectFirst(100, after: "UPDATE t SET worker = NULL WHERE id = 100")
    expectFirst(100, after: "BEGIN")
    expectFirst(500, after: "DELETE FROM t WHERE id < 500")
    expectFirst(100, after: "ROLLBACK")
    expectFirst(-1, after: "INSERT INTO t VALUES (-1)")
  }

  private static func definitions(_ isPartitioned: Bool, _ generator: inout SearchGenerator)
    -> [String]
  {
    var statements = ["pg_trgm", "btree_gin", "hstore"].map { "CREATE EXTENSION \($0)" }
    if !isPartitioned {
      statements.append("CREATE TABLE t (\(columns))")
    } else {
      statements += [
        "CREATE TABLE t (\(columns)) PARTITION BY RANGE (id)",
        "CREATE TABLE low PARTITION OF t FOR VALUES FROM (0) TO (40)",
        "CREATE TABLE other PARTITION OF t DEFAULT",
      ]
    }
    return statements + [generator.insert(rowCount: 150)]
      + indexes.map { "CREATE INDEX ON t \($0)" }
      + [generator.insert(rowCount: 30)]
  }

  /// Runs a search with a literal and with a parameter.
  private static func compare(_ search: (condition: String, value: String), _ harness: Harness)
    -> String?
  {
    let select = "SELECT name, n, doc FROM t WHERE "
    let start = search.condition.hasPrefix("name") ? select : selectedIDs
    let query = start + search.condition.replacing("$1", with: search.value)
    let expected = harness.rows(query, in: "scan").sorted()
    if expected.first?.dropFirst(5).hasPrefix(": ") == true { return "\(query): \(expected)" }
    for session in ["bitmap", "index"] {
      _ = harness.rows("DEALLOCATE ALL", in: session)
      _ = harness.rows("SET plan_cache_mode = force_generic_plan", in: session)
      _ = harness.rows("PREPARE q AS \(start)\(search.condition)", in: session)
      for text in [query, "EXECUTE q(\(search.value))"] {
        let found = harness.rows(text, in: session).sorted()
        if found != expected { return "\(query) as \(text) in \(session):\n\(found)\n\(expected)" }
      }
    }
    let plan = harness.rows("EXPLAIN EXECUTE q(\(search.value))", in: "bitmap")
    return plan.contains { $0.contains("Index Cond") } ? nil : "\(query): \(plan)"
  }

  @Test func `a cached plan keeps the literals of an index expression`() throws {
    let harness = try Harness()
    for statement in [
      "CREATE TABLE t (id int, body text)",
      "INSERT INTO t SELECT n, 'w' || n FROM generate_series(1, 300) n",
      "CREATE INDEX words ON t USING gin (to_tsvector('simple', body))",
    ] { _ = harness.rows(statement) }
    for number in 1...4 {
      let condition = "to_tsvector('simple', body) @@ to_tsquery('simple', 'w\(number)')"
      #expect(harness.rows(Self.selectedIDs + condition) == ["\(number)"])
    }
    #expect(harness.rows("SELECT idx_scan FROM pg_stat_user_indexes") == ["4"])
    #expect(try #require(harness.session("probe") as? SQLSession).plans.hitCount == 2)
  }

  @Test(arguments: [
    ("^abc", "abc"), ("^abc*", "ab"), ("^abé?", "ab"), ("^abc+", "abc"), ("^ab{0,1}", "a"),
    (#"^a\.b\d"#, "a.b"), ("^a|b", ""), ("abc", ""), ("^(?:ab.*)$", "ab"), ("^(ab)?", ""),
    ("^(ab)?(c)$", ""), ("^ab(?#c)*", "a"), ("^a[bc]", "a"),
  ])
  func `a regular expression's prefix has only required characters`(pattern: String, prefix: String)
  {
    #expect(PatternPrefix(Array(pattern.utf8), .regularExpression).text == Array(prefix.utf8))
  }
}

/// Generates rows and searches from few words, so that most searches match some rows.
private struct SearchGenerator {
  var random: SeededRandom
  var nextID = 0

  private mutating func pick(_ items: [String]) -> String { items[random.below(items.count)] }

  private mutating func list(_ separator: String, _ item: (inout Self) -> String) -> String {
    (0..<random.below(4)).map { _ in item(&self) }.joined(separator: separator)
  }

  private mutating func word() -> String {
    pick(["a", "ab", "abc", "Abcd", "bca", "éß", "i¿", "c1"])
  }

  private mutating func text() -> String { list(pick([" ", "", "_"])) { $0.word() } }

  private mutating func numbers() -> String {
    "'{\(list(",") { $0.pick(["1", "2", "3", "4", "NULL"]) })}'"
  }

  private mutating func labels() -> String { "'{\(list(",") { $0.word() })}'" }

  private mutating func json(depth: Int = 0) -> String {
    switch random.below(depth < 2 ? 4 : 1) {
    case 0: pick(["1", "1.0", "2", "\"a\"", "\"ab\"", "true", "null"])
    case 1: "[\(list(",") { $0.json(depth: depth + 1) })]"
    default: "{\(list(",") { "\"\($0.pick(["a", "ab"]))\":\($0.json(depth: depth + 1))" })}"
    }
  }

  private mutating func pairs() -> String {
    "'\(list(",") { "\($0.word())=>\($0.pick(["a", "b", "NULL"]))" })'"
  }

  private mutating func textQuery(depth: Int = 0) -> String {
    guard depth < 2, random.below(3) > 0 else {
      return pick(["", "", "", "!"]) + pick(["a", "ab", "abc", "bca"]) + pick(["", "", ":*", ":A"])
    }
    return "(\(textQuery(depth: depth + 1)) \(pick(["&", "|", "<->"])) "
      + "\(textQuery(depth: depth + 1)))"
  }

  private mutating func like() -> String {
    "'\(list("") { $0.word() + $0.pick(["", "", "%", "_", " ", #"\_"#]) })\(pick(["%", "%", ""]))'"
  }

  /// The values of all columns after `id`.
  private mutating func values() -> [String] {
    [
      "\(random.below(9))", "\(nextID / 9).\(pick(["0", "00", "5"]))", "'\(text())'", "'\(text())'",
      "'\(word())'", numbers(), labels(), "'\(json())'", "'\(json())'", pairs(),
      "'\(list(" ") { "\($0.word()):\(1 + $0.random.below(3))\($0.pick(["", "A"]))" })'",
      "'\(text())'",
    ].map { random.below(12) == 0 ? "NULL" : $0 }
  }

  mutating func insert(rowCount: Int) -> String {
    let rows = (0..<rowCount).map { _ in
      nextID += 1
      return "(\(nextID), \(values().joined(separator: ", ")))"
    }
    return "INSERT INTO t VALUES " + rows.joined(separator: ", ")
  }

  private mutating func update() -> String {
    "UPDATE t SET (at, n, name, icu, code, tags, labels, doc, path, pairs, words, body) = "
      + "(\(values().joined(separator: ", "))), id = id + \(pick(["0", "30"])) "
      + "WHERE id % 23 = \(random.below(23))"
  }

  mutating func changes() -> [String] {
    [
      insert(rowCount: 1), update(), "DELETE FROM t WHERE id % 11 = \(random.below(11))", "BEGIN",
      insert(rowCount: 9), update(), pick(["COMMIT", "ROLLBACK"]), pick(["VACUUM t", "ANALYZE t"]),
      pick(["reopen", "crash", "VACUUM t", "VACUUM t", "VACUUM FULL t", "REINDEX TABLE t"]),
      update(),
    ]
  }

  /// A condition with the parameter `$1`, and a value for it.
  mutating func search() -> (condition: String, value: String) {
    let id = "\(random.below(nextID))"
    switch random.below(14) {
    case 0: return (pick(["name", "icu", "code"]) + pick([" LIKE $1", " ILIKE $1"]), like())
    case 1: return (pick(["name ^@ $1", "starts_with(icu, $1)"]), "'\(text())'")
    case 2:
      let pattern = "'^\(word())\(pick(["", "?", "*", "+", ".c", "$", "|c"]))'"
      return (pick(["name ~ $1", "code ~ $1"]), pattern)
    case 3: return ("id % 3 = 1 AND lower(body) " + pick(["LIKE $1", "SIMILAR TO $1"]), like())
    case 4:
      return (
        pick(["tags @> $1", "tags && $1", "tags <@ $1", "$1 <@ tags", "tags = $1"]), numbers()
      )
    case 5: return (pick(["labels @> $1 AND at = 3", "labels && $1 OR id = \(id)"]), labels())
    case 6: return (pick(["doc @> $1", "$1 <@ doc", "path @> $1 AND id > 9"]), "'\(json())'")
    case 7: return (pick(["doc", "pairs"]) + pick([" ?| $1", " ?& $1"]), labels())
    case 8: return random.below(2) == 0 ? ("doc ? $1", "'\(word())'") : ("pairs @> $1", pairs())
    case 9, 10:
      let document = pick(["words", "to_tsvector('simple', body)"])
      return ("\(document) @@ $1::tsquery", "'\(textQuery())'")
    case 11: return (pick(["body", "icu"]) + pick([" LIKE '%' || $1", " ILIKE $1"]), like())
    case 12: return (pick(["body % $1", "$1 <% body", "body %>> $1", "body = $1"]), "'\(text())'")
    default:
      let condition = pick([
        "id = $1", "id > $1", "$1 >= id AND n IS NULL", "id / 2 < $1", "n <= $1 / 9",
        "id = ANY (ARRAY[3, $1::int])",
      ])
      return (condition, id)
    }
  }
}
