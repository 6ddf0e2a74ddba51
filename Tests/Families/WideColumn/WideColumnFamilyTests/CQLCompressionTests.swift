import EngineAPI
import ServerKit
import Testing
import WideColumnFamily

@testable import CQLWire

/// Compressed requests and responses in the CQL protocol.
struct CQLCompressionTests {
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
  func `a CQL body is decompressed or rejected`(name: String, body: String, expected: String) throws
  {
    let harness = Harness([wideColumnFamily])
    let socket = harness.connect()
    _ = harness.send(Self.startup(name, version: 4), from: socket)
    let query = Self.message(.query, try #require(Base64.bytes(of: body)), version: 4, flags: 1)
    let response = try CQLResponses.texts(in: harness.send(query, from: socket)).joined()
    #expect(response.hasPrefix(expected), "\(response)")
  }

  @Test func `version 5 of the CQL protocol has LZ4 frames and no Snappy`() throws {
    let harness = Harness([wideColumnFamily])
    let socket = harness.connect()
    let responses = try ["snappy", "lz4"].flatMap {
      try CQLResponses.texts(in: harness.send(Self.startup($0, version: 5), from: socket))
    }
    #expect(responses.first?.contains("Unknown compression algorithm") == true)
    #expect(responses.last == "ready")
    // A query for the key of `system.local`, as the Python driver frames and compresses it.
    let frame =
      "NgDWAAQtD9T/GwUAAAcHAAAAYgAAAFhTRUxFQ1Qga2V5IEZST00gc3lzdGVtLmxvY2FsIAEAKGAAAQAAAAB+QK"
      + "dg"
    let output = harness.send(try #require(Base64.bytes(of: frame)), from: socket)
    let payload = try CQLFrame.read(output.span, usesLZ4: true)?.payload
    #expect(try CQLResponses.texts(in: payload ?? []) == ["rows | key=local"])
  }
}
