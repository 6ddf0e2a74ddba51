import EngineAPI

/// The oplog: recent operations in timestamp order, exposed as `local.oplog.rs` and read by change
/// streams.
///
/// It stores raw journal records up to a size limit, and evicts the oldest ones. The limit is
/// higher for records that an open change stream has not read.
struct OperationLog {
  static let sizeBytesMax = 16 << 20
  /// **Source:** MongoDB 7.0 manual, "Oplog Size": the default is at least 990 MB.
  static let unreadSizeBytesMax = 990 << 20
  /// The number of operations that ``documents(inBlock:ofEntry:)`` decodes at a time.
  static let blockCountMax = 64

  struct Entry {
    /// The timestamp of the entry's first operation.
    var timestamp: BSONTimestamp
    var count: Int
    var bytes: [UInt8]
    /// The starts of the blocks after the first, as far as a view has needed them.
    var blockStarts: [OperationReader.Position] = []

    var lastTimestamp: BSONTimestamp { BSONTimestamp(timestamp.word + UInt64(max(count, 1) - 1)) }
  }

  private(set) var entries: [Entry] = []
  private(set) var sizeBytes = 0
  /// Lower than ``sizeBytesMax`` where neither a secondary nor a change stream reads the log.
  var sizeLimitBytes = sizeBytesMax
  /// The number of operations in the live entries.
  private(set) var operationCount = 0
  private var first = 0
  /// The timestamp of the newest operation ever logged.
  private(set) var last = BSONTimestamp(0)
  /// Operations up to this timestamp have been evicted from the oplog.
  private(set) var truncatedThrough = BSONTimestamp(0)
  /// In a replica set, the entries from this timestamp on are kept whatever their size.
  var retained = BSONTimestamp(.max)
  /// In a replica set, the highest cluster time seen. New operations come after it.
  var clock = BSONTimestamp(0)

  /// The timestamp to assign to the next operation.
  func next(atMilliseconds time: Int64) -> BSONTimestamp {
    let seconds = UInt32(clamping: time / 1000)
    let last = max(last, clock)
    return seconds > last.seconds
      ? BSONTimestamp(seconds: seconds, increment: 1)
      : BSONTimestamp(seconds: last.seconds, increment: last.increment + 1)
  }

  /// - Parameter streamPosition: the last operation that the slowest change stream has read.
  mutating func append(
    _ bytes: [UInt8], _ timestamp: BSONTimestamp, count: Int,
    streamPosition: BSONTimestamp = BSONTimestamp(.max)
  ) {
    entries.append(Entry(timestamp: timestamp, count: count, bytes: bytes))
    sizeBytes += bytes.count
    operationCount += count
    last = BSONTimestamp(
      seconds: timestamp.seconds, increment: timestamp.increment + UInt32(max(count, 1) - 1))
    while sizeBytes > sizeLimitBytes, first < entries.count - 1,
      entries[first + 1].timestamp <= retained,
      entries[first].lastTimestamp <= streamPosition || sizeBytes > Self.unreadSizeBytesMax
    {
      let old = entries[first]
      sizeBytes -= old.bytes.count
      operationCount -= old.count
      truncatedThrough = BSONTimestamp(old.timestamp.word + UInt64(max(old.count, 1) - 1))
      (entries[first].bytes, entries[first].blockStarts) = ([], [])
      first += 1
    }
    if first > 1024, first * 2 > entries.count {
      entries.removeSubrange(0..<first)
      first = 0
    }
  }

  /// Restores the oplog's timestamps from a checkpoint.
  mutating func restore(last: BSONTimestamp, truncatedThrough: BSONTimestamp) {
    self.last = max(self.last, last)
    self.truncatedThrough = max(self.truncatedThrough, truncatedThrough)
  }

  /// Removes the entries after a timestamp, which must be the end of an entry.
  mutating func truncate(after timestamp: BSONTimestamp) {
    let removed = entries(after: timestamp)
    sizeBytes -= removed.reduce(0) { $0 + $1.bytes.count }
    operationCount -= removed.reduce(0) { $0 + $1.count }
    entries.removeLast(removed.count)
    (clock, last) = (max(clock, last), timestamp)
  }

  var live: ArraySlice<Entry> { entries[first...] }

  /// The entries that contain an operation later than `timestamp`.
  func entries(after timestamp: BSONTimestamp) -> ArraySlice<Entry> {
    let low = entries[first...].partitionPoint {
      $0.timestamp.word + UInt64(max($0.count, 1) - 1) <= timestamp.word
    }
    return entries[low...]
  }

  /// All operations as documents of `local.oplog.rs`.
  var documents: [BSONDocument] { live.flatMap(Self.documents) }

  static func documents(of entry: Entry) -> [BSONDocument] {
    var found: [BSONDocument] = []
    visit(entry) { operation, reader, timestamp in
      found.append(document(operation, reader, timestamp))
    }
    return found
  }

  /// Decodes the newest operations, oldest first.
  mutating func newestDocuments(count: Int) -> [BSONDocument] {
    var found: [BSONDocument] = []
    for index in live.indices.reversed() {
      for block in (0...(entries[index].count - 1) / Self.blockCountMax).reversed() {
        guard found.count < count else { return found.suffix(count) }
        found = documents(inBlock: block, ofEntry: index) + found
      }
    }
    return found.suffix(count)
  }

  /// Decodes one block of an entry, which may hold a million operations.
  /// - Parameter index: an index of ``live``.
  mutating func documents(inBlock block: Int, ofEntry index: Int) -> [BSONDocument] {
    let (entryBytes, start) = (entries[index].bytes, entries[index].timestamp.word)
    return entryBytes.withUnsafeBytes { bytes in
      guard var reader = try? OperationReader(bytes) else { return [] }
      let known = min(block, entries[index].blockStarts.count)
      if known > 0 { reader.position = entries[index].blockStarts[known - 1] }
      for _ in known..<block {
        for _ in 0..<Self.blockCountMax { _ = try? reader.next() }
        entries[index].blockStarts.append(reader.position)
      }
      var found: [BSONDocument] = []
      while found.count < Self.blockCountMax, let operation = try? reader.next() {
        let word = start + UInt64(block * Self.blockCountMax + found.count)
        found.append(Self.document(operation, reader, BSONTimestamp(word)))
      }
      return found
    }
  }

  /// Calls `body` for each operation of an entry.
  static func visit(
    _ entry: Entry, _ body: (Operation, OperationReader, BSONTimestamp) -> Void
  ) {
    entry.bytes.withUnsafeBytes { bytes in
      do throws(RecordError) {
        var reader = try OperationReader(bytes)
        var timestamp = reader.timestamp
        while let operation = try reader.next() {
          body(operation, reader, timestamp)
          timestamp.increment += 1
        }
      } catch {
        // This engine wrote the entry, and recovery has already reported any corruption.
      }
    }
  }

  private static func document(
    _ operation: Operation, _ reader: OperationReader, _ timestamp: BSONTimestamp
  ) -> BSONDocument {
    let (op, namespace, object, key): (String, String, BSONDocument, BSONDocument?)
    switch operation {
    case .insert(_, let document):
      (op, namespace, object, key) = ("i", reader.namespace, document, nil)
    case .update(_, let id, let change, let isDiff, _):
      let body: BSONDocument = isDiff ? ["$v": 2, "diff": .document(change)] : change
      (op, namespace, object, key) = ("u", reader.namespace, body, id)
    case .delete(_, let id, _): (op, namespace, object, key) = ("d", reader.namespace, id, nil)
    case .command(_, let command) where command.firstName == "noop":
      (op, namespace, object, key) = ("n", "", ["msg": command["noop"] ?? .null], nil)
    case .command(let database, let command):
      (op, namespace, object, key) = ("c", database + ".$cmd", command.removing("event"), nil)
    }
    var document: BSONDocument = ["op": .string(op), "ns": .string(namespace)]
    if op != "c", op != "n" { document.append("ui", .binary(reader.uuid, subtype: 4)) }
    document.append("o", .document(object))
    if let key { document.append("o2", .document(key)) }
    document.append("ts", .timestamp(timestamp))
    document.append("t", .int64(Int64(reader.term ?? 1)))
    document.append("v", .int64(2))
    document.append("wall", .date(reader.milliseconds))
    return document
  }
}
