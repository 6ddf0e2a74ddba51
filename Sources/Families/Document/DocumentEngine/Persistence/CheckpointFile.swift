import EngineAPI
import Storage

/// A checkpoint file: the whole database as of one journal LSN, in ``CheckpointFormat``.
///
/// A chunk's body is a kind followed by items of that kind. Numbers are varints.
///
/// | kind | items |
/// | --- | --- |
/// | 1 counters | one item: next collection ID, timestamps of the newest and the last evicted operation |
/// | 2 collection | ID, UUID, database, name, next record ID, options, index specifications |
/// | 3 document | record ID, document; they belong to the preceding collection |
/// | 4 operations | timestamp, count, journal record: the oplog, kept for change streams |
/// | 5 session | an entry of the ``SessionTable`` |
/// | 6 stable | one item: the timestamp of the documents. Recovery replays later operations of kind 4 |
///
/// Only a member of a replica set writes kinds 5 and 6.
enum CheckpointFile {
  static let format = CheckpointFormat(name: "checkpoint", magic: "LOUPEDO1")

  /// The type of the items in a checkpoint chunk.
  enum Kind: UInt8 { case counters = 1, collection, document, operations, session, stable }

  static func write(
    _ catalog: Catalog, _ operations: OperationLog, stable: BSONTimestamp? = nil,
    to writer: inout CheckpointRecordWriter
  ) throws(StorageError) {
    try writer.add(.counters) { bytes in
      bytes.append(number: catalog.nextID)
      bytes.append(littleEndian: operations.last.word)
      bytes.append(littleEndian: operations.truncatedThrough.word)
    }
    for collection in catalog.sorted {
      try writer.add(.collection) { append(collection, to: &$0) }
      var next = 0
      while let (record, document) = collection.records.next(from: next) {
        next = record + 1
        try writer.add(.document) { bytes in
          bytes.append(number: record)
          let whole = BSONView(.document, document).bytes
          bytes.append(count: whole.count)
          bytes.append(contentsOf: whole)
        }
      }
    }
    for entry in catalog.sessions.entries {
      try writer.add(.session) { $0.append(sized: entry.bytes) }
    }
    if let stable { try writer.add(.stable) { $0.append(littleEndian: stable.word) } }
    for entry in operations.live {
      try writer.add(.operations) { bytes in
        bytes.append(littleEndian: entry.timestamp.word)
        bytes.append(count: entry.count)
        bytes.append(sized: entry.bytes)
      }
    }
  }

  private static func append(_ collection: Collection, to bytes: inout [UInt8]) {
    bytes.append(number: collection.id)
    bytes.append(sized: collection.uuid)
    bytes.append(text: collection.namespace.database)
    bytes.append(text: collection.namespace.collection)
    bytes.append(number: collection.records.nextRecord)
    bytes.append(sized: collection.options.bytes)
    bytes.append(list: collection.indexes) { $0.append(sized: $1.definition.document.bytes) }
  }
}

extension CheckpointRecordWriter {
  /// Appends one item of the given kind to the checkpoint.
  fileprivate mutating func add(_ kind: CheckpointFile.Kind, _ write: (inout [UInt8]) -> Void)
    throws(StorageError)
  { try add(kind.rawValue, write) }
}
