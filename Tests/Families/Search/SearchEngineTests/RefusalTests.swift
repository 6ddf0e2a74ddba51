import EngineAPI
import TestKit
import Testing

@testable import SearchEngine

/// Requests that Elasticsearch refuses. The verdicts are those of OpenSearch 3.
@Suite struct RefusalTests {
  private func check(_ request: String, isRefused: Bool) throws {
    let client = try SearchTestClient()
    client.send(
      """
      PUT /a {"mappings": {"properties": {"k": {"type": "keyword"},
        "w": {"type": "text", "analyzer": "keyword"},
        "g": {"type": "keyword", "ignore_above": 9}}}}
      """)
    client.send(#"PUT /a/_doc/1?refresh {"t": "red fox", "n": 3, "price": 2.5}"#)
    #expect(client.send(request).contains("root_cause") == isRefused)
  }

  @Test(arguments: [
    ("int x = doc['price'].value; x", true), ("int x = (int) doc['price'].value; x", false),
    ("int s = 0; s = s + doc['n'].value; s", true), ("int x = 1; x += 1.5; x", false),
    ("int f(int a) { a } f(1.5)", true), ("String x = 1; x", true), ("float x = 1.5f; x", false),
    ("int x = params.no; 1", true), ("Integer x = params.no; 1", false),
    ("if (doc['n'].value) { return 1 } 0", true), ("if (doc['n'].value < 0) { return no } 1", true),
    ("doc.no.size()", true), ("doc['t'].size()", true), ("doc.containsKey('no')", false),
    ("float x = 1.5; x", true), ("byte x = 200; x", true), ("byte x = -5; x", false),
    ("Set x = [1]; 1", true), ("Set x = new HashSet(); 1", false),
    ("int[] a = new int[1]; a[0] = 1.5; 1", true), ("int[] a = new int[1]; a[0] += 1.5; 1", false),
    ("String f(String s) { s } f(1)", true), ("(String) 1", true), ("(int) true", true),
    ("(int) 'a'", true), ("(char) 'a' + 1", false), ("(List) 'a'", true), ("true + 1", true),
    ("true == 1", true), ("3000000000", true), ("3000000000L", false), (#"'a\\tb'"#, true),
  ])
  func `scripts follow Painless's types and the mapping`(source: String, isRefused: Bool) throws {
    try check(
      #"GET /a/_search {"script_fields": {"x": {"script": "\#(source)"}}}"#, isRefused: isRefused)
  }

  @Test(arguments: [("k", true), ("w", true), ("g", false), ("t", false)])
  func `a term has at most 32,766 bytes`(field: String, isLimited: Bool) throws {
    let longest = String(repeating: "x", count: 32_766)
    try check(#"PUT /a/_doc/2 {"\#(field)": "\#(longest)"}"#, isRefused: false)
    try check(#"PUT /a/_doc/2 {"\#(field)": "\#(longest)x"}"#, isRefused: isLimited)
  }
}
