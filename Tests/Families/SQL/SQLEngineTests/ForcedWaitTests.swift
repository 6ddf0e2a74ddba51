import EngineAPI
import TestKit
import Testing

@testable import SQLEngine

/// A statement must have the same result whether or not it waits. Each one runs once undisturbed,
/// and once with a wait for every row, key and table that it touches, and in every `gate()`.
/// During the waits, another session inserts unrelated rows, analyzes and vacuums.
struct ForcedWaitTests {
  /// Rows with an ID of 1000 or more belong to the other session.
  private static let statements = [
    "UPDATE stock s SET units = s.units + d.units FROM delivery d WHERE d.id = s.id RETURNING s.*",
    "UPDATE stock SET units = gate(units) + nextval('tickets') WHERE id < 1000 AND gate(id) > 2",
    "UPDATE stock SET code = code + 100, shelf = 1 + id % 3 WHERE id < 1000",
    "DELETE FROM stock s USING delivery d WHERE d.id = s.id AND d.units > 2 RETURNING s.id",
    "DELETE FROM shelves WHERE id < 3",
    "INSERT INTO stock SELECT 100 + id, 100 + id, units, 1 + id % 3 FROM delivery WHERE id < 1000",
    "INSERT INTO stock VALUES (101, 101, 1, 1), (102, 102, 2, 2), (103, 103, 3, 3)",
    """
    INSERT INTO stock SELECT id, 100 + id, units, 1 FROM delivery WHERE id < 1000
    ON CONFLICT (id) DO UPDATE SET units = stock.units + excluded.units
    """,
    """
    MERGE INTO stock s USING (SELECT * FROM delivery WHERE id < 1000) d ON d.id = s.id
    WHEN MATCHED AND d.units > 6 THEN DELETE WHEN MATCHED THEN UPDATE SET units = s.units + d.units
    WHEN NOT MATCHED THEN INSERT VALUES (d.id, 100 + d.id, d.units, 2)
    """,
    """
    WITH gone AS (DELETE FROM stock WHERE id < 1000 AND id % 2 = 0 RETURNING id, units)
    INSERT INTO log SELECT id, gate(units) FROM gone
    """,
    "SELECT s.id, gate(d.units) FROM stock s JOIN delivery d USING (id) FOR UPDATE OF s",
    "COPY stock FROM STDIN;\n101\t101\t1\t1\n102\t102\t2\t2\n\\.\n",
    """
    DO $$ DECLARE r record; BEGIN FOR r IN SELECT id, d.units FROM stock JOIN delivery d USING (id)
    LOOP UPDATE stock SET units = units + r.units WHERE id = r.id; COMMIT; END LOOP; END $$
    """,
    """
    DO $$ BEGIN CREATE TABLE issued (n bigint); FOR i IN 1..4 LOOP
    INSERT INTO issued VALUES (nextval('tickets')); UPDATE stock SET units = gate(0) WHERE id = i;
    END LOOP; INSERT INTO log SELECT 0, n FROM issued; END $$
    """,
    """
    DO $$ BEGIN FOR i IN 1..6 LOOP BEGIN
    EXECUTE 'UPDATE stock SET units = units + nextval(''tickets'') WHERE id = $1' USING i;
    PERFORM 1 / gate(i % 2); EXCEPTION WHEN division_by_zero THEN INSERT INTO log VALUES (i, -1);
    END; END LOOP; END $$
    """,
    """
    DO $$ DECLARE c CURSOR FOR SELECT id, gate(units) AS n FROM stock WHERE id < 1000 FOR UPDATE;
    BEGIN FOR r IN c LOOP UPDATE stock SET units = r.n * 2 WHERE id = r.id; END LOOP; END $$
    """,
  ]

  @Test(arguments: statements.indices)
  func `a statement has the same effects with and without waits`(number: Int) {
    forAll(seeds: 2, from: UInt64(number) * 1000) { random in
      let text = Self.statements[number]
      let plain = try Trial(random).run(text, waits: false)
      let trial = try Trial(random)
      let disturbed = try trial.run(text, waits: true)
      guard trial.waitCount > 1 else { return "\(text)\nwaited \(trial.waitCount) times" }
      return plain == disturbed ? nil : "\(text)\nalone: \(plain)\nwith waits: \(disturbed)"
    }
  }

  private final class Trial {
    private let harness: Harness
    private var random: SeededRandom
    private var holders: [String] = []
    private(set) var waitCount = 0

    init(_ seed: SeededRandom) throws {
      (harness, random) = (try Harness(), seed)
      let count = 6 + random.below(6)
      try createTables(rowCount: count)
      let locks =
        (1...count).map { "SELECT FROM stock WHERE id = \($0) FOR UPDATE" }
        + (1...3).map { "SELECT FROM shelves WHERE id = \($0) FOR UPDATE" }
        + (1...count + 3).map { "INSERT INTO stock VALUES (\(500 + $0), \(100 + $0))" }
      for lock in locks + ["LOCK log IN SHARE MODE"] {
        let name = "holder\(holders.count)"
        holders.append(name)
        try execute("BEGIN", lock, in: name)
      }
    }

    private func execute(_ statements: String..., in name: String = "other") throws {
      for text in statements {
        if case .blocked = try harness.session(name).execute(text) { Issue.record("\(text) waits") }
      }
    }

    private func createTables(rowCount: Int) throws {
      let deliveries = (1...rowCount + random.below(4)).shuffled(using: &random)
        .map { "(\($0), \(1 + random.below(9)))" }
      try execute(
        "CREATE TABLE shelves (id int PRIMARY KEY)", "INSERT INTO shelves VALUES (1), (2), (3)",
        "CREATE TABLE stock (id int PRIMARY KEY, code int UNIQUE, units int, "
          + "shelf int REFERENCES shelves ON DELETE CASCADE)",
        "INSERT INTO stock SELECT i, i, i, 1 + i % 2 FROM generate_series(1, \(rowCount)) i",
        "CREATE TABLE delivery (id int, units int)", "CREATE TABLE log (id int, units int)",
        "INSERT INTO delivery VALUES \(deliveries.joined(separator: ", "))",
        "CREATE SEQUENCE tickets",
        "CREATE FUNCTION gate(n int) RETURNS int LANGUAGE plpgsql AS "
          + "'BEGIN PERFORM pg_sleep(0.001); RETURN n; END'",
        "CREATE FUNCTION audit() RETURNS trigger LANGUAGE plpgsql AS 'DECLARE r stock := "
          + "coalesce(NEW, OLD); BEGIN IF r.id < 500 THEN INSERT INTO log VALUES (r.id, "
          + "gate(r.units)); END IF; RETURN r; END'")
      if random.chance(1, in: 2) { try execute("CREATE INDEX ON delivery (id)") }
      if random.chance(1, in: 2) { try execute("ANALYZE stock, delivery") }
      for method in ["hashjoin", "seqscan", "nestloop"] where random.chance(1, in: 3) {
        settings.append(("enable_\(method)", "off"))
      }
      guard random.chance(1, in: 2) else { return }
      try execute(
        "CREATE TRIGGER audit \(random.chance(1, in: 2) ? "BEFORE" : "AFTER") "
          + "INSERT OR UPDATE OR DELETE ON stock FOR EACH ROW EXECUTE FUNCTION audit()")
    }

    private var settings: [(name: String, value: String)] = []

    /// - Returns: the statement's result, and the data after a restart.
    func run(_ text: String, waits: Bool) throws -> [String] {
      let session = try #require(harness.session() as? SQLSession)
      // Only a driver's session sleeps.
      if waits { session.settings.put(SettingNames.client, "on", isLocal: false) }
      for (name, value) in settings { try execute("SET \(name) = \(value)", in: "main") }
      if !waits { holders.forEach(harness.closeSession) }
      var outcome = try session.execute(text)
      while case .blocked = outcome {
        waitCount += 1
        try disturb()
        if let holder = session.blockerName {
          harness.closeSession(holder)
        } else {
          harness.clock.advance(byMilliseconds: 5)
          try harness.engine.advance()
        }
        for case .finished(let wait) in harness.engine.events.take() {
          let result = try wait.result.get()
          if wait.session == "main" { outcome = result }
        }
      }
      holders.forEach(harness.closeSession)
      let data = contents()
      #expect(try harness.engine.checkInvariants() == nil)
      _ = harness.run("reopen")
      #expect(contents() == data)
      return try lines(of: outcome) + data
    }

    private var isBuilding = false
    /// A concurrent index build waits for the statement, and VACUUM would wait for the build.
    private var idleTables: String { isBuilding ? "delivery" : "stock, delivery" }

    private func disturb() throws {
      let first = waitCount * 1000
      let series = "FROM generate_series(\(first), \(first + random.below(30))) i"
      switch random.below(6) {
      case 0: try execute("INSERT INTO stock SELECT i, i, 0 \(series)")
      case 1: try execute("INSERT INTO delivery SELECT i, 1 \(series)")
      case 2: try execute("ANALYZE \(idleTables)")
      case 3: try execute("DELETE FROM stock WHERE id >= 1000", "VACUUM \(idleTables)")
      case 4 where !isBuilding:
        isBuilding = true
        _ = try harness.session("builder").execute("CREATE INDEX CONCURRENTLY ON stock (units)")
      default: try execute("CREATE TABLE unrelated\(first) ()", "CHECKPOINT")
      }
    }

    private func contents() -> [String] {
      harness.rows("SELECT * FROM stock WHERE id < 1000 ORDER BY id")
        + harness.rows("SELECT * FROM log ORDER BY id, units")
        + harness.rows("SELECT last_value FROM tickets")
    }

    private func lines(of outcome: Outcome) throws -> [String] {
      if case .tag(let tag, _) = outcome { return [tag] }
      guard case .rows(let rows) = outcome, let batch = try rows.nextBatch() else { return [] }
      return (0..<batch.rowCount).map { row in
        rows.columns.indices.map {
          String(decoding: batch.cell(row: row, column: $0) ?? [], as: UTF8.self)
        }.joined(separator: "|")
      }.sorted()
    }
  }
}

extension SQLSession {
  fileprivate var blockerName: String? { engine.blocker(of: self)?.name }
}
