import EngineAPI
import Storage

/// The lists of the `memtable` and `lsm` views.
extension StorageInspector {
  func itemList(of topic: String, arguments: [String]) throws(EngineError) -> ItemList? {
    guard !store.trees.isEmpty else { return nil }
    switch topic {
    case "cql.memtable":
      return (arguments.isEmpty ? lastUsedTree : try tree(arguments, at: 0)).flatMap(memtableList)
    case "cql.lsm": return lsmList(of: try tree(arguments, at: 0))
    default: return nil
    }
  }

  /// An empty list is still shown while it has the rows that the last statement removed.
  private func hasRemovals(in collection: String) -> Bool {
    store.reporter?.recorder.keys(in: collection, marked: [.removed], countMax: 1).isEmpty == false
  }

  /// A view's panel, with only its first bars as the body.
  private func panel(of view: some ViewModel, barCountMax: Int) -> Figure.Panel? {
    guard case .panel(var panel) = view.figure(), case .stack(let parts) = panel.body else {
      return nil
    }
    var bars: [Bar] = []
    for case .bars(let more) in parts { bars += more }
    panel.body = .bars(Array(bars.prefix(barCountMax)))
    return panel
  }

  private func memtableList(of tree: TableTree) -> ItemList? {
    let items = TableItems(table: inspect(tree).table)
    guard tree.tree.memtableSizeBytes > 0 || hasRemovals(in: items.memtableCollection),
      var panel = panel(of: memtableViewModel(), barCountMax: 1)
    else { return nil }
    panel.subject = "cql:\(inspect(tree).table.qualifiedName)"
    // The number of range tombstone fragments is not stored.
    return ItemList(
      panel, collection: items.memtableCollection, headings: TableItems.entryHeadings, count: nil,
      scan: { start, isBackward, visit in
        let position = items.position(of: start, isBackward: isBackward)
        tree.tree.scanMemtable(from: position, isBackward: isBackward) { entry in
          var row = items.row(of: entry)
          if isOverwritten(entry, in: tree.tree) {
            row.content.role = .dim
            row.content.texts[2].append(" ✗ overwritten", .dim)
            row.content.explanation =
              "Loupe keeps an overwritten cell until the flush. Cassandra replaces it at once."
          }
          return visit(row)
        }
      })
  }

  /// Whether one of the latest versions of a cell in the memtable has a higher timestamp.
  private func isOverwritten(_ entry: MemtableEntryState, in tree: LSMTree) -> Bool {
    guard case .value = entry.content else { return false }
    var (isFound, count) = (false, 0)
    tree.scanMemtable(from: EntryPosition(entry.key)) { other in
      guard other.key == entry.key else { return false }
      count += 1
      isFound = other.change.timestamp > entry.change.timestamp
      return !isFound && count < 16
    }
    return isFound
  }

  private func lsmList(of tree: TableTree) -> ItemList? {
    let (items, tables) = (TableItems(table: inspect(tree).table), tree.tree.tableSummaries)
    guard !tables.isEmpty || hasRemovals(in: items.lsmCollection) else { return nil }
    let view = inspect(tree).lsmViewModel(lastRead: nil)
    guard var panel = panel(of: view, barCountMax: 2) else { return nil }
    if view.due != nil { panel.facts.append("compaction due") }
    return ItemList(
      panel, collection: items.lsmCollection, headings: TableItems.tableHeadings,
      count: tables.count,
      scan: SSTableLists.scan(
        count: tables.count, index: { key in tables.firstIndex { "\($0.number)" == key } },
        row: { items.row(of: tables[$0]) }),
      open: { key in
        UInt64(key).flatMap(tree.tree.contents).map {
          SSTableLists(items: items, contents: $0).parts
        }
      })
  }
}
