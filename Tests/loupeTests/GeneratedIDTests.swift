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
}
