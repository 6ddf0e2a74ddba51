import EngineAPI

/// A recursive descent parser for the ksqlDB query language.
///
/// **Source:** ksqlDB's reference, "SQL quick reference" (version 0.29).
struct QueryParser {
  static let depthMax = 64
  static let operatorCountMax = 300

  let tokens: [QueryToken]
  var position = 0
  var depth = 0
  var operatorCount = 0

  static func statement(_ text: [UInt8]) throws(EngineError) -> QueryStatement {
    var parser = QueryParser(tokens: try QueryToken.all(in: text))
    let statement = try parser.statement()
    _ = parser.take(symbol: ";")
    guard parser.current.kind == .end else { throw parser.unexpected("the end") }
    return statement
  }

  private mutating func statement() throws(EngineError) -> QueryStatement {
    if take("CREATE") { return try create() }
    if isAt("SELECT") { return .select(try select()) }
    if take("INSERT") { return try insert() }
    if take("DROP") { return try drop() }
    if take("TERMINATE") { return .terminate(try name()) }
    if take("SHOW") || take("LIST") { return .show(try name()) }
    if take("DESCRIBE") {
      if take("FUNCTION") { return .describeFunction(try name()) }
      if isAt("CONNECTOR") { throw Self.connectors }
      let name = try name()
      _ = take("EXTENDED")
      return .describe(name)
    }
    if take("EXPLAIN") { return .explain(try name()) }
    if take("PRINT") { return try records() }
    if take("SET") || take("UNSET") {
      let name = try text()
      return .set(name: name, value: take(symbol: "=") ? try text() : nil)
    }
    throw unexpected("a statement")
  }

  // MARK: - Definitions

  private static let connectors = EngineError.query(
    "connectors are not supported", hint: #"\import FILE into TOPIC loads a file into a topic"#)

  private mutating func create() throws(EngineError) -> QueryStatement {
    if take("OR") { try expect("REPLACE") }
    _ = take("SOURCE") || take("SINK")
    if isAt("CONNECTOR") { throw Self.connectors }
    if isAt("TYPE") { throw .query("custom types are not supported") }
    let isTable = take("TABLE")
    if !isTable { try expect("STREAM") }
    let isForced = take("IF")
    if isForced {
      try expect("NOT")
      try expect("EXISTS")
    }
    let name = try name()
    var columns: [QueryStatement.SourceColumn] = []
    if take(symbol: "(") {
      repeat { columns.append(try column()) } while take(symbol: ",")
      try expect(symbol: ")")
    }
    let properties = take("WITH") ? try properties() : [:]
    guard take("AS") else {
      return .createSource(
        .init(
          name: name, isTable: isTable, columns: columns, properties: properties,
          ifNotExists: isForced))
    }
    return .createAs(
      .init(
        name: name, isTable: isTable, properties: properties, select: try select(),
        ifNotExists: isForced))
  }

  private mutating func column() throws(EngineError) -> QueryStatement.SourceColumn {
    let name = try name()
    var column = QueryStatement.SourceColumn(name: name, type: try type())
    if take("PRIMARY") {
      try expect("KEY")
      column.isKey = true
    } else if take("KEY") {
      column.isKey = true
    }
    return column
  }

  mutating func type() throws(EngineError) -> QueryType {
    depth += 1
    defer { depth -= 1 }
    guard depth <= Self.depthMax else { throw .query("types are nested too deeply") }
    guard case .word(let word) = current.kind else { throw unexpected("a type") }
    if let type = QueryType(named: word) {
      advance()
      return type
    }
    switch word.uppercased() {
    case "ARRAY":
      advance()
      try expect(symbol: "<")
      let element = try type()
      try expect(symbol: ">")
      return .array(element)
    case "MAP":
      advance()
      try expect(symbol: "<")
      guard try type() == .text else { throw .query("MAP keys must be VARCHAR in Loupe") }
      try expect(symbol: ",")
      let value = try type()
      try expect(symbol: ">")
      return .map(value)
    case "STRUCT":
      advance()
      try expect(symbol: "<")
      var members: [QueryType.Member] = []
      repeat { members.append(.init(name: try name(), type: try type())) } while take(symbol: ",")
      try expect(symbol: ">")
      return .structure(members)
    case "DECIMAL", "DATE", "TIME", "BYTES":
      throw .query(
        "the type \(word.uppercased()) is not supported", hint: "DOUBLE, TIMESTAMP, VARCHAR")
    default:
      throw unexpected(
        "a type: BOOLEAN, INTEGER, BIGINT, DOUBLE, VARCHAR, TIMESTAMP, ARRAY, MAP, STRUCT")
    }
  }

  private mutating func properties() throws(EngineError) -> [String: String] {
    try expect(symbol: "(")
    var properties: [String: String] = [:]
    repeat {
      let name = try name()
      try expect(symbol: "=")
      properties[name.uppercased()] = try text()
    } while take(symbol: ",")
    try expect(symbol: ")")
    return properties
  }

  // MARK: - Other statements

  private mutating func insert() throws(EngineError) -> QueryStatement {
    try expect("INTO")
    let target = try name()
    if isAt("SELECT") { return .insertAs(into: target, try select()) }
    var columns: [String] = []
    if take(symbol: "(") {
      repeat { columns.append(try name()) } while take(symbol: ",")
      try expect(symbol: ")")
    }
    try expect("VALUES")
    try expect(symbol: "(")
    var values: [QueryExpression] = []
    repeat { values.append(try expression()) } while take(symbol: ",")
    try expect(symbol: ")")
    return .insert(into: target, columns: columns, values: values)
  }

  private mutating func drop() throws(EngineError) -> QueryStatement {
    let isTable = take("TABLE")
    if !isTable { try expect("STREAM") }
    let isForced = take("IF")
    if isForced { try expect("EXISTS") }
    let name = try name()
    let deletesTopic = take("DELETE")
    if deletesTopic { try expect("TOPIC") }
    return .drop(name: name, isTable: isTable, ifExists: isForced, deletesTopic: deletesTopic)
  }

  private mutating func records() throws(EngineError) -> QueryStatement {
    let topic: String
    if case .word(let word) = current.kind {
      topic = word
      advance()
    } else {
      topic = try text()
    }
    let isFromBeginning = take("FROM")
    if isFromBeginning { try expect("BEGINNING") }
    return .records(
      topic: topic, isFromBeginning: isFromBeginning, limit: take("LIMIT") ? try count() : nil)
  }

  // MARK: - Token handling

  var current: QueryToken { tokens[position] }

  mutating func advance() { if position < tokens.count - 1 { position += 1 } }

  func isAt(_ word: String) -> Bool {
    if case .word(let found) = current.kind { found.uppercased() == word } else { false }
  }

  mutating func take(_ word: String) -> Bool {
    guard isAt(word) else { return false }
    advance()
    return true
  }

  mutating func take(symbol: String) -> Bool {
    guard current.kind == .symbol(symbol) else { return false }
    advance()
    return true
  }

  mutating func expect(_ word: String) throws(EngineError) {
    guard take(word) else { throw unexpected(word) }
  }

  mutating func expect(symbol: String) throws(EngineError) {
    guard take(symbol: symbol) else { throw unexpected("'\(symbol)'") }
  }

  /// Parses an identifier. Unquoted identifiers are uppercased.
  mutating func name() throws(EngineError) -> String {
    defer { advance() }
    switch current.kind {
    case .word(let word): return word.uppercased()
    case .quoted(let word): return word
    default: throw unexpected("a name")
    }
  }

  mutating func text() throws(EngineError) -> String {
    defer { advance() }
    switch current.kind {
    case .text(let text), .number(let text), .quoted(let text), .word(let text): return text
    default: throw unexpected("a value")
    }
  }

  mutating func count() throws(EngineError) -> Int {
    guard case .number(let digits) = current.kind, let number = Int(digits) else {
      throw unexpected("a number")
    }
    advance()
    return number
  }

  func unexpected(_ due: String) -> EngineError {
    let found: String =
      switch current.kind {
      case .word(let text), .quoted(let text), .number(let text), .symbol(let text): "'\(text)'"
      case .text(let text): "'\(text)'"
      case .end: "the end"
      }
    var error = EngineError.query("expected \(due), but found \(found)")
    error.span = SourceSpan(current.span)
    return error
  }
}
