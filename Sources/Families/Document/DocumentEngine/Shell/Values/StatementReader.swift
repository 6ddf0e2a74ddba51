import EngineAPI

/// Reads a statement that is a chain of names and calls with data in them, in one pass: where it
/// ends, and its data as BSON.
///
///     db.users.find({age: 5}).limit(2);
///     └─ head ─────┘└ data ┘
///
/// The workbench asks first where a statement ends and has it run then. What was read for the
/// answer is kept, so that nothing looks at the text again.
final class StatementReader {
  /// An array or object that is data alone.
  struct Literal {
    /// In the statement's text.
    var range: Range<Int>
    /// Where its encoded form begins in the buffer.
    var start: Int
    var isArray: Bool
    /// How many levels it has.
    var depth: Int
  }

  /// No more memory is kept from one statement to the next.
  static let keptSizeBytes = 4 << 20

  /// The statement that was read last; empty if that was none of this kind.
  private(set) var text: [UInt8] = []
  /// Up to and with the first opening parenthesis.
  private(set) var headCount = 0
  private(set) var literals: [Literal] = []
  /// Nothing but literals stands between its parentheses, and nothing behind them.
  private(set) var isSingleCall = false
  /// Some argument is a text, which may name a file.
  private(set) var hasTexts = false
  private var buffer = DataScanner.Buffer()
  /// Somebody has asked for the end of a statement since the last one ran.
  private var hasBeenAsked = false

  deinit { buffer.memory.deallocate() }

  /// The encoded form of a literal, until the next statement is read.
  func view(_ literal: Literal) -> BSONView {
    BSONView(literal.isArray ? .array : .document, UnsafeRawPointer(buffer.memory + literal.start))
  }

  /// The literal at a place of a text, if that is the text that was read.
  func literal(at offset: Int, of text: UnsafeBufferPointer<UInt8>) -> Literal? {
    guard self.text.withUnsafeBufferPointer({ $0.baseAddress }) == text.baseAddress else {
      return nil
    }
    return literals.first { $0.range.lowerBound == offset }
  }

  /// Where the first statement of a text ends.
  /// - Returns: nil if it is of another kind, or goes on behind the text.
  func extent(of text: UnsafeBufferPointer<UInt8>, isAtEnd: Bool) -> StatementExtent? {
    hasBeenAsked = true
    return read(text, isAtEnd: isAtEnd)
  }

  /// Whether a statement that is about to run has been read.
  func holds(_ statement: UnsafeBufferPointer<UInt8>) -> Bool {
    if hasBeenAsked {
      hasBeenAsked = false
      return isSame(statement)
    }
    // Some statements come without a question for their end.
    guard let extent = read(statement, isAtEnd: true) else { return false }
    if case .statement(statement.count) = extent { return true }
    forget()
    return false
  }

  /// Whether a text is the one that was read last.
  func isSame(_ statement: UnsafeBufferPointer<UInt8>) -> Bool {
    !text.isEmpty && text.count == statement.count
      && text.withUnsafeBytes {
        BSONOrder.compare($0, UnsafeRawBufferPointer(statement)) == 0
      }
  }

  /// The statement has run.
  func forget() {
    text.removeAll(keepingCapacity: text.count < Self.keptSizeBytes)
    literals.removeAll(keepingCapacity: true)
    buffer.shrink(to: Self.keptSizeBytes)
  }

  // Reading.

  private func read(_ text: UnsafeBufferPointer<UInt8>, isAtEnd: Bool) -> StatementExtent? {
    // What was read in vain has left its literals.
    if !self.text.isEmpty || !literals.isEmpty { forget() }
    (headCount, isSingleCall, hasTexts) = (0, true, false)
    guard let base = text.baseAddress, let first = text.first, ASCII.isLetter(first) else {
      return nil
    }
    var place = 0
    var isMember = false
    while place < text.count {
      let byte = text[place]
      if byte == UInt8(ascii: "(") {
        if headCount == 0 { headCount = place + 1 } else { isSingleCall = false }
        guard let end = readArguments(base, place + 1, text.count) else { return nil }
        place = end
      } else if DataScanner.isNamePart(byte) || byte == UInt8(ascii: ".") {
        if headCount > 0 { isSingleCall = false }
        if byte == UInt8(ascii: ".") { isMember = true }
        place += 1
      } else {
        break
      }
    }
    guard headCount > 0, isMember, let extent = end(of: text, from: place, isAtEnd) else {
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

  /// Reads data, plain texts, numbers and names up to the closing parenthesis.
  /// - Returns: the place behind it; nil if there is anything else.
  private func readArguments(_ text: UnsafePointer<UInt8>, _ start: Int, _ end: Int) -> Int? {
    var (place, commaCount) = (start, 0)
    while place < end {
      let byte = text[place]
      switch byte {
      case UInt8(ascii: ")"): return place + 1
      case UInt8(ascii: "{"), UInt8(ascii: "["):
        var used = 0
        if let last = literals.last { used = last.start + Int(view(last).int32) }
        var scanner = DataScanner(text, place..<end, buffer, behind: used)
        let isData = scanner.readContainer()
        buffer = scanner.buffer
        guard isData else { return nil }
        // Two literals without a comma between them are no call.
        if commaCount != literals.count { isSingleCall = false }
        literals.append(
          Literal(
            range: place..<scanner.place, start: used, isArray: byte == UInt8(ascii: "["),
            depth: scanner.deepest))
        place = scanner.place
      case UInt8(ascii: "\""), UInt8(ascii: "'"):
        (isSingleCall, hasTexts) = (false, true)
        place += 1
        while place < end, text[place] != byte {
          if text[place] < 0x20 || text[place] == UInt8(ascii: "\\") { return nil }
          place += 1
        }
        place += 1
      case UInt8(ascii: ","):
        commaCount += 1
        if commaCount > literals.count { isSingleCall = false }
        place += 1
      case UInt8(ascii: " "): place += 1
      default:
        guard DataScanner.isNamePart(byte) || byte == UInt8(ascii: "-") || byte == 0x2E else {
          return nil
        }
        isSingleCall = false
        place += 1
      }
    }
    return nil
  }

  /// Where a statement ends whose last call, or member, ends at a place: as ``ScriptExtent`` says.
  private func end(of text: UnsafeBufferPointer<UInt8>, from start: Int, _ isAtEnd: Bool)
    -> StatementExtent?
  {
    var place = start
    while place < text.count, text[place] == 0x20 { place += 1 }
    if place < text.count, text[place] == UInt8(ascii: ";") {
      return .statement(byteCount: place + 1)
    }
    guard place == text.count || text[place] == 0x0A else { return nil }
    let lineEnd = min(place + 1, text.count)
    while place < text.count, ASCII.isSpace(text[place]) { place += 1 }
    guard place < text.count else {
      return isAtEnd
        ? .statement(byteCount: text.count) : .statementUnlessContinued(byteCount: text.count)
    }
    // A name begins another statement, unless it is `in`, `else`, `catch` or the like.
    let next = text[place]
    guard ASCII.isLetter(next), !"iecfw".utf8.contains(next) else { return nil }
    return .statement(byteCount: lineEnd)
  }
}
