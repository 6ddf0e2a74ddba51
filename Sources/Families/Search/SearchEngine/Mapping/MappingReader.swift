import EngineAPI

/// Reads, checks and joins descriptions of fields.
enum MappingReader {
  /// Unless `index.mapping.total_fields.limit` says otherwise.
  static let fieldCountMax = 1000
  /// Of objects in each other, the document as a whole with them.
  static let depthMax = 20

  static func type(of description: JSON, _ name: String) throws(SearchFault) -> FieldType {
    let type = description["type"]?.text ?? "object"
    guard let found = FieldType(rawValue: type) else {
      throw SearchFault(
        "mapper_parsing_exception", "No handler for type [\(type)] declared on field [\(name)]")
    }
    return found
  }

  /// With an object for each name before a dot, and fields in the order of their names.
  static func normalized(_ description: JSON) -> JSON {
    guard description.isObject else { return .object([]) }
    var result: [JSON.Member] = []
    for member in description.members {
      guard member.name == "properties", member.value.isObject else {
        let value = member.name == "dynamic" ? member.value.text.map { .string($0) } : member.value
        result.append(.init(member.name, value ?? member.value))
        continue
      }
      var properties = JSON.object([])
      for property in member.value.members {
        insert(normalized(property.value), at: property.name[...], into: &properties)
      }
      guard !properties.members.isEmpty else { continue }
      result.append(.init("properties", .object(properties.members.sorted { $0.name < $1.name })))
    }
    return .object(result)
  }

  private static func insert(_ value: JSON, at path: Substring, into properties: inout JSON) {
    // What is too deep stays whole, and is refused by its name.
    guard path.utf8.count(where: { $0 == UInt8(ascii: ".") }) < depthMax,
      let dot = path.firstIndex(of: "."), dot != path.startIndex,
      path.index(after: dot) != path.endIndex
    else { return properties.set(String(path), value) }
    let name = String(path[..<dot])
    var object = properties[name] ?? .object([])
    var inner = object["properties"] ?? .object([])
    insert(value, at: path[path.index(after: dot)...], into: &inner)
    object.set("properties", .object(inner.members.sorted { $0.name < $1.name }))
    properties.set(name, object)
  }

  private static let rootNames: Set<String> = [
    "properties", "dynamic", "_source", "_routing", "_meta", "dynamic_templates", "date_detection",
    "numeric_detection", "dynamic_date_formats", "_field_names", "enabled", "runtime", "_size",
    "_data_stream_timestamp",
  ]

  static func tooManyFields(_ limit: Int) -> SearchFault {
    .illegalArgument("Limit of total fields [\(limit)] has been exceeded")
  }

  /// Refuses a long description before anything is made of it.
  static func checkCount(of description: JSON, _ limit: Int) throws(SearchFault) {
    var open = [description]
    var count = 0
    while let next = open.popLast() {
      let properties = next["properties"]?.members ?? []
      count += properties.count
      guard count <= limit else { throw tooManyFields(limit) }
      open += properties.map(\.value)
    }
  }

  static func check(_ description: JSON) throws(SearchFault) {
    if let type = description["_doc"], type.isObject {
      throw .illegalArgument(
        "The mapping definition cannot be nested under a type [_doc] unless include_type_name is "
          + "set to true.")
    }
    let unknown = description.members.filter { !rootNames.contains($0.name) }
    if !unknown.isEmpty {
      let list = unknown.map { "[\($0.name) : \($0.value.javaText)]" }.joined(separator: " ")
      throw SearchFault(
        "mapper_parsing_exception", "Root mapping definition has unsupported parameters:  " + list)
    }
    try RuntimeFields.check(description["runtime"] ?? .object([]))
    try checkProperties(description, path: "")
  }

  private static func checkProperties(_ description: JSON, path: String) throws(SearchFault) {
    for member in description["properties"]?.members ?? [] {
      guard !member.name.isEmpty else {
        throw .illegalArgument("name cannot be empty string")
      }
      let name = path + member.name
      guard member.value.isObject else {
        throw SearchFault(
          "mapper_parsing_exception",
          "Expected map for property [fields] on field [\(name)] but got a class java.lang.String")
      }
      let type = member.value["type"]?.text ?? "object"
      let isObject = type == "nested" || type == "object"
      let dotCount = name.utf8.count { $0 == UInt8(ascii: ".") }
      guard dotCount + (isObject ? 2 : 1) <= depthMax else {
        let object = isObject ? name[...] : name[..<(name.lastIndex(of: ".") ?? name.endIndex)]
        throw .illegalArgument(
          "Limit of mapping depth [\(depthMax)] has been exceeded due to object field "
            + "[\(object.prefix(200))]")
      }
      if isObject {
        try checkProperties(member.value, path: name + ".")
      } else {
        _ = try self.type(of: member.value, name)
      }
    }
  }

  /// - Throws: if a field would become another type.
  static func merged(_ old: JSON, _ new: JSON, path: String, _ isNew: Bool) throws(SearchFault)
    -> JSON
  {
    var result = old
    for member in new.members {
      if member.name == "runtime", path.isEmpty {
        var fields = old["runtime"] ?? .object([])
        for field in member.value.members {
          if field.value == .null {
            fields = fields.without(field.name)
          } else {
            fields.set(field.name, field.value)
          }
        }
        result = result.without("runtime")
        if !fields.members.isEmpty { result.set("runtime", fields) }
        continue
      }
      guard member.name == "properties" else {
        result.set(member.name, member.value)
        continue
      }
      var properties = old["properties"]?.members ?? []
      for property in member.value.members {
        guard let place = properties.firstIndex(where: { $0.name == property.name }) else {
          properties.append(property)
          continue
        }
        properties[place].value = try mergedField(
          properties[place].value, property.value, path: path + property.name, isNew)
      }
      result.set("properties", .object(properties.sorted { $0.name < $1.name }))
    }
    return result
  }

  /// What is written by them can't be read by others: parameters that stay as they are, with what
  /// each is where nobody names it.
  private static let lastingParameters = [
    ("analyzer", "default"), ("normalizer", "null"), ("index", "true"), ("doc_values", "true"),
    ("store", "false"), ("scaling_factor", "null"), ("dims", "null"),
    ("format", DateFormat.standard.source),
  ]

  private static func mergedField(
    _ old: JSON, _ new: JSON, path: String, _ isNew: Bool
  ) throws(SearchFault) -> JSON {
    let before = old["type"]?.text ?? "object"
    // New fields of nested objects come without the type of these.
    let after = new["type"]?.text ?? (before == "nested" ? before : "object")
    guard before == after else {
      let isObject = [before, after].contains { $0 == "object" || $0 == "nested" }
      throw .illegalArgument(
        isObject
          ? "can't merge a non object mapping [\(path)] with an object mapping"
          : "mapper [\(path)] cannot be changed from type [\(before)] to [\(after)]")
    }
    if before == "object" || before == "nested" {
      return try merged(old, new, path: path + ".", isNew)
    }
    for (name, standard) in lastingParameters where !(name == "doc_values" && before == "binary") {
      let (was, wanted) = (old[name]?.text ?? standard, new[name]?.text ?? standard)
      guard isNew || was == wanted || Double(was).map({ $0 == Double(wanted) }) == true else {
        throw .illegalArgument(
          "Mapper for [\(path)] conflicts with existing mapper:\n\tCannot update parameter "
            + "[\(name)] from [\(was)] to [\(wanted)]")
      }
    }
    var result = new
    // Other ways to look at a field stay when they are not named again.
    var fields = old["fields"]?.members ?? []
    for field in new["fields"]?.members ?? [] {
      if let place = fields.firstIndex(where: { $0.name == field.name }) {
        fields[place].value =
          isNew
          ? field.value
          : try mergedField(
            fields[place].value, field.value, path: path + "." + field.name, isNew)
      } else {
        fields.append(field)
      }
    }
    if !fields.isEmpty { result.set("fields", .object(fields)) }
    return result
  }
}

extension JSON {
  /// As Java prints maps and lists: `{a=1, b=[x]}`.
  var javaText: String {
    switch self {
    case .object(let members):
      "{" + members.map { "\($0.name)=\($0.value.javaText)" }.joined(separator: ", ") + "}"
    case .array(let values): "[" + values.map(\.javaText).joined(separator: ", ") + "]"
    case .null: "null"
    default: text ?? ""
    }
  }
}
