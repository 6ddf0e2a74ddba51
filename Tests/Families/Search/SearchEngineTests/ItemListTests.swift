import EngineAPI
import EngineHost
import TestKit
import Testing

@testable import SearchEngine

@Suite struct ItemListTests {
  private static let setup = [
    "PUT /a {\"mappings\": {\"properties\": {\"parts\": {\"type\": \"nested\"}, "
      + "\"text\": {\"type\": \"text\"}}}}"
  ]
  /// The last two are canonically equivalent, but are different terms.
  private static let words = ["ant", "bee", "cat", "dog", "50%", "\u{E9}", "e\u{301}"]

  private static func source(_ random: inout SeededRandom) -> String {
    let text = (0...random.below(4)).map { _ in words[random.below(words.count)] }
    let parts = random.chance(1, in: 4) ? ", \"parts\": [{\"n\": 1}, {\"n\": 2}]" : ""
    return "{\"text\": \"\(text.joined(separator: " "))\"\(parts)}"
  }

  private static func request(_ random: inout SeededRandom) -> String {
    let (index, id) = (random.chance(3, in: 4) ? "a" : "b", random.below(16))
    let refresh = random.chance(1, in: 3) ? "?refresh" : ""
    let query = "{\"query\": {\"match\": {\"text\": \"\(words[random.below(4)])\"}}}"
    switch random.below(20) {
    case 0, 1: return "DELETE /\(index)/_doc/\(id)\(refresh)"
    case 2, 3: return "POST /\(index)/_update/\(id)\(refresh) {\"doc\": \(source(&random))}"
    case 4: return "POST /\(index)/_delete_by_query?conflicts=proceed&max_docs=2 \(query)"
    case 5: return "POST /\(index)/_update_by_query \(query)"
    case 6: return "POST /_reindex {\"source\": {\"index\": \"a\"}, \"dest\": {\"index\": \"b\"}}"
    case 7: return "DELETE /b"
    case 8: return "POST /\(index)/_forcemerge?max_num_segments=1"
    case 9: return random.chance(1, in: 2) ? "\\advance 1500" : "GET /\(index)/_search \(query)"
    case 10: return "PUT /\(index)/_create/\(id) \(source(&random))"
    case 11...14:
      let lines = (0..<6).map { _ in
        let target = "{\"_index\": \"\(index)\", \"_id\": \"\(random.below(16))\"}"
        return random.chance(1, in: 4)
          ? "{\"delete\": \(target)}\n" : "{\"index\": \(target)}\n\(source(&random))\n"
      }
      return "POST /_bulk\(refresh)\n" + lines.joined()
    default: return "PUT /\(index)/_doc/\(id)\(refresh) \(source(&random))"
    }
  }

  private static func indices(_ harness: FamilyHarness) throws -> [SearchIndex] {
    Array(try #require(harness.host.engine as? SearchEngine).catalog.indices.values)
  }

  private static func state(_ harness: FamilyHarness) throws -> [ItemID: String] {
    var state: [ItemID: String] = [:]
    for index in try indices(harness) {
      for id in index.documents.sorted.map(\.id) {
        let document = try #require(index.documents[id])
        state[ItemID("documents/\(index.name)", id)] = "\(document.version) \(document.source)"
      }
      for reader in index.readers {
        state[ItemID("segments/\(index.name)", reader.segment.name)] = "\(reader.live.count)"
        for (name, terms) in reader.segment.fields.mapValues(\.terms) {
          for term in 0..<terms.count {
            let live = terms.documents[terms.postings(of: term)].filter { reader.live[$0] }
            let id = ItemID("terms/\(index.name)/\(name)", ItemKey.text(of: terms[term]))
            state[id, default: ""] += live.compactMap(reader.segment.root)
              .map { "\($0.id)@\($0.version) " }.joined()
          }
        }
      }
    }
    return state
  }

  @Test func `the marks are the difference between the states`() throws {
    try FamilyHarness.checkMarks(
      searchEngineFamily, setup: Self.setup, seeds: 2, statement: Self.request, state: Self.state)
  }

  @Test func `the lists have every item, and reading them changes nothing`() throws {
    for seed in Effort.seeds(2, from: 1) {
      let harness = try FamilyHarness(searchEngineFamily)
      var random = SeededRandom(seed: seed)
      for line in Self.setup { _ = harness.run(line) }
      for round in 0..<3 {
        for _ in 0..<20 { _ = harness.run(Self.request(&random)) }
        if round == 1 { _ = harness.run("\\restart") }
        let state = try Self.state(harness)
        func rows(_ topic: String, _ arguments: [String], path: [String] = []) throws -> [String] {
          let list = try harness.itemList("search." + topic, arguments, path: path)
          return try list.map { try FamilyHarness.checkedRows(of: $0).map(\.key) } ?? []
        }
        func keys(_ collection: String) -> [String] {
          state.keys.filter { $0.collection == collection }.map(\.key).sorted()
        }
        let (terms, segments) = (try rows("index", ["a", "text"]), try rows("segments", ["a"]))
        #expect(try rows("documents", ["a"]).sorted() == keys("documents/a"))
        #expect(terms.sorted() == keys("terms/a/text"))
        #expect(try rows("index", ["a", "text", "b"]) == terms.filter { $0.hasPrefix("b") })
        #expect(segments.filter { $0 != "buffer" }.sorted() == keys("segments/a"))
        for term in terms { #expect(try !rows("index", ["a", "text"], path: [term]).isEmpty) }
        for segment in segments { _ = try rows("segments", ["a"], path: [segment]) }
        _ = try rows("refresh", [])
        #expect(try Self.state(harness) == state)
      }
    }
  }

  @Test func `leapfrogging finds the documents that a conjunction finds`() throws {
    let client = try SearchTestClient()
    var random = SeededRandom(seed: 1)
    for _ in 0..<120 {
      let refresh = random.chance(1, in: 20) ? "?refresh" : ""
      client.send("PUT /a/_doc/\(random.below(90))\(refresh) \(Self.source(&random))")
    }
    client.send("POST /a/_refresh")
    for terms in [["ant", "bee"], ["dog", "cat", "ant"], ["ant", "none"]] {
      let view = try #require(
        try client.engine.viewModel(of: "search.intersect", arguments: ["a", "text"] + terms)
          as? IntersectionViewModel)
      let count = client.send(
        "GET /a/_count?filter_path=count&df=text&q=\(terms.joined(separator: "+AND+"))")
      #expect(try JSON(parsing: count)["count"]?.int == view.matchCount)
      #expect(view.playback?.frames.last?.figure == view.figure())
    }
  }
}
