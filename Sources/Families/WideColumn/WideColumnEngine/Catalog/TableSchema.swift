/// The schema of a table or a materialized view.
///
/// A column's *slot* is its index in ``columns``: partition key, clustering key, static columns and
/// regular columns, with the last two groups sorted by name. This is the order of `SELECT *`.
///
/// Invariants:
/// 1. Column IDs are unique among ``columns`` and ``dropped``, except that a column that is
///    re-added with the same name and type gets its old ID.
/// 2. Either all non-key columns are counters, or none is.
struct TableSchema: Equatable, Sendable {
  /// The table ID, which prefixes the file names of the table's LSM tree.
  var id: UInt32
  var keyspace: String
  var name: String
  private(set) var columns: [ColumnSchema]
  private(set) var partitionCount = 0
  private(set) var clusteringCount = 0
  private(set) var staticCount = 0
  var properties = TableProperties()
  var indexes: [IndexSchema] = []
  /// Index IDs are never reused.
  var nextIndexID: UInt16 = 1
  var dropped: [DroppedColumn] = []
  /// The view definition; nil unless this is a materialized view.
  var view: ViewSchema?
  /// Whether a row exists only while its row marker is live. It is not stored, but set when a
  /// statement names a view whose key or WHERE clause has a regular column of the base table.
  var hasStrictLiveness = false
  /// The table UUID that drivers see.
  var uuid: [UInt8]
  private var slotsByName: [String: Int] = [:]
  private var slotsByID: [Int] = []
  private var droppedTimestamps: [Int64?] = []

  init(id: UInt32, keyspace: String, name: String, columns: [ColumnSchema], uuid: [UInt8]) {
    self.id = id
    self.keyspace = keyspace
    self.name = name
    self.columns = []
    self.uuid = uuid
    setColumns(columns)
  }

  /// Replaces all columns. Key columns must be given in key order.
  mutating func setColumns(_ new: [ColumnSchema]) {
    let keys = new.filter(\.isPartition) + new.filter(\.isClustering)
    let statics = new.filter(\.isStatic).sorted(by: Self.precedes)
    columns = keys + statics + new.filter { $0.kind == .regular }.sorted(by: Self.precedes)
    partitionCount = new.count(where: \.isPartition)
    clusteringCount = new.count(where: \.isClustering)
    staticCount = statics.count
    slotsByName = [:]
    let idMax = (columns.map(\.id) + dropped.map(\.column.id)).max() ?? 0
    slotsByID = [Int](repeating: -1, count: Int(idMax) + 1)
    for (slot, column) in columns.enumerated() {
      slotsByName[column.name] = slot
      slotsByID[Int(column.id)] = slot
    }
    droppedTimestamps = [Int64?](repeating: nil, count: Int(idMax) + 1)
    for drop in dropped { droppedTimestamps[Int(drop.column.id)] = drop.timestamp }
  }

  private static func precedes(_ a: ColumnSchema, _ b: ColumnSchema) -> Bool {
    a.name.utf8.lexicographicallyPrecedes(b.name.utf8)
  }

  /// The name in the form `keyspace.table`.
  var qualifiedName: String { "\(keyspace).\(name)" }

  /// The slot of the first column that is not part of the primary key.
  var firstValueSlot: Int { partitionCount + clusteringCount }

  var partitionColumns: ArraySlice<ColumnSchema> { columns[..<partitionCount] }

  var clusteringColumns: ArraySlice<ColumnSchema> { columns[partitionCount..<firstValueSlot] }

  var staticColumns: ArraySlice<ColumnSchema> {
    columns[firstValueSlot..<firstValueSlot + staticCount]
  }

  var regularColumns: ArraySlice<ColumnSchema> { columns[(firstValueSlot + staticCount)...] }

  var isCounter: Bool { columns.contains { !$0.isPrimaryKey && $0.type == .counter } }

  var isView: Bool { view != nil }

  func slot(of name: String) -> Int? { slotsByName[name] }

  /// Unlike ``slot(of:)``, this does not accept another Unicode spelling of the name. A table never
  /// has two such spellings, but the stored definition of a view or an index may use either.
  func exactSlot(of name: String) -> Int? {
    slot(of: name).flatMap { columns[$0].name.isSpelled(as: name) ? $0 : nil }
  }

  func slot(ofID id: UInt16) -> Int? {
    Int(id) < slotsByID.count && slotsByID[Int(id)] >= 0 ? slotsByID[Int(id)] : nil
  }

  /// When the column was dropped, in microseconds. Cells with this timestamp or an older one are
  /// hidden.
  func droppedTimestamp(ofID id: UInt16) -> Int64? {
    Int(id) < droppedTimestamps.count ? droppedTimestamps[Int(id)] : nil
  }

  /// A column ID that has never been used; nil if the IDs are exhausted. ID 0 is the row marker.
  var nextColumnID: UInt16? {
    let last = (columns.map(\.id) + dropped.map(\.column.id)).reduce(0, max)
    return last < .max ? last + 1 : nil
  }
}

/// The definition of a materialized view.
struct ViewSchema: Equatable, Sendable {
  var baseName: String
  /// Whether the view selects every column of the base table, including columns added later.
  var includesAllColumns: Bool
  /// The original text of the WHERE clause.
  var whereClause: String
}
