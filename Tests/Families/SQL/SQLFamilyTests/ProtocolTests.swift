import SQLFamily
import ServerKit
import TestKit
import Testing

/// `\connect` against Loupe's own server.
struct ProtocolTests {
  @Test(arguments: try GoldenScript.all(in: "Scripts/Connect"))
  func `server responses match the golden scripts`(script: GoldenScript) {
    ConnectedPrompt.check(script, among: [sqlFamily])
  }

  @Test func `damaged messages crash neither the server nor the prompt`() throws {
    let fuzzer = try ProtocolFuzzer(sqlFamily)
    let lines = [
      "Startup user anna", "Query create table e (a int primary key, b text)",
      "Parse s - insert into e values ($1, $2) returning *", "Describe S s", "Bind p s 1 x",
      "Describe P p", "Execute p 1", "Execute p", "Close S s", "Sync", "Query copy e from stdin",
      "CopyData 2\\x09y\\x0a", "CopyDone", "Query copy e to stdout (format binary)",
    ]
    fuzzer.checkRequests(recordings: [lines.compactMap(PostgreSQLMessages.bytes)])
    fuzzer.checkResponses()
  }
}
