import EngineAPI
import Storage

/// A checkpoint: everything at one LSN of the journal, in a file of ``CheckpointFormat``.
///
/// A body is a kind and a list of things of that kind; numbers are varints:
///
/// | kind | things |
/// | --- | --- |
/// | 1 counters | one: next collection, timestamp of the newest operation, of the newest forgotten one |
/// | 2 collection | number, uuid, database, name, next record, options, the documents of its indexes |
/// | 3 document | record, document; they belong to the collection that came last |
/// | 4 operations | timestamp, count, a record of the journal: what change streams may still ask for |
/// | 5 session | an entry of the ``SessionTable`` |
/// | 6 stable | one: the timestamp of the documents. Recovery applies the later operations of kind 4 |
///
/// Only a member of a replica set writes kinds 5 and 6.
enum CheckpointFile {
  static let format = CheckpointFormat(name: "checkpoint", magic: "LOUPEDO1")

  /// What a chunk's things are.
  enum Kind: UInt8 { case counters = 1, collection, document, operations, session, stable }

  static func write(
    _ catalog: Catalog, _ operations: OperationLog, stable: BSONTimestamp? = nil,
    to writer: inout CheckpointRecordWriter
  ) throws(StorageError) {
    try writer.add(.counters) { bytes in
      bytes.append(number: catalog.nextID)
      bytes.append(littleEndian: operations.last.word)
      bytes.append(littleEndian: operations.forgotten.word)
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
  /// Adds a thing.
  fileprivate mutating func add(_ kind: CheckpointFile.Kind, _ write: (inout [UInt8]) -> Void)
    throws(StorageError)
  { try add(kind.rawValue, write) }
}
