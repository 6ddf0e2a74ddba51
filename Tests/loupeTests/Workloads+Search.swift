import EngineAPI
import TestKit

extension Workload {
  static let search = Workload(
    family: "search",
    setup: [
      "PUT /books {\"mappings\": {\"properties\": {\"title\": {\"type\": \"text\", \"analyzer\": "
        + "\"english\"}}}}",
      "PUT /books/_doc/0?refresh=true {\"title\": \"The first of all\", \"n\": 0}",
    ],
    // Refresh first, because reopening makes unrefreshed documents searchable.
    queries: [
      "POST /_refresh",
      "GET /books/_search?size=100 {\"sort\": \"_doc\", \"version\": true, "
        + "\"seq_no_primary_term\": true}",
      "GET /_mapping", "GET /_alias", "GET /books/_count?q=title:fox", "GET /_template",
      "GET /_all/_ilm/explain",
    ],
    nondeterministic: { random in
      Gen.oneOf(
        &random,
        [
          "GET /books/_search {\"query\": {\"term\": {\"title\": \"Fox\"}}}",
          "GET /books/_search {\"query\": {\"match\": {\"titel\": \"fox\"}}}",
          "GET /books/_count?q=title:first",
          "POST /books/_doc {\"title\": \"drawn\"}", "POST /_refresh", "POST /_forcemerge",
          "PUT /_template/t {\"index_patterns\": [\"x*\"]}", "PUT /x\(random.below(3))",
          "DELETE /x\(random.below(3))", "GET /books/_search?scroll=1m",
          "PUT /_ilm/policy/p {\"policy\": {\"phases\": {\"hot\": {\"actions\": {\"readonly\": "
            + "{}}}, \"delete\": {\"min_age\": \"2h\", \"actions\": {\"delete\": {}}}}}}",
          "PUT /x\(random.below(3)) {\"settings\": {\"index.lifecycle.name\": \"p\"}}",
        ])
    },
    statement: { random in
      let (id, value) = (random.below(12), random.below(100))
      let word = Gen.oneOf(&random, ["fox", "bear", "running dogs", "owl"])
      return Gen.oneOf(
        &random,
        [
          "PUT /books/_doc/\(id) {\"title\": \"\(word)\", \"n\": \(value)}",
          "PUT /books/_doc/\(id)?refresh=true {\"title\": \"a \(word)\", \"tags\": [\"a\", "
            + "\"b\(value)\"]}",
          "DELETE /books/_doc/\(id)", "PUT /books/_alias/shelf\(id % 3)",
          "POST /books/_update/\(id) {\"doc\": {\"n\": \(value)}, \"doc_as_upsert\": true}",
          "POST /books/_update/\(id) {\"script\": \"ctx._source.n = \(value)\", \"upsert\": "
            + "{\"n\": 1}}",
          "POST /_refresh\nPOST /books/_delete_by_query {\"query\": {\"term\": {\"n\": \(value)}}}",
          "POST /_refresh\nPOST /books/_update_by_query?conflicts=proceed {\"query\": "
            + "{\"range\": {\"n\": "
            + "{\"lt\": \(value)}}}}",
          "POST /_refresh\nPOST /_reindex {\"source\": {\"index\": \"books\"}, \"dest\": "
            + "{\"index\": \"copy\"}}",
          "GET /books/_search {\"query\": {\"match\": {\"title\": \"\(word)\"}}}",
          "PUT /books/_settings {\"number_of_replicas\": \(id % 3)}",
          "PUT /books/_mapping {\"properties\": {\"f\(id)\": {\"type\": \"keyword\"}}}",
        ])
    })
}
