/// The type of operation that an entry represents.
public enum EntryKind: UInt8, Sendable {
  case delete = 0
  case put = 1
  /// Deletes the keys from the entry's key up to the end key stored in its value.
  case rangeDelete = 2
  /// A put whose value is prefixed with its expiry time.
  case expiringPut = 3
}

/// The size limits of an entry.
enum EntryLimits {
  static let keySizeBytesMax = 64 << 20
  /// Sequence numbers have 56 bits; the entry kind takes the other eight bits of a trailer.
  static let sequenceMax: UInt64 = 1 << 56 - 1
}

/// Packs a sequence number and kind into a trailer. Entries with the same key are sorted by
/// descending trailer.
///
///     63 ───────────────────────── 8 7 ──── 0
///      sequence number               kind
@inline(__always)
func entryTrailer(_ sequence: UInt64, _ kind: EntryKind) -> UInt64 {
  sequence << 8 | UInt64(kind.rawValue)
}
