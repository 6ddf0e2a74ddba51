import EngineAPI

/// The checksum of a range of a file. The file is at least as long as the range's end.
struct Fingerprint: Equatable {
  /// This covers a small file completely. A large one has checksums of its own, but a log cannot
  /// tell damage at its end from a torn write.
  private static let tailSizeBytes = 64 << 10

  private(set) var range: Range<Int>
  private var checksum: UInt32 = 0

  /// An empty range, for ``append(_:)``.
  init(at offset: Int) { range = offset..<offset }

  /// - Parameter range: nil for the end of the file.
  init(of file: any DiskFile, in range: Range<Int>? = nil) throws(DiskError) {
    let range = if let range { range } else { Self.tail(before: try file.sizeBytes) }
    self.init(at: range.lowerBound)
    for offset in stride(from: range.lowerBound, to: range.upperBound, by: 1 << 20) {
      try file.read(at: offset, count: min(1 << 20, range.upperBound - offset))
        .withUnsafeBytes { append($0) }
    }
  }

  init(of bytes: BlockedBytes) {
    let range = Self.tail(before: bytes.count)
    self.init(at: range.lowerBound)
    bytes.read(at: range.lowerBound, count: range.count).withUnsafeBytes { append($0) }
  }

  /// Parses `START-END CRC`, or `END CRC` for the usual tail.
  init?(parsing text: some StringProtocol) {
    let words = text.split(separator: " ", maxSplits: 2)
    guard words.count >= 2, let checksum = UInt32(words[1], radix: 16) else { return nil }
    let bounds = words[0].split(separator: "-").map { Int($0) ?? -1 }
    guard let start = bounds.first, let end = bounds.last, 0 <= start, start <= end else {
      return nil
    }
    (range, self.checksum) = (bounds.count == 1 ? Self.tail(before: end) : start..<end, checksum)
  }

  private static func tail(before end: Int) -> Range<Int> { max(0, end - tailSizeBytes)..<end }

  var isTail: Bool { range == Self.tail(before: range.upperBound) }

  var text: String {
    (isTail ? "" : "\(range.lowerBound)-") + "\(range.upperBound) " + Hexadecimal.text(of: checksum)
  }

  mutating func append(_ bytes: UnsafeRawBufferPointer) {
    checksum = CRC32C.checksum(bytes, after: checksum)
    range = range.lowerBound..<range.upperBound + bytes.count
  }
}

/// The fingerprints of a file's newest writes.
///
///     ──────────────┬────────────────────────────┬──────────────────────┐
///      older bytes  │ synced: by the last sync   │ unsynced: since then │
///     ──────────────┴────────────────────────────┴──────────────────────┘
///
/// A kill keeps both ranges. A power failure may lose the second one.
struct NewestWrites: Equatable {
  var synced: Fingerprint?
  var unsynced: Fingerprint?

  /// The fingerprints that stay true if the file changes from an offset on.
  func before(_ offset: Int) -> NewestWrites {
    func kept(_ fingerprint: Fingerprint?) -> Fingerprint? {
      fingerprint?.range.upperBound ?? 0 <= offset ? fingerprint : nil
    }
    return NewestWrites(synced: kept(synced), unsynced: kept(unsynced))
  }

  mutating func add(_ bytes: UnsafeRawBufferPointer, at offset: Int) {
    if unsynced?.range.upperBound != offset { unsynced = Fingerprint(at: offset) }
    unsynced?.append(bytes)
  }
}
