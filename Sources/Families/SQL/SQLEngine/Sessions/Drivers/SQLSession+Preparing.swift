import EngineAPI
import SQLSyntax

/// The services that drivers need besides running statements.
extension SQLSession: StatementPreparer {
  private static let integerSizes = [
    TypeID.int2.rawValue: 2, TypeID.int4.rawValue: 4, TypeID.int8.rawValue: 8,
  ]

  func statements(in text: Span<UInt8>) throws(EngineError) -> [Range<Int>] {
    if settings.hasStandardStrings { return try ranges(ofStatementsIn: text) }
    let masked = LegacyStrings(text).masked
    return try ranges(ofStatementsIn: masked.span)
  }

  private func ranges(ofStatementsIn text: Span<UInt8>) throws(EngineError) -> [Range<Int>] {
    // A single statement is parsed only when it runs, and not at all if it is cached.
    switch SQLStatementScanner.extent(of: text, isAtEnd: true, allowsCommands: false) {
    case .statement(let end), .statementUnlessContinued(let end):
      let rest = text.extracting(end..<text.count)
      if case .blank = SQLStatementScanner.extent(of: rest, isAtEnd: true, allowsCommands: false) {
        let isEnded = text[end - 1] == UInt8(ascii: ";")
        return [0..<(isEnded ? end - 1 : end)]
      }
    case .blank: return []
    case .incomplete: break
    }
    try ClientEncoding.requireUTF8(text)
    stack = StackMeter(sizeBytes: engine.environment.stackSizeBytes)
    return try SQLText.statements(text, for: self).map { Int($0.span.start)..<Int($0.span.end) }
  }

  func outline(of statement: Span<UInt8>, parameterTypes: [UInt32]) throws(EngineError)
    -> StatementOutline
  {
    do throws(EngineError) {
      if settings.hasStandardStrings {
        return try driver.describe(statement, parameterTypes).outline
      }
      let standard = LegacyStrings(statement).rewritten
      return try driver.describe(standard.span, parameterTypes).outline
    } catch { throw NewerFeature.explained(error, in: statement) }
  }

  func columns(ofCursor name: String) -> [Column]? {
    cursors[name].map { $0.columns.map { columnDescriber.column($0.name, $0.type) } }
  }

  func preparedStatement(named name: String) -> PreparedText? {
    prepared[name].map { found in
      PreparedText(
        text: found.innerText,
        parameterTypes: found.types.map { access.oid(of: $0?.id ?? TypeID.none) })
    }
  }

  func text(of value: Span<UInt8>, type: UInt32, isBinary: Bool) throws(EngineError) -> String {
    guard isBinary else {
      let bytes = try decoded(value)
      if bytes.contains(0) { throw .invalidUTF8([0]) }
      return String(decoding: bytes, as: UTF8.self)
    }
    // Drivers send most keys this way.
    if value.count == Self.integerSizes[type] {
      let sign: Int64 = value[0] < 0x80 ? 0 : -1
      return String(value.indices.reduce(sign) { $0 << 8 | Int64(value[$1]) })
    }
    var context = evaluation
    // Use the default output format, which parses the same under all settings.
    context.settings = SQLSettings()
    context.binaryEncoding = settings.clientEncoding
    let type = SQLType(access.type(withOID: type))
    let bytes = value.withUnsafeBufferPointer { Array($0) }
    let read = try BinaryReader.value(bytes, as: type, &context)
    let text = try TextForm.printed(read, as: type, &context)
    try ClientEncoding.requireUTF8(text.span)
    if text.contains(0) { throw .invalidUTF8([0]) }
    return String(decoding: text, as: UTF8.self)
  }

  /// Converts a client's text to UTF-8.
  private func decoded(_ text: Span<UInt8>) throws(EngineError) -> [UInt8] {
    if let clientEncoding = settings.clientEncoding { return try clientEncoding.decoded(text) }
    try ClientEncoding.requireUTF8(text)
    return text.withUnsafeBufferPointer { Array($0) }
  }

  /// Converts a statement to UTF-8. A driver's statement is already converted, and COPY converts
  /// its own data.
  func decoded(statement text: Span<UInt8>) throws(EngineError) -> [UInt8] {
    let dataStart = CopyExtent.split(text)?.dataStart ?? text.count
    let data = text.extracting(dataStart..<text.count).withUnsafeBufferPointer { Array($0) }
    let statement = text.extracting(0..<dataStart)
    if !isDriver, settings.clientEncoding != nil { return try decoded(statement) + data }
    try ClientEncoding.requireUTF8(statement, isMarked: !isDriver)
    return statement.withUnsafeBufferPointer { Array($0) } + data
  }

  var transactionState: TransactionState {
    guard let transaction, transaction.isExplicit else { return .none }
    return transaction.isFailed ? .failed : .open
  }

  var isOnlyReading: Bool { transaction?.hasWritten != true && readingPlan != nil }

  var processNumber: Int { number }

  var explicitSettings: [String: String] {
    guard replication?.redo != nil else { return settings.values }
    return settings.values.merging(["in_hot_standby": "on"]) { $1 }
  }
}

extension Column {
  /// A text column for the result of a utility statement.
  init(textColumn name: String) {
    self.init(
      name, type: "text", kind: .text,
      typeIDs: ColumnTypeIDs(type: TypeID.text.rawValue, sizeBytes: -1))
  }
}
