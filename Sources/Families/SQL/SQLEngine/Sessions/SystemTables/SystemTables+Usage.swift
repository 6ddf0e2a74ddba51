/// How tables and indexes have been used since the database was opened.
///
/// Dead rows and HOT updates come from the page model, and the block counts from the buffer cache
/// model. System tables are computed on demand and have no counts.
///
/// **Source:** PostgreSQL 15, manual, "The Cumulative Statistics System".
extension SystemTables {
  static let usageViews: [SystemTable] = usageKinds.flatMap { $0 }

  private static let usageKinds: [[SystemTable]] = [
    usage(
      12_300, "stat", "tables",
      """
      seq_scan int8, seq_tup_read int8, idx_scan int8, idx_tup_fetch int8, n_tup_ins int8, \
      n_tup_upd int8, n_tup_del int8, n_tup_hot_upd int8, n_live_tup int8, n_dead_tup int8, \
      n_mod_since_analyze int8, n_ins_since_vacuum int8, last_vacuum timestamptz, \
      last_autovacuum timestamptz, last_analyze timestamptz, last_autoanalyze timestamptz, \
      vacuum_count int8, autovacuum_count int8, analyze_count int8, autoanalyze_count int8
      """
    ) { reader in reader.tables.map { reader.names(of: $0) + tableUse($0, $1, reader) } },
    usage(
      12_303, "stat", "indexes",
      "indexrelname name, idx_scan int8, idx_tup_read int8, idx_tup_fetch int8"
    ) { reader in
      indexRows(reader) {
        let usage = reader.session.usage(of: $0)
        return [usage.scanCount, usage.rowCount, usage.fetchCount]
      }
    },
    usage(
      12_306, "statio", "tables",
      """
      heap_blks_read int8, heap_blks_hit int8, idx_blks_read int8, idx_blks_hit int8, \
      toast_blks_read int8=null, toast_blks_hit int8=null, tidx_blks_read int8=null, \
      tidx_blks_hit int8=null
      """
    ) { reader in
      reader.tables.filter { !$0.0.isPartitioned }.map { table, heap in
        let own = heap.layout.file.counts
        let indexes = table.indexes.map(reader.session.bufferCounts).reduce(BufferCounts(), +)
        return reader.names(of: table) + [.int(own.read), .int(own.hit)]
          + [indexes.read, indexes.hit].map { table.indexes.isEmpty ? .null : .int($0) }
      }
    },
    usage(
      12_309, "statio", "indexes", "indexrelname name, idx_blks_read int8, idx_blks_hit int8"
    ) { reader in
      indexRows(reader) {
        let counts = reader.session.bufferCounts(of: $0)
        return [counts.read, counts.hit]
      }
    },
    // The buffer cache model leaves out sequences.
    usage(12_312, "statio", "sequences", "blks_read int8, blks_hit int8") { reader in
      reader.relations.filter { $0.kind == .sequence }.map { sequence -> [SQLValue] in
        // A sequence has one page, which only its first access has to read.
        let count = reader.session.database.sequenceAccessCounts[sequence.heap] ?? 0
        return reader.names(of: sequence) + [.int(min(count, 1)), .int(max(count - 1, 0))]
      }
    },
  ]

  /// The three views `pg_…_all_…`, `pg_…_user_…` and `pg_…_sys_…`.
  private static func usage(
    _ id: ObjectID, _ prefix: String, _ objects: String, _ columns: String,
    rows: @escaping @Sendable (CatalogReader) -> [[SQLValue]]
  ) -> [SystemTable] {
    let ids = objects == "indexes" ? "relid oid, indexrelid oid" : "relid oid"
    return zip(id..., ["all", "user", "sys"]).map { id, part in
      SystemTable(
        id, "pg_\(prefix)_\(part)_\(objects)", isView: true,
        "\(ids), schemaname name, relname name, \(columns)"
      ) { part == "sys" ? [] : rows($0) }
    }
  }

  private static func indexRows(_ reader: CatalogReader, _ counts: (ObjectID) -> [Int])
    -> [[SQLValue]]
  {
    reader.tables.filter { !$0.0.isPartitioned }.flatMap { table, _ in
      table.indexes.compactMap(reader.catalog.index).map { index -> [SQLValue] in
        var row = reader.names(of: table) + [.text(index.name)]
        row.insert(CatalogReader.id(index.id), at: 1)
        return row + counts(index.id).map { .int($0) }
      }
    }
  }

  private static func tableUse(_ table: Relation, _ heap: Heap, _ reader: CatalogReader)
    -> [SQLValue]
  {
    let usage = reader.session.usage(of: table.id)
    let known = reader.session.database.statistics.cached(heap.id)
    let sampled: SQLValue = known.map { .int($0.sampledMicroseconds) } ?? .null
    let rows = reader.session.rowCounts(of: table.id)
    let counts = [
      usage.insertCount, usage.updateCount, usage.deleteCount, usage.hotUpdateCount,
      rows.live, rows.dead,
      max(0, heap.versionCount - (known?.versionCount ?? 0)),
      usage.insertCount - usage.insertCountAtVacuum,
    ]
    let vacuums = [usage.vacuums, usage.autovacuums]
    return joinedRow(
      [
        .int(usage.scanCount), .int(usage.rowCount), reader.indexTotal(of: table, \.scanCount),
        reader.indexTotal(of: table, \.fetchCount, plus: usage.fetchCount),
      ], counts.map { .int($0) }, vacuums.map { $0.lastMicroseconds.map { .int($0) } ?? .null },
      [
        known?.isRequested == true ? sampled : .null, known?.isRequested == false ? sampled : .null,
      ],
      vacuums.map { .int($0.count) }, [.int(usage.analyzeCount), .int(usage.sampleCount)])
  }
}

extension CatalogReader {
  fileprivate func names(of relation: Relation) -> [SQLValue] {
    [Self.id(relation.id), schemaName(relation.schema), .text(relation.name)]
  }

  /// Null for a table without indexes.
  fileprivate func indexTotal(of table: Relation, _ count: (UsageCounts) -> Int, plus own: Int = 0)
    -> SQLValue
  {
    guard !table.indexes.isEmpty else { return .null }
    return .int(table.indexes.map { count(session.usage(of: $0)) }.reduce(own, +))
  }
}

extension SQLSession {
  /// The usage counters of a table or index; all zero for any other OID.
  func usage(of id: ObjectID) -> UsageCounts {
    if let parts = onShards(of: id, { $0.usage(of: id) }), var total = parts.first {
      let counters: [WritableKeyPath<UsageCounts, Int>] = [
        \.scanCount, \.rowCount, \.fetchCount, \.insertCount, \.updateCount, \.hotUpdateCount,
        \.deleteCount, \.insertCountAtVacuum,
      ]
      for counter in counters {
        total[keyPath: counter] = parts.reduce(0) { $0 + $1[keyPath: counter] }
      }
      return total
    }
    if let index = catalog.index(id) { return database.indexes[index.storage]?.usage ?? .init() }
    return heap(of: id)?.usage ?? .init()
  }

  func rowCounts(of id: ObjectID) -> (live: Int, dead: Int) {
    if let parts = onShards(of: id, { $0.rowCounts(of: id) }) {
      return parts.reduce((0, 0)) { ($0.0 + $1.live, $0.1 + $1.dead) }
    }
    guard let layout = heap(of: id)?.layout else { return (0, 0) }
    let census = layout.census(database.transactions)
    return (census.liveCount, layout.deadCount(in: census))
  }

  /// The pages of a table or B-tree index in the buffer cache model.
  func bufferFile(of id: ObjectID) -> BufferFile? {
    if let index = catalog.index(id) { return database.indexes[index.storage]?.pages?.file }
    return heap(of: id)?.layout.file
  }

  func bufferCounts(of id: ObjectID) -> BufferCounts { bufferFile(of: id)?.counts ?? .init() }
}
