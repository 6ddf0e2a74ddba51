import EngineAPI
import SearchFamily
import ServerKit
import Testing

@testable import HTTPWire

/// Retries, warnings and partial results of `\connect`, with responses from a mock server.
struct HTTPClientTests {
  private let prompt = ConnectedPrompt([searchFamily])

  @Test(arguments: [
    ("GET /a/_search", "503", 4, 350), ("POST /a/_search {}", "502", 4, 350),
    ("POST /a/_doc {}", "503", 1, 0), ("PUT /a/_doc/_search {}", "504", 1, 0),
    ("POST /a/_doc {}", "429", 5, 750), ("POST /a/_delete_by_query {}", "429", 1, 0),
    ("GET /_search/scroll {}", "503", 1, 0), ("GET /a", "500", 1, 0),
    ("GET /a", "429 Busy\r\nRetry-After: 1", 2, 1000),
    ("GET /a", "429 Busy\r\nRetry-After: 60", 1, 0),
  ])
  func `an HTTP request is retried only if that is safe`(
    request: String, status: String, count: Int, milliseconds: Int64
  ) {
    var requestCount = 0
    connectToHTTP {
      requestCount += 1
      return status
    }
    _ = prompt.reply(request)
    #expect(requestCount == count && prompt.network.nowMilliseconds == milliseconds)
  }

  @Test func `the Warning header is shown`() {
    connectToHTTP { "200 OK\r\n" + #"Warning: 299 ES "old, \"x\"" "a date", 299 ES "slow""# }
    let warnings = prompt.reply("GET /a").split(separator: "\n").filter { $0.contains("WARNING") }
    #expect(warnings.map { $0.drop { $0 != " " }.drop { $0 == " " } } == [#"old, "x""#, "slow"])
  }

  /// - Parameter status: the status and headers of each response except the greeting.
  private func connectToHTTP(status: @escaping () -> String) {
    prompt.network.mockPorts[1] = { request in
      guard !request.isEmpty else { return [] }
      let head = request.starts(with: "GET / ".utf8) ? "200" : status()
      return Array("HTTP/1.1 \(head)\r\nContent-Length: 2\r\n\r\n{}".utf8)
    }
    _ = prompt.reply("\\connect http://h:1?retry_timeout=1")
  }

  @Test(arguments: [
    (#"{"took": 1, "timed_out": false, "_shards": {"total": 2, "failed": 0}}"#, nil),
    (#"{"took": 1, "_shards": {"total": 2, "failed": 1}}"#, "1 of 2 shards failed"),
    (#"{"took": 1, "timed_out": true}"#, "the request timed out"),
    (#"{"responses": [{"took": 1, "timed_out": true}]}"#, "the request timed out"),
    (#"{"took": 1, "failures": [{}]}"#, "the request failed for 1 of its documents"),
    (#"{"_source": {"took": 1, "timed_out": true}}"#, nil),
  ])
  func `a partial result of a search server is an error`(body: String, reason: String?) {
    let message = Response(status: 200, body: Array(body.utf8)).partialFailure?.message
    #expect(message == reason.map { $0 + "; the result is incomplete" })
  }
}
