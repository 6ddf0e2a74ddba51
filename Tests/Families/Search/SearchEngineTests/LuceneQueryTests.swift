import EngineAPI
import Testing

@testable import SearchEngine

/// `_validate/query` shows the analyzed terms. The terms, boosts and operators are those of
/// OpenSearch 3.5, without its wrappers such as `IndexOrDocValuesQuery`.
@Suite struct LuceneQueryTests {
  private static let definition = """
    {"settings": {"analysis": {
      "filter": {"s": {"type": "synonym", "synonyms": ["quick, fast"]}},
      "analyzer": {"s": {"tokenizer": "standard", "filter": ["lowercase", "s"]}}}},
     "mappings": {"properties": {
      "t": {"type": "text"}, "u": {"type": "text", "analyzer": "english"},
      "y": {"type": "text", "analyzer": "s"}, "k": {"type": "keyword"}, "n": {"type": "long"},
      "f": {"type": "double"}, "d": {"type": "date"}, "b": {"type": "boolean"},
      "o": {"type": "nested", "properties": {"x": {"type": "keyword"}}}}}}
    """

  /// Each query, with its text and, if that differs, its text after a rewrite.
  private static let cases: [[String]] = [
    [#"{"match":{"t":"Green TEA"}}"#, #"t:green t:tea"#],
    [#"{"term":{"k":"A"}}"#, #"k:A"#],
    [
      #"{"match":{"t":{"query":"Green TEA","operator":"and","boost":2}}}"#,
      #"(+t:green +t:tea)^2.0"#,
    ],
    [#"{"match":{"t":{"query":"a b c","minimum_should_match":2}}}"#, #"(t:a t:b t:c)~2"#],
    [
      #"{"match":{"t":"..."}}"#,
      #"MatchNoDocsQuery("Matching no documents because no terms present")"#,
    ],
    [#"{"match":{"zz":"a"}}"#, #"MatchNoDocsQuery("unmapped fields [zz]")"#],
    [#"{"match":{"y":"quick fox"}}"#, #"Synonym(y:fast y:quick) y:fox"#],
    [#"{"match_phrase":{"u":{"query":"running of the foxes","slop":2}}}"#, #"u:"run ? ? fox"~2"#],
    [#"{"match_phrase":{"y":"quick fox"}}"#, #"y:"(quick fast) fox""#],
    [#"{"match_phrase_prefix":{"t":"green te"}}"#, #"t:"green te*""#, #"t:"green tea""#],
    [#"{"match_bool_prefix":{"t":"green te"}}"#, #"t:green t:te*"#],
    [
      #"{"multi_match":{"query":"green tea","fields":["t^3","u"],"tie_breaker":0.3}}"#,
      #"((t:green t:tea)^3.0 | (u:green u:tea))~0.3"#,
    ],
    [
      #"{"multi_match":{"query":"green tea","fields":["t","k"],"type":"cross_fields"}}"#,
      #"((t:green t:tea) | k:green tea)"#,
    ],
    [#"{"terms":{"k":["B","A"]}}"#, #"k:(A B)"#],
    [#"{"terms":{"n":[1,2]}}"#, #"n:(1 2)"#],
    [#"{"term":{"n":5}}"#, #"n:[5 TO 5]"#],
    [#"{"term":{"b":true}}"#, #"b:T"#],
    [#"{"term":{"k":{"value":"A","boost":2}}}"#, #"(k:A)^2.0"#],
    [#"{"range":{"n":{"gt":2}}}"#, #"n:[3 TO 9223372036854775807]"#],
    [#"{"range":{"f":{"gte":2,"lt":3}}}"#, #"f:[2.0 TO 2.9999999999999996]"#],
    [
      #"{"range":{"d":{"gte":"2023-01-01","lte":"2025-01-01"}}}"#,
      #"d:[1672531200000 TO 1735775999999]"#,
    ],
    [#"{"range":{"k":{"gt":"A","lte":"C"}}}"#, #"k:{A TO C]"#],
    [#"{"prefix":{"t":"gr"}}"#, #"t:gr*"#],
    [#"{"wildcard":{"t":"g*n"}}"#, #"t:g*n"#],
    [#"{"regexp":{"t":"gr.*"}}"#, #"t:/gr.*/"#],
    [#"{"fuzzy":{"t":"gren"}}"#, #"t:gren~1"#, #"(t:green)^0.75"#],
    [#"{"match":{"t":{"query":"gren","fuzziness":"AUTO"}}}"#, #"t:gren~1"#, #"(t:green)^0.75"#],
    [#"{"exists":{"field":"k"}}"#, #"ConstantScore(FieldExistsQuery [field=k])"#],
    [#"{"ids":{"values":["1"]}}"#, #"_id:(1)"#],
    [#"{"match_all":{}}"#, #"*:*"#],
    [#"{"match_none":{}}"#, #"MatchNoDocsQuery("")"#],
    [
      #"{"bool":{"must":{"match":{"t":"Green TEA"}},"filter":{"term":{"k":"A"}},"#
        + #""must_not":{"term":{"k":"B"}},"should":{"term":{"t":"x"}}}}"#,
      #"+(t:green t:tea) -k:B t:x #k:A"#,
    ],
    [#"{"bool":{"must_not":{"term":{"k":"A"}}}}"#, #"-k:A #*:*"#],
    [#"{"bool":{"must":{"term":{"k":"A"}}}}"#, #"+k:A"#],
    [#"{"bool":{"filter":{"term":{"k":"A"}}}}"#, #"#k:A"#],
    [#"{"constant_score":{"filter":{"term":{"k":"A"}},"boost":3}}"#, #"(ConstantScore(k:A))^3.0"#],
    [
      #"{"boosting":{"positive":{"match":{"t":"Green TEA"}},"negative":{"term":{"k":"A"}},"#
        + #""negative_boost":0.5}}"#,
      #"FunctionScoreQuery(t:green t:tea, scored by boost(queryboost(score(k:A))^0.5))"#,
    ],
    [#"{"nested":{"path":"o","query":{"term":{"o.x":"a"}}}}"#, #"ToParentBlockJoinQuery (o.x:a)"#],
    [
      #"{"function_score":{"query":{"match":{"t":"Green TEA"}},"weight":2}}"#,
      #"function score (t:green t:tea)"#,
    ],
    [#"{"query_string":{"query":"t:(Green AND te*) -k:B"}}"#, #"-k:B (+t:green +t:te*)"#],
    [
      #"{"span_near":{"clauses":[{"span_term":{"t":"green"}},{"span_term":{"t":"tea"}}],"#
        + #""slop":1}}"#, #"spanNear([t:green, t:tea], 1, true)"#,
    ],
  ]

  @Test func `a query is shown in the notation of Lucene`() throws {
    let client = try SearchTestClient()
    client.send("PUT /b " + Self.definition)
    client.send(#"PUT /b/_doc/1?refresh {"t": "Green Tea", "y": "quick", "k": "A"}"#)
    for row in Self.cases {
      for (option, expected) in [("explain", row[1]), ("rewrite", row[row.count - 1])] {
        let response = client.send("GET /b/_validate/query?\(option) {\"query\": \(row[0])}")
        let text = try JSON(parsing: response)["explanations"]?.list.first?["explanation"]?.text
        #expect(text == expected, "\(option) \(row[0])")
      }
    }
  }
}
