import EngineAPI
import Server
import Workbench

/// The server side of Cassandra's native protocol, versions 3 to 5.
///
///     OPTIONS ─► SUPPORTED    STARTUP ─► READY, and from then on in frames if the version is 5
///     QUERY, PREPARE, EXECUTE, BATCH ─► RESULT or ERROR, with the stream ID of the request
///     REGISTER ─► READY, and an EVENT for each change of the schema or of a node
///
/// No cql statement blocks, so pipelined requests get their responses in order. The keyspace is the
/// only connection state, and it is passed to the engine with every request.
///
/// **Source:** Cassandra's `native_protocol_v5.spec` and `native_protocol_v4.spec`.
final class CQLHandler: ProtocolHandler {
  unowned let connection: Connection
  /// The protocol version of the last request.
  private(set) var version: UInt8 = 4
  private var isReady = false
  private var compression: CQLCompression?
  /// Frame payloads that have not been handled yet, including partial messages.
  private var pending: [UInt8] = []
  /// The default keyspace for unqualified names.
  var keyspace = DatabaseName("")
  var session: ClientSession?
  var statements = StatementCache()
  /// The types of events that the driver has registered for.
  var eventTypes: Set<String> = []
  /// Stopping a `SELECT` makes no difference to other clients.
  var disconnectRule = DisconnectRule.finish
  private var traceCount: UInt64 = 0

  init(_ connection: Connection) { self.connection = connection }

  private var isFramed: Bool { isReady && version >= 5 }

  func receive(_ input: Span<UInt8>) -> ReceiveResult {
    do throws(CQLError) {
      guard !isFramed else {
        guard let (payload, sizeBytes) = try CQLFrame.read(input, usesLZ4: compression != nil)
        else { return .needsMoreData }
        pending += payload
        return .consumed(sizeBytes)
      }
      guard let (envelope, sizeBytes) = try CQLEnvelope.read(input) else { return .needsMoreData }
      try handle(envelope)
      return .consumed(sizeBytes)
    } catch {
      reject(error)
      return .consumed(error.endsConnection ? input.count : CQLEnvelope.sizeBytes(of: input))
    }
  }

  func resume() -> Bool {
    var start = 0
    defer { pending.removeFirst(start) }
    while connection.hasRoom() {
      do throws(CQLError) {
        guard let (envelope, sizeBytes) = try Self.envelope(in: pending, from: start) else {
          return true
        }
        start += sizeBytes
        try handle(envelope)
      } catch {
        reject(error)
        if error.endsConnection { return false }
      }
    }
    return false
  }

  /// Takes the bytes as a parameter because a span of a class property does not compile in release
  /// builds.
  private static func envelope(
    in bytes: [UInt8], from start: Int
  ) throws(CQLError) -> (CQLEnvelope, sizeBytes: Int)? {
    try CQLEnvelope.read(bytes.span.extracting(start..<bytes.count))
  }

  private func reject(_ fault: CQLError) {
    version = fault.version ?? version
    let error = EngineError("ProtocolException", .usage, fault.reason)
    write(.error, CQLFailure.body(error, of: nil), to: fault.stream)
    if fault.endsConnection { connection.end() }
  }

  // Messages.

  private func handle(_ envelope: CQLEnvelope) throws(CQLError) {
    let stream = envelope.stream
    guard let opcode = CQLEnvelope.Opcode(rawValue: envelope.opcode) else {
      throw CQLError("Unknown opcode \(envelope.opcode)", stream: stream)
    }
    guard !isReady || version == envelope.version else {
      throw CQLError(
        "Invalid message version. Got \(envelope.version)/v\(envelope.version) but previous"
          + " messages on this connection had version \(version)/v\(version)", stream: stream)
    }
    version = envelope.version
    var envelope = envelope
    if envelope.flags & CQLEnvelope.Flags.compressed != 0, version < 5 {
      guard let compression else {
        throw CQLError("Compression was not negotiated for this connection", stream: stream)
      }
      envelope.body = try compression.decompress(envelope.body, stream: stream)
    }
    guard isReady || opcode == .startup || opcode == .options else {
      throw CQLError(
        "Unexpected message \(opcode.name), expecting STARTUP or OPTIONS", stream: stream)
    }
    do throws(RecordError) {
      try RecordReader.read(envelope.body) { (reader) throws(RecordError) in
        if envelope.flags & CQLEnvelope.Flags.payload != 0 { try reader.skipPayload() }
        try respond(opcode, envelope, &reader)
      }
    } catch {
      throw CQLError("Invalid \(opcode.name) message: \(error.reason)", stream: stream)
    }
  }

  private func respond(
    _ opcode: CQLEnvelope.Opcode, _ envelope: CQLEnvelope, _ reader: inout RecordReader
  ) throws(RecordError) {
    var exchange = Exchange(stream: envelope.stream)
    if envelope.flags & CQLEnvelope.Flags.traced != 0 { exchange.traceID = makeTraceID() }
    switch opcode {
    case .options: write(.supported, Self.supported, to: exchange.stream)
    case .startup: try start(&reader, exchange)
    case .query: try query(&reader, exchange)
    case .prepare: try prepare(&reader, exchange)
    case .execute: try execute(&reader, exchange)
    case .batch: try batch(&reader, exchange)
    case .register: try register(&reader, exchange)
    // Authentication is not required, so any credentials are accepted.
    case .authResponse: write(.authSuccess, [0xFF, 0xFF, 0xFF, 0xFF], to: exchange.stream)
    default: throw reader.makeError("Wrong protocol direction, expected REQUEST, got RESPONSE")
    }
  }

  private static let supported: [UInt8] = {
    let options = [
      ("PROTOCOL_VERSIONS", CQLEnvelope.versionNames),
      ("COMPRESSION", CQLCompression.allCases.map(\.rawValue)),
      ("CQL_VERSION", ["3.4.5"]),
    ]
    var body: [UInt8] = []
    body.append(bigEndian: UInt16(options.count))
    for (name, values) in options {
      body.append(name.utf8, sizedBy: UInt16.self)
      body.append(texts: values)
    }
    return body
  }()

  private func start(_ reader: inout RecordReader, _ exchange: Exchange) throws(RecordError) {
    guard !isReady else { throw reader.makeError("the connection is already initialized") }
    var options: [String: String] = [:]
    for _ in 0..<(try reader.bigEndian(UInt16.self)) {
      let name = try reader.text(sizedBy: UInt16.self)
      options[name] = try reader.text(sizedBy: UInt16.self)
    }
    guard options["CQL_VERSION"] != nil else {
      throw reader.makeError("Missing value CQL_VERSION in STARTUP message")
    }
    if let name = options["COMPRESSION"] {
      compression = CQLCompression(named: name, version: version)
      if compression == nil { throw reader.makeError("Unknown compression algorithm: \(name)") }
    }
    connection.client.program = [options["DRIVER_NAME"], options["DRIVER_VERSION"]]
      .compactMap { $0 }.joined(separator: " ")
    write(.ready, [], to: exchange.stream)
    isReady = true
  }

  // Responses.

  /// The identifiers that the response to a request must carry.
  struct Exchange {
    var stream: UInt16
    /// The tracing session ID; nil if the request is not traced.
    var traceID: [UInt8]?
  }

  /// Returns a timeuuid that is unique to this request.
  private func makeTraceID() -> [UInt8] {
    traceCount += 1
    // A version 1 UUID counts 100 ns intervals since 1582.
    let ticks =
      UInt64(bitPattern: connection.client.nowMilliseconds) &* 10_000 &+ 122_192_928_000_000_000
    var id: [UInt8] = []
    id.append(bigEndian: UInt32(truncatingIfNeeded: ticks))
    id.append(bigEndian: UInt16(truncatingIfNeeded: ticks >> 32))
    id.append(bigEndian: UInt16(truncatingIfNeeded: ticks >> 48) & 0x0FFF | 0x1000)
    id.append(bigEndian: 1 << 63 | UInt64(connection.client.number) << 32 | traceCount)
    return id
  }

  func write(_ opcode: CQLEnvelope.Opcode, _ body: [UInt8], to stream: UInt16, flags: UInt8 = 0) {
    let message = CQLEnvelope(
      version: version, flags: flags, stream: stream, opcode: opcode.rawValue, body: body
    ).bytes
    if isFramed {
      CQLFrame.append(message, usesLZ4: compression != nil, to: &connection.output)
    } else {
      connection.output += message
    }
  }
}

extension CQLEnvelope {
  /// The total size of a complete message, including its header.
  static func sizeBytes(of input: Span<UInt8>) -> Int {
    headerSizeBytes + (5..<headerSizeBytes).reduce(0) { $0 << 8 | Int(input[$1]) }
  }
}

extension RecordReader {
  /// Skips the custom payload, which drivers send for server plug-ins.
  fileprivate mutating func skipPayload() throws(RecordError) {
    for _ in 0..<(try bigEndian(UInt16.self)) {
      _ = try sized(by: UInt16.self)
      // A negative size has no bytes after it.
      _ = try take(max(0, Int(try bigEndian(Int32.self))))
    }
  }
}

extension [UInt8] {
  /// Appends a \[string list\].
  mutating func append(texts: [String]) {
    append(bigEndian: UInt16(truncatingIfNeeded: texts.count))
    for text in texts { append(text.utf8, sizedBy: UInt16.self) }
  }
}
