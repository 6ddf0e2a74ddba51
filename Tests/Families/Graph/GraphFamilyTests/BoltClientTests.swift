import EngineAPI
import GraphFamily
import ServerKit
import Testing

@testable import BoltWire
@testable import GraphEngine

/// Routing of `\connect`, with responses from a mock server.
struct BoltClientTests {
  private let prompt = ConnectedPrompt([graphFamily])

  @Test(arguments: [
    ("neo4j", ["localhost:7687"], true), ("bolt", ["localhost:7687"], false),
    // The leader steps down, is missing during an election, or cannot be reached.
    ("neo4j", ["h:1", "localhost:7687"], true), ("neo4j", ["", "", "localhost:7687"], true),
    ("neo4j", ["h:2", "h:2", "localhost:7687"], true), ("neo4j", [], false),
  ])
  func `only neo4j addresses route to the leader`(scheme: String, leaders: [String], writes: Bool) {
    var leaders = leaders[...]
    prompt.network.mockPorts[1] = { request in
      guard request.count > 3 else { return [] }
      if request[0] == 0x60 { return [0, 0, 4, 5] }
      var (response, fields): (BoltResponse, Value) = (.success, [:])
      switch BoltRequest(rawValue: request[3]) {
      case .route:
        let addresses = leaders.popFirst().flatMap { $0.isEmpty ? nil : [Value.text($0)] } ?? []
        fields = ["rt": ["servers": [["role": "WRITE", "addresses": .array(addresses)]]]]
      case .run: (response, fields) = (.failure, ["code": "Neo.ClientError.Cluster.NotALeader"])
      default: break
      }
      var bytes: [UInt8] = []
      bytes.append(boltMessage: response.rawValue, [PackStreamWriter.encoded(fields)[...]])
      return bytes
    }
    _ = prompt.reply("\\connect \(scheme)://h:1")
    #expect(prompt.reply("CREATE (:A);").contains("NotALeader") != writes)
    _ = prompt.reply("\\connect bolt://localhost")
    #expect(prompt.reply("MATCH (a) RETURN count(a);").hasSuffix(writes ? "\n1" : "\n0"))
  }
}
