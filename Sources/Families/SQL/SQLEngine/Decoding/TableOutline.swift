import EngineAPI

/// What is needed of a table to put a change of it into words, as it was when the change was made.
struct TableOutline {
  var id: ObjectID
  var schema: ObjectID
  var name: String
  /// By attribute number less one; dropped ones keep their place.
  var columns: [RelationColumn]
  /// The columns of the replica identity; empty without one.
  var key: [Int]
  /// REPLICA IDENTITY FULL: every UPDATE reports the old row.
  var reportsOldRows: Bool
  /// Of a partition, and of a table that inherits.
  var parents: [ObjectID]
  var isPartition: Bool

  init(_ relation: Relation) {
    (id, schema, name) = (relation.id, relation.schema, relation.name)
    columns = relation.columns
    key = relation.replicaColumns
    reportsOldRows = relation.replicaIdentity == .full
    parents = relation.parents
    isPartition = relation.partitionBound != nil
  }
}

/// What tables were when the log had come to a place.
///
/// The log has each definition whole, before and after each change. So a table was what the next
/// change of it found; without one it is what it is now. That holds though transactions run side by
/// side: who changes a table's columns is alone with it until the transaction ends.
struct TableHistory {
  /// By heap: what was replaced, and where the log says so, ascending.
  private var replaced: [ObjectID: [(lsn: UInt64, table: TableOutline)]] = [:]
  private var current: [ObjectID: TableOutline] = [:]

  init(_ catalog: Catalog) {
    for relation in catalog.userRelations where relation.kind == .table && relation.heap != 0 {
      current[relation.heap] = TableOutline(relation)
    }
  }

  /// - Parameter session: reads the names of types.
  mutating func note(_ images: LogRecord.ObjectImages, at lsn: UInt64, _ session: SQLSession)
    throws(RecordFault)
  {
    guard let bytes = images.before,
      let relation = try ObjectReader.tableOutline(bytes, session)
    else { return }
    replaced[relation.heap, default: []].append((lsn, TableOutline(relation)))
  }

  /// The table that a heap belonged to; nil for one that is none of a table.
  func table(ofHeap heap: ObjectID, at lsn: UInt64) -> TableOutline? {
    replaced[heap]?.first { $0.lsn > lsn }?.table ?? current[heap]
  }
}
