import EngineAPI
import EngineHost
import KeyValueFamily
import SQLFamily
import Server
import ServerKit
import Testing

@testable import Workbench

/// How the workbench interacts with connected clients: faults, copies, undo and restarts.
struct ClientTests {
  @Test func anInjectedFaultFiresOnce() {
    let harness = Harness([keyValueFamily])
    harness.workbench.hub.injection.faults = [
      ClientFault(
        familyIndex: 0, event: "get", number: 2, action: .error(code: "BUSY", message: "BUSY now"))
    ]
    harness.open(1, "kv")
    #expect(harness.send("GET a\r\nGET a\r\nGET a\r\n", from: 1) == "$-1\r\n-BUSY now\r\n$-1\r\n")
  }

  @Test func aDroppedConnectionGetsNoResponse() {
    let harness = Harness([keyValueFamily])
    harness.workbench.hub.injection.faults = [
      ClientFault(familyIndex: 0, event: ClientFault.any, number: 1, action: .drop)
    ]
    harness.open(1, "kv")
    #expect(harness.send("SET a 1\r\n", from: 1) == "")
    #expect(harness.closedClients == [1])
  }

  @Test func aCopyIsPrivateToItsClient() throws {
    let harness = Harness([keyValueFamily])
    harness.open(1, "kv")
    _ = harness.send("SET a 1\r\n", from: 1)
    let client = Client(number: 9, address: "", familyIndex: 0, of: harness.workbench.hub)
    try client.useCopy(named: "test-1")
    let session = try client.session()
    session.run(Array("SET a 2".utf8).span) { _ in }
    #expect(harness.send("GET a\r\n", from: 1) == "$1\r\n1\r\n")
    #expect(harness.workbench.hub.copies.count == 1)
    client.leave()
    #expect(harness.workbench.hub.copies.isEmpty && harness.workbench.hub.clients.count == 1)
  }

  @Test(arguments: [["AUTH"], ["hello", "2", "auth"]])
  func `a kv login selects a copy`(command: [String]) {
    let harness = Harness([keyValueFamily])
    let (base, copy) = (harness.connect(), harness.connect())
    _ = harness.send("SET a 1\r\n", from: base)
    let words = command + ["default@test-1", "any\r\n"]
    let login = "*\(words.count)\r\n" + words.map { "$\($0.utf8.count)\r\n\($0)\r\n" }.joined()
    for byte in login.utf8 { #expect(harness.send([byte], from: copy).first != UInt8(ascii: "-")) }
    #expect(harness.send("INCR a\r\n", from: copy) == ":2\r\n")
    #expect(harness.send("GET a\r\n", from: base) == "$1\r\n1\r\n")
  }

  @Test func `a copy has the committed data, and replays no statement`() throws {
    let harness = Harness([sqlFamily])
    func run(_ text: String, as number: Int, in copy: String?) throws -> Client {
      let client = Client(number: number, address: "", familyIndex: 0, of: harness.workbench.hub)
      try client.useCopy(named: copy)
      for statement in text.split(separator: ";") {
        try client.session().run(Array(statement.utf8).span) {
          if case .failure(let error) = $0 { Issue.record("\(statement): \(error.message)") }
        }
      }
      return client
    }
    let insert = "INSERT INTO t (id) VALUES (gen_random_uuid())"
    let table = "CREATE TABLE t (id uuid PRIMARY KEY, n int UNIQUE)"
    _ = try run("\(table); \(insert); BEGIN; UPDATE t SET n = 1", as: 1, in: nil)
    let copy = try run("\(insert); INSERT INTO t VALUES (gen_random_uuid(), 1)", as: 2, in: "a")
    let journal = try #require(harness.workbench.hub.copies.first).host.journal
    #expect(journal.end.event <= 4)
    copy.leave()
  }

  @Test func undoKeepsTheConnection() throws {
    let harness = Harness([keyValueFamily])
    harness.open(1, "kv")
    _ = harness.send("SET a 1\r\nSET a 2\r\n", from: 1)
    _ = try harness.workbench.time.undo(in: 0)
    #expect(harness.send("GET a\r\n", from: 1) == "$1\r\n1\r\n")
    #expect(harness.closedClients.isEmpty)
  }

  @Test func aRestartClosesTheConnection() throws {
    let harness = Harness([keyValueFamily])
    harness.open(1, "kv")
    _ = harness.send("SET a 1\r\n", from: 1)
    try harness.workbench.engines.host(0).restart()
    _ = harness.send("GET a\r\n", from: 1)
    #expect(harness.closedClients == [1])
  }
}
