/// The position of an oplog entry: the election term of the primary that wrote it, and its
/// timestamp. Two members that have an entry with the same optime agree on all entries before it.
package struct OpTime: Comparable, Sendable {
  package static let zero = OpTime(term: 0, timestamp: BSONTimestamp(0))

  package var term: Int
  package var timestamp: BSONTimestamp

  package static func < (a: OpTime, b: OpTime) -> Bool {
    (a.term, a.timestamp.word) < (b.term, b.timestamp.word)
  }

  /// The optime in the form that status commands report.
  package var value: BSONValue { ["ts": .timestamp(timestamp), "t": .int64(Int64(term))] }

  /// The timestamp as a date, with a resolution of one second.
  package var date: BSONValue { .date(Int64(timestamp.seconds) * 1000) }
}

extension OperationLog.Entry {
  /// The optime of the entry's last operation. Entries from before the replica set was initiated
  /// have term 0.
  var opTime: OpTime {
    let term = bytes.withUnsafeBytes { (try? OperationReader($0))?.term }
    return OpTime(term: term ?? 0, timestamp: lastTimestamp)
  }
}
