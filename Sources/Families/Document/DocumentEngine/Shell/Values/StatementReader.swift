import EngineAPI

/// Scans a statement that is a chain of properties and calls with literal arguments. One pass finds
/// its end and encodes its literals as BSON.
///
///     db.users.find({age: 5}).limit(2);
///     └─ head ─────┘└ data ┘
///
/// The workbench first calls `extent(of:isAtEnd:)` and then runs the statement. The result of that
/// scan is cached, so the text is read only once.
final class StatementReader {
  /// An array or object literal that contains only constants.
  struct Literal {
    /// The literal's byte range in the statement.
    var range: Range<Int>
    /// The offset of the literal's BSON encoding in the buffer.
    var start: Int
    var isArray: Bool
    /// The literal's nesting depth.
    var depth: Int
  }

  /// The maximum buffer size that is retained between statements.
  static let retainedSizeBytesMax = 4 << 20

  /// The last statement scanned; empty if it was not a simple call chain.
  private(set) var text: [UInt8] = []
  /// The length of the statement up to and including its first opening parenthesis.
  private(set) var headCount = 0
  private(set) var literals: [Literal] = []
  /// Whether the statement is one call whose arguments are all array or object literals.
  private(set) var isSingleCall = false
  /// Whether any argument is a string, which may be a file name.
  private(set) var hasStringArguments = false
  private var buffer = DataScanner.Buffer()
  /// Whether `extent(of:isAtEnd:)` has been called since the last statement ran.
  private var hasPendingScan = false

  deinit { buffer.memory.deallocate() }

  /// The encoded form of a literal, valid until the next statement is read.
  func view(_ literal: Literal) -> BSONView {
    BSONView(literal.isArray ? .array : .document, UnsafeRawPointer(buffer.memory + literal.start))
  }

  /// The literal at `offset`, provided that `text` is the statement that was scanned.
  func literal(at offset: Int, of text: UnsafeBufferPointer<UInt8>) -> Literal? {
    guard self.text.withUnsafeBufferPointer({ $0.baseAddress }) == text.baseAddress else {
      return nil
    }
    return literals.first { $0.range.lowerBound == offset }
  }

  /// Finds the end of the first statement in `text`.
  /// - Returns: nil if it is not a simple call chain, or continues past the end of `text`.
  func extent(of text: UnsafeBufferPointer<UInt8>, isAtEnd: Bool) -> StatementExtent? {
    hasPendingScan = true
    return read(text, isAtEnd: isAtEnd)
  }

  /// Whether the scan result is available for a statement that is about to run.
  func hasScanned(_ statement: UnsafeBufferPointer<UInt8>) -> Bool {
    if hasPendingScan {
      hasPendingScan = false
      return isSame(statement)
    }
    // Some statements run without a prior call to `extent(of:isAtEnd:)`, so scan now.
    guard let extent = read(statement, isAtEnd: true) else { return false }
    if case .statement(statement.count) = extent { return true }
    reset()
    return false
  }

  /// Whether `statement` is the one that was scanned last.
  func isSame(_ statement: UnsafeBufferPointer<UInt8>) -> Bool {
    !text.isEmpty && text.count == statement.count
      && text.withUnsafeBytes {
        BSONOrder.compare($0, UnsafeRawBufferPointer(statement)) == 0
      }
  }

  /// Discards the scan result after the statement has run.
  func reset() {
    text.removeAll(keepingCapacity: text.count < Self.retainedSizeBytesMax)
    literals.removeAll(keepingCapacity: true)
    buffer.shrink(to: Self.retainedSizeBytesMax)
  }

  // MARK: - Scanning

  private func read(_ text: UnsafeBufferPointer<UInt8>, isAtEnd: Bool) -> StatementExtent? {
    // A failed scan may have left literals in the buffer.
    if !self.text.isEmpty || !literals.isEmpty { reset() }
    (headCount, isSingleCall, hasStringArguments) = (0, true, false)
    guard let base = text.baseAddress, let first = text.first, ASCII.isLetter(first) else {
      return nil
    }
    var offset = 0
    var isMember = false
    while offset < text.count {
      let byte = text[offset]
      if byte == UInt8(ascii: "(") {
        if headCount == 0 { headCount = offset + 1 } else { isSingleCall = false }
        guard let end = readArguments(base, offset + 1, text.count) else { return nil }
        offset = end
      } else if DataScanner.isNamePart(byte) || byte == UInt8(ascii: ".") {
        if headCount > 0 { isSingleCall = false }
        if byte == UInt8(ascii: ".") { isMember = true }
        offset += 1
      } else {
        break
      }
    }
    guard headCount > 0, isMember, let extent = end(of: text, from: offset, isAtEnd) else {
      return nil
    }
    let count: Int
    switch extent {
    case .statement(let end), .statementUnlessContinued(let end): count = end
    default: return nil
    }
    self.text.append(contentsOf: UnsafeBufferPointer(start: base, count: count))
    return extent
  }

  /// Reads literals, plain strings, numbers and identifiers up to the closing parenthesis.
  /// - Returns: the offset after the parenthesis; nil if the arguments contain anything else.
  private func readArguments(_ text: UnsafePointer<UInt8>, _ start: Int, _ end: Int) -> Int? {
    var (offset, commaCount) = (start, 0)
    while offset < end {
      let byte = text[offset]
      switch byte {
      case UInt8(ascii: ")"): return offset + 1
      case UInt8(ascii: "{"), UInt8(ascii: "["):
        var used = 0
        if let last = literals.last { used = last.start + Int(view(last).int32) }
        var scanner = DataScanner(text, offset..<end, buffer, startingAt: used)
        let isData = scanner.readContainer()
        buffer = scanner.buffer
        guard isData else { return nil }
        // Two literals without a comma between them are not a valid argument list.
        if commaCount != literals.count { isSingleCall = false }
        literals.append(
          Literal(
            range: offset..<scanner.position, start: used, isArray: byte == UInt8(ascii: "["),
            depth: scanner.maxDepth))
        offset = scanner.position
      case UInt8(ascii: "\""), UInt8(ascii: "'"):
        (isSingleCall, hasStringArguments) = (false, true)
        offset += 1
        while offset < end, text[offset] != byte {
          if text[offset] < 0x20 || text[offset] == UInt8(ascii: "\\") { return nil }
          offset += 1
        }
        offset += 1
      case UInt8(ascii: ","):
        commaCount += 1
        if commaCount > literals.count { isSingleCall = false }
        offset += 1
      case UInt8(ascii: " "): offset += 1
      default:
        guard DataScanner.isNamePart(byte) || byte == UInt8(ascii: "-") || byte == 0x2E else {
          return nil
        }
        isSingleCall = false
        offset += 1
      }
    }
    return nil
  }

  /// Finds the end of a statement whose last call or property ends at `start`, by the rules of
  /// ``ScriptExtent``.
  private func end(of text: UnsafeBufferPointer<UInt8>, from start: Int, _ isAtEnd: Bool)
    -> StatementExtent?
  {
    var offset = start
    while offset < text.count, text[offset] == 0x20 { offset += 1 }
    if offset < text.count, text[offset] == UInt8(ascii: ";") {
      return .statement(byteCount: offset + 1)
    }
    guard offset == text.count || text[offset] == 0x0A else { return nil }
    let lineEnd = min(offset + 1, text.count)
    while offset < text.count, ASCII.isSpace(text[offset]) { offset += 1 }
    guard offset < text.count else {
      return isAtEnd
        ? .statement(byteCount: text.count) : .statementUnlessContinued(byteCount: text.count)
    }
    // An identifier starts a new statement, unless it could be a keyword such as `in`, `else` or
    // `catch`.
    let next = text[offset]
    guard ASCII.isLetter(next), !"iecfw".utf8.contains(next) else { return nil }
    return .statement(byteCount: lineEnd)
  }
}
