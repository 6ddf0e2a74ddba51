import EngineAPI

/// A decoded WAL record. Numbers are varints, zigzag-encoded if signed. Values are encoded by
/// ``ValueCodec``.
///
/// | record | first byte | then |
/// | --- | --- | --- |
/// | insert | 0x11 | writer, heap, index of the first version, row count, column count, values row by row |
/// | insert | 0x21 | the same, with packed columns: see ``InsertedRows`` |
/// | update | 0x12 | writer, heap, old version's index, new version's index, column count, changed columns (count, then number, old value and new value of each) |
/// | delete | 0x13 | writer, heap, index, values (with their count) |
/// | object | 0x14 | writer, ID, before image, after image (each: presence flag, size, bytes encoded by ``ObjectCodec``) |
/// | sequence | 0x15 | state ID, last value, whether that value has been returned |
/// | commit | 0x16 | end |
/// | abort | 0x17 | end |
/// | counters | 0x18 | next object, next transaction |
/// | rewrite | 0x19 | heap, index, values before, values after |
/// | fill | 0x1A | heap, column, value |
/// | empty | 0x1B | heap |
/// | vacuum | 0x1C | heap, ranges of removed versions, optional mark (counts of ended, total and removed versions) |
/// | statistics | 0x1D | heap, bytes encoded by ``StatisticsCodec`` |
/// | prepare | 0x1E | end, ``PreparedState`` |
/// | note | 0x1F | ``LogicalDecodingRecord`` |
/// | layout | 0x22 | heap or index storage, ``LayoutRecord`` |
///
/// A writer is a transaction ID and the offset from it to the ID of the subtransaction (of a
/// statement or savepoint). An end is the transaction ID, the time in microseconds since 2000, the
/// IDs that end, and the counters. The IDs are stored as ranges: a count, then each range's gap
/// from the previous one and its length. The high four bits of the first byte are the record
/// version.
enum LogRecord: Equatable {
  case change(RowChange, Writer)
  case object(ObjectImages, Writer)
  case sequence(ObjectID, SequenceState)
  case commit(TransactionEnd)
  case abort(TransactionEnd)
  case counters(Counters)
  case rewrite(heap: ObjectID, index: Int, before: [UInt8], after: [UInt8])
  case fill(heap: ObjectID, attribute: Int, value: [UInt8])
  case empty(heap: ObjectID)
  /// Row versions were removed permanently. A mark means that VACUUM finished the whole table.
  case vacuum(heap: ObjectID, removed: [Range<Int>], mark: VacuumMark?)
  /// A table's statistics, as collected by ANALYZE.
  case statistics(heap: ObjectID, [UInt8])
  /// PREPARE TRANSACTION. The `TransactionEnd` lists the IDs that COMMIT PREPARED will commit.
  case prepare(TransactionEnd, PreparedState)
  case note(LogicalDecodingRecord)
  case layout(storage: ObjectID, LayoutRecord)

  static let version: UInt8 = 0x10
  /// The first byte of an insert record of version 2.
  static let packedInsertHead: UInt8 = 0x21
  static let layoutHead: UInt8 = 0x22

  /// The record type: the low four bits of the first byte.
  enum Kind: UInt8 {
    case insert = 1, update, delete, object, sequence, commit, abort, counters, rewrite, fill, empty
    case vacuum, statistics, prepare, note

    var head: UInt8 { LogRecord.version | rawValue }
  }

  /// The transaction and subtransaction that wrote a record.
  struct Writer: Equatable, Sendable {
    var transaction: TransactionID
    var part: TransactionID
  }

  /// An insert, update or delete. Values stay encoded until they are needed.
  enum RowChange: Equatable {
    case insert(heap: ObjectID, first: Int, InsertedRows)
    case update(heap: ObjectID, old: Int, new: Int, columnCount: Int, changes: [ColumnChange])
    case delete(heap: ObjectID, index: Int, values: [UInt8])

    var heap: ObjectID {
      switch self {
      case .insert(let heap, _, _), .update(let heap, _, _, _, _),
        .delete(let heap, _, _):
        heap
      }
    }
  }

  /// The old and new value of one column in an UPDATE.
  struct ColumnChange: Equatable {
    var attribute: Int
    var before: ComparableValue
    var after: ComparableValue
  }

  /// Wraps a value so that equality compares its encoded bytes.
  struct ComparableValue: Equatable {
    var value: SQLValue

    init(_ value: SQLValue) { self.value = value }

    static func == (a: ComparableValue, b: ComparableValue) -> Bool {
      var bytes: ([UInt8], [UInt8]) = ([], [])
      ValueCodec.append(a.value, to: &bytes.0)
      ValueCodec.append(b.value, to: &bytes.1)
      return bytes.0 == bytes.1
    }
  }

  /// The encoded before and after images of a catalog object; nil where the object does not exist.
  struct ObjectImages: Equatable {
    var id: ObjectID
    var before: [UInt8]?
    var after: [UInt8]?
  }

  /// The commit, abort or prepare of a transaction, or the abort of a subtransaction.
  struct TransactionEnd: Equatable {
    var transaction: TransactionID
    var time: Int64
    /// The transaction and subtransaction IDs that end, in ascending order.
    var parts: [Range<TransactionID>]
    var counters: Counters
  }

  /// The next object ID and transaction ID to assign.
  struct Counters: Equatable {
    var nextObject: ObjectID
    var nextTransaction: TransactionID
  }
}

// MARK: - Reading

extension LogRecord {
  init(_ payload: [UInt8]) throws(RecordError) {
    let result = payload.withUnsafeBytes { bytes -> Result<LogRecord, RecordError> in
      do throws(RecordError) { return .success(try LogRecord(bytes)) } catch {
        return .failure(error)
      }
    }
    self = try result.get()
  }

  init(_ bytes: UnsafeRawBufferPointer) throws(RecordError) {
    var reader = RecordReader(bytes)
    let head = try reader.byte()
    guard head != Self.layoutHead else {
      self = .layout(storage: try reader.number(), try LayoutRecord(&reader))
      try reader.finish()
      return
    }
    guard head & 0xF0 == Self.version || head == Self.packedInsertHead else {
      throw RecordError(offset: 0, reason: "a record of version \(head >> 4)")
    }
    guard let kind = Kind(rawValue: head & 0x0F) else {
      throw RecordError(offset: 0, reason: "unknown record type \(head & 0x0F)")
    }
    switch kind {
    case .insert, .update, .delete:
      let writer = try reader.writer()
      self = .change(try reader.change(kind, isPacked: head == Self.packedInsertHead), writer)
    case .object:
      let writer = try reader.writer()
      let id: ObjectID = try reader.number()
      let before = try reader.optional { (reader) throws(RecordError) in try reader.array() }
      let after = try reader.optional { (reader) throws(RecordError) in try reader.array() }
      self = .object(ObjectImages(id: id, before: before, after: after), writer)
    case .sequence:
      self = .sequence(
        try reader.number(),
        SequenceState(last: try reader.signed(), isCalled: try reader.flag()))
    case .commit: self = .commit(try reader.end())
    case .abort: self = .abort(try reader.end())
    case .counters: self = .counters(try reader.counters())
    case .rewrite:
      self = .rewrite(
        heap: try reader.number(), index: try reader.index(), before: try reader.array(),
        after: try reader.array())
    case .fill:
      self = .fill(
        heap: try reader.number(), attribute: try reader.index(), value: reader.remainingBytes())
    case .empty: self = .empty(heap: try reader.number())
    case .vacuum:
      self = .vacuum(
        heap: try reader.number(), removed: try reader.ranges(),
        mark: try reader.optional { (reader) throws(RecordError) in try reader.vacuumMark() })
    case .statistics: self = .statistics(heap: try reader.number(), reader.remainingBytes())
    case .prepare: self = .prepare(try reader.end(), try PreparedState(&reader))
    case .note: self = .note(try LogicalDecodingRecord(&reader))
    }
    try reader.finish()
  }
}

extension RecordReader {
  /// Reads a row version index or a column index.
  mutating func index() throws(RecordError) -> Int {
    let value = try varint()
    guard value <= UInt64(Int32.max) else { throw makeError("an index is out of range") }
    return Int(value)
  }

  mutating func writer() throws(RecordError) -> LogRecord.Writer {
    let transaction: TransactionID = try number()
    let above: TransactionID = try number()
    let (part, overflow) = transaction.addingReportingOverflow(above)
    guard !overflow else { throw makeError("a transaction's number is out of range") }
    return LogRecord.Writer(transaction: transaction, part: part)
  }

  fileprivate mutating func change(_ kind: LogRecord.Kind, isPacked: Bool) throws(RecordError)
    -> LogRecord.RowChange
  {
    let heap: ObjectID = try number()
    let index = try index()
    switch kind {
    case .insert:
      let rows = InsertedRows(
        count: try self.index(), columnCount: try self.index(), isPacked: isPacked,
        bytes: remainingBytes())
      return .insert(heap: heap, first: index, rows)
    case .update:
      let new = try self.index()
      let columnCount = try self.index()
      let changes = try list { (reader) throws(RecordError) in
        LogRecord.ColumnChange(
          attribute: try reader.index(), before: .init(try reader.value()),
          after: .init(try reader.value()))
      }
      guard changes.allSatisfy({ $0.attribute < columnCount }) else {
        throw makeError("a column number is out of range")
      }
      return .update(heap: heap, old: index, new: new, columnCount: columnCount, changes: changes)
    default: return .delete(heap: heap, index: index, values: remainingBytes())
    }
  }

  fileprivate mutating func end() throws(RecordError) -> LogRecord.TransactionEnd {
    let transaction: TransactionID = try number()
    let time = try signed()
    let parts: [Range<TransactionID>] = try ranges()
    return LogRecord.TransactionEnd(
      transaction: transaction, time: time, parts: parts, counters: try counters())
  }

  fileprivate mutating func counters() throws(RecordError) -> LogRecord.Counters {
    LogRecord.Counters(nextObject: try number(), nextTransaction: try number())
  }

  /// Reads ascending ranges, each encoded as a gap and a length.
  mutating func ranges<Number: FixedWidthInteger>() throws(RecordError)
    -> [Range<Number>]
  {
    var last: Number = 0
    return try list { (reader) throws(RecordError) -> Range<Number> in
      let gap = try Number(exactly: reader.number(UInt32.self))
      let length = try Number(exactly: reader.number(UInt32.self))
      let (start, isTooFar) = last.addingReportingOverflow(gap ?? .max)
      let (end, isTooLong) = start.addingReportingOverflow(length ?? .max)
      guard !isTooFar, !isTooLong else { throw reader.makeError("a number is out of range") }
      last = end
      return start..<end
    }
  }

  mutating func vacuumMark() throws(RecordError) -> VacuumMark {
    VacuumMark(
      endedCount: try index(), versionCount: try index(), removedCount: try index())
  }

  /// Reads `count` values.
  mutating func values(_ count: Int) throws(RecordError) -> [SQLValue] {
    guard count <= bytes.count - offset else { throw makeError("a count is too large") }
    var values: [SQLValue] = []
    values.reserveCapacity(count)
    for _ in 0..<count { values.append(try value()) }
    return values
  }
}
