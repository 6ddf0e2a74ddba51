import Core

/// A pull parser for XML. It holds one chunk of the input and one tag or text at a time.
///
/// Namespace prefixes are dropped from element names. Comments, processing instructions and the
/// document type are skipped, so only the predefined entities and character references are
/// replaced. Workbooks are large and written by programs, so they are read without checks.
///
/// **Source:** W3C, Extensible Markup Language (XML) 1.0.
public final class XMLReader {
  /// A parser event. `<a/>` yields `open` and then `close`.
  public enum Event: Sendable {
    case open, close, text
  }

  /// Makes the error for malformed XML from a reason and a line number.
  public typealias ErrorMaker = (_ reason: String, _ line: Int) -> EngineError

  private static let chunkSizeBytes = 64 << 10
  private static let cdataStart = "![CDATA["

  private let source: (any InputSource)?
  /// Builds parse errors; nil if the input is not checked.
  private let makeError: ErrorMaker?
  private var buffer: [UInt8]
  private var position = 0
  private var end: Int
  /// The last tag, without its angle brackets.
  private var tag: [UInt8] = []
  private var nameRange = 0..<0
  /// Whether the last tag was of the form `<a/>`, so that its `close` event comes next.
  public private(set) var isSelfClosing = false
  /// The qualified names of the open elements, if the input is checked.
  private var openNames: [[UInt8]] = []
  /// The last text, with its references replaced.
  public private(set) var text: [UInt8] = []
  /// The number of tag bytes searched for quotes, which tests compare with the size of the input.
  private(set) var scannedCount = 0

  /// Receives the size of a tag or text that has grown beyond a chunk, and may refuse it.
  public var checkSize: (_ sizeBytes: Int) throws(EngineError) -> Void = { _ in }

  /// Reads a stream without checking that it is well-formed.
  public init(_ source: any InputSource) {
    (self.source, makeError, end) = (source, nil, 0)
    buffer = [UInt8](repeating: 0, count: Self.chunkSizeBytes)
  }

  /// Reads a text, and checks its tags, their attributes and their nesting.
  public init(checking text: [UInt8], error: @escaping ErrorMaker) {
    (source, makeError, buffer, end) = (nil, error, text, text.count)
  }

  /// Advances to the next tag or text; nil at the end.
  public func next() throws(EngineError) -> Event? {
    if isSelfClosing {
      isSelfClosing = false
      return .close
    }
    while let byte = peek() {
      guard byte == UInt8(ascii: "<") else {
        text.removeAll(keepingCapacity: true)
        try copy(upTo: UInt8(ascii: "<"), to: &text)
        text = XMLEntities.decoded(text)
        return .text
      }
      position += 1
      if try !readTag(), makeError != nil { throw error("a tag is not closed") }
      guard let event = event() else { continue }
      if makeError != nil, event != .text { try check(event) }
      return event
    }
    if let failure = source?.failure { throw failure }
    if let name = openNames.last { throw error("<\(Self.string(name[...]))> is not closed") }
    return nil
  }

  /// Skips everything up to the end of the element that was just opened.
  public func skipElement() throws(EngineError) {
    var depth = 1
    while depth > 0, let event = try next() {
      if event == .open { depth += 1 }
      if event == .close { depth -= 1 }
    }
  }

  /// An error at the current line of a checked text.
  public func error(_ reason: String) -> EngineError {
    let line = buffer[..<min(position, end)].count { $0 == 10 } + 1
    return makeError?(reason, line) ?? EngineError("xml", .syntax, reason)
  }

  // Accessors for the current tag.

  /// The element's name, without a prefix.
  public var name: String { Self.string(tag[nameRange]) }

  /// Compares ``name`` without allocating.
  public func isNamed(_ name: StaticString) -> Bool {
    guard nameRange.count == name.utf8CodeUnitCount else { return false }
    return name.withUTF8Buffer { tag[nameRange].elementsEqual($0) }
  }

  /// All attributes in document order, without the prefixes of their names.
  public var attributes: [(name: String, value: String)] {
    var (all, index) = ([(name: String, value: String)](), nameRange.upperBound)
    while let (name, value) = nextAttribute(&index) {
      let start = tag[name].lastIndex(of: UInt8(ascii: ":")).map { $0 + 1 } ?? name.lowerBound
      let text = XMLEntities.decoded(Array(tag[value]))
      all.append((Self.string(tag[start..<name.upperBound]), Self.string(text[...])))
    }
    return all
  }

  /// The value of the attribute with a qualified name.
  public func attribute(_ wanted: StaticString) -> [UInt8]? {
    var index = nameRange.upperBound
    while let (name, value) = nextAttribute(&index) {
      guard wanted.withUTF8Buffer({ tag[name].elementsEqual($0) }) else { continue }
      return XMLEntities.decoded(Array(tag[value]))
    }
    return nil
  }

  /// ``attribute(_:)`` as a string.
  public func attributeText(_ name: StaticString) -> String? {
    attribute(name).map { Self.string($0[...]) }
  }

  private static func string(_ bytes: ArraySlice<UInt8>) -> String {
    String(decoding: bytes, as: UTF8.self)
  }

  /// Parses the attribute at an index of the tag. If there is none, the index skips only spaces.
  private func nextAttribute(_ index: inout Int) -> (name: Range<Int>, value: Range<Int>)? {
    let tag = tag
    func skippingSpaces(_ start: Int) -> Int { tag[start...].firstIndex { $0 > 0x20 } ?? tag.count }
    index = skippingSpaces(index)
    guard let nameEnd = tag[index...].firstIndex(where: { $0 <= 0x20 || $0 == UInt8(ascii: "=") }),
      nameEnd > index, case let equals = skippingSpaces(nameEnd), equals < tag.count,
      tag[equals] == UInt8(ascii: "="), case let open = skippingSpaces(equals + 1),
      open < tag.count, tag[open] == UInt8(ascii: "\"") || tag[open] == UInt8(ascii: "'"),
      let close = tag[(open + 1)...].firstIndex(of: tag[open])
    else { return nil }
    defer { index = close + 1 }
    return (index..<nameEnd, (open + 1)..<close)
  }

  private func event() -> Event? {
    if tag.starts(with: Self.cdataStart.utf8) {
      text = Array(tag.dropFirst(Self.cdataStart.utf8.count).dropLast(2))
      return .text
    }
    let first = tag.first
    guard first != UInt8(ascii: "!"), first != UInt8(ascii: "?") else { return nil }
    let isEnd = first == UInt8(ascii: "/")
    let start = isEnd ? 1 : 0
    let nameEnd = tag[start...].firstIndex { $0 <= 0x20 || $0 == UInt8(ascii: "/") } ?? tag.count
    let colon = tag[start..<nameEnd].firstIndex(of: UInt8(ascii: ":"))
    nameRange = (colon.map { $0 + 1 } ?? start)..<nameEnd
    isSelfClosing = !isEnd && tag.last == UInt8(ascii: "/")
    return isEnd ? .close : .open
  }

  private func check(_ event: Event) throws(EngineError) {
    let name = Array(tag[(event == .close ? 1 : 0)..<nameRange.upperBound])
    guard let first = name.first, !name.contains(UInt8(ascii: "<")),
      ASCII.isLetter(first) || first == UInt8(ascii: "_") || first >= 0x80
    else { throw error("a tag has no valid name") }
    var index = nameRange.upperBound
    while nextAttribute(&index) != nil {}
    guard index == tag.count - (isSelfClosing ? 1 : 0) else {
      throw error("an attribute has no quoted value")
    }
    if event == .close, openNames.popLast() != name {
      throw error("</\(Self.string(name[...]))> has no matching start tag")
    }
    if event == .open, !isSelfClosing { openNames.append(name) }
  }

  // Scanning.

  /// Reads up to the `>` that ends the markup, which is not one in quotes or in a comment.
  /// - Returns: false if the input ends first.
  private func readTag() throws(EngineError) -> Bool {
    tag.removeAll(keepingCapacity: true)
    var quote: UInt8?
    // A document type declaration can contain nested declarations in angle brackets.
    var depth = 0
    while peek() != nil {
      var start = tag.count
      try copy(upTo: UInt8(ascii: ">"), to: &tag)
      guard peek() != nil else { break }
      position += 1
      if let (terminator, sizeMin) = Self.terminator(of: tag) {
        if tag.count >= sizeMin, tag.reversed().starts(with: terminator.reversed()) { return true }
      } else {
        let isDeclaration = tag.first == UInt8(ascii: "!")
        while start < tag.count {
          let byte = tag[start]
          start += 1
          if let open = quote {
            if byte == open { quote = nil }
          } else if byte == UInt8(ascii: "\"") || byte == UInt8(ascii: "'") {
            quote = byte
          } else if isDeclaration, byte == UInt8(ascii: "<") {
            depth += 1
            if tag[start...].starts(with: "!--".utf8) { start = tag.count }
          }
          scannedCount += 1
        }
        if quote == nil, depth == 0 { return true }
        if quote == nil { depth -= 1 }
      }
      tag.append(UInt8(ascii: ">"))
    }
    return false
  }

  /// For markup in which quotes have no meaning: the bytes before its closing `>`, and its minimum
  /// size.
  private static func terminator(of tag: [UInt8]) -> (String.UTF8View, sizeMin: Int)? {
    if tag.first == UInt8(ascii: "?") { return ("?".utf8, 2) }
    guard tag.first == UInt8(ascii: "!") else { return nil }
    if tag.starts(with: "!--".utf8) { return ("--".utf8, 5) }
    return tag.starts(with: cdataStart.utf8) ? ("]]".utf8, 10) : nil
  }

  private func copy(upTo mark: UInt8, to output: inout [UInt8]) throws(EngineError) {
    while peek() != nil {
      if output.count > Self.chunkSizeBytes { try checkSize(output.count) }
      let start = position
      while position < end, buffer[position] != mark { position += 1 }
      output.append(contentsOf: buffer[start..<position])
      if position < end { return }
    }
  }

  private func peek() -> UInt8? {
    if position == end {
      guard let source else { return nil }
      (position, end) = (0, buffer.withUnsafeMutableBytes { source.read(into: $0) })
      guard end > 0 else { return nil }
    }
    return buffer[position]
  }
}
