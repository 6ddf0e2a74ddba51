import EngineHost
import KeyValueFamily
import Server
import ServerKit
import Testing

@testable import Workbench

/// What the workbench has to do with its clients.
struct ClientTests {
  @Test func aFaultHappensOnce() {
    let harness = Harness([keyValueFamily])
    harness.workbench.clientFaults = [
      ClientFault(
        familyIndex: 0, event: "get", number: 2, action: .error(code: "BUSY", message: "BUSY now"))
    ]
    harness.open(1, "kv")
    #expect(harness.send("GET a\r\nGET a\r\nGET a\r\n", from: 1) == "$-1\r\n-BUSY now\r\n$-1\r\n")
  }

  @Test func aConnectionThatBreaksGetsNoAnswer() {
    let harness = Harness([keyValueFamily])
    harness.workbench.clientFaults = [
      ClientFault(familyIndex: 0, event: ClientFault.any, number: 1, action: .drop)
    ]
    harness.open(1, "kv")
    #expect(harness.send("SET a 1\r\n", from: 1) == "")
    #expect(harness.ended == [1])
  }

  @Test func aCopyIsItsClientsOwn() throws {
    let harness = Harness([keyValueFamily])
    harness.open(1, "kv")
    _ = harness.send("SET a 1\r\n", from: 1)
    let client = Client(number: 9, address: "", familyIndex: 0, of: harness.workbench)
    try client.useCopy(named: "test-1")
    let session = try client.session()
    session.run(Array("SET a 2".utf8).span) { _ in }
    #expect(harness.send("GET a\r\n", from: 1) == "$1\r\n1\r\n")
    #expect(harness.workbench.copies.count == 1)
    client.leave()
    #expect(harness.workbench.copies.isEmpty && harness.workbench.clients.count == 1)
  }

  @Test func goingBackKeepsTheConnection() throws {
    let harness = Harness([keyValueFamily])
    harness.open(1, "kv")
    _ = harness.send("SET a 1\r\nSET a 2\r\n", from: 1)
    _ = try harness.workbench.undo(in: 0)
    #expect(harness.send("GET a\r\n", from: 1) == "$1\r\n1\r\n")
    #expect(harness.ended.isEmpty)
  }

  @Test func aRestartEndsIt() throws {
    let harness = Harness([keyValueFamily])
    harness.open(1, "kv")
    _ = harness.send("SET a 1\r\n", from: 1)
    try harness.workbench.host(0).restart()
    _ = harness.send("GET a\r\n", from: 1)
    #expect(harness.ended == [1])
  }
}
