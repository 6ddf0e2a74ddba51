import EngineAPI
import TestKit
import Testing

@testable import SearchEngine

/// Searches match a brute-force scan of all documents, regardless of segment layout.
@Suite struct EquivalenceTests {
  private static let words = ["ant", "bee", "cat", "dog", "emu", "fox", "gnu", "hen"]

  /// A query and its equivalent predicate.
  private struct Query {
    var json: JSON
    var isTrue: ([String], Int) -> Bool
  }

  private static func query(_ random: inout SeededRandom, depth: Int) -> Query {
    let (a, b) = (Gen.oneOf(&random, words), Gen.oneOf(&random, words))
    let number = random.below(20)
    switch random.below(depth > 0 ? 9 : 7) {
    case 0: return Query(json: ["term": ["text": .string(a)]]) { text, _ in text.contains(a) }
    case 1:
      return Query(json: ["match": ["text": .string("\(a) \(b)")]]) { text, _ in
        text.contains(a) || text.contains(b)
      }
    case 2:
      return Query(json: ["match": ["text": ["query": .string("\(a) \(b)"), "operator": "and"]]]) {
        text, _ in text.contains(a) && text.contains(b)
      }
    case 3:
      return Query(json: ["match_phrase": ["text": .string("\(a) \(b)")]]) { text, _ in
        zip(text, text.dropFirst()).contains { $0 == a && $1 == b }
      }
    case 4:
      return Query(json: ["range": ["n": ["gte": .int(number), "lt": .int(number + 5)]]]) {
        $1 >= number && $1 < number + 5
      }
    case 5:
      let prefix = String(a.prefix(1))
      return Query(json: ["prefix": ["text": .string(prefix)]]) { text, _ in
        text.contains { $0.hasPrefix(prefix) }
      }
    case 6: return Query(json: ["term": ["n": .int(number)]]) { $1 == number }
    case 7:
      let (x, y) = (query(&random, depth: depth - 1), query(&random, depth: depth - 1))
      return Query(json: ["bool": ["must": [x.json], "must_not": [y.json]]]) {
        x.isTrue($0, $1) && !y.isTrue($0, $1)
      }
    default:
      let parts = (0..<3).map { _ in query(&random, depth: depth - 1) }
      let least = 1 + random.below(3)
      return Query(
        json: [
          "bool": [
            "should": .array(parts.map(\.json)), "minimum_should_match": .int(least),
          ]
        ]) { text, number in parts.count { $0.isTrue(text, number) } >= least }
    }
  }

  private static func hits(_ query: JSON, _ engine: SearchEngine) throws -> [(
    id: String, score: Double
  )] {
    var body: [UInt8] = []
    (["size": 200, "query": query] as JSON).write(to: &body)
    let response = try engine.respond(
      RESTRequest(method: "GET", address: "/a/_search", body: body))
    let json = try JSON(parsing: response.body)
    return (json["hits"]?["hits"]?.list ?? []).map {
      ($0["_id"]?.text ?? "", $0["_score"]?.double ?? -1)
    }
  }

  @Test func `a search matches a brute-force scan, and merging changes no score`() {
    forAll(seeds: 15) { random in
      let engine = try SearchEngine(
        Environment(
          time: VirtualClock(), disk: MemoryDisk(), interrupt: InterruptFlag(), seed: random.next())
      )
      var documents: [String: ([String], Int)] = [:]
      for _ in 0..<(20 + random.below(60)) {
        let id = "\(random.below(40))"
        if random.chance(1, in: 6) {
          _ = try engine.respond(
            RESTRequest(method: "DELETE", address: "/a/_doc/\(id)", body: []))
          documents[id] = nil
        } else {
          let text = (0..<(1 + random.below(6))).map { _ in Gen.oneOf(&random, Self.words) }
          let number = random.below(25)
          documents[id] = (text, number)
          let body = "{\"text\": \"\(text.joined(separator: " "))\", \"n\": \(number)}"
          _ = try engine.respond(
            RESTRequest(method: "PUT", address: "/a/_doc/\(id)", body: Array(body.utf8)))
        }
        if random.chance(1, in: 8) {
          _ = try engine.respond(RESTRequest(method: "POST", address: "/a/_refresh", body: []))
        }
      }
      _ = try engine.respond(RESTRequest(method: "POST", address: "/a/_refresh", body: []))
      let queries = (0..<6).map { _ in Self.query(&random, depth: 2) }
      let before = try queries.map { try Self.hits($0.json, engine) }
      for (query, found) in zip(queries, before) {
        let expected = documents.filter { query.isTrue($0.value.0, $0.value.1) }.keys.sorted()
        if found.map(\.id).sorted() != expected {
          return "\(query.json.serialized()) finds \(found.map(\.id).sorted()), not \(expected)"
        }
      }
      _ = try engine.perform(.compact(oneStep: false))
      for (query, found) in zip(queries, before) {
        let after = try Self.hits(query.json, engine)
        if !zip(found, after).allSatisfy({ $0.id == $1.id && $0.score == $1.score }) {
          return "a merge changes \(query.json.serialized())"
        }
      }
      return nil
    }
  }
}
