import EngineAPI
import Storage

extension SearchEngine {
  var topics: [Topic] {
    [
      Topic(
        "search.index", "the inverted index of a field, and the scores of the last search",
        syntax: "[INDEX [FIELD [PREFIX]]]", pane: 1),
      Topic("search.documents", "the documents of an index", syntax: "[INDEX]", pane: 2),
      Topic(
        "search.intersect", "how the postings lists of several terms are intersected",
        syntax: "[INDEX FIELD TERM…]"),
      Topic(
        "search.fst", "the terms of a field as a prefix tree", syntax: "[INDEX [FIELD [PREFIX]]]"),
      Topic("search.analyze", "how an analyzer turns text into terms", syntax: "ANALYZER TEXT…"),
      Topic("search.segments", "the segments of an index", syntax: "[INDEX]", pane: 3),
      Topic("search.refresh", "changes that are not yet visible to searches"),
      Topic("search.score", "how the last search scored a document", syntax: "[ID]"),
      Topic("search.translog", "the transaction log, and what a power failure would lose"),
    ]
  }

  private func usage(_ message: String, hint: String? = nil) -> EngineError {
    EngineError("usage", .usage, message, hint: hint)
  }

  /// Records a search, and makes its index and field the defaults for views.
  func record(_ search: SearchRecord) {
    lastSearch = search
    requestSearch = search
    if !search.indexUUID.isEmpty { lastIndexUUID = search.indexUUID }
    let lookup = search.lookups.first { $0.documentFrequency > 0 } ?? search.lookups.first
    if let lookup { lastFieldName = lookup.field }
  }

  /// Explains the score of a document, or why a search had no hits.
  func explain(_ search: SearchRecord, id: String?) throws(SearchError) -> any ViewModel {
    guard id == nil, search.matchCount == 0 else { return try ScoreViewModel(search, id, self) }
    return NoHitsViewModel(search, index(uuid: search.indexUUID), now: now)
  }

  private func index(uuid: String?) -> SearchIndex? {
    catalog.indices.values.filter { $0.uuid == uuid }.min { $0.name < $1.name }
  }

  /// The index that was used last, or else the first by name; nil if there is none.
  private var defaultIndex: SearchIndex? {
    index(uuid: lastIndexUUID) ?? catalog.indices.values.min { $0.name < $1.name }
  }

  func index(named name: String?) throws(EngineError) -> SearchIndex? {
    guard let name else { return defaultIndex }
    guard let index = catalog.indices[name] else {
      throw EngineError(
        "reference", .reference, "there is no index '\(name)'",
        hint: NearestName.hint(name, among: catalog.indices.keys.sorted()))
    }
    return index
  }

  /// Looks up a field. The default is the last searched field, then the text field with the most
  /// words, then the first keyword field.
  func field(named name: String?, of index: SearchIndex) throws(EngineError) -> Field? {
    guard let name else {
      let last = lastFieldName.flatMap(index.mapping.field)
      if let last, last.type.isText || last.type.isKeyword { return last }
      let fields = index.mapping.fields.values.filter { $0.isIndexed && !$0.name.hasPrefix("_") }
      var lengths: [String: Int] = [:]
      for reader in index.readers {
        for (name, length) in reader.lengths { lengths[name, default: 0] += length.total }
      }
      func rank(_ field: Field) -> (Int, String) { (-(lengths[field.name] ?? 0), field.name) }
      return fields.filter(\.type.isText).min { rank($0) < rank($1) }
        ?? fields.filter(\.type.isKeyword).min { $0.name < $1.name }
    }
    guard let field = index.mapping.field(name) else {
      throw usage(
        "index '\(index.name)' has no field '\(name)'",
        hint: "Its fields include: "
          + index.mapping.fields.keys.sorted().prefix(8).joined(separator: ", "))
    }
    return field
  }

  /// The terms that the arguments name, or else those of the last search.
  private func intersection(_ arguments: [String]) throws(EngineError) -> IntersectionViewModel {
    guard let name = arguments.first else {
      guard let search = lastSearch, let index = index(uuid: search.indexUUID) else {
        return IntersectionViewModel()
      }
      let terms = search.lookups.compactMap { lookup in
        index.mapping.field(lookup.field).map { (field: $0, bytes: lookup.bytes) }
      }
      return IntersectionViewModel(index, terms, isFromSearch: true)
    }
    guard let index = try index(named: name), arguments.count > 3,
      let field = try field(named: arguments[1], of: index)
    else {
      throw usage(
        "an index, a field and at least two terms are required",
        hint: "\\view search.intersect books title quick fox")
    }
    guard field.type.isText || field.type.isKeyword else {
      throw usage("only a text or keyword field has terms to intersect")
    }
    let terms = arguments.dropFirst(2).map { (field: field, bytes: Array($0.utf8)) }
    return IntersectionViewModel(index, terms, isFromSearch: false)
  }

  /// Never refreshes an index: a view shows pending changes as pending.
  func viewModel(of topic: String, arguments: [String]) throws(EngineError) -> any ViewModel {
    switch topic {
    case "search.index", "search.fst":
      let index = try index(named: arguments.first)
      guard let index, let field = try field(named: arguments.dropFirst().first, of: index) else {
        return EmptyIndexViewModel(
          view: topic == "search.fst" ? "fst" : "index", index: index?.name)
      }
      let prefix = arguments.count > 2 ? arguments[2] : ""
      guard topic == "search.index" else {
        return DictionaryViewModel(index, field, prefix: prefix)
      }
      guard prefix.isEmpty || field.type.isText || field.type.isKeyword else {
        throw usage("a prefix needs a text or keyword field")
      }
      let search = lastSearch?.indexUUID == index.uuid ? lastSearch : nil
      return TermsViewModel(index, field, prefix: prefix, search: search, now: now)
    case "search.documents":
      guard let index = try index(named: arguments.first) else {
        return EmptyIndexViewModel(view: "documents")
      }
      return DocumentsViewModel(index, now: now)
    case "search.intersect": return try intersection(arguments)
    case "search.analyze":
      guard arguments.count > 1 else {
        throw usage(
          "an analyzer and a text are required",
          hint: "\\view search.analyze english The quick foxes")
      }
      do throws(SearchError) {
        let registry =
          if let index = defaultIndex { index.analysis.registry } else { try AnalysisRegistry() }
        return try AnalysisViewModel(
          try registry.analyzer(arguments[0]), arguments.dropFirst().joined(separator: " "),
          AnalysisMeter(environment.budget))
      } catch { throw usage(error.reason) }
    case "search.segments":
      guard let index = try index(named: arguments.first) else {
        return EmptyIndexViewModel(view: "segments")
      }
      return SegmentsViewModel(index, now: now)
    case "search.refresh": return RefreshViewModel(catalog, now: now)
    case "search.score":
      guard let lastSearch else {
        throw usage("no search has run yet", hint: "GET /_search {\"query\": {\"match\": …}}")
      }
      do throws(SearchError) { return try explain(lastSearch, id: arguments.first) } catch {
        throw usage(error.reason)
      }
    case "search.translog", "search.wal":
      let isAsync = catalog.indices.values.contains { $0.syncIntervalMilliseconds != nil }
      return try log.viewModel(policy: isAsync ? "sync=by index" : "sync=every request")
    default: throw EngineError("reference", .reference, "there is no view '\(topic)'")
    }
  }

  func arguments(of topic: String, after words: [String]) -> [String] {
    switch (topic, words.count) {
    case ("search.index", 0), ("search.fst", 0), ("search.segments", 0), ("search.documents", 0),
      ("search.intersect", 0):
      catalog.indices.keys.sorted()
    case ("search.index", 1), ("search.fst", 1), ("search.intersect", 1):
      catalog.indices[words[0]]?.mapping.fields.keys.sorted() ?? []
    case ("search.analyze", 0):
      ["standard", "english", "german", "simple", "whitespace", "keyword"]
    default: []
    }
  }
}
