import EngineAPI
import TestKit
import Testing

@testable import SearchEngine

/// Templates and ingest pipelines. Each case is a regression test.
@Suite struct PipelineTests {
  private static func tried(_ processors: String, _ source: String = "{}") -> String {
    "POST /_ingest/pipeline/_simulate {\"pipeline\": {\"processors\": [\(processors)]}, \"docs\": "
      + "[{\"_source\": \(source)}]}"
  }

  private static let cases: [SearchTestClient.Case] = [
    // Templates.
    (
      [
        "POST /_render/template {\"source\": \"{\\\"a\\\": \\\"{{#url}}{{h}}/x y{{/url}}\\\", "
          + "\\\"b\\\": "
          + "\\\"{{#join delimiter='; '}}l{{/join delimiter='; '}}\\\"}\", \"params\": "
          + "{\"h\": \"b&c\", "
          + "\"l\": [1, 2]}}"
      ], "{\"a\":\"b%26c%2Fx+y\",\"b\":\"1; 2\"}"
    ),
    (
      [
        "POST /_render/template {\"source\": \"\(String(repeating: "{{#a}}", count: 26))"
          + String(repeating: "x", count: 10_000)
          + "\(String(repeating: "{{/a}}", count: 26))\", \"params\": {\"a\": [1, 2]}}"
      ], "larger than 16 MiB"
    ), (["POST /_render/template {\"source\": \"{{>other}}\"}"], "[{{>other}}], is not supported"),
    // Pipelines.
    (
      [
        tried(
          "{\"grok\": {\"field\": \"m\", \"patterns\": [\"%{IP:ip}\"]}}",
          "{\"m\": \"at 10:20:30 1.2.3.4\"}")
      ],
      "\"ip\":\"1.2.3.4\""
    ),
    (
      [
        tried(
          "{\"grok\": {\"field\": \"m\", \"patterns\": [\"%{IP:ip}\"]}}",
          "{\"m\": \"from fe80::1:2 on\"}")
      ],
      "\"ip\":\"fe80::1:2\""
    ),
    (
      [
        tried(
          "{\"dot_expander\": {\"field\": \"a.b\"}}", "{\"a.b\": 1, \"n\": 123456789012345678901}")
      ],
      "\"_source\":{\"n\":123456789012345678901,\"a\":{\"b\":1}}"
    ),
    (
      [
        tried(
          "{\"script\": {\"source\": \"ctx.a = 1\"}}",
          "{\"n\": 123456789012345678901, \"m\": 1e400}")
      ],
      "\"n\":123456789012345678901,\"m\":1e400"
    ),
    (
      [tried("{\"remove\": {\"keep\": [\"a\"]}}", "{\"a\": 1, \"b.c\": 2}")],
      "\"_source\":{\"a\":1}"
    ),
    (
      [
        tried(
          "{\"set\": {\"field\": \"\(String(repeating: "a.", count: 30_000))b\", \"value\": 1}}")
      ],
      "more than 100 steps"
    ),
    (
      [
        tried(
          Array(
            repeating: "{\"set\": {\"field\": \"a\", \"value\": \"{{a}}{{a}}\"}}", count: 60
          ).joined(separator: ","), "{\"a\": \"0123456789\"}")
      ], "larger than 100 MiB"
    ),
    (
      [
        tried(
          (0..<60).map { _ in
            "{\"set\": {\"field\": \"b\", \"copy_from\": \"a\"}}, {\"set\": {\"field\": \"a.l\", "
              + "\"copy_from\": \"b\"}}, {\"set\": {\"field\": \"a.r\", \"copy_from\": \"b\"}}"
          }.joined(separator: ","),
          "{\"a\": {\"x\": \"\(String(repeating: "x", count: 10_000))\"}}")
      ], "larger than 100 MiB"
    ),
    (
      [
        tried(
          "{\"community_id\": {}}, {\"network_direction\": {\"internal_networks\": [\"private\"]}}",
          "{\"source\": {\"ip\": \"128.232.110.120\", \"port\": 34855}, \"destination\": {\"ip\": "
            + "\"66.35.250.204\", \"port\": 80}, \"network\": {\"transport\": \"tcp\"}}")
      ],
      "\"community_id\":\"1:LQU9qZlK+B5F3KDmev6m5PMibrg=\",\"direction\":\"external\""
    ),
    (
      [
        tried(
          "{\"redact\": {\"field\": \"m\", \"patterns\": [\"%{IP:ip}\", "
            + "\"%{EMAILADDRESS:mail}\"]}}",
          "{\"m\": \"1.2.3.4 and 5.6.7.8 of ann@x.org\"}")
      ], "\"m\":\"<ip> and <ip> of <mail>\""
    ),
    (
      [
        tried(
          "{\"uri_parts\": {\"field\": \"u\"}}",
          "{\"u\": \"https://a:b@x.org:81/d/f.html?q=1#top\"}")
      ],
      "\"port\":81"
    ),
    (
      [
        tried(
          "{\"reroute\": {\"dataset\": \"nginx\"}}, {\"fail\": {\"message\": \"no\"}}", "{\"a\": 1}"
        ).replacingIndex("logs-all-default")
      ], "\"_index\":\"logs-nginx-default\""
    ),
  ]

  @Test func `processors transform documents as expected`() throws {
    try SearchTestClient.check(Self.cases)
  }

  @Test func `a policy that fails midway keeps the documents already copied`() throws {
    let harness = try FamilyHarness(searchEngineFamily)
    for request in [
      "PUT /a {\"mappings\": {\"enabled\": false}}", "PUT /a/_doc/1 {\"e\": \"x\", \"n\": 1}",
      "PUT /a/_doc/2?refresh {\"e\": {\"no\": \"text\"}}",
      "PUT /_enrich/policy/p {\"match\": {\"indices\": \"a\", \"match_field\": \"e\", "
        + "\"enrich_fields\": [\"n\"]}}",
    ] { _ = harness.run(request) }
    #expect(harness.run("POST /_enrich/policy/p/_execute").contains("failed to parse field [e]"))
    let before = harness.run("GET /.enrich-p/_doc/1")
    #expect(before.contains("\"found\": true"))
    _ = harness.run("\\crash")
    #expect(harness.run("GET /.enrich-p/_doc/1") == before)
  }
}

extension String {
  /// Adds `_index` to the document of a simulate request.
  fileprivate func replacingIndex(_ name: String) -> String {
    components(separatedBy: "[{\"_source\"").joined(
      separator: "[{\"_index\": \"\(name)\", \"_source\"")
  }
}
