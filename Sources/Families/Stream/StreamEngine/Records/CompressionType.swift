import Compression
import Core

/// How the records of a batch are packed. Kafka's numbers and names.
enum CompressionType: UInt16, CaseIterable, Sendable {
  case none = 0
  case gzip, snappy, lz4, zstd

  /// A batch whose records take more is taken for a trap.
  static let unpackedSizeBytesMax = 256 << 20

  var name: String {
    switch self {
    case .none: "none"
    case .gzip: "gzip"
    case .snappy: "snappy"
    case .lz4: "lz4"
    case .zstd: "zstd"
    }
  }

  init?(named name: String) {
    guard let found = Self.allCases.first(where: { $0.name == name }) else { return nil }
    self = found
  }

  /// Whether this program can pack and unpack it.
  var isSupported: Bool { self != .zstd }

  /// - Returns: nil for a type that changes nothing, or is not there.
  func packed(_ records: UnsafeRawBufferPointer) -> [UInt8]? {
    switch self {
    case .none, .zstd: nil
    case .gzip: Gzip.packed(records)
    case .snappy: Snappy.packed(records)
    case .lz4: LZ4Frame.compressed(records)
    }
  }

  /// - Returns: nil if the bytes are not packed so.
  func unpacked(_ packed: UnsafeRawBufferPointer) -> [UInt8]? {
    switch self {
    case .none, .zstd: nil
    case .gzip: Gzip.unpacked(packed)
    case .snappy: Snappy.unpacked(packed)
    case .lz4: LZ4Frame.decompressed(packed)
    }
  }
}

/// A file of gzip with one member.
///
/// | bytes | |
/// | --- | --- |
/// | 10 | 1F 8B, method 8, flags, time, more flags, system |
/// | any | fields that the flags announce |
/// | any | DEFLATE |
/// | 4, 4 | CRC-32 and size of what was packed, little-endian |
///
/// **Source:** RFC 1952.
enum Gzip {
  private static let head: [UInt8] = [0x1F, 0x8B, 8, 0, 0, 0, 0, 0, 0, 255]
  private static let tailSizeBytes = 8

  private enum Flag {
    static let checksum: UInt8 = 2
    static let extra: UInt8 = 4
    /// A name and a comment, each with a zero at its end.
    static let texts: [UInt8] = [8, 16]
  }

  static func packed(_ source: UnsafeRawBufferPointer) -> [UInt8] {
    let bytes = Array(source)
    var packer = DeflatedBytes()
    packer.add(bytes)
    packer.finish()
    var checksum = CRC32()
    checksum.add(bytes[...])
    var output = head + packer.output
    output.append(littleEndian: checksum.value)
    output.append(littleEndian: UInt32(truncatingIfNeeded: bytes.count))
    return output
  }

  static func unpacked(_ source: UnsafeRawBufferPointer) -> [UInt8]? {
    let bytes = Array(source)
    guard bytes.count >= head.count + tailSizeBytes, bytes.starts(with: head[..<3]),
      let start = endOfHead(bytes), start <= bytes.count - tailSizeBytes
    else { return nil }
    let tail = bytes.count - tailSizeBytes
    let checksum = (0..<4).reduce(UInt32(0)) { $0 | UInt32(bytes[tail + $1]) << (8 * UInt32($1)) }
    let input = InflatedInput(
      bytes[start..<tail], checksum: checksum, damage: .corruptRecord("it can't be unpacked"),
      StatementBudget(interrupt: InterruptFlag()))
    var output: [UInt8] = []
    var piece = [UInt8](repeating: 0, count: 1 << 16)
    while output.count <= CompressionType.unpackedSizeBytesMax {
      let count = piece.withUnsafeMutableBytes { input.read(into: $0) }
      if count == 0 { return input.failure == nil ? output : nil }
      output += piece[..<count]
    }
    return nil
  }

  private static func endOfHead(_ bytes: [UInt8]) -> Int? {
    let flags = bytes[3]
    var place = head.count
    if flags & Flag.extra != 0 { place += 2 + Int(bytes[place]) + Int(bytes[place + 1]) << 8 }
    for flag in Flag.texts where flags & flag != 0 {
      guard place < bytes.count, let end = bytes[place...].firstIndex(of: 0) else { return nil }
      place = end + 1
    }
    return flags & Flag.checksum != 0 ? place + 2 : place
  }
}
