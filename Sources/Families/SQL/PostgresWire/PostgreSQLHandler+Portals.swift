import EngineAPI
import SQLEngine
import SQLSyntax
import Server

/// Portals: Bind and Execute.
extension PostgreSQLHandler {
  /// Nil when connected to a shard router, which leaves all portals to the handler.
  var portalHost: (any PortalHost)? { preparer as? any PortalHost }

  /// A portal from Bind, or a cursor from DECLARE.
  /// - Throws: 34000.
  func portal(_ name: String) throws(EngineError) -> Portal {
    guard let portal = findPortal(name) else {
      throw EngineError(.invalidCursorName, .reference, "portal \"\(name)\" does not exist")
    }
    return portal
  }

  private func findPortal(_ name: String) -> Portal? {
    if name.isEmpty { return portals[name] }
    let columns = preparer?.columns(ofCursor: name)
    if let portal = portals[name] {
      // In a failed transaction, using the portal reports the aborted transaction instead.
      if transactionState == .failed { return portal }
      let isOpen = portal.isCursor ? portal.hasResult(columns) : columns == nil
      if isOpen, portal.isInEffect?() ?? true { return portal }
      portals[name] = nil
    }
    return columns.map { Portal(cursorWith: $0) }
  }

  func bind(_ reader: inout MessageReader) throws(EngineError) {
    let name = try name(&reader)
    let source = try self.name(&reader)
    let statement = try statement(source)
    let forms = try formats(&reader)
    let values = try reader.list { (reader) throws(EngineError) -> [UInt8]? in
      let size = Int(try reader.integer(Int32.self))
      return size == -1 ? nil : Array(try reader.take(size))
    }
    let results = try formats(&reader)
    try reader.finish()
    try Self.requireCounts(of: values.count, forms, for: statement, named: source)
    let outline = try outline(of: statement)
    guard name.isEmpty || findPortal(name) == nil else {
      throw EngineError(.duplicateCursor, .reference, "cursor \"\(name)\" already exists")
    }
    if let count = outline.columns?.count, ![1, count].contains(results.areBinary.count) {
      throw EngineError(
        .protocolViolation, .usage,
        "bind message has \(results.areBinary.count) result formats but query has \(count) columns")
    }
    let bound = try checking(statement.text) { () throws(EngineError) in
      try parameters(values, statement.types, forms)
    }
    let portal = Portal(text: statement.text, outline: outline, parameters: bound, formats: results)
    if !name.isEmpty, let host = portalHost {
      portal.isInEffect = host.watchTransaction()
      if let declaration = try host.declaration(
        ofPortal: name, statement.text.span, parameterTypes: statement.types)
      {
        activity = PortalOpening(
          portal, named: name, submit(declaration, portal.parameters), of: self)
        return
      }
    }
    finishBind(portal, named: name)
  }

  func finishBind(_ portal: Portal, named name: String) {
    portals[name] = portal
    MessageWriter.write("2", to: &connection.output)
  }

  private static func requireCounts(
    of valueCount: Int, _ forms: ResultFormats, for statement: WireStatement, named name: String
  ) throws(EngineError) {
    guard [1, valueCount].contains(forms.areBinary.count) else {
      throw EngineError(
        .protocolViolation, .usage,
        "bind message has \(forms.areBinary.count) parameter formats but \(valueCount) parameters")
    }
    guard valueCount == statement.types.count else {
      throw EngineError(
        .protocolViolation, .usage,
        "bind message supplies \(valueCount) parameters, but prepared statement \"\(name)\" "
          + "requires \(statement.types.count)")
    }
  }

  /// Reads format codes. An empty list means text for all values.
  func formats(_ reader: inout MessageReader) throws(EngineError) -> ResultFormats {
    let areBinary = try reader.list { (reader) throws(EngineError) in
      let format = try reader.integer(Int16.self)
      guard (0...1).contains(format) else {
        throw EngineError(.invalidParameterValue, .usage, "unsupported format code: \(format)")
      }
      return format == 1
    }
    return areBinary.isEmpty ? Portal.textFormats : ResultFormats(areBinary: areBinary)
  }

  /// Converts Bind values to engine parameters. The key `$1::23` is parameter 1 with type OID 23.
  func parameters(_ values: [[UInt8]?], _ types: [UInt32], _ formats: ResultFormats)
    throws(EngineError) -> Parameters
  {
    guard !values.isEmpty, let preparer else { return .none }
    var members: [JSON.Member] = []
    for (index, (value, type)) in zip(values, types).enumerated() {
      var json = JSON.null
      do throws(EngineError) {
        if let value {
          json = .string(
            try preparer.text(of: value.span, type: type, isBinary: formats.isBinary(at: index)))
        }
      } catch var error {
        if error.reason == .trailingBytes {
          error.message += " in bind parameter \(index + 1)"
        }
        error.context = "unnamed portal parameter $\(index + 1)"
        throw error
      }
      members.append(JSON.Member("$\(index + 1)::\(type)", json))
    }
    return .named(members)
  }

  func execute(_ reader: inout MessageReader, before rest: Span<UInt8>) throws(EngineError) {
    let name = try name(&reader)
    let rowCountMax = max(0, Int(try reader.integer(Int32.self)))
    try reader.finish()
    let portal = try portal(name)
    let state = transactionState
    if state == .failed, portal.execution != nil { throw .failedTransaction() }
    if portal.execution?.hasEnded == true, portal.outline.columns == nil {
      throw EngineError(.objectNotInPrerequisiteState, .usage, "portal \"\(name)\" cannot be run")
    }
    if !isInImplicitBlock, state == .none, portal.execution == nil, !Self.isSync(next: rest) {
      isInImplicitBlock = true
      _ = submit(.group)
    }
    activity = PortalRun(portal, named: name, rowCountMax: rowCountMax, of: self)
  }

  /// Whether the next message other than Close or Flush is Sync, so no other statement follows.
  private static func isSync(next messages: Span<UInt8>) -> Bool {
    var start = 0
    while start + 5 <= messages.count {
      switch MessageKind(rawValue: messages[start]) {
      case .sync: return true
      case .close, .flush:
        start += 1 + (1..<5).reduce(0) { $0 << 8 | Int(messages[start + $1]) }
      default: return false
      }
    }
    return false
  }
}
