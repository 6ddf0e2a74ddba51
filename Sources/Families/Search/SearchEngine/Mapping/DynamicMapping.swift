import DateTime
import EngineAPI

/// Finds the fields of a document that a mapping does not have yet, and describes them.
struct DynamicMapping {
  private static let slashFormat = "yyyy/MM/dd HH:mm:ss||yyyy/MM/dd||epoch_millis"

  private let mapping: Mapping
  /// See ``WriteOptions/doubleFields``.
  private let doubleFields: Set<String>
  /// The new fields and objects, with their full names, in order of discovery.
  private var found: [JSON.Member] = []
  private var positions: [String: Int] = [:]
  /// New runtime fields.
  private var runtimeFields = JSON.object([])
  private var isInCopy = false
  private lazy var templates = (mapping.description["dynamic_templates"]?.list ?? []).compactMap {
    json in try? Options.readingStored { () throws(SearchError) in try DynamicTemplate(json) }
  }

  /// - Returns: the mapping to merge; nil if the document has no new field.
  static func additions(for source: JSON, to mapping: Mapping, _ doubleFields: Set<String>)
    throws(SearchError) -> JSON?
  {
    // Fast path: most documents have no new fields.
    if source.members.allSatisfy({ mapping.field($0.name)?.isFullyMapped ?? false }) { return nil }
    var reader = DynamicMapping(mapping, doubleFields)
    guard let root = mapping.objects[""], root.isEnabled else { return nil }
    try reader.read(source, path: "", root.dynamic)
    var additions = JSON.object([])
    if !reader.found.isEmpty { additions.set("properties", .object(reader.found)) }
    if !reader.runtimeFields.members.isEmpty { additions.set("runtime", reader.runtimeFields) }
    return additions.members.isEmpty ? nil : additions
  }

  private init(_ mapping: Mapping, _ doubleFields: Set<String>) {
    (self.mapping, self.doubleFields) = (mapping, doubleFields)
  }

  private mutating func read(_ object: JSON, path: String, _ dynamic: Mapping.Dynamic)
    throws(SearchError)
  {
    for member in object.members {
      let name = path.isEmpty ? member.name : path + "." + member.name
      if member.name.isEmpty || member.name.utf8.contains(UInt8(ascii: ".")),
        mapping.field(name) == nil
      {
        try read(try expanded(member), path: path, dynamic)
      } else {
        try readValue(member.value, name, dynamic)
      }
    }
  }

  /// Expands `"a.b": 1` to `{"a": {"b": 1}}`.
  private func expanded(_ member: JSON.Member) throws(SearchError) -> JSON {
    let names = member.name.split(separator: ".", omittingEmptySubsequences: false)
    guard !names.contains("") else {
      let reason =
        member.name.isEmpty
        ? "field name cannot be an empty string"
        : "object field starting or ending with a [.] makes object resolution ambiguous: "
          + "[\(member.name)]"
      throw MappingReader.mappingError("failed to parse", cause: .illegalArgument(reason))
    }
    try mapping.settings.checkDepth(of: member.name, isObject: false)
    return names.reversed().reduce(member.value) { .object([.init(String($1), $0)]) }
  }

  private mutating func readValue(_ value: JSON, _ name: String, _ dynamic: Mapping.Dynamic)
    throws(SearchError)
  {
    if let field = mapping.field(name) {
      if field.type == .constantKeyword, !field.isFullyMapped, let text = value.list.first?.text {
        try add(["type": "constant_keyword", "value": .string(text)], name)
      }
      return try readCopies(of: value, to: field.copiesTo)
    }
    if let object = mapping.objects[name] {
      for element in Self.elements(of: value) where object.isEnabled {
        try read(element, path: name, object.dynamic)
      }
      return
    }
    if dynamic == .ignored || mapping.description["runtime"]?[name] != nil { return }
    if dynamic == .strict { throw Self.rejection(name) }
    let elements = Self.elements(of: value)
    if positions[name] == nil, runtimeFields[name] == nil, let first = elements.first {
      try describe(first, name, dynamic)
    }
    let description = positions[name].map { found[$0].value }
    if let type = description?["type"], type != "object", type != "nested" {
      return try readCopies(of: value, to: description?["copy_to"]?.list.compactMap(\.text) ?? [])
    }
    guard description?["enabled"]?.bool != false else { return }
    let own = description?["dynamic"]?.text.flatMap(Mapping.Dynamic.init) ?? dynamic
    for element in elements { try read(element, path: name, own) }
  }

  /// The flattened elements of an array, without nulls.
  private static func elements(of value: JSON) -> [JSON] {
    if case .array(let values) = value { values.flatMap(elements) } else { value.list }
  }

  /// Maps the `copy_to` targets, which may be new fields. Copies are not copied again.
  private mutating func readCopies(of value: JSON, to targets: [String]) throws(SearchError) {
    for target in targets where mapping.field(target) == nil && positions[target] == nil {
      guard !isInCopy, let root = mapping.objects[""] else { return }
      isInCopy = true
      defer { isInCopy = false }
      try read(.object([.init(target, value)]), path: "", root.dynamic)
    }
  }

  private static func rejection(_ name: String) -> SearchError {
    let dot = name.lastIndex(of: ".")
    let parent = dot.map { String(name[..<$0]) } ?? "_doc"
    let own = dot.map { String(name[name.index(after: $0)...]) } ?? name
    return SearchError(
      "strict_dynamic_mapping_exception",
      "mapping set to strict, dynamic introduction of [\(own)] within [\(parent)] is not allowed")
  }

  private mutating func add(_ description: JSON, _ name: String) throws(SearchError) {
    guard positions[name] == nil else { return }
    guard found.count < mapping.settings.fieldCountMax else { throw mapping.settings.tooManyFields }
    try mapping.settings.checkDepth(of: name, isObject: false)
    positions[name] = found.count
    found.append(.init(name, description))
  }

  private mutating func describe(_ value: JSON, _ name: String, _ dynamic: Mapping.Dynamic)
    throws(SearchError)
  {
    guard !DocumentParser.metadataNames.contains(name) else {
      throw MappingReader.mappingError(
        "Field [\(name)] is a metadata field and cannot be added inside a document. Use the index "
          + "API request parameters.")
    }
    var (type, format) = try kind(of: value)
    let isDouble = (type == "long" || type == "double") && doubleFields.contains(name)
    if isDouble { type = "double" }
    var (description, isRuntime) = (JSON.null, dynamic == .runtime)
    for template in templates where description == .null {
      guard try template.matches(name, type: type) else { continue }
      (description, isRuntime) = (template.description(of: name, type: type), template.isRuntime)
    }
    if description == .null {
      if isRuntime, type == "object" { return }
      description = isDouble ? ["type": "double"] : Self.defaultMapping(type, isRuntime: isRuntime)
    }
    if let format, description["type"] == "date", description["format"] == nil {
      description.set("format", .string(format))
    }
    if isRuntime { return runtimeFields.set(name, description) }
    try add(description, name)
    // The fields that an object's template declares are not dynamic.
    var declared = (description["properties"]?.members ?? []).map { (name, $0) }
    while let (parent, member) = declared.popLast() {
      let own = parent + "." + member.name
      try add(member.value.without("properties"), own)
      declared += (member.value["properties"]?.members ?? []).map { (own, $0) }
    }
  }

  private static func defaultMapping(_ type: String, isRuntime: Bool) -> JSON {
    switch type {
    case "string" where isRuntime: ["type": "keyword"]
    case "string":
      ["type": "text", "fields": ["keyword": ["type": "keyword", "ignore_above": 256]]]
    case "double" where !isRuntime: ["type": "float"]
    default: ["type": .string(type)]
    }
  }

  /// A value's type as named in dynamic templates, and for a date the format that parsed it.
  private func kind(of value: JSON) throws(SearchError) -> (type: String, format: String?) {
    switch value {
    case .bool: return ("boolean", nil)
    case .number(let digits):
      return (digits.contains { ".eE".contains($0) } ? "double" : "long", nil)
    case .string(let text):
      if Double(text)?.isFinite == true {
        guard mapping.description["numeric_detection"]?.bool == true else { return ("string", nil) }
        return (Int64(text) == nil ? "double" : "long", nil)
      }
      guard mapping.description["date_detection"]?.bool ?? true else { return ("string", nil) }
      if let formats = mapping.description["dynamic_date_formats"]?.list.compactMap(\.text) {
        let format = formats.first { (try? DateFormat($0))?.accepts(text) == true }
        return (format == nil ? "string" : "date", format)
      }
      guard text.utf8.count >= 7, text.utf8.prefix(4).allSatisfy(ASCII.isDigit),
        DateFormat.hasFixedWidths(text)
      else {
        return ("string", nil)
      }
      if DateFormat.standard.accepts(text) { return ("date", nil) }
      return try DateFormat(Self.slashFormat).accepts(text)
        ? ("date", Self.slashFormat) : ("string", nil)
    default: return ("object", nil)
    }
  }
}

extension Field {
  /// Whether the field's values can never change the mapping.
  fileprivate var isFullyMapped: Bool {
    copiesTo.isEmpty && (type != .constantKeyword || parameters["value"] != nil)
  }
}
