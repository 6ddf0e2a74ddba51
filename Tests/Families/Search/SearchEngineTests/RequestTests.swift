import EngineAPI
import TestKit
import Testing

@testable import SearchEngine

/// Request sequences, each with the expected text of its last response. Each case is a regression
/// test.
@Suite struct RequestTests {
  private static let join = """
    {"type": "join", "relations": {"question": "answer"}}
    """

  private static let stored =
    #"PUT /a {"mappings": {"properties": {"q": {"type": "percolator"}, "t": {"type": "text"}}}}"#

  /// Two documents with IP addresses, multi-valued numbers and nested objects.
  private static let addresses = [
    #"PUT /a {"mappings": {"properties": {"ip": {"type": "ip"}, "p": {"type": "nested"}}}}"#,
    #"""
    PUT /a/_doc/1
    {"ip": "10.0.0.10", "n": [3, 8], "p": [{"k": "x", "c": 1}, {"k": "y", "c": 9}]}
    """#,
    #"PUT /a/_doc/2?refresh {"ip": "10.0.0.9", "n": 2, "p": {"k": "x", "c": 4}}"#,
  ]

  private static let cases: [SearchTestClient.Case] = [
    // Mappings.
    (
      ["PUT /a {\"mappings\": {\"properties\": {\"y\": \(join), \"x\": \(join)}}}"],
      "Only one [parent-join] field can be defined per index, got [x, y]"
    ),
    (
      ["PUT /a/_doc/1 {\"\(String(repeating: "a.", count: 30_000))b\": 1}"],
      "Limit of mapping depth"
    ),
    (
      [
        "PUT /a {\"settings\": {\"merge.\(String(repeating: "a.", count: 30_000))b\": 1}}",
        "GET /a/_settings?filter_path=*.settings.index.uuid",
      ], "uuid"
    ),
    (
      [
        "PUT /a {\"mappings\": {\"properties\": {\"t\": {\"type\": \"search_as_you_type\"}}}}",
        "PUT /a/_doc/1?refresh {\"t\": \"the quick brown fox\"}",
        "GET /a/_count {\"query\": {\"prefix\": {\"t\": \"quick brown f\"}}}",
      ], "\"count\":1"
    ),
    (
      [
        "PUT /a {\"mappings\": {\"properties\": {\"u\": {\"type\": \"unsigned_long\"}}}}",
        "PUT /a/_doc/1 {\"u\": -1}",
      ], "Value [-1] is out of range"
    ),
    (
      [
        "PUT /a {\"mappings\": {\"properties\": {\"f\": {\"type\": \"half_float\"}}}}",
        "PUT /a/_doc/1 {\"f\": 1e10}",
      ], "[half_float] supports only finite values"
    ),
    (
      [
        #"PUT /a {"settings": {"index.mapping.total_fields.limit": 3}}"#,
        #"PUT /a/_doc/1 {"a": 1, "b": 1}"#, #"PUT /a/_doc/2 {"c": "a text and a keyword"}"#,
      ], "Limit of total fields [3] has been exceeded"
    ),
    (
      [
        #"PUT /a {"mappings": {"properties": {"n": {"type": "long"}}}}"#,
        #"PUT /a/_doc/1 {"new": 1, "n": "x"}"#, "GET /a/_mapping",
      ], #"{"a":{"mappings":{"properties":{"n":{"type":"long"}}}}}"#
    ),
    (
      [
        #"""
        PUT /a {"mappings": {"properties":
        {"t": {"type": "text", "fields": {"r": {"type": "keyword"}}}}}}
        """#,
        #"""
        PUT /a/_mapping {"properties": {"t": {"type": "text", "fields": {"r": {"type": "long"}}}}}
        """#,
      ], "mapper [t.r] cannot be changed from type [keyword] to [long]"
    ),
    (
      [
        #"PUT /a {"mappings": {"properties": {"t": {"type": "text", "analyzer": "english"}}}}"#,
        #"PUT /a/_mapping {"properties": {"t": {"type": "text"}}}"#,
      ], "Cannot update parameter [analyzer] from [english] to [default]"
    ),
    (
      [#"PUT /a {"settings": {"number_of_replica": 0}}"#],
      "unknown setting [index.number_of_replica] did you mean [index.number_of_replicas]?"
    ),
    // A combining mark does not hide the separator before it.
    (["PUT /a/_doc/\u{301}x?refresh {}", "GET /a/_count"], "1,"),
    (["PUT /a/_doc/1?refresh {\"t\": \"x y\"}", "GET /a/_search?&q=t:(z+y)&&size=1"], "x y"),
    // Versions.
    (
      [
        "PUT /a/_doc/1?version=9223372036854775807&version_type=external {}", "PUT /a/_doc/1 {}",
      ], "cannot be incremented"
    ),
    (
      ["PUT /a/_doc/1?version=-1&version_type=external {}"],
      "illegal version value [-1] for version type [EXTERNAL]"
    ),
    // Percolator queries.
    (
      [stored, #"PUT /a/_doc/1 {"q": {"mtach": {"t": "fox"}}}"#],
      #""caused_by":{"type":"parsing_exception","reason":"unknown query [mtach]"#
    ),
    (
      [stored, #"PUT /a/_doc/1 {"q": {"bool": {"must": [{"match": {"no": "fox"}}]}}}"#],
      "No field mapping can be found for the field with name [no]"
    ),
    (
      [
        stored,
        #"PUT /a/_doc/1 {"q": {"percolate": {"field": "q", "document": {"t": "fox"}}}}"#,
      ], "the [percolate] query is unsupported inside a percolator query"
    ),
    // Retrievers and sub-searches.
    (
      [
        "PUT /a/_doc/1?refresh {\"n\": 1}",
        "GET /a/_search {\"retriever\": {\"rrf\": {\"retrievers\": []}}}",
      ],
      "requires a minimum of [2]"
    ),
    (
      SearchTestClient.days + [
        "GET /a/_search?filter_path=hits.hits._id {\"sub_searches\": [{\"query\": {\"range\": "
          + "{\"twice\": {\"gt\": 10}}}}, {\"query\": {\"match_all\": {}}}], \"rank\": "
          + "{\"rrf\": {}}, "
          + "\"runtime_mappings\": {\"twice\": {\"type\": \"long\", \"script\": "
          + "\"emit(doc['n'].value * 2)\"}}, \"post_filter\": {\"term\": {\"n\": 12}}}"
      ], "{\"hits\":{\"hits\":[{\"_id\":\"2\"}]}}"
    ),
    (
      SearchTestClient.days + [
        "GET /a/_search?filter_path=hits.hits._source&_source=*.*.*.*.*.*.*.*.*.*,n&q=n:12"
      ],
      "{\"_source\":{\"n\":12}}"
    ),
    (
      SearchTestClient.days + [
        "GET /a/_search?filter_path=hits.hits.fields {\"query\": {\"term\": {\"n\": 1}}, "
          + "\"docvalue_fields\": [\"n\", \"n\"], \"fields\": [\"t\"]}"
      ], "{\"fields\":{\"n\":[1,1],\"t\":[\"2020-01-15T00:00:00.000Z\"]}}"
    ),
    (
      SearchTestClient.days + [
        "GET /a/_search?filter_path=hits.hits.fields {\"query\": {\"term\": {\"n\": 1}}, "
          + "\"docvalue_fields\": [\"n\"], \"fields\": [\"n\"]}"
      ], "{\"fields\":{\"n\":[1]}}"
    ),
    // Sorting and scoring.
    (
      addresses + [#"GET /a/_search?filter_path=hits.hits.sort {"sort": "ip"}"#],
      #"[{"sort":["10.0.0.9"]},{"sort":["10.0.0.10"]}]"#
    ),
    (
      addresses + [
        #"GET /a/_search?filter_path=hits.hits._id {"sort": "ip", "search_after": ["10.0.0.9"]}"#
      ], #"[{"_id":"1"}]"#
    ),
    (
      addresses + [
        #"""
        GET /a/_search?filter_path=hits.hits.sort
        {"sort": [{"n": {"mode": "avg"}}, {"n": {"mode": "median"}}]}
        """#
      ], #"[{"sort":[2,2]},{"sort":[6,6]}]"#
    ),
    (
      addresses + [
        #"""
        GET /a/_search?filter_path=hits.hits.sort {"sort": [{"p.c": {"order": "desc", "nested":
        {"path": "p", "filter": {"term": {"p.k": "x"}}}}}]}
        """#
      ], #"[{"sort":[4]},{"sort":[1]}]"#
    ),
    (
      addresses + [
        #"""
        GET /a/_search?filter_path=hits.hits._id,hits.hits._score {"query": {"function_score":
        {"query": {"match_all": {}}, "field_value_factor": {"field": "n"}}}}
        """#
      ], #"[{"_id":"1","_score":3.0},{"_id":"2","_score":2.0}]"#
    ),
    (
      addresses + [#"GET /a/_count {"query": {"script": {"script": "doc['n'].value > 2"}}}"#],
      #""count":1"#
    ),
    (
      addresses + [
        #"""
        GET /a/_search?filter_path=hits.hits._score {"query": {"pinned": {"ids": ["1", "1"],
        "organic": {"match_all": {}}}}}
        """#
      ], #"[{"_score":1.7014122E38},{"_score":1.0}]"#
    ),
    (
      [#"PUT /a {"settings": {"index.top_metrics_max_size": 12}}"#, "GET /a/_settings"],
      #""top_metrics_max_size":"12""#
    ),
    (
      [
        "PUT /a",
        #"""
        GET /a/_search {"aggs": {"x": {"top_metrics": {"metrics": {"field": "n"}, "sort": "_score",
        "size": 11}}}}
        """#,
      ], "[top_metrics.size] must not be more than [10] but was [11]. This limit can be set by"
    ),
    // Query validation.
    (
      addresses + [#"GET /a/_search {"query": {"match": {"n": {"query": 3, "oprator": "and"}}}}"#],
      "[match] query does not support [oprator]"
    ),
    (
      addresses + [#"GET /a/_search {"query": {"range": {"n": {"gte": 3, "less": 5}}}}"#],
      "[range] query does not support [less]"
    ),
    (
      addresses + [
        #"""
        GET /a/_search?filter_path=hits.hits.matched_queries
        {"query": {"match": {"n": {"query": 3, "_name": "three"}}}}
        """#
      ], #"[{"matched_queries":["three"]}]"#
    ),
    (
      addresses + [#"GET /a/_search {"sort": "nothing"}"#],
      #""type":"search_phase_execution_exception","reason":"all shards failed","phase":"query""#
    ),
    (
      [
        """
        GET /_msearch?filter_path=responses.hits.total
        {"index": "none", "ignore_unavailable": true}
        {}
        """
      ], #"{"responses":[{"hits":{"total":{"value":0,"relation":"eq"}}}]}"#
    ),
    // Aliases.
    (
      [
        "PUT /a",
        #"""
        POST /_aliases {"actions": [{"add": {"index": "a", "alias": "b"}},
        {"remove": {"index": "a", "alias": "c", "must_exist": true}}]}
        """#, "GET /a/_alias",
      ], #"{"a":{"aliases":{}}}"#
    ),
    (
      [
        "PUT /a", "PUT /b",
        #"""
        POST /_aliases {"actions": [{"add": {"index": "b", "alias": "a"}},
        {"remove_index": {"index": "a"}}]}
        """#, "GET /a/_alias",
      ], #"{"b":{"aliases":{"a":{}}}}"#
    ),
    // Scrolling after an index is deleted.
    (
      SearchTestClient.days + [
        "GET /a/_search?scroll=1m&size=1", "DELETE /a",
        "GET /_search/scroll {\"scroll_id\": \"bG91cGUtY3Vyc29yLTE=\"}",
      ], "No search context found for id"
    ),
    (
      SearchTestClient.days + [
        "PUT /b/_doc/1?refresh {\"n\": 5}", "GET /a,b/_search?scroll=1m&size=3", "DELETE /a",
        "GET /_search/scroll {\"scroll_id\": \"bG91cGUtY3Vyc29yLTE=\"}",
      ], "\"_source\":{\"n\":5}"
    ),
    (
      SearchTestClient.days + ["GET /a/_search {\"slice\": {\"id\": 2, \"max\": 2}}"],
      "max must be greater than id"
    ),
    (
      SearchTestClient.days + [
        "GET /a/_search {\"sort\": \"n\", \"rescore\": {\"query\": {\"rescore_query\": "
          + "{\"match_all\": "
          + "{}}}}}"
      ], "Cannot use [sort] option in conjunction with [rescore]."
    ),
    (
      SearchTestClient.days + [
        "GET /a/_count {\"query\": {\"geo_distance\": {\"distance\": \"1km\", \"ignore_unmapped\": "
          + "true, \"p\": [0, 0]}}}"
      ], "\"count\":0"
    ),
    (
      [
        "POST /_scripts/painless/_execute {\"script\": {\"source\": \"double x = 5; x = 7; "
          + "return x / 2\"}}"
      ],
      "{\"result\":\"3.5\"}"
    ),
    (
      [
        "POST /_scripts/painless/_execute {\"script\": {\"source\": \"double s = 0; for (a in "
          + "[1, 2]) { s += a } return s\"}}"
      ],
      "{\"result\":\"3.0\"}"
    ),
    (
      SearchTestClient.days + [
        "GET /a/_search {\"query\": {\"function_score\": {\"functions\": [{\"weight\": -3}]}}}"
      ], "[weight] cannot be negative"
    ),
    (["GET /_cat/thread_pool"], "[thread_pool] is not supported"),
    // Rollover.
    (
      [
        "PUT /l-000001 {\"aliases\": {\"l\": {}}}",
        "POST /l/_rollover {\"conditions\": {\"max_sise\": \"1gb\"}}",
      ], "[conditions] unknown field [max_sise] did you mean [max_size]?"
    ),
    (
      [
        "PUT /l-000001 {\"aliases\": {\"l\": {}}}", "PUT /l/_doc/1?refresh {\"n\": 1}",
        "POST /l/_rollover {\"conditions\": {\"max_size\": \"10b\"}}",
      ], "{\"[max_size: 10b]\":true}"
    ),
    (
      [
        "PUT /_ilm/policy/p "
          + "{\"policy\": {\"phases\": {\"hot\": {\"actions\": {\"delete\": {}}}}}}"
      ],
      "invalid action [delete] defined in phase [hot]"
    ),
    (
      [
        "PUT /_ilm/policy/p {\"policy\": {\"phases\": {}}}",
        "PUT /a {\"settings\": {\"index.lifecycle.name\": \"p\"}}", "DELETE /_ilm/policy/p",
      ], "It is in use by one or more indices: [a]"
    ),
    // Scripts.
    (
      [
        "PUT /a/_doc/1?refresh {\"d\": \"2020-01-01T00:00:05Z\"}",
        "GET /a/_search?filter_path=hits.hits.fields {\"script_fields\": {\"s\": {\"script\": "
          + "\"doc['d'].value.toInstant().getEpochSecond()\"}}}",
      ], "\"s\":[1577836805]"
    ),
    (
      [
        "POST /_scripts/painless/_execute {\"script\": \"if (true) { double x = 1 } "
          + "if (true) { int x = 7; x = 9; return x / 2 }\"}"
      ], #"{"result":"4"}"#
    ),
    // File import.
    (
      [
        "PUT /a/_doc/1 {\"n\": 1}", "PUT /a/_doc/2 {\"n\": 1}",
        "POST /a/_import\n{\"delete\": {\"_id\": \"1\"}}\n{\"update\": {\"_id\": "
          + "\"2\"}}\n{\"doc\": {\"n\": 7}}\n"
          + "{\"update\": 5}",
        "GET /a/_search?filter_path=hits.hits._source&sort=_doc",
      ], "[{\"_source\":{\"n\":7}},{\"_source\":{\"update\":5}}]"
    ), (["POST /a/_import\n{\"n\": 1}\n{\"n\": }"], "is not valid JSON: expected a value"),
    (["POST /a/_import\n{\"n\": 1}\n\n{\"n\": \"x\"}"], "ERROR document 2: failed to parse"),
  ]

  @Test func `requests get the expected responses`() throws {
    try SearchTestClient.check(Self.cases)
  }
}
