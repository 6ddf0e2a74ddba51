import EngineAPI

/// A uniform read interface over a fragment of json text or a jsonb value.
enum JSONSource {
  /// A json fragment in its original formatting.
  case raw([UInt8])
  case node(JSONNode)

  init(_ value: SQLValue) {
    if case .jsonb(let node) = value { self = .node(node) } else { self = .raw(value.bytes) }
  }

  var kind: JSONRaw.Kind {
    switch self {
    case .raw(let text): JSONRaw.kind(text)
    case .node(.array): .array
    case .node(.object): .object
    case .node: .scalar
    }
  }

  var isNull: Bool {
    switch self {
    case .raw(let text): JSONRaw.typeName(text) == "null"
    case .node(.null): true
    case .node: false
    }
  }

  var isString: Bool {
    switch self {
    case .raw(let text): JSONRaw.typeName(text) == "string"
    case .node(.string): true
    case .node: false
    }
  }

  /// The value as text, with strings unquoted. Nil for JSON null.
  func plainText() throws(EngineError) -> [UInt8]? {
    switch self {
    case .raw(let text): try JSONRaw.plainText(text)
    case .node(let node): node.plainText
    }
  }

  /// The value as JSON text, with strings quoted.
  var text: [UInt8] {
    switch self {
    case .raw(let text): Array(Blanks.trimmed(text))
    case .node(let node): JSONText.printed(node)
    }
  }

  func elements() throws(EngineError) -> [JSONSource] {
    switch self {
    case .raw(let text): try JSONRaw.parts(text).map { .raw($0.text) }
    case .node(.array(let elements)): elements.map { .node($0) }
    case .node: []
    }
  }

  /// Returns an object's members by key. If a key is duplicated, the last value wins.
  func members() throws(EngineError) -> [[UInt8]: JSONSource] {
    var result: [[UInt8]: JSONSource] = [:]
    switch self {
    case .raw(let text):
      for part in try JSONRaw.parts(text) { result[part.key ?? []] = .raw(part.text) }
    case .node(.object(let members)):
      for member in members { result[member.key] = .node(member.value) }
    case .node: break
    }
    return result
  }
}
