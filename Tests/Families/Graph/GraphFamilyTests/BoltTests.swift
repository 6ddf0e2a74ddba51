import EngineAPI
import GraphFamily
import ServerKit
import TestKit
import Testing
import Workbench

@testable import BoltWire
@testable import GraphEngine
@testable import Server

/// Byte-level tests of Bolt, Neo4j's wire protocol.
@Suite struct BoltTests {
  private let harness = Harness([graphFamily])
  private static let greeting: [UInt8] =
    [0x60, 0x60, 0xB0, 0x17, 0, 4, 4, 5] + [0, 0, 4, 4]
    + [UInt8](repeating: 0, count: 8)

  /// Encodes a request as a single chunk.
  private static func request(_ tag: UInt8, _ fields: [Value]) -> [UInt8] {
    var bytes = [0xB0 | UInt8(fields.count), tag]
    for field in fields { bytes += PackStreamWriter.encoded(field) }
    return [UInt8(bytes.count >> 8), UInt8(bytes.count & 0xFF)] + bytes + [0, 0]
  }

  private static func text(of value: Value) -> String {
    switch value {
    case .null: "null"
    case .boolean(let isTrue): "\(isTrue)"
    case .int64(let number): "\(number)"
    case .double(let number): "\(number)"
    case .text(let text): "'\(text)'"
    case .array(let values): "[\(values.map(text).joined(separator: ", "))]"
    case .document(let fields):
      "{\(fields.map { "\($0.name): \(text(of: $0.value))" }.joined(separator: ", "))}"
    default: "?"
    }
  }

  /// Decodes responses into text. Nested structures are shown as null.
  private static func responses(in output: [UInt8]) throws -> [String] {
    var (responses, rest) = ([String](), output[...])
    while rest.count > 2 {
      var message: [UInt8] = []
      while let high = rest.popFirst(), let low = rest.popFirst(), high | low != 0 {
        let size = Int(high) << 8 | Int(low)
        message += rest.prefix(size)
        rest = rest.dropFirst(size)
      }
      var reader = PackStreamReader(message)
      let tag = try reader.messageTag()
      let name = BoltResponse(rawValue: tag).map { "\($0)" } ?? "?"
      responses.append(name + (reader.isAtEnd ? "" : " \(text(of: try reader.metadata()))"))
    }
    return responses
  }

  private func connect() -> Int {
    let socket = harness.connect()
    #expect(harness.send(Self.greeting, from: socket) == [0, 0, 4, 5])
    _ = harness.send(Self.request(0x01, [[:]]), from: socket)
    return socket
  }

  private func run(_ query: String, _ options: Value = [:], from socket: Int) throws -> [String] {
    let bytes =
      Self.request(0x10, [.text(query), [:], options]) + Self.request(0x3F, [["n": .int64(-1)]])
    return try Self.responses(in: harness.send(bytes, from: socket))
  }

  @Test func `a recorded driver session gets the same responses as from Neo4j`() throws {
    let socket = harness.connect()
    var responses: [String] = []
    for (index, write) in Recordings.neo4j.enumerated() {
      let output = harness.send(Recordings.bytes(of: write), from: socket)
      if index == 0 {
        #expect(output == [0, 0, 4, 5])
      } else {
        responses += try Self.responses(in: output)
      }
      let node: [UInt8] = [0xB1, 0x71, 0x91, 0xB4, 0x4E, 0, 0x91, 0x86] + Array("Person".utf8)
      if index == 2 { #expect(output.indices.contains { output[$0...].starts(with: node) }) }
    }
    let end = "t_last: 0, db: 'neo4j'"
    let message =
      "Invalid input 'RETRUN': expected a clause, such as MATCH or RETURN (line 1, column 1"
      + " (offset: 0))\n\"RETRUN 1\"\n ^"
    let expected = [
      "success {server: 'Neo4j/5.24.0', connection_id: 'bolt-1', hints: {}}", "success {}",
      "success {fields: ['a'], t_first: 0}", "record [null]",
      "success {type: 'rw', stats: {nodes-created: 2, relationships-created: 1, properties-set: 1,"
        + " labels-added: 1, contains-updates: true}, \(end), bookmark: 'loupe:1'}",
      "success {fields: ['n'], t_first: 0}", "record [1]", "record [2]", "success {has_more: true}",
      "record [3]", "success {type: 'r', \(end), bookmark: 'loupe:1'}", "success {}",
      "success {fields: [], t_first: 0, qid: 2}",
      "success {type: 'w', stats: {nodes-created: 1, labels-added: 1, contains-updates: true},"
        + " \(end)}",
      "success {bookmark: 'loupe:2'}",
      "failure {code: 'Neo.ClientError.Statement.SyntaxError', message: '\(message)'}", "ignored",
      "success {}",
    ]
    #expect(responses == expected)
    #expect(harness.closedClients == [socket])
  }

  /// Invalid handshakes and requests, each with a substring of the expected last response.
  private static let broken: [(bytes: [UInt8], response: String)] = [
    (Array("GET / HTTP/1.1\r\n".utf8), "This is the Bolt port"),
    ([0x60, 0x60, 0xB0, 0x17] + [UInt8](repeating: 9, count: 16), "\0\0\0\0"),
    (greeting + request(0x10, ["RETURN 1", [:], [:]]), "the first message must be HELLO"),
    (greeting + request(0x01, [[:]]) + request(0x55, []), "unknown message type 85"),
    (greeting + request(0x01, [[:]]) + request(0x3F, [[:]]), "must be -1 or at least 1"),
    (greeting + request(0x01, [[:]]) + request(0x2F, [["n": 0]]), "must be -1 or at least 1"),
    (greeting + request(0x01, [[:]]) + request(0x3F, [["n": 1, "qid": "x"]]), "qid"),
    (greeting + request(0x01, [[:]]) + request(0x6A, [["scheme": 1]]), "scheme"),
    (greeting + [0, 3, 0xB1, 0x01, 0xDF, 0, 0], "unknown marker"),
    (greeting + [0, 3, 0xB1, 0x01, 0xD6, 0, 0], "truncated"),
    (
      greeting + [0, 202, 0xB1, 0x01] + [UInt8](repeating: 0x91, count: 200) + [0, 0], "too deeply"
    ),
  ]

  @Test(arguments: broken.indices)
  func `a malformed message closes the connection with an error`(index: Int) {
    let (socket, other) = (harness.connect(), harness.connect())
    let response = harness.send(Self.broken[index].bytes, from: socket)
    #expect(String(decoding: response, as: UTF8.self).contains(Self.broken[index].response))
    #expect(harness.closedClients == [socket])
    #expect(harness.send(Self.greeting, from: other) == [0, 0, 4, 5])
  }

  @Test func `waiting too long for another transaction gives LockAcquisitionTimeout`() throws {
    let (writer, other) = (connect(), connect())
    _ = harness.send(Self.request(0x11, [[:]]), from: writer)
    _ = try run("CREATE (:A)", from: writer)
    #expect(try run("CREATE (:A)", from: other).isEmpty)
    harness.wait(milliseconds: 9_999)
    #expect(harness.take(other).isEmpty)
    harness.wait(milliseconds: 1)
    let responses = try Self.responses(in: harness.take(other))
    #expect(
      responses.first?.contains("Neo.TransientError.Transaction.LockAcquisitionTimeout") == true)
    #expect(responses.last == "ignored")
    _ = harness.send(Self.request(0x0F, []), from: other)
    #expect(try run("CREATE (:A)", from: other).isEmpty)
    _ = harness.send(Self.request(0x12, []), from: writer)
    #expect(try Self.responses(in: harness.take(other)).count == 2)
    #expect(try run("MATCH (a:A) RETURN count(a)", from: other)[1] == "record [2]")
  }

  @Test func `an invalid parameter fails the query and keeps the connection`() throws {
    let socket = connect()
    // RUN "x" {p: <a structure with the unknown tag Z>} {}
    let bytes: [UInt8] = [0, 10, 0xB3, 0x10, 0x81, 0x78, 0xA1, 0x81, 0x70, 0xB0, 0x5A, 0xA0, 0, 0]
    let responses = try Self.responses(in: harness.send(bytes, from: socket))
    #expect(responses.first?.contains("Neo.ClientError.Request.Invalid") == true)
    _ = harness.send(Self.request(0x0F, []), from: socket)
    #expect(try run("RETURN 1", from: socket)[1] == "record [1]")
  }

  @Test func `ROUTE validates known fields and accepts unknown ones`() throws {
    func route(_ context: Value, _ extra: Value) throws -> String {
      let request = Self.request(0x66, [context, [], extra])
      return try Self.responses(in: harness.send(request, from: connect())).joined()
    }
    #expect(try route(["address": "a:1", "region": "x"], ["new": 1]).contains("['a:1']"))
    #expect(try route(["address": 1], [:]).hasPrefix("failure"))
    #expect(try route([:], ["db": 1]).hasPrefix("failure"))
    #expect(try route([:], ["imp_user": "ann"]).hasPrefix("failure"))
  }

  @Test func `a request is stored in the form that earlier releases wrote`() throws {
    let parameters = PackStreamWriter.encoded(["n": 1])
    let options = PackStreamWriter.encoded(["legacy": true, "read": true, "timeout": 5])
    let words = [Array("RETURN $n".utf8), parameters, options]
    let request = try CypherRequest(storedWords: words)
    #expect(request.options.isReadOnly && request.options.timeoutMilliseconds == 5)
    #expect(request.storedWords == words)
  }

  @Test func `a fault matches a word of the query`() throws {
    let socket = connect()
    harness.workbench.hub.injection.faults = [
      ClientFault(familyIndex: 0, event: "create", number: 1, action: .drop)
    ]
    #expect(try run("RETURN 1", from: socket)[1] == "record [1]")
    #expect(try run("CREATE (:A)", from: socket).isEmpty)
    #expect(harness.closedClients == [socket])
  }

  @Test func `only the default database and its copies can be selected`() throws {
    let socket = connect()
    _ = try run("CREATE (:A)", ["db": "shop@x"], from: socket)
    let count = "MATCH (a:A) RETURN count(a)"
    #expect(try run(count, ["db": "shop@x"], from: socket)[1] == "record [1]")
    #expect(try run(count, ["db": "neo4j"], from: socket)[1] == "record [0]")
    #expect(try run(count, ["db": "system"], from: connect())[0].contains("SemanticError"))
    #expect(try run("CALL db.ping()", ["db": "system"], from: socket)[2].contains("system"))
    #expect(try run(count, ["db": "shop"], from: socket)[0].contains("DatabaseNotFound"))
  }
}
