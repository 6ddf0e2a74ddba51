import Core

/// Reads XML tag by tag: as much of it as files with data have. What a document type defines is
/// left out.
struct XMLReader {
  struct Tag {
    var name: String
    /// In the order of the file.
    var attributes: [(name: String, value: String)] = []
    var isEnd = false
    /// `<node … />`
    var isEmpty = false

    subscript(name: String) -> String? { attributes.first { $0.name == name }?.value }
  }

  private let bytes: [UInt8]
  /// What the file should be, for messages.
  private let subject: String
  private var offset = 0

  init(_ bytes: [UInt8], _ subject: String = "XML") {
    self.bytes = bytes
    self.subject = subject
  }

  func wrong(_ reason: String) -> EngineError {
    let line = bytes[..<min(offset, bytes.count)].count { $0 == 0x0A } + 1
    return .argument("This is no \(subject): \(reason) in line \(line)")
  }

  private func isAt(_ mark: StaticString) -> Bool {
    guard offset + mark.utf8CodeUnitCount <= bytes.count else { return false }
    return (0..<mark.utf8CodeUnitCount).allSatisfy { bytes[offset + $0] == mark.utf8Start[$0] }
  }

  private mutating func skip(behind mark: StaticString) throws(EngineError) {
    while offset < bytes.count, !isAt(mark) { offset += 1 }
    guard offset < bytes.count else { throw wrong("something is not closed") }
    offset += mark.utf8CodeUnitCount
  }

  private mutating func skipSpace() {
    while offset < bytes.count, ASCII.isSpace(bytes[offset]) { offset += 1 }
  }

  /// The text up to the next tag.
  mutating func text() throws(EngineError) -> String {
    var text = ""
    while offset < bytes.count {
      if isAt("<![CDATA[") {
        let start = offset + 9
        try skip(behind: "]]>")
        text += String(decoding: bytes[start..<(offset - 3)], as: UTF8.self)
      } else if isAt("<!--") {
        try skip(behind: "-->")
      } else if isAt("<?") {
        try skip(behind: "?>")
      } else if isAt("<!") {
        try skipDefinition()
      } else if bytes[offset] == UInt8(ascii: "<") {
        break
      } else {
        let start = offset
        while offset < bytes.count, bytes[offset] != UInt8(ascii: "<") { offset += 1 }
        text += Self.plain(bytes[start..<offset])
      }
    }
    return text
  }

  /// `<!DOCTYPE note [ <!ENTITY …> ]>`
  private mutating func skipDefinition() throws(EngineError) {
    var depth = 0
    while offset < bytes.count {
      let byte = bytes[offset]
      offset += 1
      if byte == UInt8(ascii: "<") { depth += 1 }
      if byte == UInt8(ascii: ">") { depth -= 1 }
      if depth == 0 { return }
    }
    throw wrong("something is not closed")
  }

  /// - Returns: nil at the end.
  mutating func nextTag() throws(EngineError) -> Tag? {
    _ = try text()
    guard offset < bytes.count else { return nil }
    offset += 1
    var tag = Tag(name: "")
    if offset < bytes.count, bytes[offset] == UInt8(ascii: "/") {
      tag.isEnd = true
      offset += 1
    }
    tag.name = name()
    guard !tag.name.isEmpty else { throw wrong("a tag without a name") }
    while true {
      skipSpace()
      guard offset < bytes.count else { throw wrong("a tag is not closed") }
      switch bytes[offset] {
      case UInt8(ascii: ">"):
        offset += 1
        return tag
      case UInt8(ascii: "/"):
        tag.isEmpty = true
        offset += 1
      default: tag.attributes.append(try attribute())
      }
    }
  }

  private mutating func attribute() throws(EngineError) -> (name: String, value: String) {
    let name = name()
    skipSpace()
    guard !name.isEmpty, isAt("=") else { throw wrong("an attribute without a value") }
    offset += 1
    skipSpace()
    guard offset < bytes.count, isAt("\"") || isAt("'") else {
      throw wrong("an attribute without a value")
    }
    let quote = bytes[offset]
    offset += 1
    let start = offset
    while offset < bytes.count, bytes[offset] != quote { offset += 1 }
    guard offset < bytes.count else { throw wrong("an attribute is not closed") }
    defer { offset += 1 }
    return (name, Self.plain(bytes[start..<offset]))
  }

  /// Without the prefix of a name space.
  private mutating func name() -> String {
    let start = offset
    while offset < bytes.count, !ASCII.isSpace(bytes[offset]), !"=/>".utf8.contains(bytes[offset]) {
      offset += 1
    }
    let name = String(decoding: bytes[start..<offset], as: UTF8.self)
    return name.split(separator: ":").last.map(String.init) ?? name
  }

  private static let entities: [String: Unicode.Scalar] = [
    "lt": "<", "gt": ">", "amp": "&", "quot": "\"", "apos": "'",
  ]

  private static func plain(_ bytes: ArraySlice<UInt8>) -> String {
    guard bytes.contains(UInt8(ascii: "&")) else { return String(decoding: bytes, as: UTF8.self) }
    var parts = String(decoding: bytes, as: UTF8.self)
      .split(separator: "&", omittingEmptySubsequences: false)
    var result = String(parts.removeFirst())
    for part in parts {
      guard let end = part.firstIndex(of: ";") else {
        result += "&" + part
        continue
      }
      let name = part[..<end]
      let number =
        name.hasPrefix("#x")
        ? UInt32(name.dropFirst(2), radix: 16)
        : name.hasPrefix("#") ? UInt32(name.dropFirst()) : nil
      guard let scalar = entities[String(name)] ?? number.flatMap(Unicode.Scalar.init) else {
        result += "&" + part
        continue
      }
      result.unicodeScalars.append(scalar)
      result += part[part.index(after: end)...]
    }
    return result
  }
}
