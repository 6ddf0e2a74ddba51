import EngineAPI
import Geo

/// The field values of a root document or of one nested object.
struct ParsedDocument {
  /// The path of the nested object; nil for the root document.
  var nestedPath: String?
  /// The nested object's position among those with the same path.
  var offset = 0
  var values: [(field: Field, value: FieldValue)] = []
}

/// Flattens a document into field values according to a mapping.
///
///     {"user": {"name": "Ann"}, "tags": ["a", "b"]} → user.name: Ann · tags: a · tags: b
///
/// Nested objects precede the document that contains them.
struct DocumentParser {
  /// Metadata field names, which a document's source cannot use.
  static let metadataNames: Set<String> = [
    "_id", "_index", "_routing", "_source", "_type", "_version", "_seq_no", "_field_names",
    "_ignored",
  ]

  let mapping: Mapping
  let id: String
  /// Whether the document is already stored, possibly under older rules. Values that violate the
  /// current rules are then ignored instead of rejected.
  let isStored: Bool
  private var documents: [ParsedDocument] = []
  /// Fields whose values could not be indexed.
  private var ignored: [String] = []
  private var openDocuments: [ParsedDocument] = [ParsedDocument()]
  private var offsets: [String: Int] = [:]

  private init(_ mapping: Mapping, id: String, isStored: Bool) {
    self.mapping = mapping
    self.id = id
    self.isStored = isStored
  }

  /// - Parameter isStored: true for an already stored document, which is never rejected.
  static func parse(
    _ source: JSON, id: String, _ mapping: Mapping, isStored: Bool = false
  ) throws(SearchError) -> (documents: [ParsedDocument], ignored: [String]) {
    var parser = DocumentParser(mapping, id: id, isStored: isStored)
    if mapping.objects[""]?.isEnabled != false { try parser.read(source, path: "") }
    for field in mapping.constantFields
    where !parser.openDocuments[0].values.contains(where: { $0.field === field }) {
      try parser.addOne(field.parameters["value"] ?? "", to: field)
    }
    parser.documents.append(parser.openDocuments[0])
    return (parser.documents, parser.ignored)
  }

  private mutating func read(_ object: JSON, path: String) throws(SearchError) {
    for member in object.members {
      let name = path.isEmpty ? member.name : path + "." + member.name
      if !isStored, member.name.utf8.contains(UInt8(ascii: ".")) {
        try checkNotNested(name, below: path)
      }
      do throws(SearchError) { try readValue(member.value, name) } catch {
        guard isStored else { throw error }
        ignore(name)
      }
    }
  }

  private mutating func ignore(_ name: String) {
    if !ignored.contains(name) { ignored.append(name) }
  }

  private mutating func readValue(_ value: JSON, _ name: String) throws(SearchError) {
    if let field = mapping.field(name) {
      guard mapping.aliases.isEmpty || mapping.aliases[name] == nil else {
        throw SearchError(
          "mapper_parsing_exception", "Cannot write to a field alias [\(name)].")
      }
      return try add(value, to: field)
    }
    guard let object = mapping.objects[name] else { return try checkParents(of: name) }
    guard object.isEnabled else { return }
    for element in value.list where element != .null {
      if case .array = element {
        try readValue(element, name)
      } else if !element.isObject {
        throw MappingReader.mappingError(
          "object mapping for [\(name)] tried to parse field [\(name)] as object, but found a "
            + "concrete value")
      } else if object.isNested {
        try readNested(element, name, object)
      } else {
        try read(element, path: name)
      }
    }
  }

  /// Rejects a dotted name that leads into a nested object, which needs a document of its own.
  private func checkNotNested(_ name: String, below path: String) throws(SearchError) {
    for dot in name.indices where name[dot] == "." {
      let parent = String(name[..<dot])
      guard parent.utf8.count > path.utf8.count, mapping.objects[parent]?.isNested == true else {
        continue
      }
      throw MappingReader.mappingError(
        "Cannot add a value for field [\(name)] since one of the intermediate objects is mapped as "
          + "a nested object: [\(parent)]")
    }
  }

  /// Rejects a dotted name whose prefix is a leaf field instead of an object.
  private func checkParents(of name: String) throws(SearchError) {
    for dot in name.indices where name[dot] == "." {
      guard let field = mapping.fields[String(name[..<dot])] else { continue }
      throw MappingReader.mappingError(
        "Could not dynamically add mapping for field [\(name)]. Existing mapping for "
          + "[\(field.name)] must be of type object but found [\(field.type.rawValue)].")
    }
  }

  private mutating func readNested(_ json: JSON, _ name: String, _ object: Mapping.ObjectField)
    throws(SearchError)
  {
    let limit = mapping.settings.nestedObjectCountMax
    guard isStored || documents.count + openDocuments.count <= limit else {
      throw MappingReader.mappingError(
        "The number of nested documents has exceeded the allowed limit of [\(limit)]. This limit "
          + "can be set by changing the [index.mapping.nested_objects.limit] index level setting.")
    }
    openDocuments.append(ParsedDocument(nestedPath: name, offset: offsets[name, default: 0]))
    offsets[name, default: 0] += 1
    try read(json, path: name)
    guard let document = openDocuments.popLast() else { return }
    documents.append(document)
    if object.isInParent { openDocuments[openDocuments.count - 1].values += document.values }
    if object.isInRoot, !object.isInParent || openDocuments.count > 1 {
      openDocuments[0].values += document.values
    }
  }

  /// Whether a value is a single field value, even if it is an array such as a vector.
  private func isSingleValue(_ value: JSON, _ field: Field) -> Bool {
    guard case .array(let elements) = value else { return true }
    switch field.type {
    case .geoPoint: return elements.first?.double != nil
    case .denseVector: return true
    default: return false
    }
  }

  /// - Parameter isCopy: true for a value from `copy_to`, which is not copied again.
  private mutating func add(_ value: JSON, to field: Field, isCopy: Bool = false)
    throws(SearchError)
  {
    if case .null = value { return try addNull(to: field) }
    switch field.type {
    case .join: return try addRelation(value, to: field)
    case .flattened: return try addLeaves(of: value, to: field, path: field.name)
    default: break
    }
    guard isSingleValue(value, field) else {
      for element in value.list { try add(element, to: field, isCopy: isCopy) }
      return
    }
    try addOne(value, to: field)
    for name in field.copiesTo where !isCopy {
      if let target = mapping.field(name) { try add(value, to: target, isCopy: true) }
    }
    for subfield in field.subfields { try add(value, to: subfield) }
  }

  private mutating func addNull(to field: Field, withSubfields: Bool = true) throws(SearchError) {
    if let standard = field.parameters["null_value"], standard != .null, field.type != .flattened {
      if field.type == .tokenCount {
        record(.number(Int64(standard.int ?? 0)), of: field)
      } else {
        try addOne(standard, to: field)
      }
    }
    for subfield in field.subfields where withSubfields { try addNull(to: subfield) }
  }

  /// Adds a value to its document. A `copy_to` from a nested object may target an enclosing one.
  mutating func record(_ value: FieldValue, of field: Field) {
    let position =
      openDocuments.lastIndex { $0.nestedPath == field.nestedPath } ?? openDocuments.count - 1
    openDocuments[position].values.append((field, value))
  }

  private mutating func addOne(_ value: JSON, to field: Field) throws(SearchError) {
    let ignoresMalformed =
      field.ignoresMalformed ?? (mapping.settings.ignoresMalformed && field.type.canBeMalformed)
    let coerces = field.coerces ?? mapping.settings.coerces
    if case .string("") = value, field.type.isInteger || field.type.isFloating,
      field.type != .tokenCount, coerces
    {
      return try addNull(to: field, withSubfields: false)
    }
    let values: [FieldValue]
    do throws(SearchError) {
      // A stored document keeps the values that an earlier release accepted.
      if !isStored || ignoresMalformed {
        try ValueReader.check(value, for: field, coerces: coerces)
      }
      values = try Self.values(of: value, for: field, ignoresMalformed: ignoresMalformed)
    } catch {
      if isStored || ignoresMalformed {
        return ignore(field.name)
      }
      let preview = value.isObject ? value.javaText : value.text ?? value.javaText
      throw SearchError(
        "mapper_parsing_exception",
        "failed to parse field [\(field.name)] of type [\(field.type.rawValue)] in document with "
          + "id '\(id)'. Preview of field's value: '\(preview)'", cause: error)
    }
    for value in values {
      if case .term(let term) = value, field.type.isKeyword, term.count > field.ignoreAbove,
        String(decoding: term, as: UTF8.self).utf16.count > field.ignoreAbove
      {
        ignore(field.name)
        continue
      }
      record(value, of: field)
    }
  }

  private static func values(of value: JSON, for field: Field, ignoresMalformed: Bool)
    throws(SearchError) -> [FieldValue]
  {
    if ignoresMalformed, field.type == .geoPoint, let point = GeoPoint(value, normalizes: true) {
      return [.number(point.stored)]
    }
    switch field.type {
    case .completion: return try completions(value, field)
    case .denseVector:
      let numbers = value.list.compactMap(\.double).map { Float($0) }
      if let count = field.parameters["dims"]?.int, count != numbers.count {
        throw .illegalArgument(
          "The [dense_vector] field [\(field.name)] has a different number of dimensions "
            + "[\(numbers.count)] than defined in the mapping [\(count)]")
      }
      return [.vector(numbers)]
    default: return [try ValueReader.value(of: value, for: field)]
    }
  }

  private static func completions(_ value: JSON, _ field: Field) throws(SearchError) -> [FieldValue]
  {
    let inputs = value.isObject ? value["input"]?.list ?? [] : value.list
    var contexts: [String: [String]] = [:]
    for member in value["contexts"]?.members ?? [] {
      contexts[member.name] = member.value.list.compactMap(\.text)
    }
    let lengthMax = max(1, field.parameters["max_input_length"]?.int ?? 50)
    return inputs.compactMap(\.text).filter { !$0.isEmpty }.map {
      .completion(
        .init(
          input: String($0.prefix(lengthMax)), weight: value["weight"]?.int ?? 1, contexts: contexts
        ))
    }
  }
}
