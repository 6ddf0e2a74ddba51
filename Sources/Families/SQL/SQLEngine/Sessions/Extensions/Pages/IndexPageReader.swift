import EngineAPI

/// Describes the pages of a B-tree's model, for `pageinspect` and `pgstattuple`.
struct IndexPageReader {
  /// One tuple of a page.
  struct Item {
    var location: TupleLocation
    var sizeBytes: Int
    /// The entry that supplies the key; nil for the first item of an internal page.
    var entry: TreeKey?
    /// Empty for a high key or a separator.
    var rows: [TupleLocation] = []
  }

  /// A page's position in the tree.
  struct Page {
    /// 0 for a leaf.
    var level: Int
    var position: Int
  }

  let index: IndexDefinition
  let pages: IndexPages
  private let session: SQLSession

  /// Nil unless the index is a B-tree with its own storage.
  init?(_ index: IndexDefinition, _ session: SQLSession) {
    guard let table = session.catalog.relation(index.relation), !table.isPartitioned,
      let tree = session.database.indexes[index.storage],
      let heap = session.database.heaps[table.heap]
    else { return nil }
    if tree.pages == nil { session.buildPages(of: index, tree, table, heap, []) }
    guard let pages = tree.pages else { return nil }
    pages.refresh(session.engine)
    (self.index, self.pages, self.session) = (index, pages, session)
  }

  var structure: IndexStructure { pages.structure }

  func blocks(inLevel level: Int) -> [Int] {
    level == 0 ? structure.leaves.map(\.block) : structure.levels[level - 1]
  }

  /// Nil for the metapage and for a deleted page.
  func page(_ block: Int) -> Page? {
    for level in 0...structure.levels.count {
      if let position = blocks(inLevel: level).firstIndex(of: block) {
        return Page(level: level, position: position)
      }
    }
    return nil
  }

  /// A page's tuples. Every page but the last of its level starts with a high key.
  func items(of page: Page) -> [Item] {
    var items = page.level == 0 ? leafItems(page.position) : children(of: page)
    let next = Page(level: page.level, position: page.position + 1)
    if next.position < blocks(inLevel: page.level).count, let high = lowestEntry(in: next) {
      let block = page.level == 0 ? pages.heap.block(ofVersion: max(0, high.version)) : 0
      items.insert(pivot(high, block: block), at: 0)
    }
    return items
  }

  /// The bytes that a page's tuples take, including dead ones that ``items(of:)`` leaves out.
  func usedSizeBytes(of page: Page) -> Int {
    guard page.level == 0 else { return items(of: page).reduce(0) { $0 + $1.sizeBytes + 4 } }
    let next = structure.leaves.dropFirst(page.position + 1).first
    return pages.fills[page.position].sizeBytes
      + (next.map { pivot($0.lowest, block: 0).sizeBytes + 4 } ?? 0)
  }

  private func leafItems(_ position: Int) -> [Item] {
    var dead = DeadVersions(session.engine)
    let entries = pages.entries(ofLeaf: position, &dead, includesDead: true)
    let (heap, tuples) = (pages.heap, pages.tuples)
    let limit = pages.fills[position].postingSizeBytesMax
    var items: [Item] = []
    tuples.forEachTuple(of: entries, in: heap, postingSizeBytesMax: limit) { tuple in
      let rows = entries[tuple.entries].compactMap { heap.layout.indexedLocation(of: $0.version) }
      guard let first = rows.first else { return }
      let entry = entries[tuple.entries.lowerBound]
      // A posting list uses the `ctid` field for its own offset and length.
      let list = TupleLocation(
        block: tuples.sizeBytes(of: entry, in: heap), offset: 0x2000 | rows.count)
      items.append(
        Item(
          location: rows.count > 1 ? list : first, sizeBytes: tuple.sizeBytes - 4, entry: entry,
          rows: rows))
    }
    return items
  }

  private func childPositions(of page: Page) -> [Int] {
    let (count, below) = (blocks(inLevel: page.level).count, blocks(inLevel: page.level - 1))
    return below.indices.filter { $0 * count / below.count == page.position }
  }

  private func children(of page: Page) -> [Item] {
    let below = blocks(inLevel: page.level - 1)
    return childPositions(of: page).enumerated().map { number, child in
      guard number > 0, let entry = lowestEntry(in: Page(level: page.level - 1, position: child))
      else { return Item(location: TupleLocation(block: below[child], offset: 0), sizeBytes: 8) }
      return pivot(entry, block: below[child])
    }
  }

  private func lowestEntry(in page: Page) -> TreeKey? {
    guard page.level > 0 else { return structure.leaves[page.position].lowest }
    return childPositions(of: page).first.flatMap {
      lowestEntry(in: Page(level: page.level - 1, position: $0))
    }
  }

  private func pivot(_ entry: TreeKey, block: Int) -> Item {
    Item(
      location: TupleLocation(block: block, offset: 1),
      sizeBytes: pages.tuples.sizeBytes(of: entry, in: pages.heap), entry: entry)
  }

  /// The key columns of an item; nil if they cannot be recovered.
  func values(of item: Item) -> [SQLValue]? {
    guard let entry = item.entry else { return [] }
    let attributes = pages.tuples.columns.compactMap(\.attribute)
    guard attributes.count == pages.tuples.columns.count, entry.version >= 0,
      !pages.heap.layout.header(of: entry.version).isRemoved
    else { return nil }
    let count = item.rows.isEmpty ? index.keys.count : attributes.count
    return attributes.prefix(count).map { pages.heap.value(entry.version, $0) }
  }

  /// The stored bytes of an item's key; nil if there is no image of it.
  func data(of item: Item) -> [UInt8]? {
    guard let values = values(of: item), let table = session.catalog.relation(index.relation)
    else { return nil }
    var bytes: [UInt8] = []
    for (value, column) in zip(values, pages.tuples.columns) where !value.isNull {
      let type = session.access.baseType(of: table.columns[column.attribute ?? 0].type).id
      guard column.layout.append(value, of: type, to: &bytes) else { return nil }
    }
    return bytes + repeatElement(0, count: bytes.count.aligned(to: 8) - bytes.count)
  }
}
