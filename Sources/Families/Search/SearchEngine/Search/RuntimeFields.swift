import EngineAPI

/// Runtime fields, which are computed at search time by a script or from the `_source` field of the
/// same name.
///
///     "runtime": {"day": {"type": "keyword", "script": …}} ─► an extra column in each segment
///
/// Queries, sorts and aggregations treat them like any other field.
struct RuntimeFields {
  private static let types: Set<String> = [
    "boolean", "composite", "date", "double", "geo_point", "ip", "keyword", "long",
  ]

  private struct Source {
    let name: String
    let script: Script?
    /// The computed fields. `key` is the name under which a composite script emits the value; it is
    /// nil for a single field.
    let fields: [(key: String?, field: Field)]
  }

  private let sources: [Source]
  private let budget: StatementBudget
  let mapping: Mapping

  /// - Parameter own: the request's runtime fields, which override those in the mapping.
  /// - Returns: nil if there are none.
  init?(_ index: SearchIndex, _ own: JSON?, _ context: SearchContext) throws(SearchError) {
    var definitions = index.mapping.description["runtime"] ?? .object([])
    for member in own?.members ?? [] { definitions.set(member.name, member.value) }
    guard !definitions.members.isEmpty else { return nil }
    try Self.check(definitions)
    let mapping = try index.mapping.addingRuntimeFields(
      definitions.members.flatMap(Self.descriptions))
    sources = try definitions.members.map { (member) throws(SearchError) in
      let isComposite = member.value["type"]?.text == "composite"
      return Source(
        name: member.name,
        script: try member.value["script"].map { (json) throws(SearchError) in
          try context.script(json)
        },
        fields: Self.descriptions(member).compactMap { description in
          mapping.field(description.name).map { field in
            (isComposite ? String(field.name.dropFirst(member.name.count + 1)) : nil, field)
          }
        })
    }
    self.mapping = mapping
    budget = context.budget
  }

  static func check(_ definitions: JSON) throws(SearchError) {
    // A null definition removes the field.
    for member in definitions.members where member.value != .null {
      let type = member.value["type"]?.text
      guard let type, types.contains(type) else {
        throw SearchError(
          "mapper_parsing_exception",
          type.map { "No handler for type [\($0)] declared on runtime field [\(member.name)]" }
            ?? "No type specified for runtime field [\(member.name)]")
      }
      if let script = member.value["script"], script["id"] == nil { _ = try Script(script, nil) }
    }
  }

  /// Converts a runtime field definition to mapping entries, one per subfield of a composite.
  private static func descriptions(_ member: JSON.Member) -> [JSON.Member] {
    guard member.value["type"]?.text == "composite" else {
      var description = member.value.without("script")
      description.set(Field.computedMark, true)
      return [.init(member.name, description)]
    }
    return (member.value["fields"]?.members ?? []).map {
      var description = $0.value
      description.set(Field.computedMark, true)
      return .init(member.name + "." + $0.name, description)
    }
  }

  /// Returns the index and its segment readers with the runtime fields added.
  func view(of index: SearchIndex, _ readers: [SegmentReader]) throws(SearchError)
    -> (SearchIndex, [SegmentReader])
  {
    let view = SearchIndex(index, viewedWith: mapping)
    var readers = readers
    for readerIndex in readers.indices {
      // A runtime field may read the fields computed before it.
      for source in sources {
        readers[readerIndex].replace(
          source.fields.map(\.field.name), with: try columns(of: source, readers[readerIndex], view)
        )
      }
    }
    return (view, readers)
  }

  private func columns(of source: Source, _ reader: SegmentReader, _ index: SearchIndex)
    throws(SearchError) -> [String: FieldIndex]
  {
    var builder = SegmentBuilder()
    var parts: [ParsedDocument] = []
    for (number, document) in reader.segment.stored.enumerated() {
      let number = UInt32(number)
      if number % 256 == 0 { try PlanRunner.poll(budget) }
      guard let document else {
        let object = reader.segment.nested[number]
        parts.append(ParsedDocument(nestedPath: object?.path, offset: object?.offset ?? 0))
        continue
      }
      var part = ParsedDocument()
      if reader.live[number] {
        part.values = try values(of: source, reader.segment, number, document)
      }
      let analyzed = try builder.analyze(parts + [part], index.analysis, budget)
      builder.add(document, analyzed)
      parts = []
    }
    return builder.build(number: reader.segment.number).fields
  }

  private func values(
    of source: Source, _ segment: Segment, _ number: UInt32, _ document: StoredDocument
  ) throws(SearchError) -> [(field: Field, value: FieldValue)] {
    guard let script = source.script else {
      let whole = (try? JSON(parsing: document.source)) ?? .object([])
      let path = source.name.split(separator: ".").map(String.init)
      return source.fields.flatMap { _, field in
        HitWriter.values(whole, path[...]).compactMap { value in
          (try? ValueReader.value(of: value, for: field)).map { (field, $0) }
        }
      }
    }
    var more: ScriptMap?
    if script.source.contains("_source"), let whole = try? JSON(parsing: document.source) {
      more = ScriptMap([("_source", ScriptValue(whole))])
    }
    let emitted = ScriptList()
    try script.run(
      DocumentValues.variables(segment, number, mapping), parameters: more, emitting: emitted)
    var values: [(field: Field, value: FieldValue)] = []
    for value in emitted.values {
      for (key, field) in source.fields {
        var own = value
        if let key {
          guard case .map(let map) = value else { continue }
          own = map[key] ?? .null
        }
        if !own.isNull { values.append((field, try Self.read(own, field))) }
      }
    }
    return values
  }

  private static func read(_ value: ScriptValue, _ field: Field) throws(SearchError) -> FieldValue {
    switch value {
    case .date(let date) where field.type == .date: .number(date.milliseconds)
    case .int(let milliseconds) where field.type == .date: .number(Instant.clamped(milliseconds))
    default: try ValueReader.value(of: try value.json(), for: field)
    }
  }
}

extension Field {
  /// The mapping parameter that marks a runtime field.
  static let computedMark = "_computed"

  var isComputed: Bool { parameters[Self.computedMark]?.bool ?? false }
}
