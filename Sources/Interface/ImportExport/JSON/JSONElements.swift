import EngineAPI

/// Splits a stream into JSON values without parsing them. An outer array yields its elements.
///
/// It also accepts what Kibana's Console adds to JSON: comments (`//`, `/* */` and `#`), which it
/// removes, and strings between `"""`, which it rewrites.
final class JSONElements {
  private static let chunkSizeBytes = 64 << 10
  private static let quote = UInt8(ascii: "\"")

  private let source: any InputSource
  private let limit: RowLimit
  private var refusal: EngineError?
  /// The sizes of the chunks that were read for the current value, and for its current string.
  private var readBytes: (value: Int, string: Int?) = (0, nil)
  private var buffer: [UInt8]
  private var position = 0
  private var end = 0
  private var lineFeedCount = 0
  /// The 1-based line on which the last value starts.
  private(set) var line = 1
  private(set) var isInArray = false
  private(set) var firstCommentLine: Int?
  /// The number of elements and members in the current value, at any depth.
  private var partCount = 0
  private var isStarted = false
  private var isDone = false
  /// An array of objects may end with a comma, and may be followed by another array.
  private var endsWithObject = false

  private var failure: EngineError? { refusal ?? source.failure }

  init(_ source: any InputSource, _ limit: RowLimit) {
    (self.source, self.limit) = (source, limit)
    buffer = [UInt8](repeating: 0, count: Self.chunkSizeBytes)
  }

  /// Returns the text of the next value; nil at the end of the input.
  func next() throws(EngineError) -> [UInt8]? {
    guard !isDone else { return nil }
    (readBytes.value, partCount) = (0, 0)
    try skipWhitespace()
    if !isStarted {
      isStarted = true
      if peek() == UInt8(ascii: "[") {
        isInArray = true
        position += 1
        try skipWhitespace()
        if peek() == UInt8(ascii: "]") { return try finish() }
      }
    } else if isInArray {
      if peek() == UInt8(ascii: "]") { return try finish() }
      guard peek() == UInt8(ascii: ",") else {
        throw error(peek() == nil ? "the array is not closed" : "expected ',' or ']'")
      }
      position += 1
      try skipWhitespace()
      if endsWithObject, peek() == UInt8(ascii: "]") { return try finish() }
    }
    guard peek() != nil else {
      if let failure { throw failure }
      if isInArray { throw error("the array is not closed") }
      return nil
    }
    line = lineFeedCount + 1
    endsWithObject = peek() == UInt8(ascii: "{")
    let value = try readValue()
    if let refusal { throw refusal }
    // A parsed value is much larger than its text.
    if readBytes.value > Self.chunkSizeBytes {
      try limit.budget.checkLimits(taking: 3 * value.count + 96 * partCount)
    }
    return value
  }

  /// Whether only whitespace remains.
  func isAtEnd() throws(EngineError) -> Bool {
    try skipWhitespace()
    if let refusal { throw refusal }
    return peek() == nil
  }

  private func finish() throws(EngineError) -> [UInt8]? {
    position += 1
    try skipWhitespace()
    if endsWithObject, peek() == UInt8(ascii: "[") {
      (isStarted, endsWithObject) = (false, false)
      return try next()
    }
    isDone = true
    guard peek() == nil else { throw error("unexpected text after the array") }
    if let failure { throw failure }
    return nil
  }

  /// A source that fails ends early, so its failure is the cause of any syntax error.
  func error(_ message: String, line: Int? = nil) -> EngineError {
    failure ?? .file(line: line ?? lineFeedCount + 1, "invalid JSON: \(message)")
  }

  /// Copies a value up to its closing bracket, or up to a byte that cannot be part of it.
  private func readValue() throws(EngineError) -> [UInt8] {
    var value: [UInt8] = []
    var depth = 0
    while let byte = peek() {
      switch byte {
      case Self.quote:
        try copyString(to: &value)
        continue
      case UInt8(ascii: "/"), UInt8(ascii: "#"):
        if depth == 0 { return value }
        // Keep the line feeds, so that a syntax error reports the right line.
        let before = lineFeedCount
        try skipComment()
        value += [0x20] + repeatElement(10, count: lineFeedCount - before)
        continue
      case UInt8(ascii: "{"), UInt8(ascii: "["): (depth, partCount) = (depth + 1, partCount + 1)
      case UInt8(ascii: "}"), UInt8(ascii: "]"):
        if depth == 0 { return value }
        depth -= 1
      case UInt8(ascii: ","), 0x20, 9, 10, 13:
        if depth == 0 { return value }
        if byte == UInt8(ascii: ",") { partCount += 1 }
      default: break
      }
      value.append(byte)
      _ = take()
      if depth == 0, byte == UInt8(ascii: "}") || byte == UInt8(ascii: "]") { return value }
    }
    return value
  }

  private func copyString(to value: inout [UInt8]) throws(EngineError) {
    readBytes.string = 0
    defer { readBytes.string = nil }
    let start = value.count
    value.append(Self.quote)
    position += 1
    while let byte = take() {
      value.append(byte)
      if byte == Self.quote { break }
      if byte == UInt8(ascii: "\\"), let escaped = take() { value.append(escaped) }
    }
    guard value.count == start + 2, peek() == Self.quote else { return }
    position += 1
    value.removeLast(2)
    let text = try take(upTo: "\"\"\"")
    // Text in another encoding is passed on as it is, so that the caller notices it.
    guard let string = String(validating: text, as: UTF8.self) else { return value += text }
    JSON.write(string, to: &value)
  }

  private func skipWhitespace() throws(EngineError) {
    while let byte = peek() {
      switch byte {
      case 0x20, 9, 10, 13: _ = take()
      case UInt8(ascii: "/"), UInt8(ascii: "#"): try skipComment()
      default: return
      }
    }
  }

  private func skipComment() throws(EngineError) {
    let line = lineFeedCount + 1
    firstCommentLine = firstCommentLine ?? line
    if take() == UInt8(ascii: "/") {
      switch take() {
      case UInt8(ascii: "*"): return _ = try take(upTo: "*/")
      case UInt8(ascii: "/"): break
      default: throw error("unexpected '/'", line: line)
      }
    }
    while let byte = peek(), byte != 10, byte != 13 { position += 1 }
  }

  /// Consumes the bytes up to and including a closing mark, and returns those before it.
  private func take(upTo mark: String) throws(EngineError) -> [UInt8] {
    let (line, ending) = (lineFeedCount + 1, Array(mark.utf8))
    var text: [UInt8] = []
    while !text.suffix(ending.count).elementsEqual(ending) {
      guard let byte = take() else { throw error("the closing \(mark) is missing", line: line) }
      text.append(byte)
    }
    return text.dropLast(ending.count)
  }

  private func take() -> UInt8? {
    guard let byte = peek() else { return nil }
    if byte == 10 { lineFeedCount += 1 }
    position += 1
    return byte
  }

  private func peek() -> UInt8? {
    if position == end {
      (position, end) = (0, readChunk())
      guard end > 0 else { return nil }
    }
    return buffer[position]
  }

  /// A value that exceeds the limit ends the input, as a failure of the source does.
  private func readChunk() -> Int {
    guard refusal == nil else { return 0 }
    do throws(EngineError) {
      try limit.check(readBytes.string ?? 0, line: line)
      try limit.check(readBytes.value, line: line, sizeBytesMax: RowLimit.jsonValueSizeBytesMax)
    } catch {
      refusal = error
      return 0
    }
    let count = buffer.withUnsafeMutableBytes { source.read(into: $0) }
    readBytes = (readBytes.value + count, readBytes.string.map { $0 + count })
    return count
  }
}
