import EngineAPI
import RegularExpressions

/// Implements `_termvectors`, which returns the terms of each field of a document.
struct TermVectors {
  private let index: SearchIndex
  private let options: Request
  private let budget: StatementBudget

  /// The options of one document. The URL and `parameters` provide defaults for them.
  struct Request {
    var index: String?
    var id: String?
    var routing: String?
    var document: JSON?
    var fields: [String]?
    var flags = [
      "positions": true, "offsets": true, "field_statistics": true, "term_statistics": false,
      "realtime": true, "payloads": true,
    ]

    func reading(_ options: Options) throws(SearchError) -> Request {
      var request = self
      try options.unsupported("filter", "per_field_analyzer", "version", "version_type")
      try options.hint(.text, "preference", "_type")
      request.index = try options.text("_index") ?? index
      request.id = try options.text("_id") ?? id
      request.routing = try options.text("routing") ?? routing
      request.document = try options.object("doc") ?? document
      request.fields = try options.names("fields") ?? fields
      for name in flags.keys.sorted() {
        request.flags[name] = try options.flag(name) ?? flags[name]
      }
      return request
    }

    func reading(_ json: JSON?) throws(SearchError) -> Request {
      try Options.read(json, of: .object("termvectors")) { (options) throws(SearchError) in
        try reading(options)
      }
    }
  }

  init(_ options: Request, _ call: Call) throws(SearchError) {
    let name = options.index ?? call.arguments["index"] ?? ""
    index = try call.singleIndex(name)
    var options = options
    options.routing = try index.routing(options.routing, through: name)
    (self.options, budget) = (options, call.context.budget)
  }

  private func flag(_ name: String) -> Bool { options.flags[name] == true }

  func json(took: JSON) throws(SearchError) -> JSON {
    let (id, routing) = (options.id, options.routing)
    var document: StoredDocument?
    if let id { document = try index.document(id, routing: routing) }
    if !flag("realtime"), document?.location == nil { document = nil }
    var members: [JSON.Member] = [.init("_index", .string(index.name)), .init("_type", "_doc")]
    if let id { members.append(.init("_id", .string(id))) }
    let given = options.document
    guard let source = given ?? document.flatMap({ try? JSON(parsing: $0.source) }) else {
      return .object(members + [.init("found", false), .init("took", took)])
    }
    members += [
      .init("_version", .int(document?.version ?? 0)), .init("found", true), .init("took", took),
    ]
    let wanted = options.fields
    var vectors: [JSON.Member] = []
    for (name, field) in index.mapping.fields.sorted(by: { $0.key < $1.key })
    where field.type.isText || field.type.isKeyword {
      let isKept = (field.parameters["term_vector"]?.text ?? "no") != "no"
      guard
        wanted.map({ $0.contains { Glob($0).matches(name) } }) ?? (isKept || given != nil),
        let vector = try vector(of: field, source)
      else { continue }
      vectors.append(.init(name, vector))
    }
    return .object(members + [.init("term_vectors", .object(vectors))])
  }

  private func vector(of field: Field, _ source: JSON) throws(SearchError) -> JSON? {
    let texts = HitWriter.values(source, index.mapping.sourcePath(of: field)[...])
      .compactMap(\.text)
    guard !texts.isEmpty else { return nil }
    let analyzer = try index.analysis.indexAnalyzer(for: field)
    if flag("payloads"), field.parameters["term_vector"]?.text?.hasSuffix("payloads") == true,
      analyzer?.filters.contains(where: \.removesPayloads) == true
    {
      throw .unsupported("[payloads] in the term vector of [\(field.name)]")
    }
    var tokens: [[UInt8]: [JSON]] = [:]
    var (position, offset) = (0, 0)
    for text in texts {
      let own =
        try analyzer?.tokens(in: text, budget) ?? [
          AnalyzedToken(bytes: Array(text.utf8), start: 0, end: text.utf8.count, position: 0)
        ]
      try PlanRunner.poll(budget, taking: 512 * own.count)
      let offsets = TextOffsets(text)
      for token in own {
        var members: [JSON.Member] = []
        if flag("positions") {
          members.append(.init("position", .int(position + token.position)))
        }
        if flag("offsets") {
          members.append(.init("start_offset", .int(offset + offsets[token.start])))
          members.append(.init("end_offset", .int(offset + offsets[token.end])))
        }
        tokens[token.bytes, default: []].append(.object(members))
      }
      position += (own.last?.position ?? 0) + 1 + Analyzer.valueGap
      offset += text.utf16.count + 1
    }
    var json = JSON.object([])
    if flag("field_statistics") { json.set("field_statistics", statistics(of: field)) }
    let terms = tokens.sorted { $0.key.lexicographicallyPrecedes($1.key) }.map {
      term, occurrences in
      var members = flag("term_statistics") ? statistics(of: term, in: field) : []
      members.append(.init("term_freq", .int(occurrences.count)))
      if occurrences[0] != .object([]) { members.append(.init("tokens", .array(occurrences))) }
      return JSON.Member(String(decoding: term, as: UTF8.self), .object(members))
    }
    json.set("terms", .object(terms))
    return json
  }

  private func statistics(of field: Field) -> JSON {
    var (documents, postings, words) = (0, 0, 0)
    for reader in index.readers {
      guard let own = reader.segment.fields[field.name] else { continue }
      documents += own.documents.count
      postings += own.terms.documents.count
      words += own.terms.hasPositions ? own.terms.positions.count : own.terms.documents.count
    }
    return [
      "sum_doc_freq": .int(postings), "doc_count": .int(documents), "sum_ttf": .int(words),
    ]
  }

  private func statistics(of term: [UInt8], in field: Field) -> [JSON.Member] {
    var (documents, words) = (0, 0)
    for reader in index.readers {
      guard let terms = reader.segment.fields[field.name]?.terms, let number = terms.find(term)
      else { continue }
      let postings = terms.postings(of: number)
      documents += postings.count
      words += postings.reduce(0) { $0 + terms.frequency(of: $1) }
    }
    return documents == 0
      ? [] : [.init("doc_freq", .int(documents)), .init("ttf", .int(words))]
  }
}
