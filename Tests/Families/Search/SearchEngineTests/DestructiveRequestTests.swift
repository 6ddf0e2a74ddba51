import EngineAPI
import TestKit
import Testing

@testable import SearchEngine

/// By-query requests change exactly the documents that a naive evaluation of the query selects.
@Suite struct DestructiveRequestTests {
  private struct Document {
    var numbers: [Int]
    var tags: [String]
    var words: [String]

    func json(isMarked: Bool = false) -> JSON {
      var json: JSON = [
        "n": .array(numbers.map { .int($0) }), "k": .array(tags.map { .string($0) }),
        "t": .string(words.joined(separator: " ")),
      ]
      if isMarked { json.set("marked", true) }
      return json
    }
  }

  private struct Query {
    var text: String
    var matches: (Document) -> Bool
  }

  private static let words = ["ant", "ape", "bee", "cat"]

  private static func leaf(_ random: inout SeededRandom) -> Query {
    let (a, b, number) = (Gen.oneOf(&random, words), Gen.oneOf(&random, words), random.below(6))
    let queries: [Query] = [
      Query(text: #"{"term": {"k": "\#(a)"}}"#) { $0.tags.contains(a) },
      Query(text: #"{"terms": {"n": [\#(number), 0]}}"#) {
        $0.numbers.contains(number) || $0.numbers.contains(0)
      },
      Query(text: #"{"range": {"n": {"gt": \#(number), "lte": \#(number + 2)}}}"#) {
        $0.numbers.contains { $0 > number && $0 <= number + 2 }
      },
      Query(text: #"{"exists": {"field": "k"}}"#) { !$0.tags.isEmpty },
      Query(text: #"{"prefix": {"k": "a"}}"#) { $0.tags.contains { $0.hasPrefix("a") } },
      Query(text: #"{"match": {"t": "\#(a) \#(b)"}}"#) {
        $0.words.contains(a) || $0.words.contains(b)
      },
      Query(text: #"{"match": {"t": {"query": "\#(a) \#(b)", "operator": "and"}}}"#) {
        $0.words.contains(a) && $0.words.contains(b)
      },
      Query(text: #"{"match_phrase": {"t": "\#(a) \#(b)"}}"#) {
        zip($0.words, $0.words.dropFirst()).contains { $0 == a && $1 == b }
      },
      Query(text: #"{"query_string": {"query": "t:\#(a) AND NOT k:\#(b)"}}"#) {
        $0.words.contains(a) && !$0.tags.contains(b)
      },
      Query(
        text: #"{"script": {"script": "doc.containsKey('n') && new HashSet(doc['n']).size() > 1"}}"#
      ) {
        Set($0.numbers).count > 1
      },
    ]
    return Gen.oneOf(&random, queries)
  }

  private static func query(_ random: inout SeededRandom, depth: Int = 0) -> Query {
    guard depth < 2, random.chance(1, in: 2) else { return leaf(&random) }
    let names = ["must", "filter", "should", "must_not"]
    let clauses = names.map { name in
      Gen.array(&random, countMax: name == "should" ? 2 : 1) { query(&$0, depth: depth + 1) }
    }
    let (required, optional) = (clauses[0] + clauses[1], clauses[2])
    let given =
      !optional.isEmpty && random.chance(1, in: 3) ? 1 + random.below(optional.count) : nil
    let least = given ?? (required.isEmpty && !optional.isEmpty ? 1 : 0)
    let members =
      zip(names, clauses).map { "\"\($0)\": [\($1.map(\.text).joined(separator: ", "))]" }
      + (given.map { ["\"minimum_should_match\": \($0)"] } ?? [])
    return Query(text: "{\"bool\": {\(members.joined(separator: ", "))}}") { document in
      required.allSatisfy { $0.matches(document) } && !clauses[3].contains { $0.matches(document) }
        && optional.count { $0.matches(document) } >= least
    }
  }

  /// Writes documents into several segments, with older versions and deletions among them.
  private static func load(_ random: inout SeededRandom, _ client: SearchTestClient) -> [String:
    Document]
  {
    client.send(
      #"PUT /a {"mappings": {"properties": {"n": {"type": "long"}, "k": {"type": "keyword"}, "t": {"type": "text"}}}, "aliases": {"view-bee": {"filter": {"term": {"k": "bee"}}}}}"#
    )
    var documents: [String: Document] = [:]
    for _ in 0..<16 {
      let id = "\(random.below(12))"
      let document = Document(
        numbers: Gen.array(&random, countMax: 2) { $0.below(8) },
        tags: Gen.array(&random, countMax: 2) { Gen.oneOf(&$0, words) },
        words: Gen.array(&random, countMax: 4) { Gen.oneOf(&$0, words) })
      documents[id] = random.chance(1, in: 8) ? nil : document
      client.send(
        documents[id] == nil
          ? "DELETE /a/_doc/\(id)" : "PUT /a/_doc/\(id) \(document.json().serialized())")
      if random.chance(1, in: 4) { client.send("POST /a/_refresh") }
    }
    client.send("POST /a/_refresh")
    return documents
  }

  private static func sources(of index: String, _ client: SearchTestClient) -> [String: String] {
    guard let table = client.engine.catalog.indices[index]?.documents else { return [:] }
    return Dictionary(
      uniqueKeysWithValues: table.sorted.map(\.id).map {
        ($0, (try? JSON(parsing: table[$0]?.source ?? []))?.serialized() ?? "")
      })
  }

  @Test func `a request changes exactly the documents that its query selects`() {
    forAll(seeds: 50) { random in
      let client = try SearchTestClient()
      let documents = Self.load(&random, client)
      let query = Self.query(&random)
      let target = Gen.oneOf(&random, ["a", "a", "a*", "view-bee", "view-*"])
      let selected = documents.filter {
        query.matches($0.value) && (target.hasPrefix("a") || $0.value.tags.contains("bee"))
      }
      var expected = documents.mapValues { $0.json().serialized() }
      var copies: [String: String] = [:]
      let request: String
      switch random.below(4) {
      case 0:
        request =
          #"POST /\#(target)/_update_by_query {"query": \#(query.text), "script": "ctx._source.marked = true"}"#
        for (id, document) in selected { expected[id] = document.json(isMarked: true).serialized() }
      case 1:
        request =
          #"POST /_reindex {"source": {"index": "\#(target)", "query": \#(query.text)}, "dest": {"index": "b"}}"#
        copies = selected.mapValues { $0.json().serialized() }
      default:
        request = #"POST /\#(target)/_delete_by_query {"query": \#(query.text)}"#
        for id in selected.keys { expected[id] = nil }
      }
      let response = client.send(request)
      let isRight =
        Self.sources(of: "a", client) == expected && Self.sources(of: "b", client) == copies
      return isRight && response.contains("\"total\":\(selected.count),")
        ? nil : "\(request)\n\(response)"
    }
  }
}
