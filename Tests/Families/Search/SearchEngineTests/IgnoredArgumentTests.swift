import EngineAPI
import Testing

@testable import SearchEngine

/// Script arguments and write options are either honored or rejected, never ignored. The expected
/// values come from OpenSearch 3.
@Suite struct IgnoredArgumentTests {
  /// Scripts over the source `s`, each with the value that it assigns to `r`, or nil for an error.
  private static let scripts: [(String, String?)] = [
    ("r = new ArrayList(s.tags)", #"["b","a","b"]"#),
    ("r = new ArrayList(new HashSet(s.tags))", #"["a","b"]"#),
    ("r = new LinkedList(s.tags)", #"["b","a","b"]"#),
    ("r = new LinkedHashSet(s.tags)", #"["b","a"]"#),
    (
      "r = new HashSet(['pear', 'apple', 'fig', 'kiwi', 'plum'])",
      #"["plum","apple","pear","kiwi","fig"]"#
    ),
    (
      "def h = new HashSet(); for (int i = 20; i > 0; i--) { h.add(i * 7) } r = h",
      #"[98,35,133,70,7,105,42,140,77,14,112,49,84,21,119,56,91,28,126,63]"#
    ),
    ("r = new HashMap(s.m).get('z')", #"1"#),
    ("r = new LinkedHashMap(s.m).size()", #"2"#),
    ("def c = new ArrayList(s.tags); c.add('x'); r = s.tags", #"["b","a","b"]"#),
    ("def c = new HashMap(s.m); c.remove('z'); r = s.m.size()", #"2"#),
    (
      "Set h = new HashSet(); r = [h.add(1), h.add(1), h.remove(1), h.size()]",
      #"[true,false,true,0]"#
    ),
    ("r = new StringBuilder('a').append(1).append('b').toString()", #""a1b""#),
    ("r = new ArrayList(s.missing)", nil),
    ("r = new ArrayList(s.m)", nil),
    ("r = new HashMap(s.tags)", nil),
    ("r = new Nothing()", nil),
    ("r = new HashMap(16, 0.75f)", nil),
    ("r = new StringBuilder().append('x').toString()", #""x""#),
    ("s.tags.add(0, 'x'); r = s.tags", #"["x","b","a","b"]"#),
    ("s.tags.addAll(1, ['x', 'y']); r = s.tags", #"["b","x","y","a","b"]"#),
    ("s.tags.addAll('x'); r = s.tags", nil),
    ("r = [s.m.remove('z', 9), s.m.size(), s.m.remove('z', 1), s.m.size()]", #"[false,2,true,1]"#),
    ("def k = s.m.keySet(); s.m.q = 1; r = k.size()", #"3"#),
    ("def c = [:]; c.putAll(s.m); r = c.size()", #"2"#),
    ("r = 'abcabc'.indexOf('a', 1)", #"3"#),
    (
      "def t = ''; for (int i = 0; i < 70; i++) { t += 'a' } r = (t + t + 'b').indexOf(t + 'b')",
      "70"
    ),
    ("r = 'abc'.startsWith('b', 1)", #"true"#),
    ("r = 'a,b,c'.splitOnToken(',', 2)", #"["a","b,c"]"#),
    ("r = Integer.parseInt('ff', 16)", #"255"#),
    ("r = String.join('-', s.tags)", #""b-a-b""#),
    ("r = Integer.toString(5)", #""5""#),
    ("r = Integer.max(1, 2)", #"2"#),
    ("r = 'a'.trim(1)", nil),
    ("r = s.kind.length()", #"6"#),
    ("int i = 0; r = [i++, i++, i]", #"[0,1,2]"#),
    ("def l = [1, 2]; int i = 0; l[i++] += 5; r = l", #"[6,2]"#),
    ("r = 5 / 2d", #"2.5"#),
    ("r = (long) s.big", #"9007199254740993"#),
    ("r = s.big > 9007199254740992L", #"true"#),
    ("s.missing += 1; r = s.missing", nil),
    ("r = ['a': 1, 'b': 2] == ['b': 2, 'a': 1]", #"true"#),
    // OpenSearch rejects these scripts, so the expected results come from Java.
    ("r = new TreeSet(s.tags)", #"["a","b"]"#),
    ("def t = new TreeMap(s.m); t.put('b', 3); r = new ArrayList(t.keySet())", #"["a","b","z"]"#),
    ("r = new ArrayList(10)", #"[]"#),
    ("r = new HashSet(16)", #"[]"#),
    ("s.m.keySet().remove('z'); r = s.m", #"{"a":2}"#),
    ("s.m.values().clear(); r = s.m", #"{}"#),
    ("r = new HashSet([1, 2]) == new TreeSet([2, 1])", #"true"#),
  ]

  @Test(arguments: scripts)
  func `a script uses its arguments`(script: String, expected: String?) throws {
    let client = try SearchTestClient()
    client.send(#"PUT /a {"mappings": {"dynamic": false}}"#)
    client.send(
      #"PUT /a/_doc/1 {"tags": ["b", "a", "b"], "m": {"z": 1, "a": 2}, "#
        + #""kind": "String", "big": 9007199254740993}"#)
    let body: JSON = ["script": .string("def s = ctx._source; def r; \(script); s.r = r")]
    let response = client.send("POST /a/_update/1 " + body.serialized())
    #expect(response.contains("script_exception") == (expected == nil), "\(response)")
    #expect(try JSON(parsing: client.send("GET /a/_source/1"))["r"]?.serialized() == expected)
  }

  /// Each case has requests, whether the last one is rejected, and each document's index and `n`
  /// afterward. OpenSearch ignores a script's unknown key `param`, and writes nulls.
  private static let requests: [([String], Bool, String)] = [
    ([#"POST /a/_delete_by_query?dry_run=true {"query": {"match_all": {}}}"#], true, "a:1 a:2 a:3"),
    ([#"POST /a/_delete_by_query?max_docs=one {"query": {"match_all": {}}}"#], true, "a:1 a:2 a:3"),
    (
      [#"POST /a/_delete_by_query?max_docs=1&sort=n:desc {"query": {"match_all": {}}}"#], false,
      "a:1 a:2"
    ),
    (
      [#"POST /a/_delete_by_query?terminate_after=1 {"query": {"match_all": {}}}"#], false,
      "a:2 a:3"
    ),
    (
      [#"POST /a/_delete_by_query {"query": {"match_all": {}}, "terminate_after": 2}"#], false,
      "a:3"
    ),
    (
      [
        #"POST /a/_delete_by_query {"query": {"match_all": {}}, "script": {"source": "#
          + #""ctx.op = 'noop'"}}"#
      ], true, "a:1 a:2 a:3"
    ),
    (
      [#"POST /a/_delete_by_query {"query": {"match_all": {}}, "max_docs": "few"}"#], true,
      "a:1 a:2 a:3"
    ),
    (
      [
        #"POST /a/_delete_by_query {"query": {"match_all": {}}, "sort": ["n"], "#
          + #""search_after": [1]}"#
      ], true, "a:1 a:2 a:3"
    ),
    (
      [
        #"POST /a/_delete_by_query {"query": {"match_all": {}}, "post_filter": {"term": "#
          + #"{"n": 1}}}"#
      ], false, "a:2 a:3"
    ),
    ([#"POST /a/_delete_by_query?q=n:1 {"query": {"term": {"n": 2}}}"#], false, "a:2 a:3"),
    (
      [
        #"PUT /a/_alias/view-1 {"filter": {"term": {"n": 1}}}"#,
        #"POST /view-*/_delete_by_query {"query": {"match_all": {}}}"#,
      ], false, "a:2 a:3"
    ),
    (
      [
        #"PUT /b {"settings": {"number_of_shards": 2}}"#, #"PUT /b/_doc/1?routing=x {"n": 1}"#,
        #"PUT /b/_doc/2?routing=y {"n": 2}"#, #"PUT /b/_doc/3?routing=z {"n": 3}"#,
        #"PUT /b/_doc/4?routing=w&refresh {"n": 4}"#,
        #"POST /b/_delete_by_query?routing=x {"query": {"match_all": {}}}"#,
      ], false, "a:1 a:2 a:3 b:2 b:3"
    ),
    ([#"POST /a/_update_by_query {"script": {"source": "ctx._id = '9'"}}"#], true, "a:1 a:2 a:3"),
    (
      [
        #"POST /a/_update_by_query {"script": {"source": "ctx._source.n = params.n", "#
          + #""param": {"n": 0}}}"#
      ], true, "a:1 a:2 a:3"
    ),
    (
      [
        #"POST /_reindex {"source": {"index": "a"}, "dest": {"index": "b"}, "query": "#
          + #"{"term": {"n": 1}}}"#
      ], true, "a:1 a:2 a:3"
    ),
    (
      [#"POST /_reindex {"source": {"index": "a"}, "dest": {"index": "b", "op_type": "craete"}}"#],
      true, "a:1 a:2 a:3"
    ),
    (
      [#"POST /_reindex {"source": {"index": "a"}, "dest": {"index": "b", "routing": "x"}}"#], true,
      "a:1 a:2 a:3"
    ),
    (
      [
        #"PUT /b/_doc/2 {"n": 0}"#,
        #"POST /_reindex {"source": {"index": "a"}, "dest": {"index": "b", "op_type": "CREATE"}}"#,
      ], false, "a:1 a:2 a:3 b:0 b:1 b:3"
    ),
    (
      [
        #"POST /_reindex {"source": {"index": "a"}, "dest": {"index": "a"}, "script": "#
          + #"{"source": "ctx._source.n = 0"}}"#
      ], true, "a:1 a:2 a:3"
    ),
    ([#"POST /_reindex {"source": {"index": []}, "dest": {"index": "b"}}"#], true, "a:1 a:2 a:3"),
    (
      [
        #"POST /_reindex {"source": {"index": "a"}, "dest": {"index": "b"}, "script": "#
          + #"{"source": "ctx._index = ctx._index + '2'"}}"#
      ], false, "a2:1 a2:2 a2:3 a:1 a:2 a:3"
    ),
    (
      [
        #"POST /_reindex {"source": {"index": "a"}, "dest": {"index": "b"}, "script": "#
          + #"{"source": "ctx._id = null"}}"#
      ], false, "a:1 a:2 a:3 b:1 b:2 b:3"
    ),
    (
      [
        #"POST /_reindex {"source": {"index": "a", "script": {"source": "ctx.op = "#
          + #"'noop'"}}, "dest": {"index": "b"}}"#
      ], true, "a:1 a:2 a:3"
    ),
    (
      [#"POST /a/_update/1 {"script": "ctx._source.n = 0; ctx.op = 'skip'"}"#], false, "a:1 a:2 a:3"
    ),
    ([#"POST /a/_update/1 {"script": "ctx._source.n = 0", "doc": {"n": 7}}"#], true, "a:1 a:2 a:3"),
    (
      [#"POST /a/_update/1 {"script": "ctx._source.n = params.n", "params": {"n": 7}}"#], true,
      "a:1 a:2 a:3"
    ),
    (
      [
        #"POST /a/_update/9 {"script": "ctx.op = 'none'", "scripted_upsert": true, "#
          + #""upsert": {"n": 9}}"#
      ], false, "a:1 a:2 a:3"
    ),
    (
      [#"POST /a/_update/9 {"doc": {"n": 8}, "doc_as_upsert": true, "upsert": {"n": 9}}"#], false,
      "a:1 a:2 a:3 a:8"
    ),
    ([#"POST /a/_update/1?if_seq_no=x&if_primary_term=1 {"doc": {"n": 8}}"#], true, "a:1 a:2 a:3"),
    ([#"POST /a/_update/1?if_seqno=7 {"doc": {"n": 8}}"#], true, "a:1 a:2 a:3"),
    ([#"DELETE /a/_doc/1?if_seq_no=x&if_primary_term=1"#], true, "a:1 a:2 a:3"),
    (
      [
        #"PUT /_ingest/pipeline/p {"processors": [{"script": {"source": "ctx.n += 100"}}]}"#,
        #"PUT /a/_settings {"index.default_pipeline": "p"}"#,
        #"POST /a/_update/1 {"doc": {"m": 1}}"#,
      ], false, "a:101 a:2 a:3"
    ),
  ]

  @Test(arguments: requests)
  func `a write changes only what the request specifies`(
    requests: [String], isRefused: Bool, expected: String
  ) throws {
    let client = try SearchTestClient()
    for number in 1...3 { client.send("PUT /a/_doc/\(number)?refresh {\"n\": \(number)}") }
    let response = requests.map { client.send($0) }.last ?? ""
    #expect(response.hasPrefix("{\"error\"") == isRefused, "\(response)")
    client.send("POST /_refresh")
    let hits = try JSON(parsing: client.send("GET /_search"))["hits"]?["hits"]?.list ?? []
    let found = hits.map { "\($0["_index"]?.text ?? ""):\($0["_source"]?["n"]?.text ?? "")" }
    #expect(found.sorted().joined(separator: " ") == expected)
  }
}
