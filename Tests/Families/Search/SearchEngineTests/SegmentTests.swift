import EngineAPI
import TestKit
import Testing

@testable import SearchEngine

/// When segments are created, and how a reopened engine restores them.
@Suite struct SegmentTests {
  private static func open(_ disk: MemoryDisk, _ clock: VirtualClock = VirtualClock()) throws
    -> SearchEngine
  {
    try SearchEngine(Environment(time: clock, disk: disk, interrupt: InterruptFlag(), seed: 1))
  }

  private static func send(_ engine: SearchEngine, _ request: String) throws -> String {
    let response = try engine.respond(try RESTRequest(Array(request.utf8)))
    return String(decoding: response.body, as: UTF8.self)
  }

  private static let mapping = """
    PUT /a {"mappings": {"properties": {
      "text": {"type": "text", "fields": {"raw": {"type": "keyword", "ignore_above": 12}}},
      "n": {"type": "integer", "ignore_malformed": true}, "day": {"type": "date"},
      "ip": {"type": "ip"}, "place": {"type": "geo_point"}, "span": {"type": "integer_range"},
      "tags": {"type": "flattened"}, "parts": {"type": "nested"},
      "v": {"type": "dense_vector", "dims": 2}, "typed": {"type": "search_as_you_type"},
      "s": {"type": "completion", "contexts": [{"name": "kind", "type": "category"}]}}}}
    """

  private static func document(_ random: inout SeededRandom) -> String {
    let words = ["ant", "bee", "cat", "dog", "é漢", "fox", "quadrilateral"]
    let text = (0..<random.below(6)).map { _ in Gen.oneOf(&random, words) }.joined(separator: " ")
    let (n, m) = (random.below(30) - 9, random.below(5))
    let parts = (0..<random.below(3)).map { "{\"k\": \"\(words[$0 + m / 2])\", \"c\": \($0)}" }
    return """
      {"text": "\(text)", "n": \(m == 0 ? "\"no\"" : m == 1 ? "[\(n), 5]" : "\(n)"), \
      "day": "2024-0\(m + 1)-11", "ip": "10.0.0.\(m)", "place": [\(m), \(n)], \
      "span": {"gte": \(n), "lt": \(n + m + 1)}, "tags": {"x": "\(words[m])"}, \
      "parts": [\(parts.joined(separator: ", "))], "v": [\(m + 1), \(n)], "typed": "\(text)", \
      "s": {"input": ["\(words[m])"], "weight": \(m), "contexts": {"kind": "\(m % 2)"}}}
      """
  }

  private static let requests = [
    #"GET /a/_search {"size": 50, "query": {"match": {"text": "cat bee é漢"}}}"#,
    #"GET /a/_search {"size": 50, "query": {"match_phrase": {"text": "cat bee"}}, "version": true}"#,
    #"GET /a/_search {"size": 50, "sort": ["n", "day", "_doc"], "seq_no_primary_term": true}"#,
    #"GET /a/_search {"query": {"nested": {"path": "parts", "query": {"match": {"parts.k": "bee"}}}}}"#,
    #"GET /a/_search {"query": {"range": {"span": {"gte": 3, "lt": 9}}}, "size": 50}"#,
    #"GET /a/_search {"query": {"term": {"tags.x": "cat"}}, "size": 50}"#,
    #"GET /a/_search {"query": {"knn": {"field": "v", "query_vector": [1, 2], "k": 5}}}"#,
    #"GET /a/_search {"query": {"match_bool_prefix": {"typed": "ant be"}}, "size": 50}"#,
    #"GET /a/_search {"query": {"exists": {"field": "_ignored"}}, "size": 50}"#,
    #"GET /a/_search {"size": 0, "suggest": {"s": {"prefix": "b", "completion": {"field": "s", "contexts": {"kind": "1"}}}}}"#,
    #"""
    GET /a/_search {"size": 0, "aggs": {"t": {"terms": {"field": "text.raw"}, "aggs": {"n": {"sum":
    {"field": "n"}}}}, "i": {"terms": {"field": "ip"}}, "g": {"geo_bounds": {"field": "place"}}}}
    """#,
  ]

  /// Returns the first difference between an engine and a second one opened on the same disk.
  private static func difference(_ engine: SearchEngine, _ disk: MemoryDisk) throws -> String? {
    let other = try open(disk)
    for request in requests {
      let (own, found) = (try send(engine, request), try send(other, request))
      if own.contains("\"error\"") { return "\(request): \(own)" }
      if own != found { return "\(request)\n\(own)\n\(found)" }
    }
    return nil
  }

  @Test func `a reopened engine returns the same search results`() {
    forAll(seeds: 2) { random in
      let disk = MemoryDisk()
      let engine = try Self.open(disk)
      _ = try Self.send(engine, Self.mapping)
      let savedAt = random.below(60)
      for step in 0..<60 {
        let id = random.below(25)
        switch random.below(8) {
        case 0: _ = try Self.send(engine, "DELETE /a/_doc/\(id)")
        case 1: _ = try Self.send(engine, "POST /a/_refresh")
        default: _ = try Self.send(engine, "PUT /a/_doc/\(id) " + Self.document(&random))
        }
        if step == savedAt { try engine.catalog.saveSegments(on: disk, threshold: 0) }
        // A later mapping change must not affect earlier documents.
        if step == 40 {
          _ = try Self.send(engine, #"PUT /a/_mapping {"properties": {"later": {"type": "long"}}}"#)
        }
      }
      _ = try Self.send(engine, "POST /a/_refresh")
      if let difference = try Self.difference(engine, disk) { return difference }
      try engine.catalog.saveSegments(on: disk, threshold: 0)
      if let difference = try Self.difference(engine, disk) { return "all saved: " + difference }
      // A corrupt segment file is treated as missing.
      let name = try disk.names().first { $0.hasPrefix("segments-") }
      guard let name else { return "no segments are on the disk" }
      let file = try disk.open(name, create: false)
      try file.write([0xFF, 0xFF, 0xFF], at: random.below(try file.sizeBytes - 3))
      return try Self.difference(engine, disk).map { "damaged: " + $0 }
    }
  }

  @Test func `saved segments are loaded instead of rebuilt`() throws {
    let disk = MemoryDisk()
    let engine = try Self.open(disk)
    let lines = (0..<300).map { "{\"index\": {\"_id\": \"\($0)\"}}\n{\"t\": \"word\($0)\"}\n" }
    _ = try Self.send(engine, "POST /a/_bulk?refresh\n" + lines.joined())
    try engine.catalog.saveSegments(on: disk, threshold: 100)
    _ = try Self.send(engine, "PUT /a/_doc/7 {\"t\": \"other\"}")
    let other = try Self.open(disk)
    #expect(other.catalog.indices["a"]?.unsavedCount == 1)
    // The file is rewritten once most of it is deleted data.
    _ = try Self.send(other, "DELETE /a")
    try other.catalog.saveSegments(on: disk, threshold: 100)
    let file = try disk.names().first { $0.hasPrefix("segments-") }
    #expect(try disk.open(file ?? "", create: false).sizeBytes < 100)
  }

  @Test func `continuous writes defer the refresh until a search or a pause`() throws {
    let clock = VirtualClock()
    let engine = try Self.open(MemoryDisk(), clock)
    func write(_ id: Int) throws {
      clock.advance(byMilliseconds: 600)
      try engine.advance()
      _ = try Self.send(engine, "PUT /a/_doc/\(id) {\"n\": \(id)}")
    }
    func segmentCount() -> Int { engine.catalog.indices["a"]?.readers.count ?? -1 }
    for id in 0..<4 { try write(id) }
    #expect(segmentCount() == 0)
    #expect(try Self.send(engine, "GET /a/_count").hasPrefix("{\"count\":4"))
    try write(4)
    #expect(try Self.send(engine, "GET /a/_count").hasPrefix("{\"count\":4"))
    clock.advance(byMilliseconds: 1000)
    try engine.advance()
    #expect(segmentCount() == 2)
    // With an explicit refresh interval, the index refreshes even without searches.
    _ = try Self.send(engine, "PUT /a/_settings {\"index\": {\"refresh_interval\": \"1s\"}}")
    for id in 5..<9 { try write(id) }
    #expect(segmentCount() > 2)
  }
}
