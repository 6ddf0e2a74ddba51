import EngineAPI
import RemoteClient
import ServerKit
import TestKit
import Testing
import WideColumnFamily

@testable import CQLWire
@testable import Server
@testable import WideColumnEngine
@testable import Workbench

/// Byte-level tests of Cassandra's native protocol.
@Suite struct CQLTests {
  private let harness = Harness([wideColumnFamily])

  /// Encodes a request, by default for protocol version 4.
  private static func message(
    _ opcode: CQLEnvelope.Opcode, _ body: [UInt8] = [], version: UInt8 = 4, flags: UInt8 = 0
  ) -> [UInt8] {
    let envelope = CQLEnvelope(
      version: version, flags: flags, stream: 7, opcode: opcode.rawValue, body: body)
    return [version] + envelope.bytes.dropFirst()
  }

  private static func startup(version: UInt8 = 4) -> [UInt8] {
    var body: [UInt8] = [0, 1]
    for text in ["CQL_VERSION", "3.4.5"] { body.append(text.utf8, sizedBy: UInt16.self) }
    return message(.startup, body, version: version)
  }

  /// Encodes a QUERY at consistency ONE with no options.
  private static func query(_ text: String, flags: UInt8 = 0) -> [UInt8] {
    var body: [UInt8] = []
    body.append(text.utf8, sizedBy: Int32.self)
    return message(.query, body + [0, 1, 0], flags: flags)
  }

  private func connect() -> Int {
    let socket = harness.connect()
    _ = harness.send(Self.startup(), from: socket)
    return socket
  }

  private func run(_ text: String, flags: UInt8 = 0, from socket: Int) throws -> String {
    let output = harness.send(Self.query(text, flags: flags), from: socket)
    return try CQLResponses.texts(in: output).joined(separator: "; ")
  }

  private static let keyspace =
    "CREATE KEYSPACE shop WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 1}"

  @Test(arguments: [4, 5])
  func `a recorded driver session gets the same responses as from Cassandra`(version: Int) throws {
    let socket = harness.connect()
    let recording = version == 4 ? Recordings.cassandra4 : Recordings.cassandra5
    var responses: [String] = []
    for (index, write) in recording.enumerated() {
      let output = harness.send(Recordings.bytes(of: write), from: socket)
      responses += try CQLResponses.texts(in: output, isFramed: version == 5 && index > 1)
    }
    let expected = [
      "supported", "ready", "change CREATED KEYSPACE pens", "use pens", "use pens",
      "change CREATED TABLE pens pens", "prepared", "done", "done",
      "more rows | id=1 colour=red | id=2 colour=blue", "rows | id=3 colour=green", "prepared",
      "rows | colour=blue", "rows | [applied]=\u{0} id=1 colour=red",
      "error 2000 line 1:0 no viable alternative at input 'SELEC' ([SELEC]...)\n"
        + "Did you mean SELECT?", "change DROPPED KEYSPACE pens",
    ]
    #expect(responses == expected)
    #expect(harness.workbench.hub.clients.first?.program == "Apache Cassandra Python Driver 3.30.1")
  }

  /// Malformed input, each with the error response that precedes the disconnect.
  private static let broken: [(bytes: [UInt8], response: String)] = [
    (
      [0x42, 0, 0, 1, 5, 0, 0, 0, 0],
      "error a Invalid or unsupported protocol version (66); supported versions are (3/v3, 4/v4,"
        + " 5/v5)"
    ),
    (
      Array("GET / HTTP/1.1\r\n\r\n".utf8),
      "error a Invalid or unsupported protocol version (71); supported versions are (3/v3, 4/v4,"
        + " 5/v5)"
    ),
    (
      [0x84, 0, 0, 1, 5, 0, 0, 0, 0],
      "error a Wrong protocol direction, expected REQUEST, got RESPONSE"
    ),
    (
      [4, 0, 0, 1, 7, 0x10, 0, 0, 1],
      "error a Request is too big: length 268435457 exceeds maximum allowed length 268435456."
    ),
  ]

  @Test(arguments: broken.indices)
  func `malformed input closes the connection with an error`(index: Int) throws {
    let (socket, other) = (harness.connect(), connect())
    let response = try CQLResponses.texts(in: harness.send(Self.broken[index].bytes, from: socket))
    #expect(response == [Self.broken[index].response])
    #expect(harness.closedClients == [socket])
    #expect(try run("SELECT key FROM system.local", from: other) == "rows | key=local")
  }

  /// Invalid requests that get an error but leave the connection open.
  private static let invalidRequests: [(bytes: [UInt8], response: String)] = [
    (message(.query), "error a Invalid QUERY message: unexpected end of data"),
    (startup(), "error a Invalid STARTUP message: the connection is already initialized"),
    (
      message(.ready),
      "error a Invalid READY message: Wrong protocol direction, expected REQUEST, got RESPONSE"
    ),
    ([4, 0, 0, 7, 0x33, 0, 0, 0, 0], "error a Unknown opcode 51"),
    (
      message(.options, version: 3),
      "error a Invalid message version. Got 3/v3 but previous messages on this connection had"
        + " version 4/v4"
    ),
    (
      message(.execute, [0, 2, 1, 2, 0, 1, 0]),
      "error 2500 Prepared query with ID 0102 not found (either the query was not prepared on this"
        + " host (maybe the host has been restarted?) or you have prepared too many queries and it"
        + " has been evicted from the internal cache)"
    ), (message(.authResponse, [0, 0, 0, 0]), "authSuccess"),
  ]

  @Test(arguments: invalidRequests.indices)
  func `an invalid request is rejected, and the next one is served`(index: Int) throws {
    let socket = connect()
    let output = harness.send(Self.invalidRequests[index].bytes, from: socket)
    #expect(try CQLResponses.texts(in: output) == [Self.invalidRequests[index].response])
    #expect(try run("SELECT key FROM system.local", from: socket) == "rows | key=local")
  }

  @Test func `queries are rejected before STARTUP`() throws {
    let socket = harness.connect()
    #expect(try run("SELECT 1", from: socket).contains("expecting STARTUP or OPTIONS"))
    #expect(try CQLResponses.texts(in: harness.send(Self.startup(), from: socket)) == ["ready"])
  }

  @Test func `registered clients receive schema change events`() throws {
    let (socket, other) = (connect(), connect())
    var body: [UInt8] = []
    body.append(texts: ["STATUS_CHANGE", "SCHEMA_CHANGE"])
    let ready = harness.send(Self.message(.register, body), from: other)
    #expect(try CQLResponses.texts(in: ready) == ["ready"])
    let statements = [
      (Self.keyspace, "CREATED KEYSPACE shop"), ("USE shop", nil),
      ("CREATE TABLE t (a int PRIMARY KEY, b text)", "CREATED TABLE shop t"),
      ("CREATE TABLE IF NOT EXISTS t (a int PRIMARY KEY)", nil),
      ("CREATE INDEX i ON t (b)", "UPDATED TABLE shop t"), ("TRUNCATE t", nil),
      ("DROP INDEX i", "UPDATED TABLE shop t"), ("CREATE TYPE p (x int)", "CREATED TYPE shop p"),
      ("DROP TYPE p", "DROPPED TYPE shop p"), ("ALTER TABLE t ADD c int", "UPDATED TABLE shop t"),
      ("DROP TABLE t", "DROPPED TABLE shop t"), ("DROP KEYSPACE shop", "DROPPED KEYSPACE shop"),
    ]
    for (statement, change) in statements {
      let response = try run(statement, from: socket)
      #expect(
        response == change.map { "change \($0)" } ?? (statement == "USE shop" ? "use shop" : "done")
      )
      let events = try CQLResponses.texts(in: harness.take(other))
      #expect(events == (change.map { ["event SCHEMA_CHANGE \($0)"] } ?? []))
    }
  }

  @Test func `event registrations survive an undo`() throws {
    let (socket, other) = (connect(), connect())
    _ = harness.send(Self.message(.register, [0, 1, 0, 13] + "SCHEMA_CHANGE".utf8), from: other)
    _ = try run(Self.keyspace, from: socket)
    _ = try harness.workbench.time.undo(in: 0)
    _ = harness.take(other)
    _ = try run(Self.keyspace, from: socket)
    let events = try CQLResponses.texts(in: harness.take(other))
    #expect(events == ["event SCHEMA_CHANGE CREATED KEYSPACE shop"])
  }

  @Test func `driver statements are recorded in script syntax`() throws {
    let socket = connect()
    var lines: [String?] = []
    harness.workbench.hub.recordClient = { lines.append($1) }
    for statement in [
      "SELECT key FROM system.local", "USE system;", "SELECT key FROM local -- all",
    ] { _ = try run(statement, from: socket) }
    #expect(
      lines == ["SELECT key FROM system.local;", "USE system;", "SELECT key FROM local -- all\n;"])
  }

  @Test func `a keyspace name can select a copy`() throws {
    let socket = connect()
    for statement in [Self.keyspace, "USE shop", "CREATE TABLE t (a int PRIMARY KEY)"] {
      _ = try run(statement, from: socket)
    }
    #expect(try run("USE \"shop@test-17\"", from: socket) == "use shop@test-17")
    _ = try run("INSERT INTO t (a) VALUES (1)", from: socket)
    #expect(try run("SELECT a FROM t", from: socket) == "rows | a=1")
    #expect(try run("USE shop", from: socket) == "use shop")
    #expect(try run("SELECT a FROM t", from: socket) == "rows")
    #expect(try run("SELECT a FROM \"shop@test-17\".t", from: socket) == "rows | a=1")
    _ = try run("USE \"shop@test-17\"", from: socket)
    #expect(try run("/* back */ USE shop", from: socket) == "use shop")
    let batch =
      #"BEGIN BATCH DELETE FROM "shop@x".t WHERE a = 1; DELETE FROM "shop@y".t WHERE a = 1;"#
    #expect(try run(batch + " APPLY BATCH", from: socket).contains("only one copy"))
  }

  @Test(arguments: [
    ("USE \"shop@x\"", "USE \"shop\"", "x"), ("SELECT '\"a@b\"' /* \"c@d\" */", nil, nil),
    ("SELECT * FROM \"s@x-1\".t -- \"n@o\"", "SELECT * FROM \"s\".t -- \"n@o\"", "x-1"),
    ("INSERT INTO \"T\" VALUES ('me@home')", nil, nil), ("SELECT \"a@", nil, nil),
  ])
  func `a copy suffix is recognized only in names`(text: String, left: String?, copy: String?) {
    let parsed = DriverStatement(Array(text.utf8))
    #expect(String(decoding: parsed.statement.text, as: UTF8.self) == left ?? text)
    #expect(parsed.copies.first == copy)
  }

  @Test func `responses flag tracing and warnings`() throws {
    let socket = connect()
    let response = try run("SELECT count(*) FROM system.peers", flags: 2, from: socket)
    #expect(response.hasPrefix("traced 'Aggregation query used without partition key' rows"))
    #expect(
      try run("SELECT command FROM system_traces.sessions", from: socket) == "rows | command=QUERY")
  }

  @Test func `an injected error has the fields of its error code`() throws {
    let socket = connect()
    harness.workbench.hub.injection.faults = [
      ClientFault(
        familyIndex: 0, event: "select", number: 1,
        action: .error(code: "Unavailable", message: "too few"))
    ]
    let output = harness.send(Self.query("SELECT key FROM system.local"), from: socket)
    // Consistency ONE, one node required, none alive.
    #expect(output.suffix(10) == [0, 1, 0, 0, 0, 1, 0, 0, 0, 0])
    #expect(try CQLResponses.texts(in: output) == ["error 1000 too few"])
  }

  @Test func `frame checksums match the specification`() throws {
    // The header checksum that the Python driver sent for a frame containing only OPTIONS.
    #expect(CQLFrame.checksum(ofHeader: 0x020009) == 0xC1C8A4)
    var frames: [UInt8] = []
    let message = [UInt8](repeating: 7, count: 300_000)
    CQLFrame.append(message, to: &frames)
    var read: [UInt8] = []
    while let (payload, size) = try CQLFrame.read(frames.span) {
      read += payload
      frames.removeFirst(size)
    }
    #expect(read == message && frames.isEmpty)
  }
}
