import Testing

@testable import SearchEngine

/// Parsing of curl commands as they appear in tutorials.
@Suite struct CurlTests {
  private func request(_ line: String) throws -> RESTRequest {
    try RESTRequest(Array(line.utf8))
  }

  @Test(arguments: [
    "curl -X POST 'localhost:9200/a/_search?pretty' -H 'Content-Type: application/json' -d '{}'",
    "curl -sXPOST -u elastic:secret http://localhost:9200/a/_search?pretty -d'{}' | jq '.hits'",
    "curl -k -sS \"https://localhost:9200/a/_search\" --json \"{}\" > hits.json",
  ]) func `options may be separate or combined`(_ line: String) throws {
    let request = try request(line)
    #expect(request.method == "POST")
    #expect(request.path == ["a", "_search"])
    #expect(request.body == Array("{}".utf8))
  }

  @Test func `a backslash in double quotes escapes shell metacharacters`() throws {
    let request = try request(
      #"curl localhost:9200/a/_bulk -d "{\"index\": {}}\n{\"a\": \"\\\"\"}""#)
    #expect(String(decoding: request.body, as: UTF8.self) == #"{"index": {}}\n{"a": "\""}"#)
  }

  @Test func `curl commands are split into words as a shell would split them`() throws {
    for (line, method, path, query) in [
      ("curl localhost:9200/a/_count 2>/dev/null", "GET", "a/_count", nil),
      ("curl -s localhost:9200/a/_count >/dev/null 2>&1 &", "GET", "a/_count", nil),
      ("curl 'localhost:9200/a/_count?q=u:\"http://x\"'", "GET", "a/_count", "u:\"http://x\""),
      (
        "curl -G localhost:9200/a/_count --data-urlencode 'q=a b' -d pretty", "GET", "a/_count",
        "a b"
      ),
    ] as [(String, String, String, String?)] {
      let request = try RESTRequest(Array(line.utf8))
      #expect(request.method == method && request.path.joined(separator: "/") == path, "\(line)")
      #expect(request.parameters["q"] == query, "\(line)")
    }
  }
}
