import EngineAPI

/// Selects the parts of a JSON document to index for text search, and extracts their lexemes.
///
/// **Source:** PostgreSQL 15, manual, "Text Search Functions"; jsonfuncs.c
/// (parse_jsonb_index_flags), to_tsany.c.
struct JSONWords: OptionSet {
  let rawValue: Int

  static let string = JSONWords(rawValue: 1)
  static let numeric = JSONWords(rawValue: 2)
  static let boolean = JSONWords(rawValue: 4)
  static let key = JSONWords(rawValue: 8)
  static let all: JSONWords = [.string, .numeric, .boolean, .key]

  init(rawValue: Int) { self.rawValue = rawValue }

  /// Parses a filter such as `"all"` or `["string", "numeric"]`.
  /// - Throws: 22023 for anything else.
  init(parsing filter: JSONNode) throws(EngineError) {
    let flags: [JSONNode]
    switch filter {
    case .array(let elements): flags = elements
    case .object: throw .invalidParameter("wrong flag type, only arrays and scalars are allowed")
    default: flags = [filter]
    }
    var result: JSONWords = []
    for flag in flags {
      let hint = #"Possible values are: "string", "numeric", "boolean", "key", and "all"."#
      guard case .string(let name) = flag else {
        throw .invalidParameter("flag array element is not a string", hint: hint)
      }
      switch String(decoding: name, as: UTF8.self).lowercased() {
      case "all": result.formUnion(.all)
      case "string": result.insert(.string)
      case "numeric": result.insert(.numeric)
      case "boolean": result.insert(.boolean)
      case "key": result.insert(.key)
      case let other:
        throw .invalidParameter("wrong flag in flag array: \"\(other)\"", hint: hint)
      }
    }
    self = result
  }

  /// The document's lexemes. One position is skipped after each key or value that yields any.
  func vector(of node: JSONNode, _ configuration: SearchConfiguration) -> TextVector {
    var position = 0
    var lexemes: [SearchConfiguration.Lexeme] = []
    func add(_ text: [UInt8]) {
      let found = configuration.lexemes(in: text, after: &position)
      if !found.isEmpty { position += 1 }
      lexemes += found
    }
    func walk(_ node: JSONNode) {
      switch node {
      case .null: break
      case .bool(let flag): if contains(.boolean) { add(Array((flag ? "true" : "false").utf8)) }
      case .number(let number): if contains(.numeric) { add(number.text) }
      case .string(let text): if contains(.string) { add(text) }
      case .array(let elements): elements.forEach(walk)
      case .object(let members):
        for member in members {
          if contains(.key) { add(member.key) }
          walk(member.value)
        }
      }
    }
    walk(node)
    return TextVector(lexemes)
  }
}
