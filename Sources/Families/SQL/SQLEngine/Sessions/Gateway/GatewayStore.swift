import EngineAPI

/// The transactional key-value store below a ``GatewayEngine``, as one session sees it.
///
/// A *keyspace* holds the rows of a table or the entries of an index. A method that needs other
/// nodes suspends the statement with ``GatewayEngine/suspend()``.
package protocol GatewayStore: AnyObject {
  /// Called before each statement that uses data or definitions. At the start of a transaction, it
  /// may install the schema of an older snapshot. A query calls it again before it locks rows.
  func beginStatement(_ access: GatewayAccess) throws(EngineError)
  /// Called before anything that a read-only transaction would refuse, even if it finds no rows.
  func willWrite() throws(EngineError)
  /// Reads committed entries for the current transaction.
  func read(_ intervals: [KeyInterval], in keyspace: UInt32, isExclusive: Bool)
    throws(EngineError) -> [StoredEntry]
  func commit(_ writes: WriteSet) throws(EngineError)
  /// Ends the current transaction, if there is one, and releases its locks.
  func endTransaction()

  /// Reads the latest entries of the system keyspace, outside the current transaction.
  func readLatest(_ interval: KeyInterval) throws(EngineError) -> [StoredEntry]
  /// Changes an entry of the system keyspace in a transaction of its own.
  /// - Parameter change: may run several times.
  func update(_ key: [UInt8], _ change: ([UInt8]) throws(EngineError) -> [UInt8])
    throws(EngineError)

  /// A key for a row of a table without a primary key. All such keys have the same length.
  func newRowKey() -> [UInt8]
  func rowCount(in keyspace: UInt32) -> Int
  /// The entry that probably follows `offset` others in an interval. It only decides where a read
  /// ends, so it takes no lock.
  func entry(at offset: Int, in interval: KeyInterval, of keyspace: UInt32, isBackward: Bool)
    -> StoredEntry?
  func require(_ feature: GatewayFeature) throws(EngineError)
  /// The rows of `loupe_ranges`.
  var ranges: [RangeStatus] { get }
  /// The result of `loupe_latency_ms()`.
  var latencyMilliseconds: Double? { get }
}

/// What is known about a statement before it is bound.
package enum GatewayAccess {
  /// It is in a read-only transaction.
  case readOnly
  /// A query outside a transaction block. It can still write, through a function.
  case query
  case readWrite
}

package typealias StoredEntry = (key: [UInt8], value: [UInt8])

/// The changes that a transaction commits.
package struct WriteSet {
  /// The last write of a key wins, and a nil value deletes it.
  package var writes: [(keyspace: UInt32, key: [UInt8], value: [UInt8]?)] = []
  package var changesSchema = false
  /// The keyspaces that must refuse transactions with the earlier schema, including new ones.
  package var affected: [UInt32] = []
  package var dropped: [UInt32] = []
}

/// The layout of the system keyspace.
package enum SystemKeyspace {
  package static let id: UInt32 = 0
  /// The catalog objects in ``ObjectCodec``, and the next object ID.
  package static var schema: KeyInterval { KeyInterval(prefix: [1]) }
  static var sequences: KeyInterval { KeyInterval(prefix: [2]) }
  /// The store's own counter of schema changes.
  package static let versionKey: [UInt8] = [3]
  static let nextObjectKey: [UInt8] = [1]

  static func key(ofObject id: ObjectID) -> [UInt8] { [1] + BigEndian.bytes(id) }
  static func key(ofSequence storage: ObjectID) -> [UInt8] { [2] + BigEndian.bytes(storage) }
  static func number(in bytes: [UInt8]) -> ObjectID {
    bytes.suffix(4).reduce(0) { $0 << 8 | ObjectID($1) }
  }
}

/// A row of `loupe_ranges`.
package struct RangeStatus {
  let row: [SQLValue]

  package init(
    name: String, relation: String, startKey: String?, endKey: String?, leader: String?,
    replicas: [String], rowCount: Int, recentWriteCount: Int
  ) {
    let texts: [String?] = [name, relation, startKey, endKey, leader]
    let others: [SQLValue] = [
      CatalogReader.names(replicas), .int(rowCount), .int(recentWriteCount),
    ]
    row = texts.map(CatalogReader.optional) + others
  }
}

extension SystemTables {
  /// It is not in ``all``, so that the catalogs list only PostgreSQL's tables.
  static let ranges = SystemTable(
    15_900, "loupe_ranges", isView: true,
    "range text, relation text, start_key text, end_key text, leader text, replicas _text,"
      + " row_count int8, recent_writes int8"
  ) { $0.session.gateway?.store?.ranges.map(\.row) ?? [] }
}
