import Foundation
import Testing

/// `\judge` and `\why` report the locks and scans that PostgreSQL 15 has for a schema change.
@Suite struct MigrationTests {
  private static let schema = """
    CREATE DOMAIN positive AS int CHECK (VALUE > 0);
    CREATE TABLE u (id int PRIMARY KEY, mail varchar(50) UNIQUE, name varchar(50), seen timestamp,
      tag varchar(9) CHECK (tag IS NOT NULL));
    CREATE INDEX ON u (lower(name));
    CREATE INDEX ON u (seen);
    CREATE TABLE o (id int NOT NULL, mail varchar(50) REFERENCES u (mail), n int);
    CREATE UNIQUE INDEX o_id ON o (id);
    CREATE TABLE e (at int NOT NULL) PARTITION BY RANGE (at);
    CREATE TABLE e0 PARTITION OF e FOR VALUES FROM (0) TO (10);
    CREATE TABLE e1 (at int NOT NULL);
    CREATE TABLE e2 (at int NOT NULL CHECK (at >= 20 AND at < 30));
    CREATE VIEW v AS SELECT 1 AS n;
    CREATE TABLE big (id int PRIMARY KEY);
    INSERT INTO big SELECT generate_series(1, 2500);

    """

  private static let dangerous = [
    "CREATE INDEX ON o (n);", "CREATE INDEX ON e (at);", "REINDEX TABLE o;",
    "ALTER TABLE o ALTER n TYPE bigint;", "ALTER TABLE u ALTER tag TYPE varchar(20);",
    "ALTER TABLE u ALTER name TYPE text;", "ALTER TABLE u ALTER seen TYPE timestamptz;",
    "ALTER TABLE o ADD x uuid NOT NULL DEFAULT gen_random_uuid();", "ALTER TABLE o ADD x serial;",
    "ALTER TABLE o ADD x int GENERATED ALWAYS AS (n * 2) STORED;",
    "ALTER TABLE o ADD x int UNIQUE;",
    "ALTER TABLE o ADD PRIMARY KEY (n);", "ALTER TABLE o ADD FOREIGN KEY (n) REFERENCES u;",
    "ALTER TABLE o ADD x text DEFAULT 'a,b', ALTER n SET NOT NULL, ADD CHECK (n IN (1, 2));",
    "ALTER TABLE e ATTACH PARTITION e1 FOR VALUES FROM (10) TO (20);",
    "BEGIN;\nALTER TABLE o ADD x int;\nUPDATE o SET x = 1;\nCOMMIT;",
    "BEGIN;\nALTER TABLE o ADD x int;\nUPDATE o SET x = 1 WHERE id > 0;\nCOMMIT;",
    "CREATE TABLE w AS TABLE o;\nDROP TABLE o;\nALTER TABLE w RENAME TO o;\nCREATE INDEX ON o (n);",
    "BEGIN;\nALTER TABLE big ADD x int;\nCREATE TABLE w AS TABLE big LIMIT 1000000;\nCOMMIT;",
    "BEGIN;\nALTER TABLE o ADD x int;\nUPDATE o SET x = 1 WHERE id BETWEEN 1 AND 9999999;\nCOMMIT;",
    "BEGIN;\nALTER TABLE u ADD x int;\nDELETE FROM u WHERE id = 1;\nCOMMIT;",
    "BEGIN;\nALTER TABLE o ADD CONSTRAINT c CHECK (n > 0) NOT VALID;\n"
      + "ALTER TABLE o VALIDATE CONSTRAINT c;\nCOMMIT;",
  ]

  /// These have no safer form in SQL alone.
  private static let unavoidable = [
    "ALTER TABLE o ADD x positive;", "CLUSTER o USING o_id;", "ALTER TABLE o SET UNLOGGED;",
    "DO $$ BEGIN ALTER TABLE o ADD x int; UPDATE o SET x = 1; END $$;",
    "ALTER TABLE o ADD x int NOT NULL;",
    "DO $$ BEGIN ALTER TABLE big ADD x int; UPDATE big SET x = 1 WHERE id > 0; END $$;",
  ]

  private static let safe = [
    "CREATE INDEX CONCURRENTLY ON o (n);", "CREATE UNIQUE INDEX IF NOT EXISTS o_id ON o (id);",
    "ALTER TABLE o ADD x timestamptz NOT NULL DEFAULT now();", "TRUNCATE o;",
    "ALTER TABLE o ADD x int REFERENCES u;", "ALTER TABLE o ALTER mail TYPE text;",
    "ALTER TABLE u ALTER tag SET NOT NULL;", "ALTER TABLE o ADD PRIMARY KEY USING INDEX o_id;",
    "ALTER TABLE e ATTACH PARTITION e2 FOR VALUES FROM (20) TO (30);",
    "ALTER TABLE o ADD x int;\nUPDATE o SET x = 1;",
    "BEGIN;\nUPDATE o SET n = 1;\nALTER TABLE o ADD x int;\nCOMMIT;",
    "BEGIN;\nALTER TABLE o ADD x int;\nUPDATE o SET x = 1 WHERE id = 1;\nCOMMIT;",
    "BEGIN;\nALTER TABLE big ADD x int;\nANALYZE big;\nTABLE big LIMIT 5;\nCOMMIT;",
    "CREATE TABLE w (n int);\nCREATE INDEX ON w (n);\nALTER TABLE w ALTER n TYPE bigint;",
  ]

  private struct View: Decodable { var data: Report }

  private struct Report: Decodable {
    struct Statement: Decodable {
      var line: Int
      var saferStatements: [String]
    }
    struct Judgment: Decodable { var verdict: String }

    var statements: [Statement]
    var judgment: Judgment
  }

  /// Judges all migrations in one process, which also shows that none changes the database.
  private func reports(of migrations: [String]) throws -> [Report] {
    var files = ["schema.sql": Self.schema]
    for (number, text) in migrations.enumerated() { files["\(number).sql"] = text + "\n" }
    let commands = migrations.indices.flatMap { ["\\echo =====", "\\judge \($0).sql"] }
    let output = try ScratchHome(files).run(
      lines: commands, ["--format", "json", "-f", "schema.sql"])
    return try output.components(separatedBy: "=====\n").dropFirst().map {
      try JSONDecoder().decode(View.self, from: Data($0.utf8)).data
    }
  }

  @Test func `empty tables give the verdicts of large ones`() throws {
    let all = Self.dangerous + Self.unavoidable + Self.safe
    let reports = try reports(of: all)
    #expect(reports.count == all.count)
    for (text, report) in zip(all, reports) {
      #expect(
        report.judgment.verdict == (Self.safe.contains(text) ? "holds" : "violated"), "\(text)")
    }
  }

  @Test func `each safer way passes the judge`() throws {
    let safer = zip(Self.dangerous, try reports(of: Self.dangerous)).map { text, report in
      zip(text.split(separator: "\n"), report.statements).map { line, statement in
        statement.saferStatements.isEmpty
          ? String(line) : statement.saferStatements.joined(separator: "\n")
      }.joined(separator: "\n")
    }
    for (text, report) in zip(safer, try reports(of: safer)) {
      #expect(report.judgment.verdict == "holds", "\(text)")
    }
  }

  @Test(
    arguments: [
      ("-- a comment\n\nCREATE INDEX ON o (n);", 4, "line 3 scans o to build an index"),
      ("ALTER TABLE o ADD x int;", 0, "line 1 has no lock_timeout"),
      ("ALTER TABLE o DROP n;", 0, "breaks running code that still uses o.n"),
      ("SELECT 1;\nALTER TABLE missing ADD x int;", 1, "line 2 failed"),
      ("SELECT 1;\n\\set x 1\nCREATE INDEX ON o (n);", 1, "line 2 failed"),
      ("-- nothing", 1, "the file has no statements"),
    ] as [(String, Int32, String)])
  func `the exit status follows the verdict`(text: String, status: Int32, words: String) throws {
    let run = try ScratchHome(["schema.sql": Self.schema, "m.sql": text]).run([
      "-f", "schema.sql", "-c", "\\judge m.sql",
    ])
    let shown = run.output.split(whereSeparator: \.isWhitespace).joined(separator: " ")
    #expect(run.status == status && shown.contains(words), "\(run.output)")
  }

  @Test func `why names the locks and the work of a schema change`() throws {
    let cases = [
      "ALTER TABLE o ALTER n TYPE bigint": "rewrites o while it blocks reads and writes of o",
      "ALTER TABLE o ALTER mail TYPE text": "ACCESS EXCLUSIVE lock on u",
      "DROP TABLE u CASCADE": "ACCESS EXCLUSIVE lock on o",
      "ALTER TABLE o ADD x int": "changed only the catalog",
      "ALTER TABLE o ADD x int REFERENCES u": "SHARE ROW EXCLUSIVE lock on u, which blocks writes",
      "CREATE INDEX ON o (n)": "scans o to build an index while it blocks writes of o",
      "CREATE POLICY p ON o USING (true)": "ACCESS EXCLUSIVE lock on o",
      "CREATE OR REPLACE VIEW v AS SELECT 2 AS n": "ACCESS EXCLUSIVE lock on v",
      "CREATE TABLE e3 PARTITION OF e FOR VALUES FROM (30) TO (40)": "ACCESS EXCLUSIVE lock on e",
    ].sorted { $0.key < $1.key }
    let lines = cases.flatMap { ["\\echo =====", "BEGIN;", $0.key + ";", "\\why", "ROLLBACK;"] }
    let output = try ScratchHome(["schema.sql": Self.schema]).run(
      lines: lines, ["-f", "schema.sql"])
    for (item, part) in zip(cases, output.components(separatedBy: "=====\n").dropFirst()) {
      let shown = part.split(whereSeparator: \.isWhitespace).joined(separator: " ")
      #expect(shown.contains(item.value), "\(item.key): \(part)")
    }
  }
}
