import EngineAPI
import Geo

/// Makes the `fields` of a hit from `stored_fields`, `docvalue_fields`, `fields` and
/// `script_fields`.
struct FieldFetcher {
  private let options: FetchOptions
  private let scripts: [Script]
  private let budget: StatementBudget

  init(_ options: FetchOptions, _ context: SearchContext) throws(SearchError) {
    (self.options, budget) = (options, context.budget)
    scripts = try options.scripts.map(\.script).map(context.script)
  }

  func fields(of document: UInt32, in segment: Segment, _ index: SearchIndex, source: JSON)
    throws(SearchError) -> [JSON.Member]
  {
    var result: [JSON.Member] = []
    func add(_ name: String, _ values: [JSON], replaces: Bool) {
      guard !values.isEmpty else { return }
      guard let position = result.firstIndex(where: { $0.name == name }) else {
        return result.append(.init(name, .array(values)))
      }
      result[position].value = .array((replaces ? [] : result[position].value.list) + values)
    }
    let (mapping, path) = (index.mapping, segment.nested[document]?.path)
    func matching(_ pattern: String) -> [(String, Field)] {
      mapping.names(matching: pattern).compactMap { name in mapping.field(name).map { (name, $0) } }
    }
    for (name, field) in options.storedFields.flatMap(matching)
    where field.isStored && field.nestedPath == path {
      add(name, try values(of: field, in: source, index, format: nil), replaces: true)
    }
    for request in options.docValues {
      if let stored = segment.stored[Int(document)], ["_id", "_seq_no"].contains(request.pattern) {
        let value: JSON =
          request.pattern == "_id" ? .string(stored.id) : .int(stored.sequenceNumber)
        add(request.pattern, [value], replaces: true)
      }
      for (name, field) in matching(request.pattern) {
        try SortReader.check(field)
        add(name, try docValues(field, segment, document, request.format), replaces: false)
      }
    }
    guard options.fields.isEmpty || mapping.hasSource else {
      throw .illegalArgument(
        "Unable to retrieve the requested [fields] since _source is disabled in the mappings for "
          + "index [\(index.name)]")
    }
    for request in options.fields {
      for (name, field) in matching(request.pattern) {
        let isFormatted =
          field.type.isDate || field.type.rangeElement == .date || field.type == .geoPoint
          || field.type == .geoShape
        guard request.format == nil || isFormatted || request.pattern.contains("*") else {
          throw .illegalArgument(
            "Field [\(name)] of type [\(field.type.rawValue)] doesn't support formats.")
        }
        let format = isFormatted ? request.format : nil
        let found =
          field.isComputed
          ? try docValues(field, segment, document, format)
          : try values(of: field, in: mapping.visiblePart(of: source), index, format: format)
        add(name, found, replaces: true)
      }
    }
    return try result + scriptFields(segment, document, source, index.mapping)
  }

  private func scriptFields(
    _ segment: Segment, _ document: UInt32, _ source: JSON, _ mapping: Mapping
  )
    throws(SearchError) -> [JSON.Member]
  {
    try zip(options.scripts, scripts).typedCompactMap { (field, script) throws(SearchError) in
      var variables = DocumentValues.variables(segment, document, mapping)
      let whole = ScriptValue(source)
      variables["_source"] = whole
      do throws(SearchError) {
        let json = try script.run(variables, parameters: ScriptMap([("_source", whole)])).json()
        return json == []
          ? nil : JSON.Member(field.name, json == .null ? [.null] : .array(json.list))
      } catch {
        guard field.ignoresFailure, error.engineError == nil else { throw error }
        return nil
      }
    }
  }

  private func docValues(_ field: Field, _ segment: Segment, _ document: UInt32, _ format: String?)
    throws(SearchError) -> [JSON]
  {
    let dates = field.type.isDate ? try format.map(DateFormat.init) : nil
    let values = DocumentValues.values(field.name, segment, document, format: dates)
    guard let format, dates == nil else { return values }
    guard field.type.isInteger || field.type.isFloating else {
      throw .illegalArgument(
        "Field [\(field.name)] of type [\(field.type.rawValue)] does not support custom formats")
    }
    let pattern = try DecimalPattern(format)
    return values.map { value in
      .string(value.text.flatMap { Int64($0) }.map(pattern.text) ?? pattern.text(value.double ?? 0))
    }
  }

  /// A field's indexed values, read from the source and formatted for the field's type.
  private func values(of field: Field, in source: JSON, _ index: SearchIndex, format: String?)
    throws(SearchError) -> [JSON]
  {
    let contents = index.mapping.sourcePaths(of: field).flatMap {
      HitWriter.contents(source, $0[...])
    }
    if field.type == .geoPoint {
      guard format == nil || format == "geojson" || format == "wkt" else {
        throw .illegalArgument("Unrecognized geometry format [\(format ?? "")].")
      }
      return contents.flatMap { GeoPoint($0).map { [$0] } ?? $0.list.compactMap { GeoPoint($0) } }
        .map { $0.json(isText: format == "wkt") }
    }
    if field.type == .geoShape, format == "wkt", contents.contains(where: { $0.stringValue == nil })
    {
      throw .unsupported("the format [wkt] for a [geo_shape] field")
    }
    let dates = field.type == .geoShape ? nil : try format.map(DateFormat.init)
    let written = contents.flatMap { $0 == .null ? [$0] : HitWriter.values($0, []) }
    return try written.typedCompactMap { (json) throws(SearchError) in
      guard let json = json == .null ? field.parameters["null_value"] : json, json != .null else {
        return nil
      }
      return try value(json, of: field, index, dates)
    }
  }

  /// - Returns: nil for a value that the field has ignored.
  private func value(_ json: JSON, of field: Field, _ index: SearchIndex, _ dates: DateFormat?)
    throws(SearchError) -> JSON?
  {
    if field.type == .tokenCount, let text = json.text {
      return .int(try index.analysis.indexAnalyzer(for: field)?.tokens(in: text, budget).count ?? 0)
    }
    if field.type.isNumeric {
      let stored = try? ValueReader.number(of: json, for: field)
      return stored.map { DocumentValues.json(of: $0, field, format: dates) }
    }
    if let element = field.type.rangeElement, json.isObject {
      let single = try Field(field.name, element, field.parameters)
      return .object(
        try json.members.map { (member) throws(SearchError) in
          .init(member.name, try value(member.value, of: single, index, dates) ?? member.value)
        })
    }
    guard let text = json.text else { return json }
    if field.type == .ip {
      return IPAddress.bytes(of: text).map { .string(IPAddress.text(of: $0)) }
    }
    guard field.type.isKeyword else { return field.type.isText ? .string(text) : json }
    guard text.utf16.count <= field.ignoreAbove else { return nil }
    let normalizer = try index.analysis.indexAnalyzer(for: field)
    return .string(try normalizer?.tokens(in: text, budget).first?.text ?? text)
  }
}

extension Mapping {
  /// The source paths whose values a field indexes: its own, and those of fields that `copy_to` it.
  func sourcePaths(of field: Field) -> [[String]] {
    let own = sourcePath(of: field)
    let name = own.joined(separator: ".")
    let copied = copyingFields.filter { fields[$0]?.copiesTo.contains(name) == true }
    return [own] + copied.map { $0.split(separator: ".").map(String.init) }
  }
}
