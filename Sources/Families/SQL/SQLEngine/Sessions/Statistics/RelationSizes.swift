/// The sizes that `pg_relation_size` and related functions report, from the page model
/// (``HeapLayout``, ``IndexPages``).
struct RelationSizes {
  /// The files of a relation.
  enum Fork: String, CaseIterable { case main, fsm, vm, `init` }

  /// The number of heap pages that one page of the free space map and of the visibility map covers.
  private static let blocksPerFreeSpacePage = 4069
  private static let blocksPerVisibilityPage = 32_672

  let session: SQLSession

  /// The size of one fork of a table, sequence or index.
  /// - Returns: nil if no relation has this ID, or if the model has no pages for its kind of index.
  func size(of id: ObjectID, fork: Fork = .main) -> Int? {
    pageCount(of: id, fork: fork).map { $0 * HeapBlock.sizeBytes }
  }

  /// The size of all forks and of the TOAST table with its index.
  func tableSize(of id: ObjectID) -> Int? {
    guard let main = size(of: id) else { return nil }
    let toast = session.catalog.relation(id).flatMap(session.toastID).flatMap(totalSize)
    return [Fork.fsm, .vm].compactMap { size(of: id, fork: $0) }.reduce(main + (toast ?? 0), +)
  }

  func indexesSize(of id: ObjectID) -> Int? {
    if session.catalog.index(id) != nil { return 0 }
    if let toast = toastTable(id) {
      // A metapage, leaves of 366 entries, and their parents.
      let leafCount = (toast.indexEntryCount + 365) / 366
      return (1 + leafCount + (leafCount > 1 ? (leafCount + 284) / 285 : 0)) * HeapBlock.sizeBytes
    }
    return session.catalog.relation(id)?.indexes.compactMap(tableSize).reduce(0, +)
  }

  func totalSize(of id: ObjectID) -> Int? {
    tableSize(of: id).map { $0 + (indexesSize(of: id) ?? 0) }
  }

  private func toastTable(_ id: ObjectID) -> ToastTable? {
    session.owner(ofToastID: id).flatMap { session.database.heaps[$0.heap]?.layout.toast }
  }

  private func pageCount(of id: ObjectID, fork: Fork) -> Int? {
    let parts = session.onShards(of: session.owner(ofToastID: id)?.id ?? id) {
      Self(session: $0).pageCount(of: id, fork: fork)
    }
    if let parts { return parts.reduce(0, +) }
    if let index = session.catalog.index(id) { return fork == .main ? pageCount(of: index) : 0 }
    if let toast = toastTable(id) {
      let mapped = toast.pageCount > 1 ? toast.pageCount : 0
      return fork == .main ? toast.pageCount : fork == .fsm ? Self.freeSpacePageCount(mapped) : 0
    }
    guard let relation = session.catalog.relation(id) else {
      return session.access.userType(TypeID(id))?.info.isComposite == true ? 0 : nil
    }
    if relation.kind == .sequence { return fork == .main ? 1 : 0 }
    guard let layout = session.database.heaps[relation.heap]?.layout else { return 0 }
    switch fork {
    case .main: return layout.blocks.count
    case .fsm: return Self.freeSpacePageCount(layout.freeSpace.categories.count)
    case .vm:
      let count = (layout.blocks.count - 1) / Self.blocksPerVisibilityPage + 1
      return layout.hasVisibilityMap && !layout.blocks.isEmpty ? count : 0
    case .`init`: return 0
    }
  }

  /// The map is a tree of three levels.
  private static func freeSpacePageCount(_ blockCount: Int) -> Int {
    blockCount == 0 ? 0 : 3 + (blockCount - 1) / blocksPerFreeSpacePage
  }

  private func pageCount(of index: IndexDefinition) -> Int? {
    guard session.catalog.relation(index.relation)?.isPartitioned == false,
      let tree = session.database.indexes[index.storage]
    else { return 0 }
    if index.method == "hash" { return Self.hashPageCount(entryCount: tree.entryCount) }
    guard index.method == "btree" else { return IndexMethodSizes.pageCount(of: index, session) }
    tree.pages?.refresh(session.engine)
    return tree.pages?.structure.pageCount ?? 1
  }

  /// A metapage, a bitmap page and the buckets, each for 307 entries. Their number doubles, from
  /// 512 on in four steps. Overflow pages are not modeled.
  private static func hashPageCount(entryCount: Int) -> Int {
    let needed = max(2, entryCount / 307)
    let power = 1 << (Int.bitWidth - (needed - 1).leadingZeroBitCount)
    return 2 + (power <= 512 ? power : needed.aligned(to: power / 8))
  }
}

extension SQLSession {
  /// The OID of a table's TOAST table, derived from an unused column index.
  /// - Returns: nil if the table's rows are always short enough, as in PostgreSQL.
  func toastID(of table: Relation) -> ObjectID? {
    guard [.table, .materializedView].contains(table.kind), !table.isPartitioned,
      !table.isSystem
    else { return nil }
    var (sizeBytesMax, isToastable) = (24, false)
    for (_, column) in table.liveColumns {
      let (layout, type) = (ColumnLayout(column.type, storage: column.storage, self), column.type)
      isToastable = isToastable || layout.isVariable && layout.storage != .plain
      let isLimited = type.modifier != SQLType.noModifier
      let valueSizeBytesMax =
        switch type.id {
        case _ where !layout.isVariable: layout.fixedSizeBytes
        case .varchar where isLimited, .bpchar where isLimited: 4 * Int(type.modifier)
        case .numeric where isLimited: 10 + Int(type.modifier >> 16) / 2
        default: HeapBlock.sizeBytes
        }
      sizeBytesMax += valueSizeBytesMax
    }
    let isNeeded =
      isToastable && sizeBytesMax > TupleLayout.toastThresholdBytes
      || table.options.contains { $0.hasPrefix(StorageOptions.toastPrefix) }
    return isNeeded ? CatalogReader.defaultID(table.id, 2047) : nil
  }

  /// The table whose TOAST table has this OID.
  func owner(ofToastID id: ObjectID) -> Relation? {
    guard id & 0x4000_07FF == 0x4000_07FF else { return nil }
    let table =
      catalog.relation((id & 0x3FFF_FFFF) / 2048)
      ?? catalog.userRelations.first { CatalogReader.defaultID($0.id, 2047) == id }
    return table.flatMap { toastID(of: $0) == id ? $0 : nil }
  }

  /// `relfilenode` of a table's or an index's storage.
  func fileNode(of storage: ObjectID) -> ObjectID {
    database.heaps[storage]?.layout.fileNode
      ?? database.indexes[storage]?.pages?.structure.fileNode ?? storage
  }
}
