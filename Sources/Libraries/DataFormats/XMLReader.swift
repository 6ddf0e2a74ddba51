import CExpat
import Core

/// A pull parser for XML, on expat. It holds the events of one chunk of the input at a time.
///
/// Namespace prefixes are dropped from element names, and a text may arrive as several events.
/// External entities are never read.
public final class XMLReader {
  /// A parser event. `<a/>` yields `open` and then `close`.
  public enum Event: Sendable {
    case open, close, text
  }

  /// Makes the error for malformed XML from a reason and a line number.
  public typealias ErrorMaker = (_ reason: String, _ line: Int) -> EngineError

  private struct Item {
    var event: Event
    /// The name or the text, in ``bytes``.
    var range: Range<Int>
    /// In ``attributeRanges``.
    var attributes = 0..<0
    var line = 0
  }

  private static let chunkSizeBytes = 64 << 10
  private static let depthMax = 10_000
  /// expat expands nested entities recursively, on the stack.
  private static let entityCountMax = 256
  /// The growth that entities may cause in one chunk.
  private static let expansionBytesMax = 16 << 20

  private let source: any InputSource
  private let makeError: ErrorMaker
  private let parser: XML_Parser?
  /// Whether events have their line, which takes another scan of the input.
  private let tracksLines: Bool
  private var items: [Item] = []
  private var nextIndex = 0
  private var current = Item(event: .text, range: 0..<0)
  private var bytes: [UInt8] = []
  private var attributeRanges: [(name: Range<Int>, value: Range<Int>)] = []
  /// The input since the last event. expat scans it again with each chunk.
  private var pendingSizeBytes = 0
  private var parsedDepth = 0
  private var entityCount = 0
  private var isAtEnd = false
  /// Thrown after the events that precede it.
  private var failure: EngineError?
  private var declaredEncoding: String?
  /// The number of open elements, including the one that has just opened.
  public private(set) var depth = 0

  /// Receives the size of a tag that has grown beyond a chunk, and may refuse it.
  public var checkSize: (_ sizeBytes: Int) throws(EngineError) -> Void = { _ in }

  /// Reads a stream in UTF-8 or UTF-16.
  public convenience init(_ source: any InputSource, error: @escaping ErrorMaker) {
    self.init(source, encoding: nil, tracksLines: false, error)
  }

  /// Reads a text that is in UTF-8, whatever it declares.
  public convenience init(text: [UInt8], error: @escaping ErrorMaker) {
    self.init(MemoryInput(text), encoding: "UTF-8", tracksLines: true, error)
  }

  private init(
    _ source: any InputSource, encoding: String?, tracksLines: Bool, _ error: @escaping ErrorMaker
  ) {
    self.source = source
    self.tracksLines = tracksLines
    makeError = error
    parser = XML_ParserCreate(encoding)
    XML_SetUserData(parser, Unmanaged.passUnretained(self).toOpaque())
    XML_SetElementHandler(
      parser, { xmlReader($0)?.open($1, attributes: $2) }, { xmlReader($0)?.close($1) })
    XML_SetCharacterDataHandler(parser) { xmlReader($0)?.addText($1, count: Int($2)) }
    XML_SetEntityDeclHandler(parser) { data, _, _, _, _, _, _, _, _ in
      xmlReader(data)?.countEntity()
    }
    XML_SetXmlDeclHandler(parser) { data, _, encoding, _ in
      xmlReader(data)?.declaredEncoding = encoding.map { String(cString: $0) }
    }
  }

  deinit { XML_ParserFree(parser) }

  /// The encoding that the declaration at the start of a file names, if there is one.
  public static func declaredEncoding(in head: [UInt8]) -> String? {
    guard head.starts(with: "<?xml".utf8) else { return nil }
    let reader = XMLReader(text: Array(head.prefix(256))) { reason, _ in
      EngineError("xml", .syntax, reason)
    }
    _ = try? reader.next()
    return reader.declaredEncoding
  }

  /// Advances to the next tag or text; nil at the end.
  public func next() throws(EngineError) -> Event? {
    while nextIndex == items.count {
      if let failure { throw failure }
      guard !isAtEnd else { return nil }
      try parseChunk()
    }
    current = items[nextIndex]
    nextIndex += 1
    if current.event != .text { depth += current.event == .open ? 1 : -1 }
    return current.event
  }

  /// Skips everything up to the end of the element that was just opened.
  public func skipElement() throws(EngineError) {
    let own = depth
    while depth >= own, try next() != nil {}
  }

  /// An error at the current tag of a text.
  public func error(_ reason: String) -> EngineError { makeError(reason, current.line) }

  // The current event.

  /// The text, with its references replaced.
  public var text: ArraySlice<UInt8> { bytes[current.range] }

  /// The element's name, without a prefix.
  public var name: String { string(current.range) }

  /// Compares ``name`` without allocating.
  public func isNamed(_ name: StaticString) -> Bool { equals(current.range, name) }

  /// All attributes in document order, without the prefixes of their names.
  public var attributes: [(name: String, value: String)] {
    attributeRanges[current.attributes].map { (string(withoutPrefix($0.name)), string($0.value)) }
  }

  /// The value of the attribute with a qualified name.
  public func attribute(_ name: StaticString) -> [UInt8]? {
    for index in current.attributes where equals(attributeRanges[index].name, name) {
      return Array(bytes[attributeRanges[index].value])
    }
    return nil
  }

  /// ``attribute(_:)`` as a string.
  public func attributeText(_ name: StaticString) -> String? {
    attribute(name).map { String(decoding: $0, as: UTF8.self) }
  }

  private func string(_ range: Range<Int>) -> String {
    String(decoding: bytes[range], as: UTF8.self)
  }

  private func equals(_ range: Range<Int>, _ name: StaticString) -> Bool {
    range.count == name.utf8CodeUnitCount
      && range.allSatisfy { bytes[$0] == name.utf8Start[$0 - range.lowerBound] }
  }

  private func withoutPrefix(_ name: Range<Int>) -> Range<Int> {
    let colon = name.last { bytes[$0] == UInt8(ascii: ":") }
    return (colon.map { $0 + 1 } ?? name.lowerBound)..<name.upperBound
  }

  // Parsing.

  private func parseChunk() throws(EngineError) {
    if !items.isEmpty { pendingSizeBytes = 0 }
    try checkSize(pendingSizeBytes)
    items.removeAll(keepingCapacity: true)
    bytes.removeAll(keepingCapacity: true)
    attributeRanges.removeAll(keepingCapacity: true)
    nextIndex = 0
    current = Item(event: .text, range: 0..<0, line: current.line)
    // Doubling keeps the time for a long tag linear.
    let size = min(max(Self.chunkSizeBytes, pendingSizeBytes), 256 << 20)
    guard let buffer = XML_GetBuffer(parser, Int32(size)) else { throw error("a tag is too long") }
    var count = 0
    while count < size, !isAtEnd {
      let read = source.read(into: .init(start: buffer + count, count: size - count))
      count += read
      isAtEnd = read == 0
    }
    if let failure = source.failure { throw failure }
    pendingSizeBytes += count
    if XML_ParseBuffer(parser, Int32(count), isAtEnd ? 1 : 0) != XML_STATUS_OK {
      stop(String(cString: XML_ErrorString(XML_GetErrorCode(parser))))
    }
  }

  private func stop(_ reason: String) {
    guard failure == nil else { return }
    failure = makeError(reason, Int(XML_GetCurrentLineNumber(parser)))
    XML_StopParser(parser, 0)
  }

  private func store(_ start: UnsafePointer<CChar>?, count: Int) -> Range<Int> {
    bytes.append(contentsOf: UnsafeRawBufferPointer(start: start, count: count))
    if bytes.count > Self.expansionBytesMax + 4 * pendingSizeBytes {
      stop("its entities expand too much")
    }
    return bytes.count - count..<bytes.count
  }

  private func store(terminated text: UnsafePointer<CChar>?) -> Range<Int> {
    var count = 0
    while let text, text[count] != 0 { count += 1 }
    return store(text, count: count)
  }

  private func open(
    _ name: UnsafePointer<CChar>?, attributes: UnsafeMutablePointer<UnsafePointer<CChar>?>?
  ) {
    parsedDepth += 1
    guard parsedDepth <= Self.depthMax else { return stop("its elements are nested too deeply") }
    let first = attributeRanges.count
    var pair = attributes
    while let name = pair?[0] {
      attributeRanges.append((store(terminated: name), store(terminated: pair?[1])))
      pair = pair.map { $0 + 2 }
    }
    items.append(
      Item(
        event: .open, range: withoutPrefix(store(terminated: name)),
        attributes: first..<attributeRanges.count,
        line: tracksLines ? Int(XML_GetCurrentLineNumber(parser)) : 0))
  }

  private func close(_ name: UnsafePointer<CChar>?) {
    guard failure == nil else { return }
    parsedDepth -= 1
    let line = tracksLines ? Int(XML_GetCurrentLineNumber(parser)) : 0
    items.append(Item(event: .close, range: withoutPrefix(store(terminated: name)), line: line))
  }

  private func addText(_ text: UnsafePointer<CChar>?, count: Int) {
    let range = store(text, count: count)
    if let last = items.last, last.event == .text {
      items[items.count - 1].range = last.range.lowerBound..<range.upperBound
    } else {
      items.append(Item(event: .text, range: range))
    }
  }

  private func countEntity() {
    entityCount += 1
    if entityCount > Self.entityCountMax {
      stop("it declares more than \(Self.entityCountMax) entities")
    }
  }
}

/// The reader that a handler of expat belongs to.
private func xmlReader(_ data: UnsafeMutableRawPointer?) -> XMLReader? {
  data.map { Unmanaged<XMLReader>.fromOpaque($0).takeUnretainedValue() }
}
