import Core
import SQLSyntax

/// What drivers ask beside their statements.
extension SQLSession: Preparing {
  func statements(in text: Span<UInt8>) throws(EngineError) -> [Range<Int>] {
    // One statement is parsed when it runs, which is not even needed if it came before.
    switch SQLStatementScanner.extent(of: text, isAtEnd: true) {
    case .statement(let end), .statementUnlessContinued(let end):
      let rest = text.extracting(end..<text.count)
      if case .blank = SQLStatementScanner.extent(of: rest, isAtEnd: true) {
        let isEnded = text[end - 1] == UInt8(ascii: ";")
        return [0..<(isEnded ? end - 1 : end)]
      }
    case .blank, .incomplete: return []
    }
    if clientEncoding == nil { try ClientEncoding.requireUTF8(text) }
    stack = StackMeter(sizeBytes: engine.environment.stackSizeBytes)
    return try SQLText.statements(text, for: self).map { Int($0.span.start)..<Int($0.span.end) }
  }

  func outline(of statement: Span<UInt8>, parameterTypes: [UInt32]) throws(EngineError)
    -> StatementOutline
  { try driverStatement(statement, parameterTypes).outline }

  func columns(ofCursor name: String) -> [Column]? {
    cursors[name].map { $0.columns.map { column($0.name, $0.type) } }
  }

  func preparedStatement(named name: String) -> PreparedText? {
    prepared[name].map { found in
      PreparedText(
        text: found.text, parameterTypes: found.types.map { $0?.id.rawValue ?? 0 })
    }
  }

  func text(of value: Span<UInt8>, type: UInt32, isBinary: Bool) throws(EngineError) -> String {
    guard isBinary else {
      let bytes = try decoded(value)
      if bytes.contains(0) {
        throw .sql("22021", "invalid byte sequence for encoding \"UTF8\": 0x00")
      }
      return String(decoding: bytes, as: UTF8.self)
    }
    var context = evaluation
    // In a form that all settings read alike.
    context.settings = SQLSettings()
    let type = SQLType(TypeID(type))
    let bytes = value.withUnsafeBufferPointer { Array($0) }
    let read = try BinaryReader.value(bytes, as: type, &context)
    let text = try TextForm.printed(read, as: type, &context)
    try ClientEncoding.requireUTF8(text.span)
    return String(decoding: text, as: UTF8.self)
  }

  /// A text of the client's in UTF-8.
  func decoded(_ text: Span<UInt8>) throws(EngineError) -> [UInt8] {
    if let clientEncoding { return clientEncoding.decoded(text) }
    try ClientEncoding.requireUTF8(text)
    return text.withUnsafeBufferPointer { Array($0) }
  }

  var transactionState: TransactionState {
    guard let transaction, transaction.isExplicit else { return .none }
    return transaction.isFailed ? .failed : .open
  }

  var processNumber: Int { number }

  var givenSettings: [String: String] { settings.values }

  // Results.

  /// A column of a result, as people and as drivers are told of it.
  /// - Parameter source: the column of a table that it shows.
  func column(_ name: String, _ type: SQLType, of source: (ObjectID, Int)? = nil) -> Column {
    var base = access.baseType(of: type)
    if base.id == .unknown { base = .text }
    var numbers = ColumnNumbers(
      type: base.id.rawValue, sizeBytes: access.typeInfo(base.id)?.length ?? -1,
      modifier: base.modifier)
    if let source, source.1 >= 0 {
      (numbers.table, numbers.place) = (source.0, source.1 + 1)
    }
    return Column(
      name, type: access.displayName(of: type), kind: kind(of: type), numbers: numbers)
  }

  /// A value of a result that is not null, as whoever asked wants it.
  func cell(_ value: SQLValue, _ type: SQLType, at column: Int, _ forms: ResultForms?)
    throws(EngineError) -> [UInt8]
  {
    guard let forms else { return try TextForm.printed(value, as: type, &evaluation) }
    let isBinary = forms.isBinary(at: column)
    let bytes =
      isBinary
      ? try BinaryForm.printed(value, as: type, &evaluation)
      : try TextForm.printed(value, as: type, &evaluation)
    guard let clientEncoding else { return bytes }
    if isBinary, access.typeInfo(access.baseType(of: type).id)?.category != .string {
      return bytes
    }
    return try clientEncoding.encoded(bytes)
  }
}

extension Column {
  /// A column of texts that a statement makes by itself.
  init(ofTexts name: String) {
    self.init(
      name, type: "text", kind: .text,
      numbers: ColumnNumbers(type: TypeID.text.rawValue, sizeBytes: -1))
  }
}
