import EngineAPI
import SQLSyntax

/// The extensions that summarize the page model and the buffer cache model.
///
/// **Source:** PostgreSQL 15, manual, the appendix of each extension.
enum PageStatisticsExtensions {
  static let bundles = [tuples, buffers, prewarm, freeSpace, visibility]

  private static let tuples = BundledExtension(
    name: "pgstattuple", version: "1.5", comment: "show tuple-level statistics",
    functions: ["text", "regclass"].flatMap { type in
      [
        PageFunction.rows(
          "pgstattuple(\(type))",
          "table_len int8, tuple_count int8, tuple_len int8, tuple_percent float8,"
            + " dead_tuple_count int8, dead_tuple_len int8, dead_tuple_percent float8,"
            + " free_space int8, free_percent float8"
        ) { a, session throws(EngineError) in [try tupleStatistics(a[0], session)] },
        PageFunction.rows(
          "pgstatindex(\(type))",
          "version int4, tree_level int4, index_size int8, root_block_no int8, internal_pages int8,"
            + " leaf_pages int8, empty_pages int8, deleted_pages int8, avg_leaf_density float8,"
            + " leaf_fragmentation float8"
        ) { a, session throws(EngineError) in
          [indexStatistics(try PageFunction.btree(a[0], session))]
        },
        PageFunction.scalar("pg_relpages(\(type)) int8") { a, session throws(EngineError) in
          let size = RelationSizes(session: session).size(
            of: try PageFunction.object(a[0], session).id)
          return size.map { .int($0 / HeapBlock.sizeBytes) } ?? .null
        },
      ]
    }, isTrusted: false)

  private static func percent(_ part: Int, of whole: Int) -> SQLValue {
    .double(whole == 0 ? 0 : (Double(part) * 10_000 / Double(whole)).rounded() / 100)
  }

  private static func tupleStatistics(_ name: SQLValue, _ session: SQLSession) throws(EngineError)
    -> [SQLValue]
  {
    if case .index = try PageFunction.object(name, session) {
      throw .sql(
        .featureNotSupported, "pgstattuple is not supported for an index", hint: "Use pgstatindex.")
    }
    let layout = try PageFunction.table(name, session).heap.layout
    var (live, dead) = ((count: 0, sizeBytes: 0), (count: 0, sizeBytes: 0))
    var freeSizeBytes = 0
    for number in layout.blocks.indices {
      for line in layout.lines(of: number) where line.state == .normal {
        if layout.header(of: line.version).isDead(session.database.transactions) {
          dead = (dead.count + 1, dead.sizeBytes + line.sizeBytes)
        } else {
          live = (live.count + 1, live.sizeBytes + line.sizeBytes)
        }
      }
      freeSizeBytes += layout.blocks[number].freeSizeBytes
    }
    let total = layout.blocks.count * HeapBlock.sizeBytes
    return [.int(total)]
      + [live, dead].flatMap {
        [.int($0.count), .int($0.sizeBytes), percent($0.sizeBytes, of: total)]
      }
      + [.int(freeSizeBytes), percent(freeSizeBytes, of: total)]
  }

  private static func indexStatistics(_ reader: IndexPageReader) -> [SQLValue] {
    let (structure, leaves) = (reader.structure, reader.blocks(inLevel: 0))
    let used = leaves.indices.reduce(0) {
      $0 + reader.usedSizeBytes(of: .init(level: 0, position: $1)) + 4
    }
    let counts = [
      4, structure.levels.count, structure.pageCount * HeapBlock.sizeBytes, structure.root ?? 0,
      structure.levels.joined().count, leaves.count, 0,
      structure.deleted.count + structure.reusable.count,
    ]
    let shares = [
      percent(used, of: leaves.count * IndexTupleLayout.capacityBytes),
      percent(zip(leaves, leaves.dropFirst()).count { $1 < $0 }, of: leaves.count),
    ]
    return counts.map { .int($0) } + shares.map { leaves.isEmpty ? .double(.nan) : $0 }
  }

  private static let buffers = BundledExtension(
    name: "pg_buffercache", version: "1.3", comment: "examine the shared buffer cache",
    functions: [
      PageFunction.rows(
        "pg_buffercache_pages()",
        "bufferid int4, relfilenode oid, reltablespace oid, reldatabase oid, relforknumber int2,"
          + " relblocknumber int8, isdirty bool, usagecount int2, pinning_backends int4"
      ) { _, session in bufferRows(session) }
    ], views: [("pg_buffercache", "pg_buffercache_pages()")], isTrusted: false)

  private static func bufferRows(_ session: SQLSession) -> [[SQLValue]] {
    var files: [ObjectIdentifier: [SQLValue]] = [:]
    for database in session.catalog.databases {
      for object in session.catalog.contents(ofDatabase: database.id) {
        guard let storage = object.storageID, let file = session.bufferFile(of: object.id)
        else { continue }
        files[ObjectIdentifier(file)] =
          [session.fileNode(of: storage), 1663, database.oid, 0].map(CatalogReader.id)
      }
    }
    let cache = session.database.sharedBuffers
    return (0..<cache.capacity).map { index -> [SQLValue] in
      guard index < cache.buffers.count, case let buffer = cache.buffers[index],
        let file = buffer.file.flatMap({ files[ObjectIdentifier($0)] })
      else { return [.int(index + 1)] + repeatElement(.null, count: 8) }
      return [.int(index + 1)] + file
        + [.int(Int(buffer.block)), .bool(buffer.isDirty), .int(Int(buffer.usageCount)), .int(0)]
    }
  }

  private static let prewarm = BundledExtension(
    name: "pg_prewarm", version: "1.2", comment: "prewarm relation data",
    functions: [
      PageFunction.scalar("pg_prewarm(regclass) int8") { a, session throws(EngineError) in
        let object = try PageFunction.object(a[0], session)
        guard let file = session.bufferFile(of: object.id) else {
          throw .sql(.featureNotSupported, "the pages of \"\(object.name)\" are not modeled")
        }
        let count = (RelationSizes(session: session).size(of: object.id) ?? 0) / HeapBlock.sizeBytes
        for block in 0..<count { file.read(block) }
        return .int(count)
      }
    ], isTrusted: false)

  private static let freeSpace = BundledExtension(
    name: "pg_freespacemap", version: "1.2", comment: "examine the free space map (FSM)",
    functions: [
      PageFunction.rows("pg_freespace(regclass)", "blkno int8, avail int2") {
        a, session throws(EngineError) in
        let layout = try PageFunction.table(a[0], session).heap.layout
        return layout.blocks.indices.map {
          [.int($0), .int(layout.freeSpace.freeSizeBytes(in: $0))]
        }
      }
    ], isTrusted: false)

  /// Freezing is not modeled, so `all_frozen` is NULL.
  private static let visibility = BundledExtension(
    name: "pg_visibility", version: "1.2",
    comment: "examine the visibility map (VM) and page-level visibility info",
    functions: [
      PageFunction.rows(
        "pg_visibility_map(regclass)", "blkno int8, all_visible bool, all_frozen bool"
      ) { a, session throws(EngineError) in
        let blocks = try PageFunction.table(a[0], session).heap.layout.blocks
        return blocks.enumerated().map { [.int($0), .bool($1.isAllVisible), .null] }
      },
      PageFunction.rows("pg_visibility_map_summary(regclass)", "all_visible int8, all_frozen int8")
      {
        a, session throws(EngineError) in
        [[.int(try PageFunction.table(a[0], session).heap.layout.allVisibleCount), .null]]
      },
    ], isTrusted: false)
}
