/// The sizes that `pg_relation_size` and related functions report, in bytes.
///
/// Tables and indexes are held in memory, in pages of no fixed size. Their sizes are therefore
/// estimates of what the same row versions would take in PostgreSQL's 8 kB pages.
///
/// **Source:** PostgreSQL 15, manual, "Database Page Layout".
struct RelationSizes {
  static let pageSizeBytes = 8192
  private static let usableSizeBytes = 8160
  private static let pointerSizeBytes = 4
  private static let rowHeaderSizeBytes = 24
  private static let entryHeaderSizeBytes = 8
  private static let indexFillPercent = 90

  let session: SQLSession

  /// The size of a table, sequence or index itself; nil if no relation has this ID.
  func size(of id: ObjectID) -> Int? {
    if let index = session.catalog.index(id) { return pageCount(of: index) * Self.pageSizeBytes }
    if session.access.userType(TypeID(id))?.relation == nil, isComposite(id) { return 0 }
    return session.catalog.relation(id).map { pageCount(of: $0) * Self.pageSizeBytes }
  }

  func indexesSize(of id: ObjectID) -> Int? {
    if session.catalog.index(id) != nil { return 0 }
    return session.catalog.relation(id)?.indexes.compactMap(size).reduce(0, +)
  }

  func totalSize(of id: ObjectID) -> Int? { size(of: id).map { $0 + (indexesSize(of: id) ?? 0) } }

  private func isComposite(_ id: ObjectID) -> Bool {
    session.access.userType(TypeID(id))?.info.isComposite == true
  }

  private func pageCount(of relation: Relation) -> Int {
    if relation.kind == .sequence { return 1 }
    guard let heap = session.database.heaps[relation.heap] else { return 0 }
    let width = widths(in: relation, heap).values.reduce(Self.rowHeaderSizeBytes, +)
    return Self.pageCount(items: heap.liveCount, width: width)
  }

  /// Counts a metapage, the leaf pages and the internal pages.
  private func pageCount(of index: IndexDefinition) -> Int {
    guard let table = session.catalog.relation(index.relation), !table.isPartitioned,
      let heap = session.database.heaps[table.heap]
    else { return 0 }
    let widths = widths(in: table, heap)
    let keyWidths = index.keys.map { key in
      key.attribute.flatMap { widths[$0] } ?? TableSampler.defaultWidth(of: key.bound.type)
    }
    let width = (keyWidths + index.included.compactMap { widths[$0] })
      .reduce(Self.entryHeaderSizeBytes, +)
    var items = session.database.indexes[index.storage]?.entryCount ?? heap.liveCount
    var total = 1
    repeat {
      items = Self.pageCount(items: items, width: width, fillPercent: Self.indexFillPercent)
      total += items
    } while items > 1
    return total
  }

  /// The average width of each column, by attribute.
  private func widths(in relation: Relation, _ heap: Heap) -> [Int: Int] {
    guard heap.liveCount > 0 else { return [:] }
    let store = session.database.statistics
    let sample = store.inspecting {
      store.current(relation, heap, session.visibility(), now: 0)
    }
    return Dictionary(
      uniqueKeysWithValues: relation.liveColumns.map { attribute, column in
        let width = sample.columns[attribute].map {
          Double($0.averageWidth) * (1 - $0.nullFraction)
        }
        return (attribute, width.map { Int($0) } ?? TableSampler.defaultWidth(of: column.type))
      })
  }

  private static func pageCount(items: Int, width: Int, fillPercent: Int = 100) -> Int {
    let itemSizeBytes = (width + 7) / 8 * 8 + pointerSizeBytes
    let capacity = usableSizeBytes * fillPercent / 100
    guard itemSizeBytes <= capacity / 2 else {
      // PostgreSQL stores such a wide value out of line, and still fits two entries on an index
      // page.
      return fillPercent == 100
        ? (items * itemSizeBytes + capacity - 1) / capacity : (items + 1) / 2
    }
    let perPage = capacity / itemSizeBytes
    return (items + perPage - 1) / perPage
  }
}
