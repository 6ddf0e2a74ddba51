import KeyValueFamily
import SearchFamily
import ServerKit
import Testing
import Workbench

@Suite struct ClientFaultTests {
  private func fault(_ event: String, _ action: ClientFault.Action) -> ClientFault {
    ClientFault(familyIndex: 0, event: event, number: 1, action: action)
  }

  @Test func `drop after runs the request, even one that waits, and loses only its reply`() {
    let harness = Harness([keyValueFamily])
    let (counter, consumer, other) = (harness.connect(), harness.connect(), harness.connect())
    harness.workbench.hub.injection.faults = [
      fault("incr", .dropAfter), fault("blpop", .dropAfter),
    ]
    #expect(harness.send("INCR n\r\n", from: counter) == "")
    #expect(harness.send("BLPOP jobs 0\r\n", from: consumer) == "")
    #expect(harness.closedClients == [counter])
    #expect(harness.send("INCR n\r\nLPUSH jobs a\r\n", from: other) == ":2\r\n:1\r\n")
    #expect(harness.take(consumer).isEmpty && harness.closedClients == [counter, consumer])
    #expect(harness.send("LLEN jobs\r\n", from: other) == ":0\r\n")
  }

  @Test(arguments: ["incr", "exec"])
  func `an injected error discards a transaction`(event: String) {
    let harness = Harness([keyValueFamily])
    harness.workbench.hub.injection.faults = [fault(event, .error(code: "OOM", message: "OOM"))]
    let replies = harness.send(
      "MULTI\r\nSET a 1\r\nINCR n\r\nEXEC\r\nDBSIZE\r\n", from: harness.connect())
    #expect(replies.contains("-OOM") && replies.hasSuffix(":0\r\n"))
  }

  @Test(arguments: [
    "explode", "0 drop", "999", "Nope", "hold", "hold 2s after", "failover", "lag 1s", "outage",
    "crash",
  ])
  func `an action that cannot be honored is refused`(action: String) {
    let words = ["search", "any"] + action.split(separator: " ").map(String.init)
    #expect((try? ClientFault(parsing: words, in: Harness([searchFamily]).workbench)) == nil)
  }

  @Test func `a fault for one node spares other clients`() {
    let harness = Harness([keyValueFamily])
    harness.workbench.hub.injection.faults = [fault("any", .drop)]
    harness.workbench.hub.injection.faults[0].node = 1
    #expect(harness.send("INCR n\r\n", from: harness.connect()) == ":1\r\n")
  }

  @Test(arguments: ["429", "503"])
  func `search responds with the injected status`(code: String) {
    let harness = Harness([searchFamily])
    harness.workbench.hub.injection.faults = [fault("_search", .error(code: code, message: "busy"))]
    let response = harness.send("GET /_search HTTP/1.1\r\n\r\n", from: harness.connect())
    #expect(response.hasPrefix("HTTP/1.1 \(code)"))
  }
}
