import Compression
import EngineAPI
import SearchFamily
import ServerKit
import Testing

/// Compressed requests and responses in HTTP.
@Suite struct HTTPCompressionTests {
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
  func `an HTTP body is decoded or rejected`(index: Int, isChunked: Bool) {
    let (coding, body, status) = Self.bodies[index]
    let harness = Harness([searchFamily])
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
    let harness = Harness([searchFamily])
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

}
