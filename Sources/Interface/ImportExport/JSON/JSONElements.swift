import EngineAPI

/// Cuts a stream into values of JSON, those of an array one by one, without reading them.
final class JSONElements {
  private static let pieceSizeBytes = 64 << 10

  private let source: any InputSource
  private var buffer: [UInt8]
  private var place = 0
  private var end = 0
  private var lineFeedCount = 0
  /// Where the last value begins, from 1.
  private(set) var line = 1
  private(set) var isInArray = false
  private var isStarted = false
  private var isDone = false
  /// An array of objects may end with a comma, and may be followed by another array.
  private var endsWithObject = false

  init(_ source: any InputSource) {
    self.source = source
    buffer = [UInt8](repeating: 0, count: Self.pieceSizeBytes)
  }

  /// The next value's text; nil at the end.
  func next() throws(EngineError) -> [UInt8]? {
    guard !isDone else { return nil }
    skipBlanks()
    if !isStarted {
      isStarted = true
      if peek() == UInt8(ascii: "[") {
        isInArray = true
        place += 1
        skipBlanks()
        if peek() == UInt8(ascii: "]") { return try finish() }
      }
    } else if isInArray {
      if peek() == UInt8(ascii: "]") { return try finish() }
      guard peek() == UInt8(ascii: ",") else {
        throw error(peek() == nil ? "the array is not closed" : "expected ',' or ']'")
      }
      place += 1
      skipBlanks()
      if endsWithObject, peek() == UInt8(ascii: "]") { return try finish() }
    }
    guard peek() != nil else {
      if let failure = source.failure { throw failure }
      if isInArray { throw error("the array is not closed") }
      return nil
    }
    line = lineFeedCount + 1
    endsWithObject = peek() == UInt8(ascii: "{")
    return readValue()
  }

  /// Nothing but blanks follows.
  func isAtEnd() throws(EngineError) -> Bool {
    skipBlanks()
    return peek() == nil
  }

  private func finish() throws(EngineError) -> [UInt8]? {
    place += 1
    skipBlanks()
    if endsWithObject, peek() == UInt8(ascii: "[") {
      (isStarted, endsWithObject) = (false, false)
      return try next()
    }
    isDone = true
    guard peek() == nil else { throw error("unexpected text after the array") }
    if let failure = source.failure { throw failure }
    return nil
  }

  /// A source that fails ends early, so its failure is the cause of any syntax error.
  func error(_ message: String, line: Int? = nil) -> EngineError {
    source.failure ?? .file(line: line ?? lineFeedCount + 1, "invalid JSON: \(message)")
  }

  /// Copies a value up to the bracket that closes it, or up to what can't be part of it.
  private func readValue() -> [UInt8] {
    var value: [UInt8] = []
    var depth = 0
    var isQuoted = false
    var isEscaped = false
    while let byte = peek() {
      if isQuoted {
        if isEscaped {
          isEscaped = false
        } else if byte == UInt8(ascii: "\\") {
          isEscaped = true
        } else if byte == UInt8(ascii: "\"") {
          isQuoted = false
        }
      } else {
        switch byte {
        case UInt8(ascii: "\""): isQuoted = true
        case UInt8(ascii: "{"), UInt8(ascii: "["): depth += 1
        case UInt8(ascii: "}"), UInt8(ascii: "]"):
          if depth == 0 { return value }
          depth -= 1
        case UInt8(ascii: ","), 0x20, 9, 10, 13: if depth == 0 { return value }
        default: break
        }
      }
      if byte == 10 { lineFeedCount += 1 }
      value.append(byte)
      place += 1
      if depth == 0, byte == UInt8(ascii: "}") || byte == UInt8(ascii: "]") { return value }
    }
    return value
  }

  private func skipBlanks() {
    while let byte = peek(), byte == 0x20 || byte == 9 || byte == 10 || byte == 13 {
      if byte == 10 { lineFeedCount += 1 }
      place += 1
    }
  }

  private func peek() -> UInt8? {
    if place == end {
      end = buffer.withUnsafeMutableBytes { source.read(into: $0) }
      place = 0
      guard end > 0 else { return nil }
    }
    return buffer[place]
  }
}
