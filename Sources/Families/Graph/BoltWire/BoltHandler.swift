import EngineAPI
import GraphEngine
import Server
import Workbench

/// The server side of Neo4j's Bolt protocol, versions 4.4 and 5.0 to 5.4.
///
///     handshake ─► HELLO, LOGON ─► RUN, PULL, PULL …      ─► responses in request order
///                                  BEGIN, RUN …, COMMIT        on failure: IGNORED until RESET
///
/// **Source:** Neo4j documentation, "Bolt protocol": Message specification, Server state.
final class BoltHandler: ProtocolHandler {
  private static let messageSizeMax = 256 << 20

  unowned let connection: Connection
  private var version: BoltVersion?
  /// The default options for all requests, set by HELLO.
  private(set) var defaults = CypherRequest.Options()
  private var hasReceivedHello = false
  /// Whether the connection is in the FAILED state, in which requests are ignored until RESET.
  private var hasFailed = false
  /// The options of the open transaction; nil if there is none.
  var transaction: CypherRequest.Options?
  var results: [Int64: BoltResult] = [:]
  var lastResult: Int64 = -1
  /// The text of the running query, used to report error positions.
  var query: [UInt8] = []
  var session: ClientSession?
  /// The database name of the last request.
  var database = ""

  init(_ connection: Connection) { self.connection = connection }

  func receive(_ input: Span<UInt8>) -> ReceiveResult {
    guard version != nil else { return greet(input) }
    do throws(EngineError) {
      guard let (message, sizeBytes) = try Self.message(in: input) else { return .needsMoreData }
      if !message.isEmpty { try take(message) }
      return .consumed(sizeBytes)
    } catch {
      fail(code: "Neo.ClientError.Request.Invalid", error.message)
      connection.end()
      return .consumed(input.count)
    }
  }

  private func greet(_ input: Span<UInt8>) -> ReceiveResult {
    let bytes = (0..<min(input.count, BoltVersion.sizeBytes)).map { input[$0] }
    guard bytes.count >= 4 else { return .needsMoreData }
    guard BoltVersion.isHandshake(bytes) else {
      connection.output += Array(
        ("HTTP/1.1 400 Bad Request\r\nConnection: close\r\nContent-Type: text/plain\r\n\r\n"
          + "This is the Bolt port. Connect with a Neo4j driver, as in bolt://localhost.\r\n")
          .utf8)
      connection.end()
      return .consumed(input.count)
    }
    guard bytes.count == BoltVersion.sizeBytes else { return .needsMoreData }
    version = BoltVersion(choosingFrom: bytes)
    connection.output += version?.bytes ?? [0, 0, 0, 0]
    if version == nil { connection.end() }
    return .consumed(bytes.count)
  }

  /// Reassembles the first message in `input` from its chunks.
  /// - Returns: nil if the message is incomplete. An empty message is a NOOP keep-alive.
  private static func message(in input: Span<UInt8>) throws(EngineError)
    -> (message: [UInt8], sizeBytes: Int)?
  {
    var chunks: [Range<Int>] = []
    var (offset, total) = (0, 0)
    while true {
      guard offset + 2 <= input.count else { return nil }
      let size = Int(input[offset]) << 8 | Int(input[offset + 1])
      offset += 2
      if size == 0 { break }
      chunks.append(offset..<offset + size)
      offset += size
      total += size
      guard total <= messageSizeMax else {
        throw Self.invalid("a message has more than \(messageSizeMax) bytes")
      }
    }
    var message: [UInt8] = []
    message.reserveCapacity(total)
    for chunk in chunks {
      input.extracting(chunk).withUnsafeBufferPointer { message.append(contentsOf: $0) }
    }
    return (message, offset)
  }

  private static func invalid(_ reason: String) -> EngineError {
    EngineError("InvalidRequest", .usage, reason)
  }

  private func take(_ message: [UInt8]) throws(EngineError) {
    var reader = PackStreamReader(message)
    let tag = try reader.messageTag()
    guard let request = BoltRequest(rawValue: tag) else {
      throw Self.invalid("unknown message type \(tag)")
    }
    if hasFailed, request != .reset, request != .goodbye { return write(.ignored) }
    guard hasReceivedHello || request == .hello || request == .goodbye else {
      throw Self.invalid("the first message must be HELLO")
    }
    switch request {
    case .hello: try greet(try reader.metadata())
    case .goodbye: connection.end()
    case .reset: reset()
    case .run: run(&reader)
    case .begin: begin(try reader.metadata())
    case .commit, .rollBack: end(isCommitted: request == .commit)
    case .pull, .discard:
      let (count, id) = try BoltFields.stream(try reader.metadata())
      streamRecords(upTo: count, of: id, sendsRecords: request == .pull)
    case .route:
      // Every router has the same table, so the bookmarks do not matter.
      let (context, _) = (try reader.metadata(), try reader.metadata())
      route(context, try reader.metadata())
    case .logOn:
      try BoltFields.checkLogOn(try reader.metadata())
      succeed()
    case .telemetry, .logOff: succeed()
    }
  }

  private func greet(_ options: Value) throws(EngineError) {
    hasReceivedHello = true
    let agent = options["user_agent"]?.string
    connection.client.program = agent ?? ""
    var fields: [Value.Field] = [
      .init("server", .text("Neo4j/\(cypherServerVersion)")),
      .init("connection_id", .text("bolt-\(connection.client.number)")),
      .init("hints", .document([])),
    ]
    let isLegacy = version?.major == 4
    // A client of version 4.4 can ask for the date-times of version 5.
    var usesUTC = false
    if isLegacy, case .array(let patches)? = options["patch_bolt"], patches.contains("utc") {
      usesUTC = true
      fields.append(.init("patch_bolt", ["utc"]))
    }
    defaults = CypherRequest.Options(isLegacy: isLegacy, usesUTC: usesUTC)
    try defaults.read(options)
    succeed(PackStreamWriter.encoded(.document(fields)))
  }

  /// Handles ROUTE. A single server lists itself, at the address that the client used.
  private func route(_ context: Value, _ options: Value) {
    let request: (address: String?, policy: String?, database: String?)
    do throws(EngineError) {
      request = try BoltFields.route(context: context, extra: options)
    } catch {
      return fail(error)
    }
    let name = request.database ?? "neo4j"
    if let error = Self.validationError(ofDatabase: name) { return fail(error) }
    if isInCluster() { return routeInCluster(database: request.database, policy: request.policy) }
    // A single server satisfies every policy.
    let address = request.address ?? connection.serverAddress
    let servers = ["WRITE", "READ", "ROUTE"].map { role -> Value in
      ["role": .text(role), "addresses": [.text(address)]]
    }
    let table: Value = ["ttl": .int64(300), "db": .text(name), "servers": .array(servers)]
    succeed(PackStreamWriter.encoded(["rt": table]))
  }

  // MARK: - Responses

  func write(_ response: BoltResponse, _ field: [UInt8]? = nil) {
    connection.output.append(boltMessage: response.rawValue, field.map { [$0[...]] } ?? [])
  }

  func succeed(_ fields: [UInt8] = [0xA0]) { write(.success, fields) }

  func fail(_ error: EngineError) {
    fail(code: BoltFailure.code(of: error), BoltFailure.message(of: error, in: query))
  }

  private func fail(code: String, _ message: String) {
    hasFailed = true
    write(.failure, PackStreamWriter.encoded(["code": .text(code), "message": .text(message)]))
  }

  /// Handles RESET: discards open results, rolls back the transaction and clears the FAILED state.
  private func reset() {
    results = [:]
    finishTransaction { [unowned self] in
      hasFailed = false
      succeed()
    }
  }
}

extension Value {
  var string: String? { if case .text(let text) = self { text } else { nil } }
}
