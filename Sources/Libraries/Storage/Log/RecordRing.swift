/// Where the newest records of a log stand: what views show. One is added with every record, so it
/// is no more than an array that is written round and round.
public struct RecordRing: Sendable {
  /// A record that was appended.
  public struct Entry: Sendable {
    public var lsn: UInt64 = 0
    /// With the log's own header.
    public var sizeBytes = 0
  }

  private static let countMax = 16

  private var entries = [Entry](repeating: Entry(), count: countMax)
  private var count = 0

  /// Adds a record, and forgets the oldest.
  mutating func append(lsn: UInt64, sizeBytes: Int) {
    entries[count % Self.countMax] = Entry(lsn: lsn, sizeBytes: sizeBytes)
    count += 1
  }

  /// Forgets what has been taken out of the log again.
  mutating func removeAll(from lsn: UInt64) {
    while count > 0, entries[(count - 1) % Self.countMax].lsn >= lsn {
      entries[(count - 1) % Self.countMax] = Entry()
      count -= 1
    }
  }

  /// The newest record that is still there.
  public var last: Entry? { newest(1).first }

  /// The newest, oldest first.
  public func newest(_ wanted: Int) -> [Entry] {
    (max(0, count - min(wanted, Self.countMax))..<count).map { entries[$0 % Self.countMax] }
      .filter { $0.sizeBytes > 0 }
  }
}
