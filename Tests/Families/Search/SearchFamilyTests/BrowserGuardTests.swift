import EngineAPI
import EngineHost
import SearchEngine
import SearchFamily
import ServerKit
import Testing

@testable import HTTPWire
@testable import Server
@testable import Workbench

/// A web page must not be able to use the HTTP port.
struct BrowserGuardTests {
  private static let allowed = [
    "Host: localhost:9200", "Host: 127.0.0.1:9200", "Host: [::1]:9200", "Host: elasticsearch",
    "Host: host.docker.internal:9200", "Host: ES.localhost", "Sec-Fetch-Site: none",
    "Host: localhost:9200\r\nOrigin: http://localhost:9200", "Sec-Fetch-Mode: cors",
    "Content-Type: application/x-ndjson", "Content-Type: Application/JSON ; charset=UTF-8",
    "Content-Type: application/vnd.elasticsearch+json; compatible-with=8",
  ]
  private static let forbidden = [
    "Origin: http://page.example", "Origin: null", "Sec-Fetch-Site: cross-site",
    "Host: localhost:9200\r\nOrigin: http://localhost:3000", "Host: page.example:9200",
    "Host: page.example:9200\r\nOrigin: http://page.example:9200", "Host: localhost.page.example",
    "Host: 127.0.0.1.page.example",
  ]
  private static let notJSON = [
    "text/plain; note=json", "multipart/form-data; boundary=application/json",
    "application/x-www-form-urlencoded", "application/json, text/plain",
  ]

  @Test(
    arguments: allowed.map { ($0, 200) } + forbidden.map { ($0, 403) }
      + notJSON.map { ("User-Agent: Mozilla/5.0\r\nContent-Type: \($0)", 406) }
      + notJSON.map { ("Content-Type: \($0)", 200) })
  func `every method is checked, even without a body`(headers: String, status: Int) {
    let harness = Harness([searchFamily])
    let id = harness.connect("search")
    _ = harness.send("PUT /books HTTP/1.1\r\n\r\n", from: id)
    for line in ["GET /books", "HEAD /books", "POST /books/_refresh", "DELETE /books"] {
      let reply = harness.send("\(line) HTTP/1.1\r\n\(headers)\r\n\r\n", from: id)
      #expect(reply.hasPrefix("HTTP/1.1 \(status) "), "\(line): \(reply)")
    }
    let isKept = harness.send("HEAD /books HTTP/1.1\r\n\r\n", from: id).hasPrefix("HTTP/1.1 200 ")
    #expect(isKept == (status != 200))
  }

  @Test func `enabling security is rejected rather than ignored`() {
    let harness = Harness([searchFamily])
    let body = #"{"persistent": {"xpack.security.enabled": true}}"#
    let head = "PUT /_cluster/settings HTTP/1.1\r\nContent-Type: application/json\r\n"
    let request = head + "Content-Length: \(body.utf8.count)\r\n\r\n" + body
    #expect(harness.send(request, from: harness.connect("search")).hasPrefix("HTTP/1.1 501 "))
  }

  @Test(arguments: [("curl/8", true), ("Mozilla/5.0", false)])
  func `on non-loopback interfaces only browsers need a local host name`(
    agent: String, isAllowed: Bool
  ) throws {
    let head = Array("GET / HTTP/1.1\r\nHost: es.example.com\r\nUser-Agent: \(agent)\r\n\r\n".utf8)
    let read = try HTTPRequest.read(head.span)
    let request = try #require(read).request
    let refusal = BrowserGuard.refusal(
      of: request, hasBody: false, serverAddress: "192.0.2.1:9200",
      advertisedAddress: "192.0.2.1:9200")
    #expect((refusal == nil) == isAllowed)
  }

}
