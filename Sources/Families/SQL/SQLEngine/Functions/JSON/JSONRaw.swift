import EngineAPI

/// Splits well-formed json text into its parts, preserving their original formatting.
enum JSONRaw {
  /// An array element, or an object member with its decoded key.
  typealias Part = (key: [UInt8]?, text: [UInt8])

  enum Kind { case object, array, scalar }

  static func kind(_ text: [UInt8]) -> Kind {
    switch Blanks.trimmed(text).first {
    case UInt8(ascii: "{"): .object
    case UInt8(ascii: "["): .array
    default: .scalar
    }
  }

  static func typeName(_ text: [UInt8]) -> String {
    switch Blanks.trimmed(text).first {
    case UInt8(ascii: "{"): "object"
    case UInt8(ascii: "["): "array"
    case UInt8(ascii: "\""): "string"
    case UInt8(ascii: "t"), UInt8(ascii: "f"): "boolean"
    case UInt8(ascii: "n"): "null"
    default: "number"
    }
  }

  /// Returns an array's elements or an object's members. A scalar has no parts.
  static func parts(_ text: [UInt8]) throws(EngineError) -> [Part] {
    let kind = kind(text)
    guard kind != .scalar else { return [] }
    let body = Array(Blanks.trimmed(text).dropFirst().dropLast())
    var result: [Part] = []
    for piece in split(body, at: UInt8(ascii: ",")) {
      if kind == .array {
        result.append((nil, Array(Blanks.trimmed(piece))))
      } else {
        let halves = split(piece, at: UInt8(ascii: ":"), once: true)
        guard halves.count == 2 else { continue }
        result.append((try string(halves[0]), Array(Blanks.trimmed(halves[1]))))
      }
    }
    return result
  }

  /// Splits `text` at each `separator` that is outside strings and nested containers.
  private static func split(_ text: [UInt8], at separator: UInt8, once: Bool = false)
    -> [[UInt8]]
  {
    if Blanks.trimmed(text).isEmpty { return [] }
    var result: [[UInt8]] = []
    var start = 0
    var depth = 0
    var isInString = false
    var index = 0
    while index < text.count {
      let byte = text[index]
      if isInString {
        if byte == UInt8(ascii: "\\") { index += 1 }
        if byte == UInt8(ascii: "\"") { isInString = false }
      } else if byte == UInt8(ascii: "\"") {
        isInString = true
      } else if byte == UInt8(ascii: "{") || byte == UInt8(ascii: "[") {
        depth += 1
      } else if byte == UInt8(ascii: "}") || byte == UInt8(ascii: "]") {
        depth -= 1
      } else if byte == separator, depth == 0, !once || result.isEmpty {
        result.append(Array(text[start..<index]))
        start = index + 1
      }
      index += 1
    }
    return result + [Array(text[start...])]
  }

  /// Returns a string unquoted and unescaped, nil for JSON null, and any other value unchanged.
  static func plainText(_ text: [UInt8]) throws(EngineError) -> [UInt8]? {
    let body = Array(Blanks.trimmed(text))
    if body == Array("null".utf8) { return nil }
    return body.first == UInt8(ascii: "\"") ? try string(body) : body
  }

  private static func string(_ text: [UInt8]) throws(EngineError) -> [UInt8] {
    guard case .string(let value) = try JSONText.parse(text) else { return text }
    return value
  }

  /// Returns the value for `key`. If the key is duplicated, the last value wins.
  static func member(_ text: [UInt8], _ key: [UInt8]) throws(EngineError) -> [UInt8]? {
    guard kind(text) == .object else { return nil }
    return try parts(text).last { $0.key == key }?.text
  }

  /// Returns an array element. A negative index counts from the end.
  static func element(_ text: [UInt8], _ index: Int) throws(EngineError) -> [UInt8]? {
    guard kind(text) == .array else { return nil }
    let parts = try parts(text)
    let position = index < 0 ? parts.count + index : index
    return parts.indices.contains(position) ? parts[position].text : nil
  }

  static func path(_ text: [UInt8], _ path: SQLArray) throws(EngineError) -> [UInt8]? {
    var current = text
    for step in path.elements {
      guard case .text(let key) = step else { return nil }
      let next: [UInt8]?
      if kind(current) == .array {
        guard let index = Int(String(decoding: key, as: UTF8.self)) else { return nil }
        next = try element(current, index)
      } else {
        next = try member(current, key)
      }
      guard let next else { return nil }
      current = next
    }
    return current
  }
}

extension JSONNode {
  /// Returns an array element. A negative index counts from the end.
  subscript(index: Int) -> JSONNode? {
    guard case .array(let elements) = self else { return nil }
    let position = index < 0 ? elements.count + index : index
    return elements.indices.contains(position) ? elements[position] : nil
  }

  /// Like PostgreSQL's `->`, which treats a top-level scalar as a one-element array.
  func rootElement(_ index: Int) -> JSONNode? {
    if !isContainer { return index == 0 || index == -1 ? self : nil }
    return self[index]
  }

  func descend(_ path: SQLArray) -> JSONNode? {
    var current = self
    for step in path.elements {
      guard case .text(let key) = step else { return nil }
      let next: JSONNode?
      if case .array = current {
        next = Int(String(decoding: key, as: UTF8.self)).flatMap { current[$0] }
      } else {
        next = current[key]
      }
      guard let next else { return nil }
      current = next
    }
    return current
  }

  /// The value as text, with strings unquoted. Nil for JSON null.
  var plainText: [UInt8]? {
    switch self {
    case .null: nil
    case .string(let text): text
    default: JSONText.printed(self)
    }
  }

  var typeName: String {
    switch self {
    case .null: "null"
    case .bool: "boolean"
    case .number: "number"
    case .string: "string"
    case .array: "array"
    case .object: "object"
    }
  }

  /// The `@>` operator: whether this value contains the structure and values of `other`.
  func contains(_ other: JSONNode, _ budget: StatementBudget, isTop: Bool = true)
    throws(EngineError) -> Bool
  {
    switch (self, other) {
    case (.object, .object(let members)):
      for member in members
      where try self[member.key]?.contains(member.value, budget, isTop: false) != true {
        return false
      }
      return true
    case (.array(let mine), .array(let wanted)):
      search: for element in wanted {
        try budget.check(taking: 0)
        for own in mine where try own.contains(element, budget, isTop: false) { continue search }
        return false
      }
      return true
    case (.array, .object): return false
    case (.array(let mine), _) where isTop:
      return mine.contains { JSONNode.compare($0, other) == 0 }
    default: return JSONNode.compare(self, other) == 0
    }
  }

  var withoutNulls: JSONNode {
    switch self {
    case .object(let members):
      return .object(
        members.compactMap {
          if case .null = $0.value { return nil }
          return Member(key: $0.key, value: $0.value.withoutNulls)
        })
    case .array(let elements): return .array(elements.map(\.withoutNulls))
    default: return self
    }
  }
}
