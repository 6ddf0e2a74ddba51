import Compression
import EngineAPI
import TestKit
import Testing

@Suite struct CodecTests {
  private static let text = Array(repeatElement(Array("abcdefgh".utf8), count: 40).joined())

  private static func compress(_ bytes: [UInt8], _ codec: Codec) -> [UInt8] {
    bytes.withUnsafeBytes { codec.compress($0) }
  }

  /// - Parameter codec: nil for Snappy.
  private static func decompress(_ bytes: [UInt8], _ codec: Codec?, limit: Int = 1 << 20)
    -> Result<[UInt8], DecompressionError>
  {
    bytes.withUnsafeBytes { bytes in
      Result { () throws(DecompressionError) in
        guard let codec else { return try Snappy.decompress(bytes, sizeBytesMax: limit) }
        return try codec.decompress(bytes, sizeBytesMax: limit)
      }
    }
  }

  private static func input(
    _ bytes: [UInt8], _ codec: Codec, checksum: UInt32? = nil, limit: Int = 1 << 20,
    memory: (any MemoryGauge)? = nil
  ) -> DecompressingInput {
    let budget = StatementBudget(interrupt: InterruptFlag(), memory: memory, intervalBytes: 0)
    return DecompressingInput(
      MemoryInput(bytes), codec, checksum: checksum, sizeBytesMax: limit, budget: budget
    ) { EngineError("test", .corruption, $0.description) }
  }

  /// `text`, as compressed by the Python packages and the command-line tools.
  private static let foreign: [(codec: Codec?, base64: String)] = [
    (.gzip, "H4sIAAAAAAACA0tMSk5JTUvPSBylyaIBTybCl0ABAAA="),
    (.zlib, "eJxLTEpOSU1Lz0gcpcmiAcISfaE="),
    (.deflate, "S0xKTklNS89IHKXJogE="),
    (.zstd, "KLUv/QRYfQAAQGFiY2RlZmdoAQA1UwsXS+ct/g=="),
    (.lz4, "BCJNGGRApxMAAACPYWJjZGVmZ2gIAP8hUGRlZmdoAAAAAJ8RI9U="),
    (nil, "glNOQVBQWQAAAAABAAAAAQAAABrAAhxhYmNkZWZnaP4IAP4IAP4IAP4IAN4IAA=="),
  ]

  @Test(arguments: foreign.indices)
  func `frames concatenate, respect the limit, and fail if truncated`(index: Int) throws {
    let codec = Self.foreign[index].codec
    let frame = try #require(Base64.bytes(of: Self.foreign[index].base64))
    #expect(Self.decompress(frame, codec, limit: 320) == .success(Self.text))
    #expect(Self.decompress(frame + frame, codec) == .success(Self.text + Self.text))
    #expect(Self.decompress(frame, codec, limit: 319) == .failure(.tooLarge(sizeBytesMax: 319)))
    #expect(
      Self.decompress(frame + frame, codec, limit: 639) == .failure(.tooLarge(sizeBytesMax: 639)))
    #expect(throws: DecompressionError.self) {
      try Self.decompress(frame + [0xFF, 1, 2, 3, 4, 5, 6, 7], codec).get()
    }
    // A Snappy header without blocks is a valid, empty frame.
    for size in 0..<frame.count where codec != nil || size != 16 {
      #expect(throws: DecompressionError.self, "\(size) bytes") {
        try Self.decompress(Array(frame[..<size]), codec).get()
      }
    }
  }

  @Test(arguments: Codec.allCases)
  func `streams round-trip, and a flipped bit is detected`(codec: Codec) {
    forAll(seeds: 3) { random in
      var bytes: [UInt8] = []
      let size = [0, 1, 65_536, 150_000][random.below(4)]
      while bytes.count < size {
        bytes += bytes.suffix(random.below(300)).prefix(random.below(20))
        bytes.append(UInt8(random.below(256)))
      }
      bytes.removeLast(bytes.count - size)
      let buffer = TextBuffer()
      let output = CompressingOutput(buffer, codec)
      for start in stride(from: 0, to: size, by: 40_000) {
        output.write(Array(bytes[start...].prefix(40_000)))
      }
      try output.finish()
      guard Self.decompress(buffer.bytes, codec) == .success(bytes),
        try Self.input(Self.compress(bytes, codec), codec).decompressAll() == bytes,
        Self.decompress(bytes.withUnsafeBytes(Snappy.compress), nil) == .success(bytes)
      else { return "\(size) bytes changed" }
      var checksum = CRC32()
      checksum.add(bytes[...])
      var damaged = buffer.bytes
      damaged[random.below(damaged.count)] ^= 1 << UInt8(random.below(8))
      let isChecked = codec != .deflate && codec != .lz4
      let input = Self.input(damaged, codec, checksum: isChecked ? nil : checksum.value)
      return (try? input.readAll()) ?? bytes == bytes ? nil : "the damage was not noticed"
    }
  }

  private final class NoMemory: MemoryGauge {
    func freeBytes(wanted: Int) -> Int { 0 }
  }

  @Test func `a stream stops at its limit, at a truncation, and when memory runs out`() {
    let frame = Self.compress([UInt8](repeating: 0, count: 1 << 20), .zstd)
    let inputs = [
      Self.input(frame, .zstd, limit: 1000), Self.input(frame.dropLast(), .zstd),
      Self.input(frame, .zstd, memory: NoMemory()),
    ]
    let errors = inputs.map { input in #expect(throws: EngineError.self) { try input.readAll() } }
    #expect(errors[0]?.message == "decompresses to more than the limit of 1000 bytes")
    #expect(errors[1]?.message == "is truncated")
    #expect(errors[2]?.code == "memory")
  }

  @Test func `an LZ4 block must have the size that its header claims`() throws {
    let block = try #require(Self.text.withUnsafeBytes { LZ4Block.compress($0, sizeBytesMax: 99) })
    let results = [320, 319, 321, -1, 1000].map { size in
      block.withUnsafeBytes { try? LZ4Block.decompress($0, sizeBytes: size, sizeBytesMax: 500) }
    }
    #expect(results == [Self.text, nil, nil, nil, nil])
    #expect(Self.text.withUnsafeBytes { LZ4Block.compress($0, sizeBytesMax: 5) } == nil)
  }

  @Test func `files are recognized by name and by content`() {
    let names = ["a.csv.gz", "A.CSV.ZST", "a.csv", "gz"]
    #expect(names.map(Codec.init(fileName:)) == [.gzip, .zstd, nil, nil])
    #expect(names.map(Codec.uncompressedName) == ["a.csv", "A.CSV", "a.csv", "gz"])
    #expect(Codec(fileHead: [0x1F, 0x8B, 8, 0], name: "a.csv") == .gzip)
    #expect(Codec(fileHead: [0x50, 0x2A, 0x4D, 0x18], name: "a.csv") == .zstd)
    #expect(Codec(fileHead: [0x1F, 0x8B, 8, 0], name: "a.bson") == nil)
    #expect(Codec(fileHead: [], name: "a.gz") == nil)
  }
}
