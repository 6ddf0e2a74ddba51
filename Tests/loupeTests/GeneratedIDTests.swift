import Testing

/// Random IDs must not repeat in data that outlives its engine.
struct GeneratedIDTests {
  @Test(arguments: [
    "sql SELECT gen_random_uuid();", "cql SELECT uuid() FROM system.local;",
    "cypher RETURN randomUUID();", "queue queue.declare",
  ])
  func `a reopened engine generates new IDs`(statement: String) throws {
    let family = statement.prefix { $0 != " " }
    let commands = ["\\restart", "\\crash", "\\restart", "\\save data"]
    let script = [statement] + commands.flatMap { ["\(family) \($0)", statement] }
    let output = try ScratchHome().run(["-c", script.joined(separator: "\n")]).output
    let ids = output.matches(of: /[0-9a-f]{8}-[-0-9a-f]{27}|amq\.gen-[-\w]{22}/).map(\.output)
    #expect(Set(ids).count == 5, "\(output)")
  }

  @Test(arguments: [
    ("gen_random_uuid()", "\\close A"), ("md5(random()::text)::uuid", "\\close A"),
    ("gen_random_uuid()", "sql/A SELECT setseed(0.5);"), ("uuidv4()", "sql/A SET seed = 0.5;"),
    ("uuid_generate_v4()", "sql/A SELECT setseed(0.5);"),
    ("md5(gen_random_bytes(16))::uuid", "sql/A SELECT setseed(0.5);"),
    ("md5(gen_salt('bf'))::uuid", "sql/A SELECT setseed(0.5);"),
  ])
  func `a sql session does not repeat IDs`(expression: String, command: String) throws {
    let script =
      "CREATE EXTENSION pgcrypto;\nCREATE EXTENSION \"uuid-ossp\";\n"
      + String(repeating: "sql/A SELECT \(expression);\n\(command)\n", count: 3)
    #expect(try distinctIDs(printedBy: script).count == 3)
  }

  @Test func `shards generate different IDs after a statement that they all ran`() throws {
    let script = """
      \\topology sql sharded
      CREATE TABLE t (a int PRIMARY KEY, u uuid DEFAULT gen_random_uuid());
      \((1...4).map { "INSERT INTO t (a) VALUES (\($0));" }.joined(separator: "\n"))
      SELECT u FROM t;
      """
    #expect(try distinctIDs(printedBy: script).count == 4)
  }

  private func distinctIDs(printedBy script: String) throws -> Set<Substring> {
    let output = try ScratchHome(["s.sql": script]).run(["run", "s.sql"]).output
    return Set(output.matches(of: /[0-9a-f]{8}-[-0-9a-f]{27}/).map(\.output))
  }

  @Test func `a replay generates the same random numbers after restoring session settings`() throws
  {
    // The long statement makes the undo journal take an image.
    let script = """
      :param n => 3
      UNWIND range(1, 3) AS n CREATE (:Old {text: '\(String(repeating: "x", count: 1 << 20))'});
      CREATE (d:Draw {id: randomUUID()}) RETURN d.id;
      CREATE ();
      \\undo
      MATCH (d:Draw) RETURN d.id;
      """
    let output = try ScratchHome(["s.cypher": script]).run(["run", "s.cypher"]).output
    let ids = output.matches(of: /[0-9a-f]{8}-[-0-9a-f]{27}/).map(\.output)
    #expect(ids.count == 2 && ids[0] == ids[1], "\(output)")
  }
}
