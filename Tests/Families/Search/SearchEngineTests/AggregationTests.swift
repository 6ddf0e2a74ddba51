import EngineAPI
import TestKit
import Testing

@testable import SearchEngine

/// Aggregation results. Each case is a regression test.
@Suite struct AggregationTests {
  private static func aggregation(_ json: String) -> String {
    "GET /a/_search?size=0&filter_path=aggregations.x {\"aggs\": {\"x\": \(json)}}"
  }

  private static let cases: [SearchTestClient.Case] = [
    (
      SearchTestClient.days + [
        aggregation("{\"auto_date_histogram\": {\"field\": \"t\", \"buckets\": 6}}")
      ],
      "\"interval\":\"3M\""
    ),
    (
      SearchTestClient.days + [
        aggregation(
          "{\"composite\": {\"sources\": [{\"d\": {\"date_histogram\": {\"field\": \"t\", "
            + "\"calendar_interval\": \"1M\", \"format\": \"yyyy-MM\"}}}]}}")
      ], "{\"key\":{\"d\":\"2020-03\"},\"doc_count\":1}"
    ),
    (
      SearchTestClient.days + [
        aggregation(
          "{\"histogram\": {\"field\": \"n\", \"interval\": 10, \"hard_bounds\": {\"min\": 10, "
            + "\"max\": 20}}}")
      ], "{\"buckets\":[{\"key\":10.0,\"doc_count\":1}]}"
    ),
    (
      SearchTestClient.days + [
        aggregation(
          "{\"date_histogram\": {\"field\": \"t\", \"calendar_interval\": \"1y\", \"format\": "
            + "\"yyyy\", \"extended_bounds\": {\"min\": \"2018\", \"max\": \"2022\"}}}")
      ], "\"key_as_string\":\"2018\",\"key\":1514764800000,\"doc_count\":0}"
    ),
    (
      SearchTestClient.days + [
        aggregation(
          "{\"date_histogram\": {\"field\": \"t\", \"calendar_interval\": \"1y\", \"format\": "
            + "\"yyyy\", \"hard_bounds\": {\"min\": \"2021\"}}}")
      ], "{\"buckets\":[{\"key_as_string\":\"2021\",\"key\":1609459200000,\"doc_count\":1}]}"
    ),
    (
      SearchTestClient.days + [
        aggregation(
          "{\"date_histogram\": {\"field\": \"t\", \"calendar_interval\": \"year\"}, \"aggs\": {"
            + "\"s\": {\"sum\": {\"field\": \"n\"}}, \"m\": {\"moving_fn\": {\"buckets_path\": \"s\","
            + "\"window\": 3, \"shift\": 1, \"script\": \"MovingFunctions.max(values) * 2\"}}}}")
      ], "\"m\":{\"value\":70.0}"
    ),
    (
      SearchTestClient.days + [aggregation(#"{"max": {"field": "t"}}"#)],
      #"{"value":1.6133472E12,"value_as_string":"2021-02-15T00:00:00.000Z"}"#
    ),
    (
      SearchTestClient.days + [aggregation(#"{"stats": {"field": "t", "format": "yyyy-MM"}}"#)],
      #""min_as_string":"2020-01","max_as_string":"2021-02","avg_as_string":"2020-06""#
    ),
    (
      SearchTestClient.days + [
        aggregation(#"{"percentiles": {"field": "n", "percents": [50, 99], "hdr": {}}}"#)
      ], #"{"values":{"50.0":12.0068359375,"99.0":35.0302734375}}"#
    ),
    (
      SearchTestClient.days + [aggregation(#"{"extended_stats": {"field": "n"}}"#)],
      #""std_deviation_sampling":17.349"#
    ),
    (
      ["PUT /a", #"GET /a/_search {"aggs": {"x": {"terms": {"field": "n", "sise": 3}}}}"#],
      #""reason":"[terms] unknown field [sise] did you mean [size]?""#
    ),
  ]

  @Test func `aggregations return the expected results`() throws {
    try SearchTestClient.check(Self.cases)
  }

  @Test func `samplers keep the top-scoring documents`() throws {
    let documents = [
      #"PUT /a {"mappings": {"properties": {"k": {"type": "keyword"}}}}"#,
      #"PUT /a/_doc/1 {"t": "fox and many other animals", "k": "long"}"#,
      #"PUT /a/_doc/2 {"t": "fox", "k": "short"}"#,
      #"PUT /a/_doc/3?refresh {"t": "red fox", "k": "short"}"#,
    ]
    func sampled(_ json: String) -> [String] {
      documents + [
        #"GET /a/_search?size=0&filter_path=aggregations.x.k.buckets {"query": {"match": "#
          + #"{"t": "fox"}}, "aggs": {"x": {\#(json), "aggs": {"k": {"terms": "#
          + #"{"field": "k"}}}}}}"#
      ]
    }
    try SearchTestClient.check([
      (sampled(#""sampler": {"shard_size": 1}"#), #"[{"key":"short","doc_count":1}]"#),
      (
        sampled(#""diversified_sampler": {"shard_size": 2, "field": "k"}"#),
        #"[{"key":"long","doc_count":1},{"key":"short","doc_count":1}]"#
      ),
    ])
  }

  /// The query matches three of six background documents, including all that have the term.
  @Test(arguments: [
    ("jlh", "1.0"), ("chi_square", "6.0"), ("mutual_information", "1.0"), ("percentage", "1.0"),
    ("gnd", "1.0"),
  ])
  func `significant_terms supports each significance heuristic`(measure: String, expected: String)
    throws
  {
    let documents = (0..<9).map { number in
      let letter = ["a", "b", "c"][number / 3]
      return "PUT /a/_doc/\(number)?refresh {\"k\": \"\(letter)\", \"v\": \"of \(letter)\"}"
    }
    try SearchTestClient.check([
      (
        documents + [
          #"GET /a/_search?size=0 {"query": {"term": {"k": "a"}}, "aggs": {"x": "#
            + #"{"significant_terms": {"field": "v.keyword", "\#(measure)": {}, "#
            + #""background_filter": {"terms": {"k": ["a", "b"]}}}}}}"#
        ], #""key":"of a","doc_count":3,"score":\#(expected),"bg_count":3}"#
      )
    ])
  }

  @Test func `filter_duplicate_text counts duplicated text once`() throws {
    let documents = (0..<4).map {
      "PUT /a/_doc/\($0)?refresh {\"t\": \"bad news\($0) of one two three four five six\"}"
    }
    func words(_ options: String) -> [String] {
      documents + [
        "PUT /a/_doc/9?refresh {}",
        #"GET /a/_search?size=0&filter_path=**.key {"query": {"exists": {"field": "t"}}, "aggs": "#
          + #"{"x": {"significant_text": {"field": "t", "include": "(bad|six)"\#(options)}}}}"#,
      ]
    }
    try SearchTestClient.check([
      (words(""), #"[{"key":"bad"},{"key":"six"}]"#),
      (words(#", "filter_duplicate_text": true"#), #"[{"key":"bad"}]"#),
    ])
  }

  @Test func `buckets reuse a segment's matches instead of recomputing them`() throws {
    let client = try SearchTestClient()
    for line in SearchTestClient.days { client.send(line) }
    let aggregations = try JSON(
      parsing: #"""
        {"x": {"terms": {"field": "n"}, "aggs": {"best": {"sampler": {}}, "few": {"filter":
        {"range": {"n": {"gt": 5}}}}, "hits": {"top_hits": {"size": 1}}}}}
        """#)
    let context = SearchContext(
      client.engine.catalog, time: VirtualClock(),
      budget: StatementBudget(interrupt: InterruptFlag()))
    let indices = client.engine.catalog.indices.values.map { ResolvedIndex(index: $0) }
    let runner = try SearchRunner(
      try SearchRequest(["query": ["match_all": [:]]]), indices, context)
    let aggregator = Aggregator(context: context, runner: runner, hasTypedNames: false)
    let result = try aggregator.run(aggregations, try aggregator.allDocuments())
    #expect(result[0].value["buckets"]?.list.count == 3)
    #expect(
      result[0].value["buckets"]?.list.compactMap { $0["few"]?["doc_count"]?.int } == [0, 1, 1])
    #expect(runner.cachedMatches.count == 2)
    #expect(runner.cachedMatches.values.allSatisfy { $0.matches.count == 1 })
  }
}
