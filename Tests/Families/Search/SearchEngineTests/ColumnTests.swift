import EngineAPI
import TestKit
import Testing

@testable import SearchEngine

/// Range filters, sorts and aggregations that use ordinals and cached orders give the results of
/// reading every document, and do no work for hits that they do not return.
@Suite struct ColumnTests {
  /// Three segments with deleted documents. `n` and `k` have any number of values in a document.
  private static func sample(_ random: inout SeededRandom) throws -> SearchTestClient {
    let client = try SearchTestClient()
    client.send(
      #"PUT /a {"mappings": {"properties": {"i": {"type": "long"}, "n": {"type": "long"}, "#
        + #""d": {"type": "double"}, "t": {"type": "date"}, "k": {"type": "keyword"}}}}"#)
    for _ in 0..<3 {
      let lines = (0..<30).map { _ in
        let id = random.below(70)
        let numbers = (0..<random.below(4)).map { _ in random.below(12) - 4 }
        let terms = (0..<random.below(3)).map { _ in "k\(2 * random.below(5))" }
        let fraction = random.chance(1, in: 4) ? "null" : "\(Double(random.below(20) - 9) / 4)"
        return """
          {"index": {"_id": "\(id)"}}
          {"i": \(id), "n": \(numbers), "k": \(terms), "d": \(fraction), \
          "t": \(random.below(200) * 3_600_000)}

          """
      }
      client.send("POST /a/_bulk?refresh\n" + lines.joined())
    }
    return client
  }

  private static func search(_ client: SearchTestClient, _ members: String) throws -> JSON {
    try JSON(parsing: client.send("GET /a/_search {\(members)}"))
  }

  private static func hits(_ response: JSON) -> [JSON] { response["hits"]?["hits"]?.list ?? [] }

  private static let queries = [
    #"{"match_all": {}}"#, #"{"range": {"i": {"gte": 20}}}"#,
    #"{"bool": {"should": [{"term": {"k": "k2"}}, {"range": {"n": {"lt": 3}}}]}}"#,
  ]

  @Test(arguments: [
    #""n""#, #"{"n": "desc"}, "k""#, #"{"k": "desc"}, {"d": {"missing": "_first"}}"#,
    #"{"k": {"missing": "k3"}}, {"t": "desc"}"#, #"{"k": {"missing": "k4", "order": "desc"}}"#,
    #"{"k": {"missing": "_first", "mode": "max"}}, "_score""#, #""_score", {"d": "desc"}"#,
    #"{"n": {"mode": "avg", "missing": 2}}"#, #"{"d": {"numeric_type": "long"}}"#, #""_doc""#,
  ])
  func `each page is a slice of the fully sorted result`(sort: String) throws {
    var random = SeededRandom(seed: UInt64(sort.utf8.count))
    let client = try Self.sample(&random)
    for query in Self.queries {
      func page(_ size: Int, _ sort: String, _ more: String = "") throws -> [JSON] {
        Self.hits(
          try Self.search(
            client,
            #""_source": false, "query": \#(query), "size": \#(size), "sort": [\#(sort)]"#
              + more))
      }
      // A page large enough for every match forces a full sort.
      #expect(try page(5, sort) == Array(page(100, sort).prefix(5)))
      let all = try page(100, sort + #", "_id""#)
      #expect(all.count > 20)
      for start in [0, all.count / 2, all.count - 3] {
        let after = #", "search_after": "# + (all[start]["sort"]?.serialized() ?? "")
        #expect(try page(4, sort + #", "_id""#, after) == Array(all[(start + 1)...].prefix(4)))
      }
    }
  }

  @Test(arguments: ["", #", "sort": ["k", {"d": "desc"}]"#, #", "sort": ["_doc"]"#])
  func `a scroll returns each hit once, also among ties`(sort: String) throws {
    var random = SeededRandom(seed: 1)
    let client = try Self.sample(&random)
    for query in Self.queries {
      let members = #""_source": false, "query": \#(query)\#(sort)"#
      var response = try JSON(
        parsing: client.send(#"GET /a/_search?scroll=1m {"size": 7, \#(members)}"#))
      var all: [JSON] = []
      while !Self.hits(response).isEmpty, all.count < 100 {
        all += Self.hits(response)
        let id = response["_scroll_id"]?.serialized() ?? ""
        response = try JSON(parsing: client.send(#"GET /_search/scroll {"scroll_id": \#(id)}"#))
      }
      #expect(try all == Self.hits(Self.search(client, #""size": 100, "# + members)))
    }
  }

  @Test func `collapse finds groups far down the list of hits`() throws {
    let client = try SearchTestClient()
    let lines = (0..<60).map { "{\"index\": {}}\n{\"n\": \($0), \"g\": \($0 / 50)}\n" }
    client.send("POST /a/_bulk?refresh\n" + lines.joined())
    let members = #""sort": "n", "collapse": {"field": "g"}, "size": "#
    for size in ["2", "3"] {
      let hits = Self.hits(try Self.search(client, members + size))
      #expect(hits.map { $0["_source"]?["n"]?.int } == [0, 50])
    }
    client.send(#"PUT /a/_doc/1?refresh {"n": 99, "g": [1, 2]}"#)
    #expect(try Self.search(client, members + "1").serialized().contains("must be single valued"))
  }

  /// `@` marks where a script that changes no value forces the path without ordinals.
  @Test(arguments: [
    #""terms": {"field": "k", "size": 3, "missing": "k2"@}"#,
    #""terms": {"field": "n", "value_type": "long", "size": 2, "shard_size": 2@}"#,
    #""terms": {"field": "d", "order": {"_key": "desc"}, "min_doc_count": 0, "size": 4@}"#,
    #""histogram": {"field": "n", "interval": 3, "missing": 1, "hard_bounds": {"min": 0}@}"#,
    #""date_histogram": {"field": "t", "calendar_interval": "day"@}"#,
    #""range": {"field": "n", "missing": 4, "ranges": [{"to": 2}, {"from": 0, "to": 5}]@}"#,
    #""missing": {"field": "k"@}"#,
    #""composite": {"size": 5, "after": {"a": "k2", "b": 3}, "sources": [{"a": {"terms": "#
      + #"{"field": "k"@}}}, {"b": {"histogram": {"field": "n", "interval": 3, "#
      + #""order": "desc", "missing_bucket": true@}}}]}"#,
    #""composite": {"size": 4, "sources": [{"a": {"terms": {"field": "d", "#
      + #""missing_bucket": true@}}}, {"b": {"terms": {"field": "k", "order": "desc"@}}}]}"#,
  ])
  func `aggregations over ordinals equal those over values`(aggregation: String) throws {
    var random = SeededRandom(seed: UInt64(aggregation.utf8.count))
    let client = try Self.sample(&random)
    let request =
      #""size": 0, "query": \#(Self.queries[1]), "aggs": {"x": {\#(aggregation), "aggs": {"#
      + #""s": {"stats": {"field": "n", "missing": 7@}}, "v": {"value_count": {"field": "n"@}}, "#
      + #""c": {"cardinality": {"field": "k", "missing": "k0"@}}}}}"#
    let results = try ["", #", "script": "_value""#].map { script in
      try Self.search(client, request.split(separator: "@").joined(separator: script))
    }
    #expect(results[0]["aggregations"] != nil)
    #expect(results[0]["aggregations"] == results[1]["aggregations"])
  }

  @Test func `a numeric index finds the same documents as a scan`() {
    forAll(seeds: 6) { random in
      let isSingle = random.chance(1, in: 2)
      func number() -> Int64 {
        random.chance(1, in: 3)
          ? Int64(truncatingIfNeeded: random.next()) : Int64(random.below(40) - 20)
      }
      let lists = (0..<300).map { _ in (0..<(isSingle ? 1 : random.below(4))).map { _ in number() }
      }
      let pairs = lists.indices.flatMap { index in lists[index].map { (UInt32(index), $0) } }
      let index = NumberIndex(ValueColumn(pairs, documentCount: lists.count))
      for _ in 0..<10 {
        let (a, b) = (number(), number())
        for range in [min(a, b)...max(a, b), a...a, a...Int64.max] {
          let expected = lists.indices.filter { lists[$0].contains(where: range.contains) }
          if index.documents(in: range) != expected.map({ UInt32($0) }) { return "\(range)" }
        }
      }
      return nil
    }
  }

  @Test func `the work for a page does not depend on the number of matches`() throws {
    let client = try SearchTestClient()
    let lines = (0..<600).map { "{\"index\": {}}\n{\"n\": \($0), \"g\": \($0 % 2)}\n" }
    client.send("POST /a/_bulk?refresh\n" + lines.joined())
    for body in [
      #"{"query": {"range": {"n": {"lt": 400}}}, "sort": {"n": "desc"}}"#,
      #"{"sort": ["g", {"n": "desc"}], "search_after": [1, 300]}"#,
      #"{"size": 0, "aggs": {"a": {"top_hits": {"sort": {"n": "desc"}}}}}"#,
      #"{"size": 0, "aggs": {"a": {"composite": {"after": {"n": 200}, "#
        + #""sources": [{"n": {"terms": {"field": "n"}}}]}}}}"#,
    ] {
      let context = SearchContext(
        client.engine.catalog, time: VirtualClock(),
        budget: StatementBudget(interrupt: InterruptFlag()))
      let request = try SearchRequest(JSON(parsing: body))
      let runner = try SearchRunner(
        request, client.engine.catalog.indices.values.map { ResolvedIndex(index: $0) }, context)
      let found = try runner.run(countMax: request.size).found
      _ = try Aggregator(context: context, runner: runner, hasTypedNames: false)
        .run(request.aggregations ?? .object([]), found)
      #expect(1...25 ~= context.examinedCount, "\(body)")
    }
  }
}
