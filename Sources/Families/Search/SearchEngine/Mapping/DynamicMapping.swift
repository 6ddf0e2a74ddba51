import DateTime
import EngineAPI
import RegularExpressions

/// Describes the fields of a document that a mapping does not know yet.
struct DynamicMapping {
  private let mapping: Mapping
  private let limit: Int
  private var found = JSON.object([])
  /// Fields that searches are to compute from documents.
  private var computed = JSON.object([])

  /// - Parameter limit: of fields; who brings more is refused before all are looked at.
  /// - Returns: what is to be merged into the mapping; nil if it knows all of them.
  static func additions(for source: JSON, to mapping: Mapping, limit: Int) throws(SearchFault)
    -> JSON?
  {
    // Most documents bring nothing new.
    if source.members.allSatisfy({ mapping.field($0.name)?.copiesTo.isEmpty ?? false }) {
      return nil
    }
    var reader = DynamicMapping(mapping, limit: limit)
    guard mapping.objects[""]?.isEnabled != false else { return nil }
    try reader.read(source, path: "", mapping.objects[""]?.dynamic ?? .added)
    var additions = JSON.object([])
    if !reader.found.members.isEmpty { additions.set("properties", reader.found) }
    if !reader.computed.members.isEmpty { additions.set("runtime", reader.computed) }
    return additions.members.isEmpty ? nil : additions
  }

  private init(_ mapping: Mapping, limit: Int) { (self.mapping, self.limit) = (mapping, limit) }

  private mutating func read(_ object: JSON, path: String, _ dynamic: Mapping.Dynamic)
    throws(SearchFault)
  {
    for member in object.members {
      guard !member.name.isEmpty, member.name.first != ".", member.name.last != "." else {
        throw SearchFault(
          "mapper_parsing_exception", "failed to parse",
          cause: .illegalArgument(
            "object field starting or ending with a [.] makes object "
              + "resolution ambiguous: [\(member.name)]"))
      }
      let name = path.isEmpty ? member.name : path + "." + member.name
      try readValue(member.value, name, dynamic)
    }
  }

  private mutating func readValue(_ value: JSON, _ name: String, _ dynamic: Mapping.Dynamic)
    throws(SearchFault)
  {
    if let field = mapping.field(name) {
      // A copy may go to a field that nobody has described.
      for target in field.copiesTo where mapping.field(target) == nil {
        try readValue(value, target, dynamic)
      }
      return
    }
    let object = mapping.objects[name]
    guard object?.isEnabled != false else { return }
    let dynamic = object?.dynamic ?? dynamic
    for element in value.list {
      if element.isObject {
        if object == nil {
          if dynamic != .runtime { guard try mayAdd(name, dynamic) else { return } }
          if element.members.isEmpty { try add(["type": "object"], name) }
        }
        try read(element, path: name, dynamic)
      } else if case .array = element {
        try readValue(element, name, dynamic)
      } else if object == nil {
        if case .null = element { continue }
        if dynamic == .runtime {
          compute(name, of: element)
          return
        }
        guard try mayAdd(name, dynamic) else { return }
        if let description = try description(of: element, name) { try add(description, name) }
        return
      }
    }
  }

  private func mayAdd(_ name: String, _ dynamic: Mapping.Dynamic) throws(SearchFault) -> Bool {
    switch dynamic {
    case .added: return true
    case .ignored, .runtime: return false
    case .refused:
      let dot = name.lastIndex(of: ".")
      let parent = dot.map { String(name[..<$0]) } ?? "_doc"
      let own = dot.map { String(name[name.index(after: $0)...]) } ?? name
      throw SearchFault(
        "strict_dynamic_mapping_exception",
        "mapping set to strict, dynamic introduction of [\(own)] within [\(parent)] is not allowed")
    }
  }

  private mutating func compute(_ name: String, of value: JSON) {
    guard mapping.description["runtime"]?[name] == nil, computed[name] == nil else { return }
    let type = type(of: value)
    computed.set(name, ["type": .string(type == "string" ? "keyword" : type)])
  }

  private mutating func add(_ description: JSON, _ name: String) throws(SearchFault) {
    guard found[name] == nil else { return }
    guard found.members.count < limit else { throw MappingReader.tooManyFields(limit) }
    found.set(name, description)
  }

  private func description(of value: JSON, _ name: String) throws(SearchFault) -> JSON? {
    let type = type(of: value)
    for template in mapping.description["dynamic_templates"]?.list ?? [] {
      guard let rule = template.members.first?.value, try Self.matches(rule, name, type) else {
        continue
      }
      return Self.filled(rule["mapping"] ?? .object([]), name, type)
    }
    switch type {
    case "string":
      return [
        "type": "text", "fields": ["keyword": ["type": "keyword", "ignore_above": 256]],
      ]
    case "double": return ["type": "float"]
    case "date" where value.text?.contains("/") == true:
      return ["type": "date", "format": "yyyy/MM/dd HH:mm:ss||yyyy/MM/dd||epoch_millis"]
    default: return ["type": .string(type)]
    }
  }

  /// The kind of a value, as templates name it.
  private func type(of value: JSON) -> String {
    switch value {
    case .bool: return "boolean"
    case .number(let digits): return Int64(digits) == nil ? "double" : "long"
    case .string(let text):
      if mapping.description["date_detection"]?.bool ?? true, Self.isDate(text) { return "date" }
      if mapping.description["numeric_detection"]?.bool == true {
        if Int64(text) != nil { return "long" }
        if Double(text) != nil { return "double" }
      }
      return "string"
    default: return "object"
    }
  }

  private static func isDate(_ text: String) -> Bool {
    guard text.utf8.count >= 10, text.utf8.prefix(4).allSatisfy(ASCII.isDigit) else { return false }
    let bytes = Array(text.utf8)
    if bytes[4] == UInt8(ascii: "-") { return Instant(iso: text) != nil }
    guard bytes[4] == UInt8(ascii: "/"), let pattern = DatePattern("yyyy/MM/dd[ HH:mm:ss[ Z]]")
    else { return false }
    return Instant(text, pattern: pattern) != nil
  }

  // Templates.

  private static func matches(_ rule: JSON, _ name: String, _ type: String) throws(SearchFault)
    -> Bool
  {
    let own = name.split(separator: ".").last.map(String.init) ?? name
    if let wanted = rule["match_mapping_type"]?.text, wanted != "*", wanted != type { return false }
    for key in ["match", "unmatch", "path_match", "path_unmatch"] {
      guard let pattern = rule[key]?.text else { continue }
      let text = key.hasPrefix("path") ? name : own
      let fits =
        rule["match_pattern"]?.text == "regex"
        ? try Pattern(pattern, matchesWhole: true).hasMatch(in: Array(text.utf8), nil)
        : Glob(pattern).matches(text)
      if fits == key.hasSuffix("unmatch") { return false }
    }
    return true
  }

  private static func filled(_ json: JSON, _ name: String, _ type: String) -> JSON {
    let own = name.split(separator: ".").last.map(String.init) ?? name
    let standard = type == "string" ? "text" : type == "double" ? "float" : type
    switch json {
    case .string(let text):
      return .string(
        text.components(separatedBy: "{name}").joined(separator: own)
          .components(separatedBy: "{dynamic_type}").joined(separator: standard))
    case .array(let values): return .array(values.map { filled($0, name, type) })
    case .object(let members):
      let result = members.map { JSON.Member($0.name, filled($0.value, name, type)) }
      let hasType = members.contains { ["type", "properties"].contains($0.name) }
      return .object(hasType ? result : [.init("type", .string(standard))] + result)
    default: return json
    }
  }
}
