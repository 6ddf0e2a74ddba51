import EngineAPI
import RemoteClient
import SQLSyntax

/// A PostgreSQL server's response to one statement, assembled as its messages arrive.
struct PostgreSQLResponse {
  private static let copyChunkSizeBytes = 64 << 10
  /// Built-in types by OID. Other types are displayed as text.
  private static let types: [UInt32: (name: String, kind: Column.Kind)] = [
    16: ("boolean", .boolean), 17: ("bytea", .bytes), 19: ("name", .text), 20: ("bigint", .number),
    21: ("smallint", .number), 23: ("integer", .number), 26: ("oid", .number), 114: ("json", .json),
    700: ("real", .number), 701: ("double precision", .number), 1042: ("character", .text),
    1043: ("character varying", .text), 1082: ("date", .text),
    1083: ("time without time zone", .text), 1114: ("timestamp without time zone", .text),
    1184: ("timestamp with time zone", .text), 1186: ("interval", .text),
    1700: ("numeric", .number), 2950: ("uuid", .text), 3802: ("jsonb", .json),
  ]

  let statement: [UInt8]
  /// The input data for COPY FROM STDIN.
  private let data: [UInt8]?
  private var columns: [Column]?
  /// The OID and the modifier of each column's type.
  private(set) var columnTypes: [(id: UInt32, modifier: Int32)] = []
  private var batch = RowBatch(columnCount: 0)
  private var notices: [Notice] = []
  private(set) var error: EngineError?
  private(set) var tag = ""

  init(to statement: [UInt8], data: [UInt8]?) { (self.statement, self.data) = (statement, data) }

  var result: Result<Outcome, EngineError> {
    if var error {
      error.notices = notices
      return .failure(error)
    }
    guard let columns else { return .success(.tag(tag, notices: notices)) }
    let rows = RowList(columns: columns, batch: batch, tag: tag)
    rows.notices = notices
    return .success(.rows(rows))
  }

  mutating func receive(error notice: ServerNotice) { error = notice.error(in: statement) }

  mutating func receive(_ letter: Unicode.Scalar, _ reader: inout MessageReader) throws(EngineError)
  {
    switch letter {
    case "T":
      let described = try reader.list { (reader) throws(EngineError) in
        let name = try reader.text()
        _ = try reader.take(6)
        let (id, _) = (try reader.integer(UInt32.self), try reader.take(2))
        let (modifier, _) = (try reader.integer(Int32.self), try reader.take(2))
        let type = Self.types[id] ?? ("text", .text)
        return (column: Column(name, type: type.name, kind: type.kind), type: (id, modifier))
      }
      begin(described.map(\.column))
      columnTypes = described.map(\.type)
    case "D":
      guard Int(try reader.integer(UInt16.self)) == batch.columnCount else {
        throw .malformedResponse("a row does not match its column description")
      }
      if batch.columnCount == 0 { batch.appendEmptyRow() }
      for _ in 0..<batch.columnCount {
        let size = Int(try reader.integer(Int32.self))
        batch.append(size < 0 ? nil : Array(try reader.take(size)))
      }
    case "H":
      begin([Column("copy", type: "text", kind: .line)])
      if try reader.integer(UInt8.self) != 0 { error = .builtInOnly("COPY in binary form") }
    case "d" where batch.columnCount == 1: batch.append(Array(reader.rest().dropLast()))
    case "C": tag = try reader.text()
    case "N": notices.append(try ServerNotice(&reader).notice)
    default: break
    }
  }

  private mutating func begin(_ columns: [Column]) {
    (self.columns, batch) = (columns, RowBatch(columnCount: columns.count))
  }

  /// The CopyData messages for COPY FROM STDIN, followed by CopyDone.
  func copyMessages() -> [UInt8] {
    var messages: [UInt8] = []
    var rest = (data ?? [])[...]
    // Strip a script's `\.` end marker, which newer servers may read as a data row.
    for ending in ["\\.\n", "\\.\r\n", "\\."]
    where rest.reversed().starts(with: ending.utf8.reversed()) {
      let before = rest.dropLast(ending.utf8.count)
      if before.isEmpty || before.last == 0x0A { rest = before }
    }
    while !rest.isEmpty {
      MessageWriter.write("d", to: &messages) { $0 += rest.prefix(Self.copyChunkSizeBytes) }
      rest = rest.dropFirst(Self.copyChunkSizeBytes)
    }
    MessageWriter.write("c", to: &messages)
    return messages
  }
}

/// An ErrorResponse or NoticeResponse from a server, with its fields keyed by code.
struct ServerNotice {
  private var fields: [Unicode.Scalar: String] = [:]

  init(_ reader: inout MessageReader) throws(EngineError) {
    while case let letter = try reader.integer(UInt8.self), letter != 0 {
      fields[Unicode.Scalar(letter)] = try reader.text()
    }
  }

  private var severity: String { fields["V"] ?? fields["S"] ?? "" }

  var message: String { fields["M"] ?? "" }

  /// Whether the server closes the connection after this error.
  var isFatal: Bool { severity == "FATAL" || severity == "PANIC" }

  var notice: Notice {
    Notice(
      message, severity: .init(rawValue: severity) ?? .warning, code: fields["C"],
      detail: fields["D"], hint: fields["H"])
  }

  func error(in statement: [UInt8]) -> EngineError {
    let code = fields["C"] ?? SQLState.internalError.rawValue
    let category: EngineError.Category =
      switch (SQLState(rawValue: code), code.prefix(2)) {
      case (.queryCanceled, _): .interrupted
      case (.syntaxError, _): .syntax
      case (_, "42"): .reference
      case (_, "23"): .constraint
      case (_, "40"): .conflict
      case (_, "0A"): .unsupported
      case (_, "53"), (_, "54"): .limit
      default: .usage
      }
    var error = EngineError(code, category, message, hint: fields["H"], detail: fields["D"])
    error.context = fields["W"]
    // The position is a one-based character offset.
    if let position = fields["P"].flatMap({ Int($0) }), position > 0 {
      let start = statement.text.unicodeScalars.prefix(position - 1).reduce(0) {
        $0 + UTF8.width($1)
      }
      if start <= statement.count {
        error.span = SourceSpan(start..<min(start + 1, statement.count))
      }
    }
    return error
  }
}
