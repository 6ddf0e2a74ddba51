/// A ring buffer of the LSNs and sizes of a log's newest records, for views. It is updated on every
/// append, so it is a plain fixed-size array.
public struct RecordRing: Sendable {
  /// The position and size of an appended record.
  public struct Entry: Sendable {
    public var lsn: UInt64 = 0
    /// The record size, including its header.
    public var sizeBytes = 0
  }

  private static let countMax = 16

  private var entries = [Entry](repeating: Entry(), count: countMax)
  private var count = 0

  /// Adds a record, overwriting the oldest one if the ring is full.
  mutating func append(lsn: UInt64, sizeBytes: Int) {
    entries[count % Self.countMax] = Entry(lsn: lsn, sizeBytes: sizeBytes)
    count += 1
  }

  /// Removes the records at or after `lsn`, after the log has rolled them back.
  mutating func removeAll(from lsn: UInt64) {
    while count > 0, entries[(count - 1) % Self.countMax].lsn >= lsn {
      entries[(count - 1) % Self.countMax] = Entry()
      count -= 1
    }
  }

  /// The newest record in the ring.
  public var last: Entry? { newest(1).first }

  /// Returns up to `wanted` of the newest records, oldest first.
  public func newest(_ wanted: Int) -> [Entry] {
    (max(0, count - min(wanted, Self.countMax))..<count).map { entries[$0 % Self.countMax] }
      .filter { $0.sizeBytes > 0 }
  }
}
