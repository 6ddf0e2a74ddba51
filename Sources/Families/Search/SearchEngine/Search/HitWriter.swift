import EngineAPI

/// The fetch phase: turns hits into their JSON.
final class HitWriter {
  /// Identifies one part of a query in one segment.
  private struct CacheKey: Hashable {
    var part: Int
    var target: Int
    var reader: Int
  }

  let runner: SearchRunner
  private let options: FetchOptions
  private let keys: [SortKey]
  private let fields: FieldFetcher
  /// For inner hits, their definition; nil for the hits of the search.
  private let inner: InnerHits?
  /// Whether the hits are those that the search has collapsed and rescored.
  private let isTopLevel: Bool
  private var highlighters: [Int: Highlighter] = [:]
  private var namedMatches: [CacheKey: Matches] = [:]
  private var innerMatches: [CacheKey: Matches] = [:]
  private var innerWriters: [CacheKey: HitWriter] = [:]

  init(
    _ runner: SearchRunner, _ options: FetchOptions, sortedBy keys: [SortKey],
    inner: InnerHits? = nil, isTopLevel: Bool = false
  ) throws(SearchError) {
    (self.runner, self.options, self.keys) = (runner, options, keys)
    (self.inner, self.isTopLevel) = (inner, isTopLevel)
    fields = try FieldFetcher(options, runner.context)
  }

  func write(_ hit: Hit) throws(SearchError) -> JSON {
    let target = runner.targets[hit.target]
    let segment = target.readers[hit.reader].segment
    guard let document = segment.stored[Int(segment.roots[Int(hit.document)])] else { return .null }
    var result = metadata(hit, document, target)
    let whole =
      options.readsSource ? (try? JSON(parsing: document.source)) ?? .object([]) : .object([])
    let object = segment.nested.isEmpty ? nil : segment.nested[hit.document]
    let path = object?.path.split(separator: ".").map(String.init) ?? []
    // Wrap a nested object in its path, so that its fields have their full names.
    let own = object.map { object in
      let value = Self.values(whole, path[...]).filter(\.isObject).dropFirst(object.offset).first
      return path.reversed().reduce(value ?? .object([])) { .object([.init($1, $0)]) }
    }
    let mapping = target.index.mapping
    if !options.source.isOff, mapping.hasSource {
      let shown = options.source.apply(to: mapping.visiblePart(of: own ?? whole))
      result.append(.init("_source", path.reduce(shown) { $0[$1] ?? .object([]) }))
    }
    let traces = inner?.traces ?? target.compiler.traces
    let values =
      try fields.fields(of: hit.document, in: segment, target.index, source: own ?? whole)
      + addedFields(hit, traces)
    if !values.isEmpty { result.append(.init("fields", .object(values))) }
    if let request = options.highlight {
      let highlighter = try highlighters[hit.target].orMake(
        Highlighter(request, traces, target.compiler))
      highlighters[hit.target] = highlighter
      let marked = try highlighter.highlight(own ?? whole)
      if !marked.isEmpty { result.append(.init("highlight", .object(marked))) }
    }
    if !keys.isEmpty {
      result.append(.init("sort", .array(zip(keys, hit.sort).map { $0.json(of: $1, mapping) })))
    }
    if let names = try matchedNames(hit, traces) { result.append(.init("matched_queries", names)) }
    if options.isExplained { result += try explanation(hit) }
    if inner != nil || object == nil, !traces.innerHits.isEmpty {
      result.append(.init("inner_hits", try innerHits(of: hit, traces.innerHits)))
    }
    return .object(result)
  }

  private func metadata(_ hit: Hit, _ document: StoredDocument, _ target: SearchTarget) -> [JSON
    .Member]
  {
    let segment = target.readers[hit.reader].segment
    var result: [JSON.Member] = [.init("_index", .string(target.index.name))]
    if options.showsMetadata {
      result += [.init("_type", "_doc"), .init("_id", .string(document.id))]
    }
    if segment.roots[Int(hit.document)] != hit.document {
      result.append(.init("_nested", segment.nestedIdentity(of: hit.document)))
    }
    if options.showsVersion { result.append(.init("_version", .int(document.version))) }
    if options.showsSequenceNumber {
      result.append(.init("_seq_no", .int(document.sequenceNumber)))
      result.append(.init("_primary_term", .int(target.index.primaryTerm(of: document))))
    }
    let isScored = keys.isEmpty || options.tracksScores || keys.contains(where: \.isScore)
    result.append(.init("_score", isScored ? .float(hit.score) : .null))
    guard options.showsMetadata else { return result }
    if let routing = document.routing { result.append(.init("_routing", .string(routing))) }
    if !document.ignored.isEmpty {
      result.append(.init("_ignored", .array(document.ignored.sorted().map { .string($0) })))
    }
    return result
  }

  /// The fields that `collapse` and `percolate` add to a hit.
  private func addedFields(_ hit: Hit, _ traces: QueryTraces) throws(SearchError) -> [JSON.Member] {
    var result: [JSON.Member] = []
    if isTopLevel, let name = runner.request.collapse?.field,
      !(options.docValues + options.fields).contains(where: { $0.pattern == name })
    {
      result.append(.init(name, [runner.groupValue(hit, name)]))
    }
    for (name, find) in traces.slots {
      let slots = try find(runner.targets[hit.target].readers[hit.reader], hit.document)
      guard !slots.isEmpty else { continue }
      let key = "_percolator_document_slot" + (traces.slots.count > 1 ? "_" + name : "")
      result.append(.init(key, .array(slots.sorted().map { .int($0) })))
    }
    return result
  }

  private func planRunner(_ target: Int, _ reader: Int, scope: String?) -> PlanRunner {
    PlanRunner(
      reader: runner.targets[target].readers[reader], budget: runner.context.budget, scope: scope)
  }

  private func path(of hit: Hit) -> String? {
    runner.targets[hit.target].readers[hit.reader].segment.nested[hit.document]?.path
  }

  private func matchedNames(_ hit: Hit, _ traces: QueryTraces) throws(SearchError) -> JSON? {
    var found: [JSON.Member] = []
    for (index, (name, plan, scope)) in traces.named.enumerated() where scope == path(of: hit) {
      let cacheKey = CacheKey(part: index, target: hit.target, reader: hit.reader)
      let matches =
        try namedMatches[cacheKey].orMake(
          planRunner(hit.target, hit.reader, scope: scope).run(plan))
      namedMatches[cacheKey] = matches
      if let score = matches.score(of: hit.document), !found.contains(where: { $0.name == name }) {
        found.append(.init(name, .float(score)))
      }
    }
    guard !found.isEmpty else { return nil }
    return options.showsNamedScores ? .object(found) : .array(found.map { .string($0.name) })
  }

  private func explanation(_ hit: Hit) throws(SearchError) -> [JSON.Member] {
    let target = runner.targets[hit.target]
    let planRunner = planRunner(hit.target, hit.reader, scope: path(of: hit))
    let reader = planRunner.reader
    var explanation = try Explanation.of(
      inner?.plan ?? target.plan, hit.document, reader, planRunner)
    for (index, rescorer) in runner.request.rescorers.enumerated() where isTopLevel {
      let plan = runner.rescorePlans[hit.target][index]
      explanation = rescorer.explanation(
        explanation,
        hit.rescoredBy.contains(index)
          ? try Explanation.of(plan, hit.document, reader, planRunner) : nil)
    }
    var origin = target.index.origin(of: reader.segment)
    if target.index.sharesSegments {
      origin.shard = target.shard(of: hit.document, in: reader.segment)
    }
    return [
      .init("_shard", .string("[\(target.index.name)][\(origin.shard)]")),
      .init("_node", .string(origin.nodeID)), .init("_explanation", explanation.json),
    ]
  }

  // Inner hits.

  private func innerHits(of hit: Hit, _ definitions: [InnerHits]) throws(SearchError) -> JSON {
    let target = runner.targets[hit.target]
    var members: [JSON.Member] = []
    for (part, definition) in definitions.enumerated() {
      let (request, cacheKey) = (
        definition.request, CacheKey(part: part, target: hit.target, reader: 0)
      )
      let writer =
        try innerWriters[cacheKey].orMake(
          HitWriter(runner, request.fetch, sortedBy: request.keys, inner: definition))
      innerWriters[cacheKey] = writer
      let sorters = try request.keys.map { (key) throws(SearchError) in
        try SortReader(key, target.index)
      }
      var hits = try related(to: hit, definition, part: part)
      for index in hits.indices {
        let own = hits[index]
        hits[index].sort = try sorters.map { (sorter) throws(SearchError) in
          try sorter.value(target.readers[own.reader].segment, own.document, score: own.score)
        }
      }
      hits.sort { $0.precedes($1, by: request.keys) }
      let isScored = (request.keys.isEmpty || request.fetch.tracksScores) && request.size > 0
      let json: JSON = [
        "total": ["value": .int(hits.count), "relation": "eq"],
        "max_score": (isScored ? hits.map(\.score).max() : nil).map { .float($0) } ?? .null,
        "hits": .array(try hits.dropFirst(request.from).prefix(request.size).map(writer.write)),
      ]
      members.append(.init(definition.name, ["hits": json]))
    }
    return .object(members)
  }

  /// The objects, children or parents of a hit that match an inner query.
  private func related(to hit: Hit, _ definition: InnerHits, part: Int) throws(SearchError) -> [Hit]
  {
    let readers = runner.targets[hit.target].readers
    let segment = readers[hit.reader].segment
    func matching(_ documents: [UInt32], in reader: Int, scope: String?) throws(SearchError)
      -> [Hit]
    {
      let cacheKey = CacheKey(part: part, target: hit.target, reader: reader)
      let matches =
        try innerMatches[cacheKey].orMake(
          planRunner(hit.target, reader, scope: scope).run(definition.plan))
      innerMatches[cacheKey] = matches
      return documents.filter { readers[reader].live[$0] }.compactMap { document in
        matches.score(of: document).map {
          Hit(target: hit.target, reader: reader, document: document, score: $0)
        }
      }
    }
    switch definition.relation {
    case .nested(let path):
      return try matching(segment.objects(of: hit.document, at: path), in: hit.reader, scope: path)
    case .joined(let name):
      guard let key = DocumentValues.values(name, segment, hit.document).first?.text else {
        return []
      }
      return try readers.indices.typedCompactMap { (reader) throws(SearchError) -> [Hit]? in
        guard let terms = readers[reader].segment.fields[name]?.terms,
          let number = terms.find(Array(key.utf8))
        else { return nil }
        return try matching(
          Array(terms.documents[terms.postings(of: number)]), in: reader, scope: nil)
      }.flatMap { $0 }
    }
  }

  // Paths in a source.

  /// All values at a path, through arrays too.
  static func values(_ json: JSON, _ path: ArraySlice<String>) -> [JSON] {
    func flattened(_ json: JSON) -> [JSON] {
      if case .array(let values) = json { values.flatMap(flattened) } else { [json] }
    }
    return contents(json, path).filter { $0 != .null }.flatMap(flattened)
  }

  /// The raw values at a path, without flattening the final arrays. A dotted key can match several
  /// steps of the path.
  static func contents(_ json: JSON, _ path: ArraySlice<String>) -> [JSON] {
    guard !path.isEmpty else { return [json] }
    if case .array(let elements) = json { return elements.flatMap { contents($0, path) } }
    return (1...path.count).flatMap { count in
      json[path.prefix(count).joined(separator: ".")].map { contents($0, path.dropFirst(count)) }
        ?? []
    }
  }
}
