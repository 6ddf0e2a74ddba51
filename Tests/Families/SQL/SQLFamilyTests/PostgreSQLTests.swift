import EngineAPI
import SQLFamily
import ServerKit
import TestKit
import Testing

/// Runs scripts of messages and expected responses in the notation of ``PostgreSQLMessages``. Some
/// are raw bytes recorded from drivers. A line prefixed with `b: ` belongs to a second client.
struct PostgreSQLTests {
  @Test(arguments: try GoldenScript.all(in: "Scripts/PostgreSQL"))
  func `responses to messages match PostgreSQL's`(script: GoldenScript) {
    let harness = Harness([sqlFamily])
    var clients: [String: Int] = [:]
    var clientCount = 0
    script.check { line in
      var (name, message) = ("a", line)
      if line.dropFirst().hasPrefix(": ") {
        (name, message) = (String(line.prefix(1)), String(line.dropFirst(3)))
      }
      if clients[name] == nil { clientCount += 1 }
      let id = clients[name] ?? clientCount
      if clients[name] == nil {
        clients[name] = id
        harness.open(id, "sql")
      }
      guard message != "(hears)" else {
        return PostgreSQLMessages.lines(of: harness.take(id)).joined(separator: "\n")
      }
      if message == "(leaves)" {
        harness.disconnect(id)
        clients[name] = nil
        return ""
      }
      guard let bytes = PostgreSQLMessages.bytes(of: message) else {
        return "no message: \(message)"
      }
      let response = PostgreSQLMessages.lines(of: harness.send(bytes, from: id))
      return (response + (harness.closedClients.contains(id) ? ["(closed)"] : [])).joined(
        separator: "\n")
    }
  }

  @Test func `messages may arrive one byte at a time`() throws {
    let lines = [
      "Startup user anna", "Parse - - select $1 + 1", "Bind - - 41", "Execute -", "Sync",
    ]
    let bytes = lines.flatMap { PostgreSQLMessages.bytes(of: $0) ?? [] }
    let whole = Harness([sqlFamily])
    whole.open(1, "sql")
    let pieces = Harness([sqlFamily])
    pieces.open(1, "sql")
    let response = bytes.flatMap { pieces.send([$0], from: 1) }
    #expect(response == whole.send(bytes, from: 1))
    #expect(PostgreSQLMessages.lines(of: response).suffix(3) == ["D 42", "C SELECT 1", "Z I"])
  }

  @Test func `a client that does not read gets backpressure`() {
    let harness = Harness([sqlFamily])
    harness.open(1, "sql")
    _ = harness.send(PostgreSQLMessages.bytes(of: "Startup user anna") ?? [], from: 1)
    let query = "Query select repeat('x', 1000) from generate_series(1, 100000)"
    let first = harness.sendOnce(PostgreSQLMessages.bytes(of: query) ?? [], from: 1)
    #expect(first.count > 1 << 20 && first.count < 3 << 20)
    #expect(harness.take(1).count > 90_000_000)
  }
}
