import Core
import RemoteClient
import Server
import Workbench

/// Statements, alone, prepared and in batches.
extension CQLHandler {
  /// Kinds of requests as the engine tells them apart.
  private enum Kind: UInt8 {
    case statement, preparation, batch, registration
  }

  // Requests.

  func query(_ reader: inout RecordReader, _ exchange: Exchange) throws(RecordFault) {
    let statement = CQLStatementText(try reader.sized(by: Int32.self))
    let options = reader.rest()
    let asked = try CQLOptions(options, version)
    guard isOneCopy(statement.copies, exchange) else { return }
    let keyspace = keyspace(asked.keyspace, statement)
    var request = head(.statement, keyspace, exchange)
    request.append([], sizedBy: UInt16.self)
    run(
      [statement.text, request + options], keyspace,
      CQLFailure.Request(statement.text, asked.consistency),
      recordedAs: asked.hasValues ? .words : .text(statement.text), exchange)
  }

  func prepare(_ reader: inout RecordReader, _ exchange: Exchange) throws(RecordFault) {
    let text = try reader.sized(by: Int32.self)
    var named: String?
    if version >= 5, try reader.bigEndian(UInt32.self) & 1 != 0 {
      named = try reader.text(sizedBy: UInt16.self)
    }
    let statement = CQLStatementText(text)
    guard isOneCopy(statement.copies, exchange) else { return }
    let keyspace = keyspace(named, statement)
    var request = head(.preparation, keyspace, exchange)
    request.append(statement.text, sizedBy: Int32.self)
    let words = [Array("PREPARE ".utf8) + statement.text, request]
    ask(words, keyspace, CQLFailure.Request(), .nothing, exchange) {
      [unowned self] outcome in
      guard case .reply(.array(let parts)) = outcome, parts.count == 2,
        case .bulk(let columnsID) = parts[0], case .bulk(let outline) = parts[1]
      else { return fail(Self.unanswerable, CQLFailure.Request(), exchange) }
      let prepared = CQLPrepared(text: text, keyspace: keyspace, columnsID: columnsID)
      connection.notes[prepared.id] = prepared.note
      var body: [UInt8] = []
      body.append(prepared.id, sizedBy: UInt16.self)
      if version >= 5 { body.append(columnsID, sizedBy: UInt16.self) }
      writeResult(.prepared, body + outline, exchange)
    }
  }

  func execute(_ reader: inout RecordReader, _ exchange: Exchange) throws(RecordFault) {
    let id = try reader.sized(by: UInt16.self)
    let known = version >= 5 ? try reader.sized(by: UInt16.self) : nil
    let options = reader.rest()
    guard let prepared = connection.notes[id].flatMap({ CQLPrepared(note: $0) }) else {
      return write(.error, CQLFailure.unprepared(id), to: exchange.stream)
    }
    let asked = try CQLOptions(options, version)
    let statement = CQLStatementText(prepared.text)
    var request = head(.statement, prepared.keyspace, exchange)
    request.append(known ?? prepared.columnsID, sizedBy: UInt16.self)
    run(
      [statement.text, request + options], prepared.keyspace,
      CQLFailure.Request(statement.text, asked.consistency),
      recordedAs: asked.hasValues ? .words : .text(statement.text), exchange)
  }

  func batch(_ reader: inout RecordReader, _ exchange: Exchange) throws(RecordFault) {
    let type = try reader.byte()
    let count = try reader.bigEndian(UInt16.self)
    var parts: [UInt8] = [type]
    parts.append(bigEndian: count)
    var texts: [[UInt8]] = []
    var copies: [String] = []
    for _ in 0..<count {
      let statement: CQLStatementText
      var name = ""
      if try reader.byte() == 0 {
        statement = CQLStatementText(try reader.sized(by: Int32.self))
      } else {
        let id = try reader.sized(by: UInt16.self)
        guard let prepared = connection.notes[id].flatMap({ CQLPrepared(note: $0) }) else {
          return write(.error, CQLFailure.unprepared(id), to: exchange.stream)
        }
        statement = CQLStatementText(prepared.text)
        name = prepared.keyspace.name
        if let copy = prepared.keyspace.copy { copies.append(copy) }
      }
      copies += statement.copies
      texts.append(statement.text)
      parts.append(name.utf8, sizedBy: UInt16.self)
      parts.append(statement.text, sizedBy: Int32.self)
      let start = reader.offset
      for _ in 0..<(try reader.bigEndian(UInt16.self)) { try reader.skipValue() }
      parts += reader.bytes[start..<reader.offset]
    }
    let options = reader.rest()
    let asked = try CQLOptions(options, version, isBatch: true)
    guard isOneCopy(copies, exchange) else { return }
    var keyspace = asked.keyspace.map { DatabaseName($0) } ?? keyspace
    keyspace.copy = copies.first ?? keyspace.copy
    let text = Self.text(ofBatch: type, texts)
    run(
      [text, head(.batch, keyspace, exchange) + parts + options], keyspace,
      CQLFailure.Request(text, asked.consistency), recordedAs: .words, exchange)
  }

  /// The batch as a person would type it.
  private static func text(ofBatch type: UInt8, _ texts: [[UInt8]]) -> [UInt8] {
    let kind = type == 1 ? "UNLOGGED " : type == 2 ? "COUNTER " : ""
    return Array("BEGIN \(kind)BATCH ".utf8)
      + Array(texts.joined(separator: Array("; ".utf8))) + Array("; APPLY BATCH".utf8)
  }

  func register(_ reader: inout RecordReader, _ exchange: Exchange) throws(RecordFault) {
    var wantsSchema = false
    for _ in 0..<(try reader.bigEndian(UInt16.self)) {
      switch try reader.text(sizedBy: UInt16.self) {
      case "SCHEMA_CHANGE": wantsSchema = true
      // There is one server, and it stays.
      case "TOPOLOGY_CHANGE", "STATUS_CHANGE": break
      case let name: throw reader.fault("Invalid value '\(name)' for Type")
      }
    }
    guard wantsSchema else { return write(.ready, [], to: exchange.stream) }
    let words = [Array("REGISTER".utf8), head(.registration, keyspace, exchange)]
    ask(words, keyspace, CQLFailure.Request(), .nothing, exchange) {
      [unowned self] _ in write(.ready, [], to: exchange.stream)
    }
  }

  // Running.

  /// The keyspace that a request is about: its own one, else that of the connection; a name in the
  /// text may choose another copy.
  private func keyspace(_ named: String?, _ statement: CQLStatementText) -> DatabaseName {
    var keyspace = named.map { DatabaseName($0) } ?? keyspace
    if let copy = statement.copy {
      keyspace.copy = copy
    } else if keyspace.copy != nil, statement.isUse {
      // `USE shop` leaves a copy.
      keyspace.copy = nil
    }
    return keyspace
  }

  /// Refuses a request that names different copies, since all of its writes would go to one.
  private func isOneCopy(_ copies: [String], _ exchange: Exchange) -> Bool {
    guard let other = copies.first(where: { $0 != copies[0] }) else { return true }
    let message = "A request can use only one copy, but this one names \(copies[0]) and \(other)"
    fail(EngineError("InvalidRequest", .usage, message), CQLFailure.Request(), exchange)
    return false
  }

  /// What the engine is told of every request.
  private func head(_ kind: Kind, _ keyspace: DatabaseName, _ exchange: Exchange) -> [UInt8] {
    var head = [version, kind.rawValue]
    head.append(keyspace.name.utf8, sizedBy: UInt16.self)
    head.append(connection.serverAddress.utf8, sizedBy: UInt16.self)
    head.append(exchange.traceID ?? [], sizedBy: UInt16.self)
    if exchange.traceID != nil {
      head.append(connection.client.address.utf8, sizedBy: UInt16.self)
    }
    return head
  }

  private func openSession(_ copy: String?) throws(EngineError) -> ClientSession {
    if let session, copy == connection.client.copyName { return session }
    try connection.client.useCopy(named: copy)
    let opened = try connection.client.session()
    session = opened
    return opened
  }

  /// Asks the engine.
  /// - Parameter finish: gets what came of it, unless it was an error.
  private func ask(
    _ words: [[UInt8]], _ keyspace: DatabaseName, _ request: CQLFailure.Request,
    _ form: ClientSession.RecordedForm, _ exchange: Exchange,
    _ finish: @escaping (Outcome) -> Void
  ) {
    do throws(EngineError) {
      try openSession(keyspace.copy).run(words: words, recordedAs: form) { [unowned self] answer in
        switch answer {
        case .success(let outcome): finish(outcome)
        case .failure(let error): fail(error, request, exchange)
        }
      }
    } catch { fail(error, request, exchange) }
  }

  private func fail(_ error: EngineError, _ request: CQLFailure.Request, _ exchange: Exchange) {
    var request = request
    request.version = version
    write(.error, CQLFailure.body(error, request), to: exchange.stream)
  }

  private func run(
    _ words: [[UInt8]], _ keyspace: DatabaseName, _ request: CQLFailure.Request,
    recordedAs form: ClientSession.RecordedForm, _ exchange: Exchange
  ) {
    ask(words, keyspace, request, form, exchange) { [unowned self] outcome in
      switch outcome {
      case .reply(.array(let parts)):
        let texts: [[UInt8]] = parts.map { if case .bulk(let bytes) = $0 { bytes } else { [] } }
        writeResult(
          .rows, texts.first ?? [], exchange,
          warnings: texts.dropFirst().map { String(decoding: $0, as: UTF8.self) })
      case .tag(let text, let warnings): finish(text, warnings, keyspace, exchange)
      default: fail(Self.unanswerable, request, exchange)
      }
    }
  }

  private static let unanswerable = EngineError(
    "ServerError", .unsupported, "this answers at the prompt only")

  // Results.

  private enum ResultKind: UInt32 {
    case void = 1
    case rows, keyspace, prepared, schemaChange
  }

  /// - Parameter text: as the engine says what was done: `USE shop`, `CREATED TABLE shop users`.
  private func finish(
    _ text: String, _ warnings: [String], _ keyspace: DatabaseName, _ exchange: Exchange
  ) {
    guard !text.isEmpty else { return writeResult(.void, [], exchange, warnings: warnings) }
    guard text.hasPrefix("USE ") else {
      return writeResult(.schemaChange, Self.body(ofChange: text), exchange, warnings: warnings)
    }
    self.keyspace = keyspace
    self.keyspace.name = String(text.dropFirst("USE ".count))
    var body: [UInt8] = []
    body.append(self.keyspace.text.utf8, sizedBy: UInt16.self)
    writeResult(.keyspace, body, exchange, warnings: warnings)
  }

  private func writeResult(
    _ kind: ResultKind, _ body: [UInt8], _ exchange: Exchange, warnings: [String] = []
  ) {
    var flags: UInt8 = 0
    var head: [UInt8] = []
    if let id = exchange.traceID {
      flags |= CQLEnvelope.Flags.traced
      head += id
    }
    if !warnings.isEmpty, version >= 4 {
      flags |= CQLEnvelope.Flags.warned
      head.append(texts: warnings)
    }
    head.append(bigEndian: kind.rawValue)
    write(.result, head + body, to: exchange.stream, flags: flags)
  }

  /// `CREATED TABLE shop users`: a name may have blanks, and stands last.
  private static func body(ofChange text: String) -> [UInt8] {
    var body: [UInt8] = []
    for word in text.split(separator: " ", maxSplits: 3) {
      body.append(word.utf8, sizedBy: UInt16.self)
    }
    return body
  }

  /// The schema has changed, by whomever.
  func take(_ push: Push, for session: ClientSession) {
    guard case .reply(.bulk(let text)) = push else { return }
    var body: [UInt8] = []
    body.append("SCHEMA_CHANGE".utf8, sizedBy: UInt16.self)
    body += Self.body(ofChange: String(decoding: text, as: UTF8.self))
    write(.event, body, to: .max)
  }
}
