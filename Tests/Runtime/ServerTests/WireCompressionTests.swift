import Compression
import EngineAPI
import Testing
import WideColumnFamily

@testable import CQLWire

/// Compressed requests and responses in HTTP and in the CQL protocol.
@Suite struct WireCompressionTests {
  private static let document = Array(#"{"name":"Rex"}"#.utf8)

  private static func compressed(_ codec: Codec, _ bytes: [UInt8] = document) -> [UInt8] {
    bytes.withUnsafeBytes { codec.compress($0) }
  }

  private static let bodies: [(coding: String, body: [UInt8], status: Int)] = [
    ("gzip", compressed(.gzip), 201), ("X-GZIP", compressed(.gzip), 201),
    ("deflate", compressed(.zlib), 201), ("deflate", compressed(.deflate), 201),
    ("identity", document, 201), ("br", document, 415), ("gzip, gzip", compressed(.gzip), 415),
    ("gzip", document, 400), ("gzip", compressed(.gzip).dropLast(), 400),
  ]

  @Test(arguments: bodies.indices, [false, true])
  func `an HTTP body is decoded or refused`(index: Int, isChunked: Bool) {
    let (coding, body, status) = Self.bodies[index]
    let harness = Harness()
    let socket = harness.connect("search")
    var request = Array(
      ("PUT /pets/_doc/1 HTTP/1.1\r\nContent-Type: application/json\r\n"
        + "Content-Encoding: \(coding)\r\n").utf8)
    if isChunked {
      request += "Transfer-Encoding: chunked\r\n\r\n".utf8
      for byte in body { request += [0x31, 13, 10, byte, 13, 10] }
      request += "0\r\n\r\n".utf8
    } else {
      request += Array("Content-Length: \(body.count)\r\n\r\n".utf8) + body
    }
    #expect(harness.send(request, from: socket).starts(with: "HTTP/1.1 \(status) ".utf8))
    let found = harness.send("GET /pets/_doc/1 HTTP/1.1\r\n\r\n", from: socket)
    #expect(found.contains(status == 201 ? #"{"name":"Rex"}"# : "404 Not Found"))
  }

  @Test(
    arguments: [
      ("gzip, deflate, br", .gzip), ("deflate, gzip;q=0.5", .zlib), ("*", .gzip),
      ("gzip; q=0, *", .zlib), ("gzip;q=0", nil), ("br", nil),
    ] as [(String, Codec?)])
  func `an HTTP response uses the coding that the client prefers`(header: String, codec: Codec?)
    throws
  {
    let harness = Harness()
    let request = Array("GET / HTTP/1.1\r\nAccept-Encoding: \(header)\r\n\r\n".utf8)
    let response = harness.send(request, from: harness.connect("search"))
    let end = try #require(
      response.indices.first { response[$0...].starts(with: [13, 10, 13, 10]) })
    let (head, body) = (String(decoding: response[..<end], as: UTF8.self), response[(end + 4)...])
    #expect(head.hasSuffix("content-length: \(body.count)"))
    #expect(head.contains("content-encoding") == (codec != nil))
    let plain = try body.withUnsafeBytes { try codec?.decompress($0, sizeBytesMax: 1 << 20) }
    #expect(try JSON(parsing: plain ?? Array(body))["version"] != nil)
  }

  private static func message(
    _ opcode: CQLEnvelope.Opcode, _ body: [UInt8], version: UInt8, flags: UInt8 = 0
  ) -> [UInt8] {
    let envelope = CQLEnvelope(
      version: version, flags: flags, stream: 7, opcode: opcode.rawValue, body: body)
    return [version] + envelope.bytes.dropFirst()
  }

  private static func startup(_ compression: String, version: UInt8) -> [UInt8] {
    var body: [UInt8] = [0, 2]
    for text in ["CQL_VERSION", "3.4.5", "COMPRESSION", compression] {
      body.append(text.utf8, sizedBy: UInt16.self)
    }
    return message(.startup, body, version: version)
  }

  @Test(
    arguments: [
      ("lz4", "AAAAI/AUAAAAHFNFTEVDVCBrZXkgRlJPTSBzeXN0ZW0ubG9jYWwAAQA=", "rows | key=local"),
      ("snappy", "I4gAAAAcU0VMRUNUIGtleSBGUk9NIHN5c3RlbS5sb2NhbAABAA==", "rows | key=local"),
      ("snappy", "BQA=", "error a The compressed message is corrupt"),
      ("lz4", "f////wA=", "error a The compressed message decompresses to more than the limit"),
    ])
  func `a CQL body is decompressed or refused`(name: String, body: String, expected: String) throws
  {
    let harness = Harness([wideColumnFamily])
    let socket = harness.connect()
    _ = harness.send(Self.startup(name, version: 4), from: socket)
    let query = Self.message(.query, try #require(Base64.bytes(of: body)), version: 4, flags: 1)
    let answer = try CQLAnswers.texts(in: harness.send(query, from: socket)).joined()
    #expect(answer.hasPrefix(expected), "\(answer)")
  }

  @Test func `version 5 of the CQL protocol has LZ4 frames and no Snappy`() throws {
    let harness = Harness([wideColumnFamily])
    let socket = harness.connect()
    let answers = try ["snappy", "lz4"].flatMap {
      try CQLAnswers.texts(in: harness.send(Self.startup($0, version: 5), from: socket))
    }
    #expect(answers.first?.contains("Unknown compression algorithm") == true)
    #expect(answers.last == "ready")
    // A query for the key of `system.local`, as the Python driver frames and compresses it.
    let frame =
      "NgDWAAQtD9T/GwUAAAcHAAAAYgAAAFhTRUxFQ1Qga2V5IEZST00gc3lzdGVtLmxvY2FsIAEAKGAAAQAAAAB+QK"
      + "dg"
    let output = harness.send(try #require(Base64.bytes(of: frame)), from: socket)
    let payload = try CQLFrame.read(output.span, usesLZ4: true)?.payload
    #expect(try CQLAnswers.texts(in: payload ?? []) == ["rows | key=local"])
  }
}
