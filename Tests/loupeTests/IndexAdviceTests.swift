import Foundation
import Testing

/// `\why` counts all of a statement's work, and advises only indexes that it has measured.
@Suite struct IndexAdviceTests {
  /// Wide rows make `t` about 100 pages long. Its columns are not in page order.
  private static let tables = """
    CREATE TABLE p (id int PRIMARY KEY);
    INSERT INTO p SELECT generate_series(0, 499);
    CREATE TABLE t (
      id int PRIMARY KEY, k int, g int, p_id int REFERENCES p ON DELETE CASCADE, s varchar(40),
      j jsonb, pad text);
    INSERT INTO t SELECT i, i * 77 % 800, i % 7, i % 500, md5(i::text), jsonb_build_object('n', i),
      repeat('x', 900) FROM generate_series(1, 800) i;
    ANALYZE;
    """

  /// The output of each step, with wrapped lines joined.
  private func outputs(_ setup: String, _ steps: [String], file: String = "s.sql") throws
    -> [String]
  {
    let script = ([setup] + steps).joined(separator: "\n\\echo =====\n") + "\n"
    let (status, output) = try ScratchHome([file: script]).run(["run", file, "--clock", "virtual"])
    try #require(status == 0, "\(output)")
    return output.components(separatedBy: "=====\n").dropFirst().map {
      $0.split(whereSeparator: \.isWhitespace).joined(separator: " ")
    }
  }

  private func indexes(in output: String) -> [String] {
    output.matches(of: /CREATE INDEX (?:ON|FOR) (.*?);/).map { String($0.1) }
  }

  @Test func `each kind of condition gets its kind of index`() throws {
    let cases: [(statement: String, indexes: [String])] = [
      ("SELECT * FROM t WHERE k = 7", ["t (k)"]),
      ("SELECT * FROM t WHERE k IN (7, 9)", ["t (k)"]),
      ("SELECT * FROM p JOIN t ON t.p_id = p.id WHERE p.id IN (3, 4)", ["t (p_id)"]),
      ("SELECT * FROM t WHERE g = 3 ORDER BY k DESC LIMIT 2", ["t (g, k)"]),
      ("SELECT * FROM t ORDER BY g DESC, k LIMIT 2", ["t (g DESC, k)"]),
      ("SELECT * FROM t WHERE upper(s) = 'A'", ["t (upper(s))"]),
      ("SELECT * FROM t WHERE j->>'n' = '5'", ["t ((j ->> 'n'))"]),
      (#"SELECT * FROM t WHERE j @> '{"n": 5}'"#, ["t USING gin (j)"]),
      ("SELECT * FROM t WHERE s LIKE 'c4c%'", ["t (s text_pattern_ops)"]),
      ("SELECT * FROM t WHERE k = 7 OR s = 'a'", ["t (k)", "t (s)"]),
      ("SELECT * FROM t WHERE k = g", ["t (k) WHERE (k = g)"]),
      ("SELECT sum(length(pad)) FROM t WHERE g < 6", []),
      ("UPDATE t SET g = 0 WHERE k = 8", ["t (k)"]),
      ("DELETE FROM p WHERE id = 5", ["t (p_id)"]),
    ]
    let shown = try outputs(Self.tables, cases.map { $0.statement + ";\n\\why" })
    for (item, output) in zip(cases, shown) {
      #expect(indexes(in: output) == item.indexes, "\(item.statement): \(output)")
    }
  }

  @Test func `a trial leaves no trace, and its advice is proved`() throws {
    let state = """
      SELECT seq_scan, idx_scan, n_tup_del, (SELECT max(oid) FROM pg_class), txid_current()
      FROM pg_stat_user_tables ORDER BY relname;
      """
    let statement = "BEGIN; DELETE FROM p WHERE id < 3;\n"
    let plain = try outputs(Self.tables, [statement, state])
    let tried = try outputs(Self.tables, [statement + "\\why\n\\prove", state])
    #expect(plain[1] == tried[1])
    #expect(indexes(in: tried[0]).first == "t (p_id)", "\(tried[0])")
    #expect(tried[0].contains("Confirmed"), "\(tried[0])")
  }

  @Test func `work outside the plan is counted everywhere`() throws {
    let trigger = """
      CREATE FUNCTION f() RETURNS trigger LANGUAGE plpgsql
        AS $$ BEGIN PERFORM count(*) FROM t WHERE k = NEW.id; RETURN NEW; END $$;
      CREATE TRIGGER audit AFTER INSERT ON p FOR EACH ROW EXECUTE FUNCTION f();
      """
    let shown = try outputs(
      Self.tables + trigger,
      [
        "EXPLAIN (ANALYZE, TIMING OFF) DELETE FROM p WHERE id < 20;",
        "DELETE FROM p WHERE id < 50;\n\\why", "\\view slow 1",
        "INSERT INTO p VALUES (900);\n\\why",
        "SET work_mem = '64kB'; EXPLAIN (ANALYZE, BUFFERS) SELECT * FROM t ORDER BY k;\n\\why",
        "SET log_min_statement_work = 500; CREATE INDEX ON t (g);\n\\view slow",
      ])
    let expected = [
      "Trigger for constraint t_p_id_fkey: calls=20", "it scans t, which has no index on p_id",
      "foreign key t_p_id_fkey (30 calls) read", "trigger audit (1 call) accounts for",
      "the spill of 'Sort' accounts for", "CREATE INDEX ON t (g)",
    ]
    for (output, text) in zip(shown, expected) { #expect(output.contains(text), "\(output)") }
    #expect(indexes(in: shown[3]) == ["t (k)"])
    #expect(shown[4].contains("temp read="))
  }

  @Test func `advice follows PostgreSQL where Loupe's planner is cleverer`() throws {
    let secured = """
      CREATE ROLE web; GRANT SELECT ON t TO web; ALTER TABLE t ENABLE ROW LEVEL SECURITY;
      CREATE POLICY visible ON t USING (g >= 0); SET ROLE web;
      """
    let shown = try outputs(
      Self.tables + "ALTER TABLE t ADD UNIQUE (s);",
      [
        "SELECT * FROM t WHERE s LIKE 'c4c%';\n\\why",
        secured + "SELECT * FROM t WHERE upper(s) = 'A';\n\\why",
        "SELECT * FROM t WHERE k = 7;\n\\why",
      ])
    #expect(shown.map(indexes) == [["t (s text_pattern_ops)"], [], ["t (k)"]], "\(shown)")
    #expect(shown[0].contains("only under the C collation"))
    #expect(shown[1].contains("not leakproof"))
  }

  @Test func `doc tries indexes for queries, writes and lookups`() throws {
    let setup = """
      db.t.insertMany(Array.from({length: 1200}, (_, i) => ({_id: i, k: i % 400, g: i % 3})))
      """
    let lookup = "{$lookup: {from: 't', localField: '_id', foreignField: 'k', as: 'x'}}"
    let statements = [
      "db.t.find({k: 7})", "db.t.find({g: 1}).sort({k: -1}).limit(2)",
      "db.t.aggregate([{$match: {_id: {$lt: 5}}}, \(lookup)])", "db.t.deleteMany({k: 9})",
      "db.t.find({g: {$gte: 0}}).sort({k: 1})", "db.t.getIndexes().length",
    ]
    let shown = try outputs(setup, statements.map { $0 + "\n\\why" }, file: "s.js")
    let advised = shown.map { $0.matches(of: /db\.t\.createIndex\((.*?)\)/).map { String($0.1) } }
    #expect(advised == [["{k: 1}"], ["{g: 1, k: -1}"], ["{k: 1}"], ["{k: 1}"], [], []], "\(shown)")
    #expect(shown[2].contains("5 lookups in t examined 6000 documents"))
    #expect(shown[5].hasPrefix("1 "))
  }

  @Test func `cypher tries an index on each tested property`() throws {
    let statements = [
      "MATCH (n:T) WHERE n.g = 1 AND n.k = 7 RETURN n.k;", "MATCH (n:T {k: 9}) DETACH DELETE n;",
      "MATCH (n:T) WHERE n.g >= 0 RETURN sum(n.k);",
    ]
    let shown = try outputs(
      "UNWIND range(1, 1200) AS i CREATE (:T {k: i, g: i % 3});",
      statements.map { $0 + "\n\\why" }, file: "s.cypher")
    #expect(shown.map(indexes) == [["(n:T) ON (n.k)"], ["(n:T) ON (n.k)"], []], "\(shown)")
  }
}
