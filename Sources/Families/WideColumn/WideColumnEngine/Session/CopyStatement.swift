import EngineAPI

/// `COPY table [(columns)] FROM STDIN | TO STDOUT [WITH option = value AND …];`, followed by the
/// CSV data.
///
/// **Source:** `copyutil.py` in cqlsh of Cassandra 4.0, for the options and their defaults.
/// **Differs:** the shell opens the file (`\copy`), and quotes distinguish an empty string from
/// null.
struct CopyStatement {
  /// The CSV format options.
  struct CSVFormat {
    var delimiter = UInt8(ascii: ",")
    var quote = UInt8(ascii: "\"")
    var escape = UInt8(ascii: "\\")
    var null = ""
    var booleans = (yes: "True", no: "False")
    var hasHeader = false
  }

  /// The statement text, without the data.
  let text: [UInt8]
  let table: QualifiedName
  /// The listed columns; nil for all columns.
  let columns: [Identifier]?
  let isExport: Bool
  private(set) var format = CSVFormat()
  private(set) var skippedRowCount = 0
  private(set) var rowCountMax = Int.max
  private(set) var skippedColumns: [String] = []
  private(set) var timeToLive: Term?
  let data: [UInt8]

  /// cqlsh tuning options, which are accepted and ignored.
  private static let ignoredOptions = [
    "CHUNKSIZE", "ENCODING", "INGESTRATE", "MAXATTEMPTS", "MAXBATCHSIZE", "MAXINSERTERRORS",
    "MAXOUTPUTSIZE", "MAXPARSEERRORS", "MAXREQUESTS", "MINBATCHSIZE", "NUMPROCESSES", "PAGESIZE",
    "PAGETIMEOUT", "PREPAREDSTATEMENTS", "REPORTFREQUENCY",
  ]

  /// Returns nil if the statement is not a COPY.
  init?(_ statement: Span<UInt8>) throws(EngineError) {
    var start = 0
    while start < statement.count, statement[start] <= 0x20 { start += 1 }
    guard start + 5 <= statement.count, statement[start] | 0x20 == UInt8(ascii: "c"),
      statement[start + 1] | 0x20 == UInt8(ascii: "o"),
      statement[start + 2] | 0x20 == UInt8(ascii: "p"),
      statement[start + 3] | 0x20 == UInt8(ascii: "y"), statement[start + 4] <= 0x20
    else { return nil }
    var end = statement.count
    if case .statement(let count) = CQLParser.extent(of: statement, isAtEnd: true) { end = count }
    text = statement.extracting(0..<end).withUnsafeBufferPointer { Array($0) }
    if end < statement.count, statement[end] == 0x0A { end += 1 }
    data = statement.extracting(end..<statement.count).withUnsafeBufferPointer { Array($0) }
    var parser = CQLParser(text)
    parser.position = 1
    table = try parser.qualifiedName()
    columns =
      parser.isAt(symbol: "(")
      ? try parser.parenthesized { (parser) throws(EngineError) in try parser.identifier() } : nil
    isExport = parser.accept("TO")
    if !isExport { try parser.expect("FROM") }
    guard parser.accept(isExport ? "STDOUT" : "STDIN") else {
      throw EngineError(
        "unsupported", .unsupported, "COPY cannot open files over this connection",
        hint: "COPY works as in cqlsh at the cql prompt and in scripts.")
    }
    if parser.accept("WITH") {
      repeat { try readOption(&parser) } while parser.accept("AND")
    }
    while parser.accept(symbol: ";") {}
    if parser.token.kind != .end { throw parser.mismatch(expecting: "EOF") }
  }

  private mutating func readOption(_ parser: inout CQLParser) throws(EngineError) {
    let name = parser.takeIdentifier()
    try parser.expect(symbol: "=")
    let value: String
    if let term = parser.constant(), case .constant(let constant) = term.kind {
      value = constant.text
    } else {
      guard parser.token.kind != .end else { throw parser.mismatch(expecting: "a value") }
      value = parser.takeIdentifier().text
    }
    let option = name.text.uppercased()
    let number = Int(value)
    switch option {
    case "HEADER": format.hasHeader = ["true", "yes", "on", "1"].contains(value.lowercased())
    case "DELIMITER": format.delimiter = try Self.singleCharacter(value, name)
    case "QUOTE": format.quote = try Self.singleCharacter(value, name)
    case "ESCAPE": format.escape = try Self.singleCharacter(value, name)
    case "NULL", "NULLVAL": format.null = value
    case "BOOLSTYLE":
      let words = value.split(separator: ",").map { String($0.trimming { $0 == " " }) }
      guard words.count == 2, words[0] != words[1] else {
        throw .invalidRequest("Invalid boolean styles \(value)", at: name.span)
      }
      format.booleans = (words[0], words[1])
    case "SKIPCOLS":
      skippedColumns = value.split(separator: ",").map { String($0.trimming { $0 == " " }) }
    case "SKIPROWS": skippedRowCount = max(0, number ?? 0)
    case "MAXROWS": rowCountMax = number.map { $0 < 0 ? .max : $0 } ?? .max
    case "TTL":
      timeToLive = Term(
        kind: .constant(Constant(kind: .integer, text: value)), span: name.span)
    case _ where Self.ignoredOptions.contains(option): break
    default:
      throw .invalidRequest("Unrecognized COPY option \(option)", at: name.span)
    }
  }

  private static func singleCharacter(_ value: String, _ name: Identifier) throws(EngineError)
    -> UInt8
  {
    if value == "\\t" { return 0x09 }
    guard value.utf8.count == 1, let byte = value.utf8.first else {
      throw .invalidRequest("\(name.text.uppercased()) has to be one character", at: name.span)
    }
    return byte
  }
}
