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
