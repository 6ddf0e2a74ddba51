import EngineAPI
import TestKit
import Testing

@testable import SQLEngine

/// Replaying the same statements on the same disk image gives the same results and state. `\undo`,
/// `\rewind` and `\fork` depend on this.
@Suite struct ReplayTests {
  static let preparation = [
    "CREATE SEQUENCE s", "CREATE SCHEMA other", "CREATE TABLE other.b (id int, x int, n bigint)",
    "CREATE TABLE a (id serial PRIMARY KEY, x int, t text, "
      + "g int GENERATED ALWAYS AS (x * 2) STORED)",
    "CREATE INDEX a_lower ON a (lower(t))", "CREATE INDEX a_some ON a (x) WHERE id > 10",
    "CREATE UNIQUE INDEX a_both ON a (g, id)", "CREATE TABLE b (id int, x int, n bigint)",
    "CREATE INDEX b_sum ON b ((id + x))",
    "INSERT INTO a (x, t) SELECT n % 7, 'T' || n FROM generate_series(1, 60) AS n",
    "INSERT INTO b SELECT n, n % 5, n FROM generate_series(1, 20) AS n",
  ]

  static func statement(_ random: inout SeededRandom) -> String {
    let number = random.below(30)
    let table = ["a", "b"][random.below(2)]
    switch random.below(5) {
    case 0, 1: return change(table, number, &random)
    case 2: return housekeeping(table, number, &random)
    case 3: return session(number, &random)
    default: return definition(table, number, &random)
    }
  }

  private static func change(_ table: String, _ number: Int, _ random: inout SeededRandom)
    -> String
  {
    let statements = [
      "INSERT INTO a (x, t) SELECT n % \(number + 1), 'N' || n "
        + "FROM generate_series(1, \(number * 9)) AS n",
      "INSERT INTO b SELECT a.id, b.x, nextval('s') FROM a JOIN b USING (x) LIMIT 90",
      "INSERT INTO b SELECT a.id, b.x, nextval('s') FROM a, b "
        + "WHERE a.id = b.id AND a.x < \(number)",
      "INSERT INTO b SELECT id, x, nextval('s') FROM a WHERE x = \(number % 9)",
      "INSERT INTO b SELECT min(id), x, nextval('s') FROM a GROUP BY x",
      "INSERT INTO b SELECT DISTINCT 0, x FROM a", "UPDATE \(table) SET x = x + 1",
      "UPDATE a SET x = random() * 20 WHERE id % 3 = \(number % 3)",
      "DELETE FROM \(table) WHERE x = \(number)", "DELETE FROM a WHERE id % 4 = \(number % 4)",
      // Fails with a duplicate key after some rows have been written.
      "INSERT INTO a (id, x) SELECT 900 - n, n FROM generate_series(1, 900) AS n",
      "MERGE INTO b USING a ON a.id = b.id WHEN MATCHED THEN UPDATE SET x = a.x "
        + "WHEN NOT MATCHED AND a.x = 3 THEN INSERT VALUES (a.id, 0, nextval('s'))",
    ]
    return statements[random.below(statements.count)]
  }

  private static func housekeeping(
    _ table: String, _ number: Int, _ random: inout SeededRandom
  ) -> String {
    [
      "ANALYZE", "ANALYZE \(table)", "ANALYZE \(table) (x)", "VACUUM", "VACUUM \(table)",
      "CHECKPOINT", "TRUNCATE b", "SELECT count(*), sum(x) FROM \(table)",
      "SELECT id FROM a WHERE x = \(number) ORDER BY t LIMIT 3", "REINDEX TABLE \(table)",
      "CLUSTER a USING a_both",
      "SELECT slot_name FROM pg_create_logical_replication_slot('f', 'json_decoding')",
      "SELECT data FROM pg_logical_slot_get_changes('f', NULL, \(number))",
      "SELECT data FROM pg_logical_slot_get_changes('f', NULL, NULL)",
      "SELECT pg_drop_replication_slot('f')",
    ][random.below(15)]
  }

  private static func session(_ number: Int, _ random: inout SeededRandom) -> String {
    let statements = [
      "SELECT setseed(0.\(number))", "SELECT random()", "SELECT currval('s'), lastval()",
      "SELECT setval('s', \(number))", "SET search_path TO other, public", "SET search_path = ''",
      "RESET search_path", "SET enable_hashjoin = \(number % 2 == 0 ? "on" : "off")",
      "CREATE TEMP TABLE b AS SELECT id, x, 0::bigint AS n FROM a WHERE x < \(number)",
      "CREATE TEMP TABLE c (id serial PRIMARY KEY, x int CHECK (x < 40)) ON COMMIT DELETE ROWS",
      "INSERT INTO c (x) VALUES (\(number)), (\(number * 2))", "DROP TABLE pg_temp.b",
      "PREPARE p (int) AS INSERT INTO b SELECT id, x, nextval('s') FROM a WHERE x = $1",
      "EXECUTE p (\(number % 9))", "DEALLOCATE p",
      "DECLARE k CURSOR WITH HOLD FOR SELECT id, t FROM a WHERE x > \(number)", "FETCH 3 FROM k",
      "CLOSE k", "BEGIN", "COMMIT", "ROLLBACK", "SAVEPOINT v", "ROLLBACK TO v",
      "BEGIN ISOLATION LEVEL SERIALIZABLE", "SELECT txid_current()", "SELECT pg_backend_pid()",
      "PREPARE TRANSACTION 'g'", "PREPARE TRANSACTION 'h'", "COMMIT PREPARED 'g'",
      "ROLLBACK PREPARED 'g'", "COMMIT PREPARED 'h'", "SELECT clock_timestamp(), uuidv7()",
    ]
    return statements[random.below(statements.count)]
  }

  private static func definition(_ table: String, _ number: Int, _ random: inout SeededRandom)
    -> String
  {
    [
      "CREATE TABLE t\(number % 3) AS SELECT * FROM a WHERE x < \(number)",
      "DROP TABLE t\(number % 3)", "CREATE INDEX i\(number % 3) ON \(table) (x, id)",
      "DROP INDEX i\(number % 3)", "ALTER TABLE \(table) ADD COLUMN e\(number % 3) int DEFAULT 4",
      "ALTER TABLE \(table) DROP COLUMN e\(number % 3)",
      "ALTER TABLE \(table) ALTER COLUMN x TYPE bigint",
      "CREATE MATERIALIZED VIEW m AS SELECT x, count(*) FROM a GROUP BY x",
      "REFRESH MATERIALIZED VIEW m", "SELECT '\(table)'::regclass::oid",
    ][random.below(10)]
  }

  /// Returns the observable state, including each row's ctid, in physical order.
  static func observableState(of harness: Harness) -> [String] {
    var lines = harness.rows(
      "SELECT oid, relname, relnamespace, relfilenode, reltuples FROM pg_class ORDER BY oid")
    lines += harness.rows("SELECT * FROM pg_sequences ORDER BY 1, 2")
    for table in ["public.a", "public.b", "other.b", "t0", "t1", "t2", "m"] {
      lines += harness.rows("SELECT ctid, t::text FROM \(table) t")
    }
    return lines
  }

  /// Returns a line's output and the digest of its writes. `close A` closes a session.
  private static func run(_ line: String, in harness: Harness) -> String {
    if line.hasPrefix("close ") {
      harness.closeSession(String(line.dropFirst("close ".count)))
      return ""
    }
    let budget = harness.engine.environment.budget
    budget.writeDigest = 0
    let output = harness.run(line)
    return "\(output), digest \(budget.writeDigest)"
  }

  private static func check(
    _ before: ArraySlice<String>, _ after: ArraySlice<String>, _ count: inout Int
  ) throws -> String? {
    let first = try Harness()
    for line in preparation + before { _ = run(line, in: first) }
    for session in first.engine.sessions { _ = first.run("\(session.name): ROLLBACK") }
    let sessions = first.engine.sessions.map { ($0.name, $0.restoreStatements, $0.savedState) }
    if sessions.contains(where: { $0.1 == nil }) { return nil }
    try first.engine.flushBuffers()
    let second = try Harness(disk: MemoryDisk(try first.disk.image()), seed: 7)
    first.engine.reseed(7)
    for (name, restoreStatements, state) in sessions {
      for line in restoreStatements ?? [] { _ = second.run("\(name): \(line)") }
      try second.session(name).restore(state)
    }
    for line in after {
      count += 1
      let outputs = [run(line, in: first), run(line, in: second)]
      if outputs[0] != outputs[1] { return "\(line): \(outputs[0]), replayed \(outputs[1])" }
    }
    for session in first.engine.sessions {
      for harness in [first, second] { _ = harness.run("\(session.name): ROLLBACK") }
    }
    if let broken = try second.engine.checkInvariants() { return broken }
    let pictures = [observableState(of: first), observableState(of: second)]
    if pictures[0] == pictures[1] { return nil }
    let difference = Set(pictures[0]).symmetricDifference(pictures[1]).sorted()
    return "the state differs: \(difference.prefix(4)), \(pictures.map(\.count)) lines"
  }

  /// A marker line for the point at which the image is taken, so that shrinking can treat it like a
  /// statement.
  private static let image = "image"

  private static func mismatch(_ lines: [String], _ count: inout Int) -> String? {
    let imageIndex = lines.firstIndex(of: image) ?? 0
    do {
      return try check(lines[..<imageIndex], lines[min(imageIndex + 1, lines.count)...], &count)
    } catch { return "threw \(error)" }
  }

  @Test func `replaying statements on an image reproduces their results`() {
    Fuzzing.run("replay", seeds: 3) { random, count in
      var lines = (0..<50).map { _ in
        (random.chance(1, in: 5) ? "B: " : "A: ") + Self.statement(&random)
      }
      lines.insert(Self.image, at: random.below(lines.count))
      guard let reason = Self.mismatch(lines, &count) else { return nil }
      var triedCount = 0
      let shortest = shrinking(lines) { part in
        part.contains(Self.image) && Self.mismatch(part, &triedCount) != nil
      }
      return "\(Self.mismatch(shortest, &triedCount) ?? reason)\n"
        + shortest.joined(separator: "\n")
    }
  }

  @Test func `a replay after VACUUM chooses the same plans as the first run`() throws {
    let merge =
      "MERGE INTO b USING a ON a.id = b.id WHEN MATCHED THEN UPDATE SET x = a.x "
      + "WHEN NOT MATCHED AND a.x = 3 THEN INSERT VALUES (a.id, 0, nextval('s'))"
    let lines = [
      "A: \(merge)",
      "A: INSERT INTO a (x, t) SELECT n % 27, 'N' || n FROM generate_series(1, 234) AS n",
      "A: ALTER TABLE a ADD COLUMN e1 int DEFAULT 4", "A: UPDATE a SET x = x + 1", Self.image,
      "B: SET enable_hashjoin = off", "B: EXPLAIN \(merge)", "B: \(merge)",
    ]
    var count = 0
    #expect(Self.mismatch(lines, &count) == nil)
  }

  @Test func `a replay gives seeded and reopened sessions the same random values`() {
    let draw = "A: SELECT random(), gen_random_uuid()"
    let lines = [
      draw, "close A", "A: SELECT setseed(0.5)", draw, Self.image, draw, "close A", draw, "close A",
      draw,
    ]
    var count = 0
    #expect(Self.mismatch(lines, &count) == nil)
  }

  @Test func `the write digest depends on the values and not on batches`() throws {
    let harness = try Harness()
    let budget = harness.engine.environment.budget
    func digest(_ lines: [String]) -> UInt64 {
      budget.writeDigest = 0
      for line in lines { _ = harness.run(line) }
      return budget.writeDigest
    }
    func row(_ n: String) -> String {
      "\(n), nullif('t' || \(n), 't3'), \(n) * 1.5, \(n), ARRAY[\(n)], to_jsonb(\(n))"
    }
    _ = harness.run("CREATE TABLE t (a int, b text, c numeric, d float8, e int[], f jsonb)")
    let batch = digest(["INSERT INTO t SELECT \(row("n")) FROM generate_series(1, 70) n"])
    #expect(batch != 0)
    #expect(digest(["reopen"]) == 0)
    #expect(digest(["DELETE FROM t"]) == 0 &- batch)
    #expect(digest((1...70).map { "INSERT INTO t VALUES (\(row("\($0)")))" }) == batch)
    #expect(digest(["UPDATE t SET b = 'x'"]) != digest(["UPDATE t SET b = 'y'"]))
  }

  @Test func `an image waits while a permanent object needs a temporary one`() throws {
    let harness = try Harness()
    _ = harness.run("CREATE TEMP TABLE t (a serial PRIMARY KEY)")
    #expect(harness.session().restoreStatements == [])
    _ = harness.run("CREATE DOMAIN d AS t[]")
    #expect(harness.session().restoreStatements == nil)
    _ = harness.run("DROP DOMAIN d")
    #expect(harness.session().restoreStatements == [])
  }

  @Test(arguments: ["nextval('s')", "setval('s', 5)"])
  func `moving a temporary sequence is a change`(call: String) throws {
    let harness = try Harness()
    _ = harness.run("CREATE TEMP SEQUENCE s")
    let before = harness.engine.changeCount
    _ = harness.run("SELECT \(call)")
    #expect(harness.engine.changeCount != before)
  }

  @Test func `a restored session keeps its role`() throws {
    let first = try Harness()
    for line in ["CREATE ROLE ann", "SET ROLE ann"] { _ = first.run(line) }
    let session = first.session()
    #expect(session.restoreStatements == [])
    try first.engine.flushBuffers()
    let second = try Harness(disk: MemoryDisk(try first.disk.image()))
    try second.session().restore(session.savedState)
    #expect(second.rows("SELECT current_user", in: "main") == ["ann"])
  }

  @Test func `a session saved in the first format keeps its prepared statements`() throws {
    var bytes: [UInt8] = [1]
    bytes.append(count: 1)
    bytes.append(text: "postgres")
    bytes += [UInt8](repeating: 1, count: MemoryLayout<SeededRandom>.size)
    // No settings and no sequences.
    for _ in 0..<2 { bytes.append(count: 0) }
    bytes.append(flag: false)
    bytes.append(count: 1)
    for text in ["q", "SELECT 7"] { bytes.append(text: text) }
    bytes.append(flag: true)
    // No parameters, cursors or temporary objects.
    for _ in 0..<5 { bytes.append(count: 0) }
    let harness = try Harness()
    try harness.session().restore(bytes)
    #expect(harness.rows("EXECUTE q", in: "main") == ["7"])
  }

  @Test func `an unreferenced engine is deallocated with all its sessions`() throws {
    weak var engine: SQLEngine?
    weak var session: SQLSession?
    do {
      let harness = try Harness()
      for line in Self.preparation { _ = harness.run(line) }
      for line in [
        "CREATE FUNCTION f(int) RETURNS int LANGUAGE plpgsql AS $$ BEGIN RETURN $1 + 1; END $$",
        "SELECT f(x) FROM a WHERE id = 1", "SELECT f(x) FROM a WHERE id = 2",
        "SELECT f(x) FROM a WHERE id = 3", "SELECT x, (SELECT max(x) FROM b) FROM a GROUP BY x",
        "PREPARE p AS SELECT * FROM a JOIN b USING (id)", "EXECUTE p", "BEGIN",
        "DECLARE c CURSOR FOR SELECT f(x) FROM a", "FETCH 2 FROM c",
      ] { _ = harness.run(line) }
      _ = try harness.engine.perform(.compact(oneStep: true))
      engine = harness.engine
      session = harness.engine.sessions.first
      #expect(session != nil)
    }
    #expect(engine == nil)
    #expect(session == nil)
  }

  @Test(arguments: [
    ("WITH w AS MATERIALIZED (TABLE t) SELECT max(a) FROM w", "3000"),
    ("WITH w AS MATERIALIZED (TABLE t) SELECT a FROM w LIMIT 1", "1"),
    ("WITH w AS (SELECT a, random() FROM t) SELECT a FROM w LIMIT 1", "1"),
    ("WITH w AS (DELETE FROM t RETURNING a) SELECT count(*) FROM w", "3000"),
    ("WITH RECURSIVE w (n) AS (SELECT 1 UNION SELECT n + 1 FROM w) TABLE w LIMIT 1", "1"),
    ("WITH RECURSIVE w (n) AS (SELECT 1 UNION ALL SELECT n + 1 FROM w) TABLE w LIMIT 1", "1"),
  ])
  func `a query with a CTE releases its state`(query: String, result: String) throws {
    weak var session: SQLSession?
    do {
      let harness = try Harness()
      _ = harness.run("CREATE TABLE t AS SELECT generate_series(1, 3000) a")
      #expect(harness.rows(query, in: "main") == [result])
      session = harness.engine.sessions.first
      #expect(session != nil)
    }
    #expect(session == nil)
  }
}
