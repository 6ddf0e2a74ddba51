import EngineAPI
import Geo

/// Shows hits as the answer has them.
struct HitWriter {
  let runner: SearchRunner
  let body: JSON
  private let source: SourceFilter
  private let stored: [String]?
  private let readsSource: Bool
  private let isScored: Bool
  private let showsVersion: Bool
  private let showsSequenceNumber: Bool
  /// Whether anything is asked for that ``fields(_:_:_:_:)`` gives.
  private let hasFields: Bool
  private let highlight: JSON?
  private let isExplained: Bool

  init(_ runner: SearchRunner, _ body: JSON, _ parameters: RequestParameters) {
    self.runner = runner
    self.body = body
    var names = body["stored_fields"]?.list.compactMap(\.text)
    if names == ["_none_"] { names = [] }
    stored = names
    // Who asks for stored fields gets the source only if it is among them.
    let standard: JSON? =
      names.map { .bool($0.contains("_source")) } ?? (body["script_fields"] == nil ? nil : false)
    source = SourceFilter(parameters, body: body["_source"] ?? standard)
    readsSource =
      !source.isOff || names != nil
      || ["fields", "highlight", "script_fields"].contains { body[$0] != nil }
    isScored =
      body["track_scores"]?.bool == true
      || body["sort"].map { $0.serialized().contains("_score") } ?? false
    showsVersion = body["version"]?.bool == true
    showsSequenceNumber = body["seq_no_primary_term"]?.bool == true
    hasFields =
      names != nil
      || ["docvalue_fields", "fields", "script_fields", "collapse"].contains { body[$0] != nil }
    highlight = body["highlight"]
    isExplained = body["explain"]?.bool == true
  }

  /// - Parameter inner: nested queries whose hits within this one are shown; nil for those of the
  ///   search.
  func write(_ hit: Hit, isSorted: Bool, inner: [InnerHits]? = nil) throws(SearchFault) -> JSON {
    let target = runner.targets[hit.target]
    let segment = target.readers[hit.reader].segment
    let root = segment.roots[Int(hit.document)]
    guard let document = segment.stored[Int(root)] else { return .null }
    var result: [JSON.Member] = [
      .init("_index", .string(target.index.name)), .init("_type", "_doc"),
      .init("_id", .string(document.id)),
    ]
    let showsScore = !isSorted || isScored
    let object = segment.nested.isEmpty ? nil : segment.nested[hit.document]
    if object != nil { result.append(.init("_nested", segment.address(of: hit.document))) }
    if showsVersion { result.append(.init("_version", .int(document.version))) }
    if showsSequenceNumber {
      result.append(.init("_seq_no", .int(document.sequenceNumber)))
      result.append(.init("_primary_term", .int(target.index.primaryTerm(of: document))))
    }
    result.append(.init("_score", showsScore ? .float(hit.score) : .null))
    if let routing = document.routing { result.append(.init("_routing", .string(routing))) }
    if !document.ignored.isEmpty {
      result.append(.init("_ignored", .array(document.ignored.sorted().map { .string($0) })))
    }
    // Hits that show nothing of their documents don't read them.
    let whole =
      readsSource ? (try? JSON(parsing: document.source)) ?? .object([]) : .object([])
    let own = object.flatMap { object in
      Self.values(whole, object.path.split(separator: ".").map(String.init)[...])
        .dropFirst(object.offset).first
    }
    if !source.isOff, target.index.mapping.hasSource {
      result.append(.init("_source", source.apply(to: own ?? whole)))
    }
    let fields = hasFields ? try self.fields(hit, target, whole, document) : []
    if !fields.isEmpty { result.append(.init("fields", .object(fields))) }
    if let highlight {
      let highlighter = try Highlighter(highlight, target.compiler)
      let marked = try highlighter.highlight(
        own.map { Highlighter.wrapped($0, object?.path ?? "") } ?? whole)
      if !marked.isEmpty { result.append(.init("highlight", .object(marked))) }
    }
    if isSorted { result.append(.init("sort", .array(hit.sort.map(\.json)))) }
    let inner = inner ?? (object == nil ? target.compiler.innerHits : [])
    if isExplained || !target.compiler.named.isEmpty || !inner.isEmpty {
      try addDetails(hit, target, inner, to: &result)
    }
    return .object(result)
  }

  /// Which named queries found it, why it has its score, and hits inside it.
  private func addDetails(
    _ hit: Hit, _ target: SearchTarget, _ inner: [InnerHits], to result: inout [JSON.Member]
  ) throws(SearchFault) {
    let reader = target.readers[hit.reader]
    var runner = PlanRunner(reader: reader, budget: self.runner.context.budget)
    var names: [JSON] = []
    for (name, plan, scope) in target.compiler.named {
      runner.scope = scope
      if try runner.contains(plan, hit.document) { names.append(.string(name)) }
    }
    runner.scope = nil
    if !names.isEmpty { result.append(.init("matched_queries", .array(names))) }
    if isExplained {
      let origin = target.index.origin(of: reader.segment)
      result.append(.init("_shard", .string("[\(target.index.name)][\(origin.shard)]")))
      result.append(.init("_node", .string(origin.nodeID)))
      result.append(
        .init("_explanation", try Explanation.of(target.plan, hit.document, reader, runner).json))
    }
    guard !inner.isEmpty else { return }
    let segment = reader.segment
    var members: [JSON.Member] = []
    for part in inner {
      runner.scope = part.path
      let matches = try runner.run(part.plan).filter { document in
        segment.nested[document]?.path == part.path
          && segment.parent(of: document, in: segment.nested[hit.document]?.path) == hit.document
      }
      var hits = (0..<matches.count).map { place in
        Hit(
          target: hit.target, reader: hit.reader, document: matches.documents[place],
          score: matches.score(at: place))
      }
      hits.sort { ($1.score, $0.document) < ($0.score, $1.document) }
      members.append(.init(part.name, try shown(hits, part)))
    }
    result.append(.init("inner_hits", .object(members)))
  }

  private func shown(_ hits: [Hit], _ inner: InnerHits) throws(SearchFault) -> JSON {
    let writer = HitWriter(runner, inner.request, RequestParameters())
    let shown = hits.dropFirst(try inner.request.count("from", 0))
      .prefix(try inner.request.count("size", 3))
    return [
      "hits": [
        "total": ["value": .int(hits.count), "relation": "eq"],
        "max_score": hits.first.map { .float($0.score) } ?? .null,
        "hits": .array(
          try shown.map { (hit) throws(SearchFault) in
            try writer.write(hit, isSorted: false, inner: inner.inner)
          }),
      ]
    ]
  }

  // Single fields.

  private func fields(
    _ hit: Hit, _ target: SearchTarget, _ source: JSON, _ document: StoredDocument
  ) throws(SearchFault) -> [JSON.Member] {
    var result: [JSON.Member] = []
    func add(_ name: String, _ values: [JSON]) {
      guard !values.isEmpty else { return }
      if let place = result.firstIndex(where: { $0.name == name }) {
        result[place].value = .array(result[place].value.list + values)
      } else {
        result.append(.init(name, .array(values)))
      }
    }
    let mapping = target.index.mapping
    let segment = target.readers[hit.reader].segment
    for name in stored ?? [] where !name.hasPrefix("_") {
      for found in mapping.names(matching: name) where mapping.field(found)?.isStored == true {
        add(found, source.value(at: found)?.list ?? [])
      }
    }
    for item in body["docvalue_fields"]?.list ?? [] {
      let name = (item["field"] ?? item).text ?? ""
      let format = item["format"]?.text.flatMap { $0 == "use_field_mapping" ? nil : $0 }
      for found in mapping.names(matching: name) {
        guard let field = mapping.field(found) else { continue }
        try SortReader.check(field)
        let wanted = try format.map { (text) throws(SearchFault) in try DateFormat(text) }
        add(
          found, DocumentValues.values(field.name, segment, hit.document, format: wanted))
      }
    }
    if let items = body["fields"]?.list {
      guard mapping.hasSource else {
        throw .illegalArgument(
          "Unable to retrieve the requested [fields] since _source is disabled in the mappings for "
            + "index [\(target.index.name)]")
      }
      for item in items {
        for (name, values) in try fetched(item, mapping, source, document) {
          // These take the place of what `docvalue_fields` have given.
          result.removeAll { $0.name == name }
          let isComputed = mapping.field(name)?.isComputed ?? false
          add(name, isComputed ? DocumentValues.values(name, segment, hit.document) : values)
        }
      }
    }
    for member in body["script_fields"]?.members ?? [] {
      let script = try runner.context.script(member.value["script"] ?? .null)
      var variables = DocumentValues.variables(segment, hit.document)
      variables["_source"] = ScriptValue(source)
      add(member.name, try script.run(variables).json().list)
    }
    if let name = body["collapse"]?["field"]?.text {
      add(name, [runner.groupValue(hit, name)])
    }
    return result
  }

  /// Values of a field from the source, as its type writes them.
  private func fetched(_ item: JSON, _ mapping: Mapping, _ source: JSON, _ document: StoredDocument)
    throws(SearchFault) -> [(String, [JSON])]
  {
    let pattern = (item["field"] ?? item).text ?? ""
    let isShape = ["geojson", "wkt"].contains(item["format"]?.text)
    let format = try (isShape ? nil : item["format"]?.text).map { (text) throws(SearchFault) in
      try DateFormat(text)
    }
    func places(_ field: Field) -> [JSON] {
      let points = Self.contents(source, mapping.sourcePath(of: field)[...]).flatMap { whole in
        GeoPoint(whole).map { [$0] } ?? whole.list.compactMap { GeoPoint($0) }
      }
      return points.map { $0.json(isText: item["format"]?.text == "wkt") }
    }
    return try mapping.names(matching: pattern).gathered {
      (name) throws(SearchFault) -> (String, [JSON])? in
      guard let field = mapping.field(name), !document.ignored.contains(field.name) else {
        return nil
      }
      guard format == nil || field.type.isDate || pattern.contains("*") else {
        throw .illegalArgument(
          "Field [\(name)] of type [\(field.type.rawValue)] doesn't support formats.")
      }
      if field.type == .geoPoint { return (name, places(field)) }
      let values = Self.values(source, mapping.sourcePath(of: field)[...])
      return (
        name,
        values.compactMap { value in
          guard field.type.isNumeric, let stored = try? ValueReader.number(of: value, for: field)
          else { return value }
          return DocumentValues.json(of: stored, field, format: format)
        }
      )
    }
  }

  /// All values at a path, through lists too.
  static func values(_ json: JSON, _ path: ArraySlice<String>) -> [JSON] {
    contents(json, path).flatMap(\.list)
  }

  /// What stands at a path in each of the objects there: a value, or a list as it is written.
  private static func contents(_ json: JSON, _ path: ArraySlice<String>) -> [JSON] {
    guard let first = path.first else { return [json] }
    if case .array(let elements) = json { return elements.flatMap { contents($0, path) } }
    if let whole = json[path.joined(separator: ".")], path.count > 1 { return [whole] }
    return json[first].map { contents($0, path.dropFirst()) } ?? []
  }
}
