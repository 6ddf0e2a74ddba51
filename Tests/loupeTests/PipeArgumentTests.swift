import Testing

/// The `args` field of a pipe request.
@Suite struct PipeArgumentTests {
  @Test(arguments: ["sql", "kv", "doc", "cql", "cypher", "search", "stream", "queue"])
  func `invalid arguments are refused`(family: String) throws {
    let home = try ScratchHome(["in": #"{"family": "\#(family)", "args": ["db.a.drop()", "x"]}"#])
    #expect(try home.run(shell: "loupe pipe < in").output.contains("\"ok\":false"))
  }
}
