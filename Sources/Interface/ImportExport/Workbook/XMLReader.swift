import Core

/// Reads the XML of workbooks tag by tag, in flat memory.
///
/// Prefixes of names are left out; comments, declarations and instructions are skipped. What is no
/// well-formed XML is read as far as it makes sense: a workbook's parts are written by programs.
final class XMLReader {
  enum Event: Equatable {
    case open, close, text
  }

  private static let pieceSizeBytes = 64 << 10
  /// What a text begins with in which `<` and `&` are characters.
  private static let literalStart = "![CDATA["
  /// `&#x0010FFFF;` is the longest that means something.
  private static let entitySizeBytesMax = 12

  private let source: any InputSource
  private var buffer: [UInt8]
  private var place = 0
  private var end = 0
  /// The last tag, without its brackets.
  private var tag: [UInt8] = []
  private var nameRange = 0..<0
  /// The last tag closes itself, so its end comes next.
  private var isClosing = false
  /// Between two tags, with entities replaced.
  private(set) var text: [UInt8] = []
  /// How many bytes of tags were searched for quotes: each is once.
  private(set) var scannedCount = 0

  init(_ source: any InputSource) {
    self.source = source
    buffer = [UInt8](repeating: 0, count: Self.pieceSizeBytes)
  }

  /// Goes to the next tag or text; nil at the end.
  func next() throws(EngineError) -> Event? {
    if isClosing {
      isClosing = false
      return .close
    }
    while let byte = peek() {
      guard byte == UInt8(ascii: "<") else {
        text.removeAll(keepingCapacity: true)
        copy(upTo: UInt8(ascii: "<"), to: &text)
        if text.contains(UInt8(ascii: "&")) { text = Self.replacingEntities(text) }
        return .text
      }
      place += 1
      readTag()
      if let event = event() { return event }
    }
    if let failure = source.failure { throw failure }
    return nil
  }

  /// Whether the last tag has a name.
  func isNamed(_ name: StaticString) -> Bool {
    guard nameRange.count == name.utf8CodeUnitCount else { return false }
    return name.withUTF8Buffer { tag[nameRange].elementsEqual($0) }
  }

  /// The value of an attribute of the last tag.
  func attribute(_ name: StaticString) -> [UInt8]? {
    let bytes = tag[nameRange.upperBound...]
    var rest = bytes
    while let equals = rest.firstIndex(of: UInt8(ascii: "=")) {
      let key = rest[..<equals].drop { $0 <= 0x20 || $0 == UInt8(ascii: "/") }
      guard let quote = rest[(equals + 1)...].first,
        quote == UInt8(ascii: "\"") || quote == UInt8(ascii: "'"),
        let close = rest[(equals + 2)...].firstIndex(of: quote)
      else { return nil }
      if name.withUTF8Buffer({ key.elementsEqual($0) }) {
        return Self.replacingEntities(Array(rest[(equals + 2)..<close]))
      }
      rest = rest[(close + 1)...]
    }
    return nil
  }

  func attributeText(_ name: StaticString) -> String? {
    attribute(name).map { String(decoding: $0, as: UTF8.self) }
  }

  /// Passes over everything up to the end of the element that was just opened.
  func skipElement() throws(EngineError) {
    var depth = 1
    while depth > 0, let event = try next() {
      if event == .open { depth += 1 }
      if event == .close { depth -= 1 }
    }
  }

  private func event() -> Event? {
    if tag.starts(with: Self.literalStart.utf8) {
      text = Array(tag.dropFirst(Self.literalStart.utf8.count).dropLast(2))
      return .text
    }
    let first = tag.first
    guard first != UInt8(ascii: "!"), first != UInt8(ascii: "?") else { return nil }
    let isEnd = first == UInt8(ascii: "/")
    let start = isEnd ? 1 : 0
    let nameEnd =
      tag[start...].firstIndex { $0 <= 0x20 || $0 == UInt8(ascii: "/") } ?? tag.count
    let colon = tag[start..<nameEnd].firstIndex(of: UInt8(ascii: ":"))
    nameRange = (colon.map { $0 + 1 } ?? start)..<nameEnd
    isClosing = !isEnd && tag.last == UInt8(ascii: "/")
    return isEnd ? .close : .open
  }

  /// Reads up to the bracket that closes a tag; brackets in quotes, comments and literal texts are
  /// passed over.
  private func readTag() {
    tag.removeAll(keepingCapacity: true)
    var quote: UInt8?
    while peek() != nil {
      let start = tag.count
      copy(upTo: UInt8(ascii: ">"), to: &tag)
      place += 1
      if let ending = Self.ending(of: tag) {
        if tag.count >= 5, tag.suffix(2).elementsEqual(ending) { return }
      } else {
        for byte in tag[start...] {
          if quote == nil, byte == UInt8(ascii: "\"") || byte == UInt8(ascii: "'") {
            quote = byte
          } else if byte == quote {
            quote = nil
          }
          scannedCount += 1
        }
        if quote == nil { return }
      }
      tag.append(UInt8(ascii: ">"))
    }
  }

  /// What stands before the closing bracket of a comment or of a literal text; nil for tags.
  private static func ending(of tag: [UInt8]) -> String.UTF8View? {
    if tag.starts(with: "!--".utf8) { return "--".utf8 }
    return tag.starts(with: literalStart.utf8) ? "]]".utf8 : nil
  }

  private func copy(upTo mark: UInt8, to output: inout [UInt8]) {
    while peek() != nil {
      let start = place
      while place < end, buffer[place] != mark { place += 1 }
      output.append(contentsOf: buffer[start..<place])
      if place < end { return }
    }
  }

  private func peek() -> UInt8? {
    if place >= end {
      end = buffer.withUnsafeMutableBytes { source.read(into: $0) }
      place = 0
      guard end > 0 else { return nil }
    }
    return buffer[place]
  }

  private static func replacingEntities(_ text: [UInt8]) -> [UInt8] {
    guard text.contains(UInt8(ascii: "&")) else { return text }
    var result: [UInt8] = []
    var rest = text[...]
    while let start = rest.firstIndex(of: UInt8(ascii: "&")) {
      result += rest[..<start]
      let name = rest[start...].prefix(entitySizeBytesMax)
      guard let end = name.firstIndex(of: UInt8(ascii: ";")),
        let meaning = entity(String(decoding: name[(start + 1)..<end], as: UTF8.self))
      else {
        result.append(rest[start])
        rest = rest[(start + 1)...]
        continue
      }
      result += Array(meaning.utf8)
      rest = rest[(end + 1)...]
    }
    return result + rest
  }

  private static func entity(_ name: String) -> String? {
    switch name {
    case "amp": return "&"
    case "lt": return "<"
    case "gt": return ">"
    case "quot": return "\""
    case "apos": return "'"
    default:
      guard name.hasPrefix("#") else { return nil }
      let isHex = name.hasPrefix("#x") || name.hasPrefix("#X")
      let digits = name.dropFirst(isHex ? 2 : 1)
      return UInt32(digits, radix: isHex ? 16 : 10).flatMap(Unicode.Scalar.init).map(String.init)
    }
  }
}
