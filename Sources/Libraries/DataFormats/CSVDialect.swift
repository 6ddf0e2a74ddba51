import Core

/// The rules for finding and quoting the fields of CSV text.
///
///     1,"Ann ""A"" Lee","two␊
///     lines"␊
///
/// The caller owns the buffer and scans one field at a time. It also decides what a field means
/// (NULL, header, number), because every system does that differently. A field is copied only if
/// quotes have to be removed from its middle.
///
/// **Source:** RFC 4180; PostgreSQL 15, manual, "COPY". **Differs:** from the RFC, in that text
/// after a closing quote belongs to the field.
public struct CSVDialect: Sendable {
  /// Which bytes end a line, outside of quotes.
  public enum LineEnds: Sendable {
    /// A line feed or a carriage return.
    case any
    /// A line feed. A carriage return is dropped at the end of a line, and is data elsewhere.
    case lineFeed
    /// The text is a single line.
    case none
  }

  /// The result of scanning one field.
  public struct Field {
    /// The value: a range of the text, or of the scratch buffer if ``isCopied``.
    public let range: Range<Int>
    /// The position of the delimiter or line end after the field, or the size of the text.
    public let end: Int
    public var isCopied = false
    public var isQuoted = false
    /// Whether the text ended before the closing quote.
    public var isUnterminated = false
  }

  let delimiter: UInt8
  private let quote: UInt8?
  private let escape: UInt8?
  /// The escape character, if it applies to any byte and also outside quotes.
  private let universalEscape: UInt8?
  private let opensQuotesAnywhere: Bool
  private let lineEnds: LineEnds
  /// The quote if it can open inside a field; otherwise the delimiter, which ends a scan anyway.
  private let midFieldQuote: UInt8

  /// - Parameters:
  ///   - quote: nil if fields are never quoted.
  ///   - escape: precedes a quote or itself inside quotes. By default, quotes are doubled.
  ///   - escapesAnywhere: the escape applies to any byte, and also outside of quotes.
  ///   - opensQuotesAnywhere: if false, a quote is data unless it starts the field.
  public init(
    delimiter: UInt8 = UInt8(ascii: ","), quote: UInt8? = UInt8(ascii: "\""), escape: UInt8? = nil,
    escapesAnywhere: Bool = false, opensQuotesAnywhere: Bool = false, lineEnds: LineEnds = .any
  ) {
    (self.delimiter, self.quote, self.escape) = (delimiter, quote, escape ?? quote)
    (self.opensQuotesAnywhere, self.lineEnds) = (opensQuotesAnywhere, lineEnds)
    universalEscape = escapesAnywhere && escape != quote ? escape : nil
    midFieldQuote = opensQuotesAnywhere ? quote ?? delimiter : delimiter
  }

  // Parsing.

  /// Scans the field that begins at `start`.
  /// - Parameter scratch: the value is appended to it, if it is not a range of the text.
  public func field(in text: UnsafeBufferPointer<UInt8>, from start: Int, scratch: inout [UInt8])
    -> Field
  {
    if universalEscape != nil { return copyField(in: text, start, &scratch) }
    if start < text.count, let quote, text[start] == quote {
      return simpleQuotedField(in: text, from: start, quote) ?? copyField(in: text, start, &scratch)
    }
    var index = start
    while index < text.count {
      let byte = text[index]
      if byte == delimiter || byte == 10 || byte == midFieldQuote || byte == 13 { break }
      index &+= 1
    }
    guard let end = fieldEnd(in: text, at: index) else {
      return copyField(in: text, start, &scratch)
    }
    return Field(range: start..<index, end: end)
  }

  /// ``Field/end``, if the byte at an index ends the field.
  @inline(__always)
  private func fieldEnd(in text: UnsafeBufferPointer<UInt8>, at index: Int) -> Int? {
    if index == text.count || text[index] == delimiter { return index }
    if text[index] == 10 { return lineEnds == .none ? nil : index }
    guard text[index] == 13, lineEnds != .none else { return nil }
    if lineEnds == .any { return index }
    return index + 1 == text.count || text[index + 1] == 10 ? index + 1 : nil
  }

  /// A field that is quoted as a whole and contains no quote or escape; nil for any other.
  @inline(never)
  private func simpleQuotedField(
    in text: UnsafeBufferPointer<UInt8>, from start: Int, _ quote: UInt8
  ) -> Field? {
    let bytes = UnsafeRawBufferPointer(text)
    guard let close = ByteSearch.firstIndex(of: quote, in: bytes, from: start + 1),
      let end = fieldEnd(in: text, at: close + 1)
    else { return nil }
    if let escape, escape != quote, text[(start + 1)..<close].contains(escape) { return nil }
    return Field(range: (start + 1)..<close, end: end, isQuoted: true)
  }

  @inline(never)
  private func copyField(in text: UnsafeBufferPointer<UInt8>, _ start: Int, _ value: inout [UInt8])
    -> Field
  {
    let valueStart = value.count
    var (index, isQuoted, isOpen) = (start, false, false)
    while true {
      if let end = fieldEnd(in: text, at: index) {
        return Field(
          range: valueStart..<value.count, end: end, isCopied: true, isQuoted: isQuoted,
          isUnterminated: isOpen)
      }
      let byte = text[index]
      index += 1
      if byte == quote, opensQuotesAnywhere || index == start + 1 {
        isQuoted = true
        isOpen = !copyQuoted(in: text, &index, &value)
      } else if byte == universalEscape, index < text.count {
        value.append(text[index])
        index += 1
      } else {
        value.append(byte)
      }
    }
  }

  /// Copies the text up to the closing quote, and moves the index past that.
  /// - Returns: false if there is no closing quote.
  private func copyQuoted(
    in text: UnsafeBufferPointer<UInt8>, _ index: inout Int, _ value: inout [UInt8]
  ) -> Bool {
    guard let quote, let escape else { return false }
    while true {
      var end = index
      while end < text.count, text[end] != quote, text[end] != escape { end &+= 1 }
      value.append(contentsOf: UnsafeBufferPointer(rebasing: text[index..<end]))
      index = min(end + 1, text.count)
      guard end < text.count else { return false }
      let byte = text[end]
      if byte == escape, index < text.count,
        text[index] == quote || text[index] == escape || byte == universalEscape
      {
        value.append(text[index])
        index += 1
      } else if byte == quote {
        return true
      } else {
        value.append(byte)
      }
    }
  }

  // Formatting.

  /// Whether a value contains a delimiter, a quote or a line end.
  public func needsQuotes(_ value: ArraySlice<UInt8>) -> Bool {
    let quote = quote ?? delimiter
    return value.withUnsafeBufferPointer { bytes in
      bytes.contains { $0 == delimiter || $0 == quote || $0 == 10 || $0 == 13 }
    }
  }

  /// Appends a value, in quotes if it needs them or if they are forced.
  public func append(_ value: ArraySlice<UInt8>, forcesQuotes: Bool, to line: inout [UInt8]) {
    let isQuoted = forcesQuotes || needsQuotes(value)
    guard isQuoted || universalEscape != nil, let quote, let escape else {
      return line.append(contentsOf: value)
    }
    if isQuoted { line.append(quote) }
    for byte in value {
      if byte == quote || byte == escape { line.append(escape) }
      line.append(byte)
    }
    if isQuoted { line.append(quote) }
  }

  /// One line with its line feed. Only the values that need quotes get them.
  public func line(_ values: [String]) -> [UInt8] {
    var line: [UInt8] = []
    for (index, value) in values.enumerated() {
      if index > 0 { line.append(delimiter) }
      append(ArraySlice(value.utf8), forcesQuotes: false, to: &line)
    }
    line.append(10)
    return line
  }
}
