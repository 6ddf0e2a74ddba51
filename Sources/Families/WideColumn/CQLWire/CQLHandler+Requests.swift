import EngineAPI
import Server
import WideColumnEngine
import Workbench

/// Handles simple statements, prepared statements and batches.
extension CQLHandler {
  // Requests.

  func query(_ reader: inout RecordReader, _ exchange: Exchange) throws(RecordError) {
    let parsed = statements.statement(try reader.sized(by: Int32.self))
    var request = makeRequest(.statement, parsed.statement, exchange)
    try request.readOptions(&reader)
    guard isOneCopy(parsed.copies, exchange) else { return }
    run(request, in: keyspace(request.namedKeyspace, parsed), exchange)
  }

  func prepare(_ reader: inout RecordReader, _ exchange: Exchange) throws(RecordError) {
    let text = try reader.sized(by: Int32.self)
    var named: String?
    if version >= 5, try reader.bigEndian(UInt32.self) & 1 != 0 {
      named = try reader.text(sizedBy: UInt16.self)
    }
    let parsed = statements.statement(text)
    guard isOneCopy(parsed.copies, exchange) else { return }
    let keyspace = keyspace(named, parsed)
    submit(makeRequest(.preparation, parsed.statement, exchange), in: keyspace, exchange) {
      [unowned self] outcome in
      guard case .reply(.array(let parts)) = outcome, parts.count == 2,
        case .bulk(let columnsID) = parts[0], case .bulk(let outline) = parts[1]
      else { return fail(Self.promptOnlyError, of: nil, exchange) }
      let prepared = CQLPrepared(text: text, keyspace: keyspace, columnsID: columnsID)
      connection.notes[prepared.id] = prepared.note
      var body: [UInt8] = []
      body.append(prepared.id, sizedBy: UInt16.self)
      if version >= 5 { body.append(columnsID, sizedBy: UInt16.self) }
      writeResult(.prepared, body + outline, exchange)
    }
  }

  func execute(_ reader: inout RecordReader, _ exchange: Exchange) throws(RecordError) {
    let id = try reader.sized(by: UInt16.self)
    let known = version >= 5 ? try reader.sized(by: UInt16.self) : nil
    guard let prepared = prepared(id, exchange) else { return }
    var request = makeRequest(.statement, statements.statement(prepared.text).statement, exchange)
    request.knownColumnsID = known?.isEmpty == true ? nil : known ?? prepared.columnsID
    try request.readOptions(&reader)
    run(request, in: prepared.keyspace, exchange)
  }

  func batch(_ reader: inout RecordReader, _ exchange: Exchange) throws(RecordError) {
    var request = makeRequest(.batch, nil, exchange)
    var copies: [String] = []
    for _ in 0..<(try request.readBatchHeader(&reader)) {
      let (text, keyspace): ([UInt8], DatabaseName)
      if try reader.byte() == 0 {
        (text, keyspace) = (try reader.sized(by: Int32.self), DatabaseName(""))
      } else {
        guard let prepared = prepared(try reader.sized(by: UInt16.self), exchange) else { return }
        (text, keyspace) = (prepared.text, prepared.keyspace)
      }
      let parsed = statements.statement(text)
      if let copy = keyspace.copy { copies.append(copy) }
      copies += parsed.copies
      try request.readValues(&reader, of: parsed.statement, in: keyspace.name)
    }
    try request.readOptions(&reader)
    guard isOneCopy(copies, exchange) else { return }
    var keyspace = request.namedKeyspace.map { DatabaseName($0) } ?? keyspace
    keyspace.copy = copies.first ?? keyspace.copy
    run(request, in: keyspace, exchange)
  }

  /// - Returns: nil for an unknown id, after asking the driver to prepare the statement again.
  private func prepared(_ id: [UInt8], _ exchange: Exchange) -> CQLPrepared? {
    let prepared = connection.notes[id].flatMap { CQLPrepared(note: $0) }
    if prepared == nil { write(.error, CQLFailure.unprepared(id), to: exchange.stream) }
    return prepared
  }

  func register(_ reader: inout RecordReader, _ exchange: Exchange) throws(RecordError) {
    for _ in 0..<(try reader.bigEndian(UInt16.self)) {
      let name = try reader.text(sizedBy: UInt16.self)
      guard ["SCHEMA_CHANGE", "TOPOLOGY_CHANGE", "STATUS_CHANGE"].contains(name) else {
        throw reader.makeError("Invalid value '\(name)' for Type")
      }
      eventTypes.insert(name)
    }
    // A single server has no events about nodes.
    guard eventTypes.contains("SCHEMA_CHANGE") || connection.client.node != nil else {
      return write(.ready, [], to: exchange.stream)
    }
    submit(makeRequest(.registration, nil, exchange), in: keyspace, exchange) {
      [unowned self] _ in write(.ready, [], to: exchange.stream)
    }
  }

  // Execution.

  /// The request's keyspace, or else the connection's. A keyspace name in the statement can select
  /// another copy of the data.
  private func keyspace(_ named: String?, _ parsed: DriverStatement) -> DatabaseName {
    var keyspace = named.map { DatabaseName($0) } ?? keyspace
    if let copy = parsed.copies.first {
      keyspace.copy = copy
    } else if keyspace.copy != nil, parsed.statement.isUse {
      // A `USE` without a copy name switches back to the original data.
      keyspace.copy = nil
    }
    return keyspace
  }

  /// Refuses a request that names different copies, since all of its writes would go to one.
  private func isOneCopy(_ copies: [String], _ exchange: Exchange) -> Bool {
    guard let other = copies.first(where: { $0 != copies[0] }) else { return true }
    let message = "A request can use only one copy, but this one names \(copies[0]) and \(other)"
    fail(EngineError("InvalidRequest", .usage, message), of: nil, exchange)
    return false
  }

  private func makeRequest(
    _ kind: CQLRequest.Kind, _ statement: CQLStatement?, _ exchange: Exchange
  ) -> CQLRequest {
    var request = CQLRequest(kind, statement, version: version)
    request.serverAddress = numericServerAddress
    request.trace = exchange.traceID.map { ($0, connection.client.address) }
    return request
  }

  private func openSession(_ copy: String?) throws(EngineError) -> ClientSession {
    if let session, copy == connection.client.copyName { return session }
    do throws(EngineError) { try connection.client.useCopy(named: copy) } catch {
      // After a server error, the driver would try the other nodes.
      guard error.category == .unsupported else { throw error }
      throw EngineError("InvalidRequest", .usage, error.message)
    }
    let opened = try connection.client.session()
    session = opened
    return opened
  }

  /// Passes a request to the engine.
  /// - Parameter finish: receives the outcome unless it is an error.
  private func submit(
    _ unresolved: CQLRequest, in keyspace: DatabaseName, _ exchange: Exchange,
    _ finish: @escaping (Outcome) -> Void
  ) {
    var request = unresolved
    request.keyspace = keyspace.name
    disconnectRule = request.isSelect ? .cancel : .finish
    do throws(EngineError) {
      try openSession(keyspace.copy).run(request: request, recordedAs: request.recordedForm) {
        [unowned self, request] result in
        switch result {
        case .success(let outcome): finish(outcome)
        case .failure(let error): fail(error, of: request, exchange)
        }
      }
    } catch { fail(error, of: request, exchange) }
  }

  private func fail(_ error: EngineError, of request: CQLRequest?, _ exchange: Exchange) {
    write(.error, CQLFailure.body(error, of: request), to: exchange.stream)
  }

  private func run(_ request: CQLRequest, in keyspace: DatabaseName, _ exchange: Exchange) {
    submit(request, in: keyspace, exchange) { [unowned self] outcome in
      switch outcome {
      case .reply(.array(let parts)):
        let texts: [[UInt8]] = parts.map { if case .bulk(let bytes) = $0 { bytes } else { [] } }
        writeResult(
          .rows, texts.first ?? [], exchange,
          warnings: texts.dropFirst().map { String(decoding: $0, as: UTF8.self) })
      case .tag(let text, let warnings): finish(text, warnings.map(\.message), keyspace, exchange)
      default: fail(Self.promptOnlyError, of: request, exchange)
      }
    }
  }

  private static let promptOnlyError = EngineError(
    "ServerError", .unsupported, "this statement is available only at the prompt")

  // Results.

  private enum ResultKind: UInt32 {
    case void = 1
    case rows, keyspace, prepared, schemaChange
  }

  /// - Parameter text: the engine's status text, such as `USE shop` or `CREATED TABLE shop users`.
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

  /// Encodes a schema change such as `CREATED TABLE shop users`. The name comes last and may
  /// contain spaces.
  private static func body(ofChange text: String) -> [UInt8] {
    var body: [UInt8] = []
    for word in text.split(separator: " ", maxSplits: 3) {
      body.append(word.utf8, sizedBy: UInt16.self)
    }
    return body
  }

  /// Sends an event if the driver has registered for its type.
  func take(_ push: Push, for session: ClientSession) {
    let (type, details): (String, [UInt8])
    switch push {
    case .reply(.bulk(let text)):
      (type, details) = (
        "SCHEMA_CHANGE", Self.body(ofChange: String(decoding: text, as: UTF8.self))
      )
    case .reply(.array(let parts)):
      guard case .bulk(let name)? = parts.first, case .bulk(let body)? = parts.last else { return }
      (type, details) = (String(decoding: name, as: UTF8.self), body)
    default: return
    }
    guard eventTypes.contains(type) else { return }
    var body: [UInt8] = []
    body.append(type.utf8, sizedBy: UInt16.self)
    write(.event, body + details, to: .max)
  }
}

extension CQLRequest {
  fileprivate var recordedForm: ClientSession.RecordedForm {
    switch kind {
    case .preparation, .registration: .omitted
    case .batch: .words
    case .statement, .prompt: hasValues ? .words : .text(text)
    }
  }
}

extension CQLHandler {
  /// The system tables can report only IP addresses. For an advertised host name, they report the
  /// address at which the connection arrived, with the advertised port.
  fileprivate var numericServerAddress: String {
    let (advertised, own) = (connection.serverAddress, connection.socketAddress)
    guard advertised != own, let colon = advertised.lastIndex(of: ":"),
      let ownColon = own.lastIndex(of: ":")
    else { return advertised }
    let host = advertised[..<colon]
    if host.hasPrefix("[") || host.allSatisfy({ $0.isNumber || $0 == "." }) { return advertised }
    return (host == "localhost" ? "127.0.0.1" : String(own[..<ownColon])) + advertised[colon...]
  }
}
