/// VACUUM as PostgreSQL does it, on the page model of a table and its indexes.
///
/// 1. Prune every page that is not all-visible. Dead tuples leave dead line pointers.
/// 2. Remove the index entries that point to them.
/// 3. Make those line pointers unused, and update the free space map and the visibility map.
/// 4. Cut off the empty pages at the end of the table.
///
/// ``Vacuum`` frees the memory of the same row versions.
///
/// **Source:** PostgreSQL 15, `vacuumlazy.c`.
struct PageVacuum {
  struct Options {
    /// INDEX_CLEANUP; nil for `auto`.
    var cleansIndexes: Bool?
    var truncates = true
    /// The session that runs the statement, whose own lock does not prevent truncation.
    var owner = 0
  }

  /// With dead line pointers in fewer pages than this, scanning the indexes is not worth it.
  private static let bypassBelowPercent = 2

  let relation: Relation
  let heap: Heap
  let engine: SQLEngine

  func run(_ options: Options) -> Vacuum.Report {
    let (layout, database) = (heap.layout, engine.database)
    var dead = DeadVersions(engine)
    let pageCount = layout.blocks.count
    for number in 0..<pageCount where !layout.blocks[number].isAllVisible {
      layout.file.read(number)
    }
    let removedCount = layout.prune(0..<pageCount, &dead)
    let census = layout.census(database.transactions)
    let isBypassed = census.deadLinePageCount < pageCount * Self.bypassBelowPercent / 100
    let cleans = relation.indexes.isEmpty || options.cleansIndexes ?? cleansByDefault ?? !isBypassed
    if cleans, census.deadLineCount > 0 {
      for pages in database.indexPages(of: relation) { pages.vacuum(engine) }
    }
    let visible = layout.visibleBlocks(removingDeadLines: cleans, &dead)
    for number in visible.ranges.joined() { layout.file.markDirty(number) }
    let lock = database.locks.states[.relation(relation.id)]
    let truncates =
      options.truncates
      && lock?.blockers(of: .accessExclusive, owner: options.owner).isEmpty != false
    if pageCount > 0 {
      layout.commit(.vacuum(removesDeadLines: cleans, truncates: truncates, visible: visible))
    }
    layout.storeStatistics(census) {
      $0.deadCountOffset = cleans ? 0 : -census.deadLineCount
      $0.rowCountAtVacuum = census.liveCount
    }
    database.storeIndexStatistics(of: relation, engine)
    return Vacuum.Report(
      table: relation.name, pageCount: pageCount, removedCount: removedCount,
      recentlyDeadCount: census.deadCount, keptCount: census.liveCount)
  }

  private var cleansByDefault: Bool? {
    let name = "vacuum_index_cleanup"
    guard relation.options.contains(where: { $0.hasPrefix(name) && !$0.hasSuffix("auto") }) else {
      return nil
    }
    return !StorageOptions.isOff(name, in: relation.options)
  }
}

extension PageVacuum.Options {
  init(for relation: Relation) {
    self.init(truncates: !StorageOptions.isOff("vacuum_truncate", in: relation.options))
  }
}

extension Database {
  /// The page models of a table's B-tree indexes.
  func indexPages(of relation: Relation) -> [IndexPages] {
    relation.indexes.compactMap {
      catalog.index($0).flatMap { indexes[$0.storage]?.pages }
    }
  }

  /// Updates `relpages` and `reltuples` of a table's indexes.
  func storeIndexStatistics(of relation: Relation, in own: Catalog? = nil, _ engine: SQLEngine) {
    guard let heap = heaps[relation.heap] else { return }
    for case let index? in relation.indexes.map((own ?? catalog).index) {
      guard let tree = indexes[index.storage], let pages = tree.pages else { continue }
      let count =
        index.predicate == nil
        ? heap.layout.statistics.rowCount
        : tree.entries.count { !heap.layout.header(of: $0.version).isDead(transactions) }
      pages.storeStatistics(rowCount: max(0, count), engine)
    }
  }
}
