import EngineAPI

/// The encoding of a cell, which is the value of an entry in a tree with ``MergeRule/cell``.
///
/// | offset | size | field |
/// | --- | --- | --- |
/// | 0 | 8 | timestamp, big-endian with the sign bit flipped, so later sorts higher |
/// | 8 | 1 | bits 7–6: 10 tombstone, 01 expiring, 00 live; bits 5–0: the engine's own flags |
/// | 9 | 8 | deletion time (tombstone) or expiry time (expiring); ms since 1970, encoded like the timestamp |
/// | 17 | 4 | expiring only: time to live in seconds, big-endian |
/// | 9, 17 or 21 | … | the engine's payload (none for a tombstone) |
///
/// Of two versions of a cell, the one with the greater bytes wins. With this layout, that is the
/// higher timestamp; on a tie, a tombstone, then an expiring cell; then the later expiry or
/// deletion time; then the greater value.
///
/// **Source:** Cassandra, `Cells.resolveRegular`. **Differs:** times are in milliseconds, not
/// seconds.
public enum StoredCell {
  public static let headerSizeBytes = 9
  public static let tombstoneSizeBytes = 17
  public static let expiringHeaderSizeBytes = 21
  static let tombstoneBit: UInt8 = 0x80
  static let expiringBit: UInt8 = 0x40
  public static let engineFlagsMask: UInt8 = 0x3F

  /// Whether a cell is live, expiring or a tombstone.
  public enum Kind: Equatable, Sendable {
    case live
    case expiring(atMilliseconds: Int64, timeToLiveSeconds: UInt32)
    case tombstone(deletedAtMilliseconds: Int64)
  }

  /// Encodes a cell as the value of an entry.
  /// - Parameters:
  ///   - timestamp: microseconds since 1970 by Cassandra's convention, though only the order
  ///     matters.
  ///   - flags: engine-defined flags, in `0 ... 63`.
  public static func bytes(
    _ kind: Kind, timestamp: Int64, flags: UInt8 = 0, value: [UInt8] = []
  ) -> [UInt8] {
    precondition(flags <= engineFlagsMask, "an engine can use only six flag bits of a cell")
    var bytes: [UInt8] = []
    bytes.reserveCapacity(expiringHeaderSizeBytes + value.count)
    OrderedEncoding.append(timestamp, to: &bytes)
    switch kind {
    case .live: bytes.append(flags)
    case .expiring(let end, let seconds):
      bytes.append(flags | expiringBit)
      OrderedEncoding.append(end, to: &bytes)
      withUnsafeBytes(of: seconds.bigEndian) { bytes.append(contentsOf: $0) }
    case .tombstone(let time):
      precondition(value.isEmpty, "a tombstone has no value")
      bytes.append(flags | tombstoneBit)
      OrderedEncoding.append(time, to: &bytes)
    }
    bytes.append(contentsOf: value)
    return bytes
  }

  /// The decoded header of a cell.
  public struct Header: Equatable, Sendable {
    public var timestamp: Int64
    public var kind: Kind
    /// Engine-defined flags, in `0 ... 63`.
    public var flags: UInt8
    /// The offset at which the engine's payload begins.
    public var valueOffset: Int

    /// Decodes a cell's header; fails if it is truncated or the kind is invalid.
    public init?(_ bytes: UnsafeRawBufferPointer) {
      guard bytes.count >= headerSizeBytes else { return nil }
      timestamp = StoredCell.number(bytes, at: 0)
      let byte = bytes[8]
      flags = byte & engineFlagsMask
      switch byte & ~engineFlagsMask {
      case 0:
        kind = .live
        valueOffset = headerSizeBytes
      case expiringBit:
        guard bytes.count >= expiringHeaderSizeBytes else { return nil }
        let seconds = UInt32(
          bigEndian: bytes.loadUnaligned(fromByteOffset: 17, as: UInt32.self))
        kind = .expiring(
          atMilliseconds: StoredCell.number(bytes, at: 9), timeToLiveSeconds: seconds)
        valueOffset = expiringHeaderSizeBytes
      case tombstoneBit:
        guard bytes.count >= tombstoneSizeBytes else { return nil }
        kind = .tombstone(deletedAtMilliseconds: StoredCell.number(bytes, at: 9))
        valueOffset = tombstoneSizeBytes
      default: return nil
      }
    }

    public init?(_ bytes: [UInt8]) {
      guard let header = bytes.withUnsafeBytes({ Header($0) }) else { return nil }
      self = header
    }

    /// Whether the cell is a tombstone or has expired at the given time.
    public func isDead(atMilliseconds now: Int64) -> Bool {
      switch kind {
      case .live: false
      case .expiring(let end, _): end <= now
      case .tombstone: true
      }
    }
  }

  private static func number(_ bytes: UnsafeRawBufferPointer, at offset: Int) -> Int64 {
    let bits = UInt64(bigEndian: bytes.loadUnaligned(fromByteOffset: offset, as: UInt64.self))
    return Int64(bitPattern: bits ^ 1 << 63)
  }
}
