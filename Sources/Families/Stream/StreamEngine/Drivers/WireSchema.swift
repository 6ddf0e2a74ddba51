import EngineAPI

/// The fields of a Kafka message, parsed from a one-line schema definition.
///
///     group:s generation:i4@1=-1 topics:[name:s partitions:[i4]]?
///
/// | syntax | meaning |
/// | --- | --- |
/// | `b`, `i1`, `i2`, `i4`, `i8` | a boolean, integers by their size |
/// | `s`, `d`, `u` | a string, bytes, a UUID |
/// | `[…]` | a list of a type, or of records with such fields |
/// | `?` suffix | the field is nullable |
/// | `@3`, `@0-2` | the versions that have the field; all versions if omitted |
/// | `=-1` | the default, for a value that is omitted or a version that lacks the field |
struct WireSchema: Sendable {
  struct Field: Sendable {
    var name: String
    var type: FieldType
    var isNullable = false
    var versions = 0...Int.max
    var defaultValue: Int64 = 0
  }

  indirect enum FieldType: Sendable {
    case boolean, text, bytes, uuid
    case integer(sizeBytes: Int)
    case list(FieldType)
    case record([Field])
  }

  let fields: [Field]

  /// - Parameter text: a definition in the syntax that ``WireSchema`` describes.
  init(_ text: String) {
    var parser = Parser(text: Array(text.utf8))
    fields = parser.fields()
    precondition(parser.offset == parser.text.count, "invalid schema: \(text)")
  }

  /// The smallest message that has an error field: it has one element in each list that leads to
  /// one.
  var errorCarrier: Value { Self.errorCarrier(fields) ?? [:] }

  private static func errorCarrier(_ fields: [Field]) -> Value? {
    let lists = fields.compactMap { field -> Value.Field? in
      guard case .list(.record(let inner)) = field.type else { return nil }
      return errorCarrier(inner).map { Value.Field(field.name, [$0]) }
    }
    return lists.isEmpty && !fields.contains { $0.name == "error" } ? nil : .document(lists)
  }

  private struct Parser {
    let text: [UInt8]
    var offset = 0

    private mutating func skip(_ sign: Unicode.Scalar) -> Bool {
      guard offset < text.count, text[offset] == UInt8(ascii: sign) else { return false }
      offset += 1
      return true
    }

    private mutating func word(_ isPart: (UInt8) -> Bool) -> String {
      let part = text[offset...].prefix(while: isPart)
      offset = part.endIndex
      return String(decoding: part, as: UTF8.self)
    }

    /// Parses fields up to the end of the text or a closing bracket.
    mutating func fields() -> [Field] {
      var fields: [Field] = []
      while true {
        _ = word(ASCII.isSpace)
        let name = word(ASCII.isWord)
        guard !name.isEmpty, skip(":") else { return fields }
        fields.append(field(name))
      }
    }

    private mutating func field(_ name: String) -> Field {
      var field = Field(name: name, type: type())
      if skip("?") { field.isNullable = true }
      if skip("@") {
        let first = Int(word(ASCII.isDigit)) ?? 0
        field.versions = first...(skip("-") ? Int(word(ASCII.isDigit)) ?? first : Int.max)
      }
      if skip("=") {
        field.defaultValue = Int64(word { ASCII.isDigit($0) || $0 == UInt8(ascii: "-") }) ?? 0
      }
      return field
    }

    private mutating func type() -> FieldType {
      if skip("[") {
        let start = offset
        let first = word(ASCII.isWord)
        offset = start
        let type = Self.plainTypes[first] ?? .record(fields())
        if Self.plainTypes[first] != nil { offset += first.utf8.count }
        precondition(skip("]"), "a list is closed")
        return .list(type)
      }
      let name = word(ASCII.isWord)
      guard let type = Self.plainTypes[name] else { preconditionFailure("no type: \(name)") }
      return type
    }

    private static let plainTypes: [String: FieldType] = [
      "b": .boolean, "s": .text, "d": .bytes, "u": .uuid, "i1": .integer(sizeBytes: 1),
      "i2": .integer(sizeBytes: 2), "i4": .integer(sizeBytes: 4), "i8": .integer(sizeBytes: 8),
    ]
  }
}

/// The encoding of a message. Newer versions are flexible: they have varint lengths and tagged
/// fields.
struct WireForm: Equatable, Sendable {
  var version: Int
  var isFlexible = false
}
