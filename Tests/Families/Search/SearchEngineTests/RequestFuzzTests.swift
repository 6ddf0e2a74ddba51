import EngineAPI
import SearchEngine
import TestKit
import Testing

/// A request with arbitrary values gets a response and leaves the engine usable.
@Suite struct RequestFuzzTests {
  private static let extremes = [
    "0", "-1", "1", "2147483648", "9223372036854775807", "-9223372036854775808",
    "9223372036854775808", "1e400", "-1e19", "1e-320", "0.5", "true", "null", "[]", "{}", "[[]]",
    #"{"a": 1}"#, #""""#, #""-1""#, #""NaN""#, #""Infinity""#, #""*""#, #""[""#, #""-99999999y""#,
    #""99999999999999999999d""#, #""now+99999999999y""#, #""²d""#, #""text""#, #""number""#,
    #""time""#, #""place""#, "\"" + String(repeating: "(", count: 2000) + "\"",
    "\"" + String(repeating: "a*", count: 500) + "\"",
  ]

  private static let documents = [
    #"{"text": "the quick brown fox", "number": 4, "time": "2020-02-29", "place": "52.4,4.9"}"#,
    #"{"text": ["a fox", "foxes"], "number": [1, 2.5], "time": 0, "place": [4.9, 52.4]}"#,
    #"{"text": null, "number": "7", "parts": [{"name": "a", "size": 1}, {"name": "b"}]}"#,
  ]

  private static let index = """
    {"settings": {"number_of_shards": 1, "max_ngram_diff": 5, "refresh_interval": "1s"},
     "mappings": {"properties": {
       "text": {"type": "text", "copy_to": "all", "fields": {"raw": {"type": "keyword"}}},
       "number": {"type": "double"},
       "time": {"type": "date", "format": "yyyy-MM-dd||epoch_millis"},
       "place": {"type": "geo_point"},
       "all": {"type": "text", "analyzer": "english"},
       "parts": {"type": "nested", "properties": {"name": {"type": "keyword"}}}}}}
    """

  private static let searches = [
    """
    {"query": {"match": {"text": {
       "query": "quik fox", "fuzziness": 1, "minimum_should_match": "50%"}}},
     "highlight": {"fields": {"text": {"fragment_size": 10, "number_of_fragments": 2}}}}
    """,
    """
    {"query": {"function_score": {
       "query": {"query_string": {"query": "fox^2 AND number:[1 TO 9]", "default_field": "text"}},
       "functions": [
         {"gauss": {"time": {"origin": "now", "scale": "10d", "decay": 0.5}}},
         {"field_value_factor": {"field": "number", "factor": 1.2, "missing": 1}},
         {"random_score": {"seed": 1, "field": "_seq_no"}, "weight": 2}],
       "max_boost": 10}},
     "from": 0, "size": 5,
     "rescore": {"window_size": 5, "query": {"rescore_query": {"match_all": {}}}}}
    """,
    """
    {"query": {"bool": {
       "should": [
         {"range": {"time": {"gte": "now-1y/d", "format": "yyyy", "time_zone": "+01:00"}}},
         {"geo_distance": {"distance": "10km", "place": {"lat": 52, "lon": 4}}},
         {"more_like_this": {"fields": ["text"], "like": "fox", "min_term_freq": 1}}],
       "minimum_should_match": 1, "boost": 1.5}},
     "sort": [{"number": {"order": "desc", "mode": "max", "missing": "_last"}}],
     "search_after": [3]}
    """,
    """
    {"size": 0, "aggs": {
       "h": {"histogram": {"field": "number", "interval": 2, "offset": 1, "min_doc_count": 0},
             "aggs": {"m": {"avg": {"field": "number"}},
                      "d": {"derivative": {"buckets_path": "m", "gap_policy": "skip"}}}},
       "t": {"date_histogram": {"field": "time", "fixed_interval": "30d", "offset": "+1h"}},
       "p": {"percentiles": {
         "field": "number", "percents": [5, 50], "tdigest": {"compression": 10}}}}}
    """,
    """
    {"size": 0, "aggs": {
       "c": {"composite": {"size": 3, "after": {"n": 1}, "sources": [
         {"n": {"histogram": {"field": "number", "interval": 1}}}]}},
       "k": {"terms": {"field": "text.raw", "size": 3, "shard_size": 5, "min_doc_count": 0}},
       "r": {"range": {"field": "number", "ranges": [{"from": 1, "to": 3}]}},
       "g": {"geohash_grid": {"field": "place", "precision": 3}}}}
    """,
    """
    {"suggest": {"s": {"text": "fxo", "term": {
       "field": "text", "max_edits": 2, "prefix_length": 0, "size": 3}}},
     "collapse": {"field": "number"}, "slice": {"id": 0, "max": 2}, "track_total_hits": 10}
    """,
    """
    {"script_fields": {"x": {"script": {
       "source": "doc['number'].value * params.a", "params": {"a": 2}}}},
     "query": {"script_score": {"query": {"match_all": {}}, "script": {"source": "_score + 1"}}}}
    """,
  ]

  private static let analysis = """
    {"tokenizer": {"type": "ngram", "min_gram": 1, "max_gram": 2}, "text": "a quick fox",
     "filter": [{"type": "shingle", "max_shingle_size": 3}, {"type": "truncate", "length": 3}]}
    """

  private static let scripts = [
    "ctx._source.n = ctx._source", "def a = [1]; a.add(a); ctx._source.n = a",
    "String s = 'aaaa'; for (int i = 0; i < 99; i++) { s += s }", "while (true) { }",
    "def a = [:]; a.a = a; ctx._source.t = a.toString()", "ctx._source.n = 1 / 0",
    "ctx._source.n = 9223372036854775807L + 1", "ctx._source.n = 'a'.substring(5)",
    "ctx._source.n = [1, 2][7]", "ctx._source.n = (int) 1e300",
    "ctx._source.n = " + String(repeating: "(", count: 3000),
    "ctx._source.n = " + String(repeating: "-", count: 3000) + "1",
  ]

  /// Messages with which the engine reports an internal failure. The disk never fails here, so each
  /// indicates a bug. Status 500 does not count: Elasticsearch also uses it for some invalid
  /// requests.
  private static let failures = ["ERROR device:", "ERROR damaged:", "ERROR corruption:"]

  /// Returns the index path of every value in a JSON document.
  private static func paths(_ json: JSON) -> [[Int]] {
    let parts: [JSON] =
      switch json {
      case .object(let members): members.map(\.value)
      case .array(let elements): elements
      default: []
      }
    return parts.enumerated().flatMap { index, part in
      [[index]] + paths(part).map { [index] + $0 }
    }
  }

  private static func replacing(_ json: JSON, at path: ArraySlice<Int>, _ value: JSON) -> JSON {
    guard let first = path.first else { return value }
    switch json {
    case .object(var members):
      members[first].value = replacing(members[first].value, at: path.dropFirst(), value)
      return .object(members)
    case .array(var elements):
      elements[first] = replacing(elements[first], at: path.dropFirst(), value)
      return .array(elements)
    default: return json
    }
  }

  /// Returns the document with one or two values replaced by edge cases.
  private static func mutated(_ text: String, _ random: inout SeededRandom) throws -> String {
    var json = try JSON(parsing: text)
    for _ in 0...random.below(2) {
      let value = try JSON(parsing: Gen.oneOf(&random, extremes))
      json = replacing(json, at: Gen.oneOf(&random, paths(json))[...], value)
    }
    return json.serialized()
  }

  private static func request(_ random: inout SeededRandom) throws -> String {
    switch random.below(12) {
    case 0: return "PUT /b\(random.below(3))\n" + (try mutated(index, &random))
    case 1, 2:
      let document = try mutated(Gen.oneOf(&random, documents), &random)
      return "PUT /a/_doc/\(random.below(4))?refresh=true\n" + document
    case 3:
      let script: JSON = ["script": ["source": .string(Gen.oneOf(&random, scripts))]]
      return "POST /a/_update/1\n" + script.serialized()
    case 4: return "GET /a/_analyze\n" + (try mutated(analysis, &random))
    default: return "GET /a/_search\n" + (try mutated(Gen.oneOf(&random, searches), &random))
    }
  }

  @Test func `every mutated request gets a response`() {
    Fuzzing.run("search requests", seeds: 3) { random, count in
      let harness = try FamilyHarness(searchEngineFamily)
      _ = harness.run("PUT /a\n" + Self.index)
      for (number, document) in Self.documents.enumerated() {
        _ = harness.run("PUT /a/_doc/\(number)?refresh=true\n" + document)
      }
      for _ in 0..<60 {
        let request = try Self.request(&random)
        let response = harness.run(request)
        count += 1
        if Self.failures.contains(where: response.hasPrefix) { return "\(request): \(response)" }
      }
      _ = harness.run("POST /a/_refresh")
      let reads = ["GET /a/_count"] + (0..<4).map { "GET /a/_source/\($0)" }
      let before = reads.map(harness.run)
      guard before[0].contains("count"), !before[0].contains("error") else {
        return "the index is gone: \(before[0])"
      }
      let restart = harness.run("\\restart")
      if restart.hasPrefix("ERROR") { return "restart: \(restart)" }
      _ = harness.run("POST /a/_refresh")
      let after = reads.map(harness.run)
      return after == before ? nil : "a restart changed \(before) to \(after)"
    }
  }
}
