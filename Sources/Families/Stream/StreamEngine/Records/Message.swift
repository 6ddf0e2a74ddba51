/// A Kafka record, as producers and consumers see it.
struct Message: Equatable, Sendable {
  /// A record header: a name and an optional value.
  struct Header: Equatable, Sendable {
    var name: String
    var value: [UInt8]?
  }

  /// The record's offset in its partition; -1 until one is assigned.
  var offset: Int64 = -1
  var timestamp: Int64
  var key: [UInt8]?
  /// The record's value. Nil is a tombstone, which deletes the key during compaction.
  var value: [UInt8]?
  var headers: [Header] = []

  /// The approximate encoded size of the record in a batch.
  var sizeBytes: Int {
    (key?.count ?? 0) + (value?.count ?? 0) + 16
      + headers.reduce(0) { $0 + $1.name.utf8.count + ($1.value?.count ?? 0) + 4 }
  }
}
