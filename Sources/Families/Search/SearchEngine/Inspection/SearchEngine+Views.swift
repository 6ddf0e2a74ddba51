import EngineAPI
import Storage

extension SearchEngine {
  var topics: [Topic] {
    [
      Topic("search.index", "terms of a field, and where they are", syntax: "INDEX FIELD"),
      Topic("search.fst", "terms as their letters share them", syntax: "INDEX FIELD [BEGINNING]"),
      Topic("search.analyze", "how a text becomes terms", syntax: "ANALYZER TEXT…"),
      Topic("search.segments", "what an index is made of", syntax: "[INDEX]"),
      Topic("search.refresh", "changes that no search sees yet"),
      Topic("search.score", "why the last search gave a document its score", syntax: "[ID]"),
      Topic("search.translog", "the log, and what a power cut would lose"),
    ]
  }

  private func usage(_ message: String, hint: String? = nil) -> EngineError {
    EngineError("usage", .usage, message, hint: hint)
  }

  private func index(_ name: String?) throws(EngineError) -> SearchIndex {
    let known = catalog.indices.keys.sorted()
    guard let name = name ?? (known.count == 1 ? known.first : nil) else {
      throw usage(
        "which index?",
        hint: known.isEmpty ? "PUT /products makes one" : known.joined(separator: ", "))
    }
    guard let index = catalog.indices[name] else {
      throw EngineError(
        "reference", .reference, "there is no index '\(name)'",
        hint: NearestName.hint(name, among: known))
    }
    return index
  }

  func snapshot(of topic: String, arguments: [String]) throws(EngineError) -> any Snapshot {
    catalog.refreshDue(now: now, isAsked: true, environment.budget)
    switch topic {
    case "search.index", "search.fst":
      let index = try index(arguments.first)
      guard arguments.count > 1, let field = index.mapping.field(arguments[1]) else {
        throw usage(
          "which field?", hint: index.mapping.fields.keys.sorted().prefix(8).joined(separator: ", ")
        )
      }
      guard topic == "search.fst" else { return TermsSnapshot(index, field) }
      let beginning = arguments.count > 2 ? arguments[2] : ""
      return DictionarySnapshot(index, field, beginning: beginning)
    case "search.analyze":
      guard arguments.count > 1 else {
        throw usage("which text?", hint: "\\view search.analyze english The quick foxes")
      }
      do throws(SearchFault) {
        let analyzer = try AnalysisRegistry().analyzer(arguments[0])
        return try AnalysisSnapshot(
          analyzer, arguments.dropFirst().joined(separator: " "), AnalysisMeter(environment.budget))
      } catch { throw usage(error.reason) }
    case "search.segments": return SegmentsSnapshot(try index(arguments.first))
    case "search.refresh": return RefreshSnapshot(catalog, now: now)
    case "search.score":
      guard let last = lastSearch else {
        throw usage("nothing was searched yet", hint: "GET /_search {\"query\": {\"match\": …}}")
      }
      do throws(SearchFault) { return try ScoreSnapshot(last, arguments.first, self) } catch {
        throw usage(error.reason)
      }
    case "search.translog", "search.wal":
      return try log.snapshot(policy: "sync=every request")
    default: throw EngineError("reference", .reference, "there is no view '\(topic)'")
    }
  }

  func arguments(of topic: String, after words: [String]) -> [String] {
    switch (topic, words.count) {
    case ("search.index", 0), ("search.fst", 0), ("search.segments", 0):
      catalog.indices.keys.sorted()
    case ("search.index", 1), ("search.fst", 1):
      catalog.indices[words[0]]?.mapping.fields.keys.sorted() ?? []
    case ("search.analyze", 0):
      ["standard", "english", "german", "simple", "whitespace", "keyword"]
    default: []
    }
  }
}
