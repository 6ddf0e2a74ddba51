import SearchFamily
import Server
import ServerKit
import Testing
import Workbench

struct HTTPTests {

  private func harness() -> Harness {
    let harness = Harness([searchFamily])
    harness.open(1, "search")
    return harness
  }

  @Test(arguments: [
    "Content-Length: 14\r\n\r\n{\"name\":\"Rex\"}",
    "Transfer-Encoding: chunked\r\n\r\n5\r\n{\"nam\r\n9;x=1\r\ne\":\"Rex\"}\r\n0\r\n\r\n",
  ])
  func acceptsFixedLengthAndChunkedBodies(_ rest: String) {
    let harness = harness()
    let head = "PUT /pets/_doc/1 HTTP/1.1\r\nHost: a\r\nContent-Type: application/json\r\n"
    // Send one byte at a time, since the result must not depend on packet boundaries.
    let response = Array((head + rest).utf8).reduce(into: [UInt8]()) {
      $0 += harness.send([$1], from: 1)
    }
    let text = String(decoding: response, as: UTF8.self)
    #expect(
      text.hasPrefix("HTTP/1.1 201 Created\r\nX-elastic-product: Elasticsearch\r\n"), "\(text)")
    let found = harness.send("GET /pets/_doc/1 HTTP/1.1\r\n\r\n", from: 1)
    #expect(found.contains("\"_source\":{\"name\":\"Rex\"}"), "\(found)")
  }

  @Test(arguments: ["_search", "pets", "post"])
  func `a fault matches the endpoint, the index or the method`(event: String) {
    let harness = harness()
    harness.workbench.hub.injection.faults = [
      ClientFault(familyIndex: 0, event: event, number: 1, action: .drop)
    ]
    #expect(harness.send("GET /_cat/indices HTTP/1.1\r\n\r\n", from: 1).hasPrefix("HTTP/1.1 200"))
    #expect(harness.send("POST /pets/_search?size=1 HTTP/1.1\r\n\r\n", from: 1).isEmpty)
    #expect(harness.closedClients == [1])
  }

  @Test func respondsWithTheRequestedContentType() {
    let type = "application/vnd.elasticsearch+json; compatible-with=8"
    let response = harness().send("GET / HTTP/1.1\r\nAccept: \(type)\r\n\r\n", from: 1)
    #expect(response.contains("content-type: \(type)\r\n"), "\(response)")
  }

  @Test func `a setting without effect causes a warning header`() {
    let body = #"{"settings":{"codec":"default","number_of_replicas":0,"merge.a\r\nb":1}}"#
    let head = "PUT /a HTTP/1.1\r\nContent-Type: application/json\r\nContent-Length: "
    let response = harness().send(head + "\(body.utf8.count)\r\n\r\n" + body, from: 1)
    let warnings = response.split(separator: "\r\n").filter { $0.hasPrefix("Warning: 299 ") }
    #expect(
      warnings.map { $0.drop { $0 != "[" }.prefix { $0 != " " } } == [
        "[index.codec]", "[index.merge.ab]",
      ], "\(response)")
  }

  @Test func sendsNoBodyForHead() {
    let response = harness().send("HEAD /nope HTTP/1.1\r\n\r\n", from: 1)
    #expect(response.hasPrefix("HTTP/1.1 404 Not Found\r\n") && response.hasSuffix("\r\n\r\n"))
  }

  @Test(arguments: [
    ("nonsense\r\n\r\n", "400"), ("GET / HTTP/1.1\r\nContent-Length: -1\r\n\r\n", "400"),
    ("POST /a/_doc HTTP/1.1\r\nContent-Length: 999999999999\r\n\r\n", "413"),
    (
      "POST /a HTTP/1.1\r\nTransfer-Encoding: chunked\r\n\r\n1\r\na\r\n7fffffffffffffff\r\n",
      "413"
    ),
    ("POST /a HTTP/1.1\r\nTransfer-Encoding: chunked\r\n\r\nxyz\r\n", "400"),
  ])
  func disconnectsOnMalformedRequests(_ sent: String, _ status: String) {
    let harness = harness()
    let response = harness.send(sent, from: 1)
    #expect(response.hasPrefix("HTTP/1.1 \(status) "), "\(response)")
    #expect(harness.closedClients == [1])
  }

  /// A web page can send these content types without a CORS preflight.
  @Test func rejectsOtherContentTypes() {
    let response = harness().send(
      "POST /pets/_doc HTTP/1.1\r\nContent-Type: text/plain\r\nContent-Length: 2\r\n\r\n{}", from: 1
    )
    #expect(response.hasPrefix("HTTP/1.1 406 "), "\(response)")
  }
}
