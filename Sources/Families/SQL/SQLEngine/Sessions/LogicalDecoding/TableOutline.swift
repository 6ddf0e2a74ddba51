import EngineAPI

/// The parts of a table's definition needed to decode a change, as of the time of the change.
struct TableOutline {
  var id: ObjectID
  var schema: ObjectID
  var name: String
  /// Indexed by attribute number minus one. Dropped columns keep their slots.
  var columns: [RelationColumn]
  /// The columns of the replica identity; empty without one.
  var key: [Int]
  /// REPLICA IDENTITY FULL: every UPDATE reports the old row.
  var reportsOldRows: Bool
  /// The parent tables of a partition or an inheritance child.
  var parents: [ObjectID]
  var isPartition: Bool
  /// The whole definition, for the storage parameters that TOAST follows.
  var relation: Relation

  init(_ relation: Relation) {
    (id, schema, name) = (relation.id, relation.schema, relation.name)
    self.relation = relation
    columns = relation.columns
    key = relation.replicaColumns
    reportsOldRows = relation.replicaIdentity == .full
    parents = relation.parents
    isPartition = relation.partitionBound != nil
  }
}

/// Reconstructs table definitions as of a given LSN.
///
/// The WAL stores the full before and after images of each definition change. So a table's
/// definition at an LSN is the before image of its next change, or else the current definition.
/// This holds under concurrency, because changing a table's columns locks it exclusively until the
/// transaction ends.
struct TableHistory {
  /// By heap, the superseded definitions and the LSNs that replaced them, in ascending order.
  private var replaced: [ObjectID: [(lsn: UInt64, table: TableOutline)]] = [:]
  private var current: [ObjectID: TableOutline] = [:]

  init(_ catalog: Catalog) {
    for relation in catalog.userRelations where relation.kind == .table && relation.heap != 0 {
      current[relation.heap] = TableOutline(relation)
    }
  }

  /// - Parameter session: used to resolve type names.
  mutating func record(_ images: LogRecord.ObjectImages, at lsn: UInt64, _ session: SQLSession)
    throws(RecordError)
  {
    guard let bytes = images.before,
      let relation = try ObjectReader.tableOutline(bytes, session)
    else { return }
    replaced[relation.heap, default: []].append((lsn, TableOutline(relation)))
  }

  /// The table that owned a heap at `lsn`; nil if the heap was not a table's.
  func table(ofHeap heap: ObjectID, at lsn: UInt64) -> TableOutline? {
    replaced[heap]?.first { $0.lsn > lsn }?.table ?? current[heap]
  }
}
