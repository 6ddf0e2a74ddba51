import EngineAPI

/// A document, or an object in it that is searched by itself, as values of fields.
struct ParsedDocument {
  /// The nested object; nil for the document as a whole.
  var nestedPath: String?
  /// Its number among those of the same path.
  var offset = 0
  var values: [(field: Field, value: FieldValue)] = []
}

/// Takes a document apart by a mapping.
///
///     {"user": {"name": "Ann"}, "tags": ["a", "b"]} → user.name: Ann · tags: a · tags: b
///
/// Nested objects come before the document that they are in.
struct DocumentParser {
  let mapping: Mapping
  let id: String
  /// The document has been accepted before, maybe by other rules. What does not fit those of now is
  /// ignored, and nothing is refused.
  private let isKept: Bool
  private var documents: [ParsedDocument] = []
  /// Fields whose values could not be indexed.
  private var ignored: [String] = []
  private var open: [ParsedDocument] = [ParsedDocument()]
  private var offsets: [String: Int] = [:]

  private init(_ mapping: Mapping, id: String, isKept: Bool) {
    self.mapping = mapping
    self.id = id
    self.isKept = isKept
  }

  /// - Parameter isKept: for documents that are there already; these are never refused.
  static func parse(
    _ source: JSON, id: String, _ mapping: Mapping, isKept: Bool = false
  ) throws(SearchFault) -> (documents: [ParsedDocument], ignored: [String]) {
    var parser = DocumentParser(mapping, id: id, isKept: isKept)
    if mapping.objects[""]?.isEnabled != false { try parser.read(source, path: "") }
    parser.documents.append(parser.open[0])
    return (parser.documents, parser.ignored)
  }

  private mutating func read(_ object: JSON, path: String) throws(SearchFault) {
    for member in object.members {
      let name = path.isEmpty ? member.name : path + "." + member.name
      do throws(SearchFault) { try readValue(member.value, name) } catch {
        guard isKept else { throw error }
        ignore(name)
      }
    }
  }

  private mutating func ignore(_ name: String) {
    if !ignored.contains(name) { ignored.append(name) }
  }

  private mutating func readValue(_ value: JSON, _ name: String) throws(SearchFault) {
    if let field = mapping.field(name) {
      guard mapping.aliases.isEmpty || mapping.aliases[name] == nil else {
        throw SearchFault(
          "mapper_parsing_exception", "Cannot write to a field alias [\(name)].")
      }
      return try add(value, to: field)
    }
    guard let object = mapping.objects[name], object.isEnabled else { return }
    for element in value.list {
      guard element.isObject else {
        throw SearchFault(
          "mapper_parsing_exception",
          "object mapping for [\(name)] tried to parse field [\(name)] as object, but found a "
            + "concrete value")
      }
      if object.isNested {
        open.append(ParsedDocument(nestedPath: name, offset: offsets[name, default: 0]))
        offsets[name, default: 0] += 1
        try read(element, path: name)
        if let document = open.popLast() { documents.append(document) }
      } else {
        try read(element, path: name)
      }
    }
  }

  /// Whether an array is one value and not several.
  private func isWhole(_ value: JSON, _ field: Field) -> Bool {
    guard case .array(let elements) = value else { return true }
    switch field.type {
    case .geoPoint: return elements.first?.double != nil
    case .denseVector: return true
    default: return false
    }
  }

  /// - Parameter isCopy: copies are not copied on.
  private mutating func add(_ value: JSON, to field: Field, isCopy: Bool = false)
    throws(SearchFault)
  {
    if case .null = value {
      if let standard = field.parameters["null_value"], standard != .null {
        try add(standard, to: field)
      }
      return
    }
    switch field.type {
    case .join: return try addRelation(value, to: field)
    case .flattened: return try addLeaves(of: value, to: field, path: field.name)
    default: break
    }
    guard isWhole(value, field) else {
      for element in value.list { try add(element, to: field, isCopy: isCopy) }
      return
    }
    try addOne(value, to: field)
    for name in field.copiesTo where !isCopy {
      if let target = mapping.field(name) { try add(value, to: target, isCopy: true) }
    }
    for subfield in field.subfields { try add(value, to: subfield) }
  }

  /// Keeps a value of the document or object that is read.
  mutating func note(_ value: FieldValue, of field: Field) {
    open[open.count - 1].values.append((field, value))
  }

  private mutating func addOne(_ value: JSON, to field: Field) throws(SearchFault) {
    let values: [FieldValue]
    do throws(SearchFault) {
      values = try Self.values(of: value, for: field)
    } catch {
      guard !field.ignoresMalformed, !isKept else { return ignore(field.name) }
      let preview = value.isObject ? value.javaText : value.text ?? value.javaText
      throw SearchFault(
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
      note(value, of: field)
    }
  }

  private static func values(of value: JSON, for field: Field) throws(SearchFault) -> [FieldValue] {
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

  private static func completions(_ value: JSON, _ field: Field) throws(SearchFault) -> [FieldValue]
  {
    let inputs = value.isObject ? value["input"]?.list ?? [] : value.list
    var contexts: [String: [String]] = [:]
    for member in value["contexts"]?.members ?? [] {
      contexts[member.name] = member.value.list.compactMap(\.text)
    }
    return inputs.compactMap(\.text).filter { !$0.isEmpty }.map {
      .completion(
        .init(input: $0, weight: value["weight"]?.int ?? 1, contexts: contexts))
    }
  }
}
