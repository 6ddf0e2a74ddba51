import EngineAPI
import TestKit
import Testing

@testable import SearchEngine

/// Analysis, scripts and aggregations stop when memory runs out, and leave the index as it was.
@Suite struct BudgetTests {
  private final class Gauge: MemoryGauge {
    func freeBytes(wanted: Int) -> Int { 1 << 20 }
  }

  private static func budget() -> StatementBudget {
    StatementBudget(interrupt: InterruptFlag(), memory: Gauge(), intervalBytes: 0)
  }

  @Test(arguments: [
    #""tokenizer": "grams""#, #""tokenizer": "paths""#,
    #""tokenizer": "keyword", "filter": ["grams"]"#,
    #""tokenizer": "standard", "filter": ["edges", "edges", "edges"]"#,
    #""tokenizer": "standard", "filter": ["pairs", "pairs"]"#,
    #""tokenizer": "standard", "filter": ["same", "grams"]"#,
    #""tokenizer": "keyword", "char_filter": ["more", "more", "more", "more"]"#,
  ])
  func `a document with too many tokens is rejected as a whole`(analyzer: String) throws {
    let disk = MemoryDisk()
    let engine = try SearchEngine(
      Environment(time: VirtualClock(), disk: disk, budget: Self.budget(), seed: 1))
    func ask(_ request: String, of engine: SearchEngine) throws -> String {
      String(
        decoding: try engine.respond(try RESTRequest(Array(request.utf8))).body, as: UTF8.self)
    }
    let grams = #""grams": {"type": "ngram", "min_gram": 1, "max_gram": 30}"#
    let created = try ask(
      #"""
      PUT /a {"settings": {"index.max_ngram_diff": 30, "analysis": {"analyzer": {"own": {\#(analyzer)}},
      "tokenizer": {\#(grams), "paths": {"type": "path_hierarchy", "delimiter": " "}},
      "char_filter": {"more": {"type": "mapping", "mappings": ["q => qqqqqqqq"]}},
      "filter": {\#(grams), "edges": {"type": "edge_ngram", "max_gram": 9},
      "pairs": {"type": "shingle", "max_shingle_size": 4},
      "same": {"type": "synonym", "synonyms": ["quick, fast, rapid"]}}}},
      "mappings": {"properties": {"t": {"type": "text", "analyzer": "own"}}}}
      """#, of: engine)
    #expect(created.contains("acknowledged"))
    _ = try ask(#"PUT /a/_doc/1 {"first": "old", "t": "x"}"#, of: engine)
    let text = String(repeating: "the quick brown fox ", count: 400)
    let refused = try ask(
      #"PUT /a/_doc/1 {"first": "new", "other": 1, "t": "\#(text)"}"#, of: engine)
    #expect(refused.contains("circuit_breaking_exception"))
    _ = try ask(#"PUT /a/_doc/2?refresh {"first": "old"}"#, of: engine)
    let reopened = try SearchEngine(
      Environment(time: VirtualClock(), disk: disk, budget: Self.budget(), seed: 1))
    for engine in [engine, reopened] {
      #expect(try ask("GET /a/_count?q=first:old", of: engine).hasPrefix(#"{"count":2,"#))
      #expect(try ask("GET /a/_count?q=first:new", of: engine).hasPrefix(#"{"count":0,"#))
      #expect(engine.catalog.indices["a"]?.mapping.field("other") == nil)
    }
  }

  @Test(arguments: [
    #"GET /_analyze {"tokenizer": "ngram", "text": "\#(String(repeating: "a", count: 9000))"}"#,
    #"GET /a/_search {"aggs": {"h": {"histogram": {"field": "n", "interval": 0.001}}}}"#,
    #"POST /a/_update/1 {"script": "def s = 'a'; while (true) { s += s }"}"#,
    #"POST /a/_update/1 {"script": "def l = [1]; while (true) { l.addAll(l) }"}"#,
    #"POST /a/_update/1 {"script": "def b = new StringBuilder('a'); while (true) { b.append(b) }"}"#,
    #"POST /a/_update/1 {"script": "def l = [1]; for (int i = 0; i < 15; i++) { l = [l, l] } ctx._source.l = l"}"#,
  ])
  func `a request that exceeds free memory is rejected`(request: String) throws {
    let client = try SearchTestClient(Self.budget())
    for line in SearchTestClient.days { client.send(line) }
    #expect(client.send(request).contains("circuit_breaking_exception"))
  }

  @Test func `a data directory opens with less memory than it was written with`() throws {
    let disk = MemoryDisk()
    let engine = try SearchEngine(
      Environment(time: VirtualClock(), disk: disk, interrupt: InterruptFlag(), seed: 1))
    for id in 0..<4 {
      let text = (0..<7000).map { "w\(id)x\($0)" }.joined(separator: " ")
      _ = try engine.respond(
        try RESTRequest(Array(#"PUT /a/_doc/\#(id) {"t": "\#(text)"}"#.utf8)))
    }
    let reopened = try SearchEngine(
      Environment(time: VirtualClock(), disk: disk, budget: Self.budget(), seed: 1))
    #expect(reopened.catalog.indices["a"]?.readers.map(\.rootCount) == [2, 2])
  }

  @Test func `a percentile out of range is rejected`() throws {
    let request =
      #"GET /a/_search {"aggs": {"h": {"terms": {"field": "n"}}, "#
      + #""p": {"percentiles_bucket": {"buckets_path": "h>_count", "percents": [1e30]}}}}"#
    try SearchTestClient.check([(SearchTestClient.days + [request], "percent must be in [0,100]")])
  }

  @Test func `a deeply nested value of a script is freed without recursion`() throws {
    let script = "def l = []; for (int i = 0; i < 30000; i++) { l = [['k': l]] } ctx._source.l = l"
    try SearchTestClient.check([
      (SearchTestClient.days + [#"POST /a/_update/1 {"script": "\#(script)"}"#], "too large")
    ]
    )
  }

  @Test func `advancing the clock by a century takes only a few lifecycle polls`() throws {
    let clock = VirtualClock()
    let engine = try SearchEngine(
      Environment(time: clock, disk: MemoryDisk(), interrupt: InterruptFlag(), seed: 1))
    let start = clock.nowMilliseconds
    for request in [
      #"PUT /_ilm/policy/p {"policy": {"phases": {"delete": {"min_age": "3650d", "actions": {"delete": {}}}}}}"#,
      #"PUT /a {"settings": {"index.lifecycle.name": "p", "index.refresh_interval": "1s"}}"#,
      #"PUT /a/_doc/1 {"n": 1}"#,
    ] { _ = try engine.respond(try RESTRequest(Array(request.utf8))) }
    var (pollCount, ageAtDeletion): (Int, Int64?) = (0, nil)
    while let expected = engine.nextDeadlineMilliseconds, expected < start + 36_500 * 86_400_000,
      pollCount < 100
    {
      clock.advance(byMilliseconds: expected - clock.nowMilliseconds)
      try engine.advance()
      pollCount += 1
      if engine.catalog.indices.isEmpty { ageAtDeletion = ageAtDeletion ?? expected - start }
    }
    #expect(pollCount < 10)
    #expect(0..<600_000 ~= (ageAtDeletion ?? 0) - 3650 * 86_400_000)
  }
}
