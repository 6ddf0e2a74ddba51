import DataFormats
import EngineAPI
import SQLSyntax

/// The COPY format options and row output. ``CopyScanner`` parses the same format.
///
/// **Source:** PostgreSQL 15, manual, "COPY", file formats.
struct CopyText {
  var isCSV = false
  var delimiter = UInt8(ascii: "\t")
  var null: [UInt8] = Array("\\N".utf8)
  var quote = UInt8(ascii: "\"")
  var escape = UInt8(ascii: "\"")
  /// HEADER: the first line has the column names. On input it is skipped or, with MATCH, checked.
  var hasHeader = false
  var matchesHeader = false
  /// The FORCE_QUOTE columns; nil for all.
  var forcedQuotes: [String]? = []
  /// The FORCE_NOT_NULL columns, in which an unquoted empty value is not NULL.
  var notNull: [String]? = []
  /// The FORCE_NULL columns, in which a quoted value can be NULL.
  var quotedNull: [String]? = []
  /// The ENCODING option, as a canonical name.
  private var encodingName: String?

  init(_ options: [OptionSetting]) throws(EngineError) {
    try readFormat(options)
    if isCSV {
      delimiter = UInt8(ascii: ",")
      null = []
    }
    var hasEscape = false
    for option in options {
      switch option.name.text {
      case "format", "freeze": break
      case "encoding": encodingName = try Self.encodingName(option)
      case "delimiter": delimiter = try single(option)
      case "null": null = Array((option.value?.text ?? "").utf8)
      case "header":
        let word = option.value?.text.lowercased() ?? "true"
        matchesHeader = word == "match"
        hasHeader = matchesHeader || ["true", "on", "1"].contains(word)
      case "quote":
        try requireCSV(option)
        quote = try single(option)
        if !hasEscape { escape = quote }
      case "escape":
        try requireCSV(option)
        escape = try single(option)
        hasEscape = true
      case "force_quote": forcedQuotes = try names(option)
      case "force_not_null": notNull = try names(option)
      case "force_null": quotedNull = try names(option)
      default:
        throw .syntax("option \"\(option.name.text)\" not recognized", at: option.name.span)
      }
    }
    if delimiter == UInt8(ascii: "\n") || delimiter == UInt8(ascii: "\r") {
      throw .sql(.invalidParameterValue, "COPY delimiter cannot be newline or carriage return")
    }
    if isCSV, delimiter == quote {
      throw .sql(.invalidParameterValue, "COPY delimiter and quote must be different")
    }
  }

  private mutating func readFormat(_ options: [OptionSetting]) throws(EngineError) {
    var isGiven = false
    for option in options where option.name.text == "format" {
      if isGiven { throw .syntax("conflicting or redundant options", at: option.name.span) }
      isGiven = true
      switch option.value?.text {
      case "text": break
      case "csv": isCSV = true
      case "binary": throw .unsupported("COPY in binary form", at: option.name.span)
      default:
        throw .sql(
          .invalidParameterValue, "COPY format \"\(option.value?.text ?? "")\" not recognized",
          at: option.name.span)
      }
    }
  }

  private static func encodingName(_ option: OptionSetting) throws(EngineError) -> String {
    guard let name = ClientEncoding.canonicalName(option.value?.text ?? "") else {
      throw .sql(
        .invalidParameterValue, "argument to option \"encoding\" must be a valid encoding name",
        at: option.name.span)
    }
    _ = try ClientEncoding.named(name)
    return name
  }

  /// The encoding of the data; nil for UTF-8.
  func encoding(default client: ClientEncoding?) throws(EngineError) -> ClientEncoding? {
    guard let encodingName else { return client }
    return try ClientEncoding.named(encodingName)
  }

  private func requireCSV(_ option: OptionSetting) throws(EngineError) {
    guard isCSV else {
      throw .sql(
        .featureNotSupported, "COPY \(option.name.text) available only in CSV mode",
        at: option.name.span)
    }
  }

  private func single(_ option: OptionSetting) throws(EngineError) -> UInt8 {
    let bytes = Array((option.value?.text ?? "").utf8)
    guard bytes.count == 1 else {
      throw .sql(
        .featureNotSupported, "COPY \(option.name.text) must be a single one-byte character",
        at: option.name.span)
    }
    return bytes[0]
  }

  private func names(_ option: OptionSetting) throws(EngineError) -> [String]? {
    try requireCSV(option)
    switch option.value {
    case .star: return nil
    case .list(let values): return values.map(\.text)
    case .some(let value): return [value.text]
    case nil: return []
    }
  }

  static func applies(_ list: [String]?, to column: String) -> Bool {
    list?.contains(column) ?? true
  }

  var csvDialect: CSVDialect {
    CSVDialect(
      delimiter: delimiter, quote: quote, escape: escape, opensQuotesAnywhere: true,
      lineEnds: .lineFeed)
  }

  // MARK: - Output

  /// Formats one row, without the line terminator.
  func line(_ cells: [[UInt8]?], _ columns: [String]) -> [UInt8] {
    var line: [UInt8] = []
    for (index, cell) in cells.enumerated() {
      if index > 0 { line.append(delimiter) }
      guard let cell else {
        line += null
        continue
      }
      if isCSV {
        let isForced = Self.applies(forcedQuotes, to: columns[index])
        appendCSV(cell, isForced: isForced, isAlone: cells.count == 1, to: &line)
      } else {
        Self.append(cell[...], delimiter: delimiter, to: &line)
      }
    }
    return line
  }

  /// Appends a value in text format, escaping control characters, backslashes and the delimiter.
  static func append(
    _ cell: ArraySlice<UInt8>, delimiter: UInt8 = UInt8(ascii: "\t"), to line: inout [UInt8]
  ) {
    line.append(atMost: 2 * cell.count) { line in
      cell.withUnsafeBufferPointer { write($0, delimiter: delimiter, to: &line) }
    }
  }

  /// - Parameter cell: nil for the default NULL, `\N`.
  @inline(__always)
  static func write(
    _ cell: UnsafeBufferPointer<UInt8>?, delimiter: UInt8 = UInt8(ascii: "\t"),
    to line: inout ByteWriter
  ) {
    let backslash = UInt8(ascii: "\\")
    guard let cell else {
      line.put(backslash)
      return line.put(UInt8(ascii: "N"))
    }
    func isEscaped(_ byte: UInt8) -> Bool {
      byte &- 8 < 6 || byte == backslash || byte == delimiter
    }
    guard cell.contains(where: isEscaped) else { return line.put(UnsafeRawBufferPointer(cell)) }
    for byte in cell {
      if isEscaped(byte) { line.put(backslash) }
      line.put(byte &- 8 < 6 ? controlLetters[Int(byte - 8)] : byte)
    }
  }

  /// The escape letters for bytes 8 (backspace) through 13 (carriage return).
  private static let controlLetters = Array("btnvfr".utf8)

  private func appendCSV(
    _ cell: [UInt8], isForced: Bool, isAlone: Bool, to line: inout [UInt8]
  ) {
    let isEnd = isAlone && cell.elementsEqual("\\.".utf8)
    csvDialect.append(cell[...], forcesQuotes: isForced || cell == null || isEnd, to: &line)
  }
}
