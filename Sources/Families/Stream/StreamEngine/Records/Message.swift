/// One record as producers and consumers know it.
struct Message: Equatable, Sendable {
  /// A name and a value that travel with a record.
  struct Header: Equatable, Sendable {
    var name: String
    var value: [UInt8]?
  }

  /// Its place in the partition; -1 before it has one.
  var offset: Int64 = -1
  var timestamp: Int64
  var key: [UInt8]?
  /// Nil is a tombstone: compaction takes it for the end of the key.
  var value: [UInt8]?
  var headers: [Header] = []

  /// About what the record takes in a batch.
  var sizeBytes: Int {
    (key?.count ?? 0) + (value?.count ?? 0) + 16
      + headers.reduce(0) { $0 + $1.name.utf8.count + ($1.value?.count ?? 0) + 4 }
  }
}
