import EngineAPI
import Storage
import TestKit
import Testing

@testable import SearchEngine

@Suite struct AnalysisTests {
  @Test func `language analyzers produce the expected tokens`() throws {
    let client = try SearchTestClient()
    for (language, text, expected) in [
      ("latvian", "tirgiem", "tirg"), ("estonian", "teadaolevalt", "teadaole"),
      ("sorani", "پیاوە", "پیاو"), ("bengali", "বাড়ী", "বার"), ("thai", "๑๒๓๔", "1234"),
      ("czech", "Pokud mluvime o volnem", "mluvim voln"), ("bulgarian", "градове", "град"),
      ("italian", "abbandonata", "abbandonat"), ("french", "sécuritaires", "securitair"),
      ("portuguese", "quilométricas", "quilometric"), ("greek", "Μία", "μια"),
      ("hindi", "हिन्दी", "हिंद"), ("spanish", "luces", "luz"),
    ] {
      let response = client.send(
        "GET /_analyze {\"analyzer\": \"\(language)\", \"text\": \"\(text)\"}")
      let tokens = (try JSON(parsing: response))["tokens"]?.list.compactMap { $0["token"]?.text }
      #expect(tokens?.joined(separator: " ") == expected, "\(language)")
    }
    #expect(
      client.send(
        "GET /_analyze?filter_path=tokens.token {\"tokenizer\": \"thai\", \"text\": \"ภาษาไทย\"}")
        == "{\"tokens\":[{\"token\":\"ภาษา\"},{\"token\":\"ไทย\"}]}")
  }

  @Test func `definitions that earlier releases stored still find their documents`() throws {
    let analysis = try JSON(
      parsing: #"""
        {"filter": {"none": {"type": "stemmer_override"}, "wide": {"type": "shingle",
        "max_shingle_size": 9}, "file": {"type": "synonym", "synonyms_path": "a.txt"}},
        "analyzer": {"old": {"tokenizer": "icu_tokenizer", "filter": ["kstem", "none", "wide",
        "file"]}}}
        """#)
    let body: JSON = [
      "settings": ["index": ["analysis": analysis]],
      "mappings": ["properties": ["t": ["type": "text", "analyzer": "old"]]],
    ]
    let disk = MemoryDisk()
    func open() throws -> SearchEngine {
      try SearchEngine(
        Environment(time: VirtualClock(), disk: disk, interrupt: InterruptFlag(), seed: 1))
    }
    func ask(_ request: String) throws -> String {
      String(decoding: try open().respond(RESTRequest(Array(request.utf8))).body, as: UTF8.self)
    }
    #expect(try ask("PUT /a " + body.serialized()).contains("[synonyms_path] in [file] is not"))
    var record: [UInt8] = []
    let description: JSON = [
      "uuid": "x", "settings": IndexSettings(body["settings"] ?? .null).flat,
      "mappings": body["mappings"] ?? .null,
    ]
    SearchChange.index("a", description).append(to: &record)
    try open().log.commit(record)
    #expect(try ask(#"PUT /a/_doc/1?refresh {"t": "running dogs"}"#).contains("created"))
    #expect(try ask("GET /a/_count?q=t:dog").contains(#""count":1"#))
  }

  /// Shingles are indexed alongside single words, so a two-word query still matches a text with
  /// only one of them.
  @Test func `shingles do not hide single-word matches`() throws {
    let index =
      #"PUT /a {"settings": {"analysis": {"analyzer": {"pairs": {"tokenizer": "standard", "#
      + #""filter": ["shingle"]}}}}, "mappings": {"properties": {"t": {"type": "text", "#
      + #""analyzer": "pairs"}, "s": {"type": "search_as_you_type"}}}}"#
    let documents = [
      index, #"PUT /a/_doc/1 {"t": "quick fox", "s": "quick brown fox"}"#,
      #"PUT /a/_doc/2?refresh {"t": "red dog", "s": "fox jumps"}"#,
    ]
    func found(_ query: String) -> [String] {
      documents + ["GET /a/_search?filter_path=hits.hits._id&sort=_doc {\"query\": \(query)}"]
    }
    let both = #"[{"_id":"1"},{"_id":"2"}]"#
    try SearchTestClient.check([
      (found(#"{"match": {"t": "quick dog"}}"#), both),
      (found(#"{"match_phrase": {"t": "quick fox"}}"#), #"[{"_id":"1"}]"#),
      (found(#"{"match_bool_prefix": {"s._2gram": "brown fox jumps o"}}"#), both),
      (
        documents + [
          #"GET /a/_search?filter_path=**.highlight {"query": {"match_bool_prefix": "#
            + #"{"s._2gram": "quick brown fo"}}, "highlight": {"fields": {"s._2gram": {}}}}"#
        ], #"["<em>quick brown fox</em>"]"#
      ),
      (
        [
          #"GET /_analyze?filter_path=tokens.token {"tokenizer": "standard", "filter": ["stop", "#
            + #""shingle"], "text": "cat in the hat"}"#
        ], #"[{"token":"cat"},{"token":"cat _"},{"token":"_ hat"},{"token":"hat"}]"#
      ),
    ])
  }
}
