import EngineAPI

/// The item lists of `sql.btree`: an index's pages, and the entries of each.
///
/// Pages are numbered level by level, as in the drawing, so a split renumbers those after it.
struct IndexPageList {
  private let reader: BTreePages
  private let versions: VersionReader
  private let model: BTreeViewModel
  /// The inner pages in the order of their numbers, each with the number of its first child.
  private let parents: [(node: BTreeIndex.Node, firstChild: Int)]

  init(_ engine: SQLEngine, _ definition: IndexDefinition) throws(EngineError) {
    let (tree, text) = try engine.pages(of: definition)
    reader = BTreePages(tree, text, engine)
    versions = try VersionReader(engine, text.relation)
    model = try BTreeViewModel(engine, definition)
    var parents: [(node: BTreeIndex.Node, firstChild: Int)] = []
    var (level, next) = ([tree.root], 2)
    while let first = level.first, !first.isLeaf {
      for node in level {
        parents.append((node, next))
        next += node.children.count
      }
      level = first.children[0].isLeaf ? [] : level.flatMap(\.children)
    }
    self.parents = parents
  }

  private var numbers: Range<Int> { 1..<reader.pageCount + 1 }

  private func node(_ number: Int) -> BTreeIndex.Node {
    let after = BTreeIndex.partitionPoint(count: parents.count, guess: nil) {
      parents[$0].firstChild > number
    }
    guard after > 0 else { return reader.tree.root }
    return parents[after - 1].node.children[number - parents[after - 1].firstChild]
  }

  func pages() -> ItemList? {
    guard model.entryCount != 0 else { return nil }
    return list(of: numbers, model.panel(body: .notes(model.notes)), "index-pages:\(model.index)")
  }

  private func list(of pages: Range<Int>, _ panel: Figure.Panel, _ collection: String) -> ItemList {
    ItemList(
      panel, collection: collection,
      headings: [
        .init("page", meaning: "▸ if it is on the path of the last search or insert"),
        .init("level"), .init("keys"), .init("used", alignsRight: true),
        .init("children", isOptional: true),
      ], count: pages.count, scan: ItemList.scan(numbers: pages, prefix: "p", row: row),
      open: { key in ItemList.number(in: key, prefix: "p", among: pages).map(contents) })
  }

  private func children(of number: Int) -> Range<Int> {
    let (node, first) = parents[number - 1]
    return first..<first + node.children.count
  }

  private func row(_ number: Int) -> FigureTable.Row {
    let node = node(number)
    var last = node
    while let child = last.children.last { last = child }
    let ends = [node.isLeaf ? node[0] : BTreePages.first(of: node), last.last].compactMap { $0 }
    let keys = ends.map { reader.text.text(ofVersion: $0.version) }
    let isOnPath = model.touch?.pages.contains(number) == true
    let below = node.isLeaf ? nil : children(of: number)
    return FigureTable.Row(
      [
        "p\(number)" + (isOnPath ? " ▸" : ""),
        node.isLeaf ? "leaf" : number == 1 ? "root" : "inner",
        keys.joined(separator: " … "),
        below.map { "\($0.count)/\(reader.tree.capacity.children)" }
          ?? "\(reader.shown(node.entries).count)/\(model.fanOut)",
        below.map { "p\($0.lowerBound) … p\($0.upperBound - 1)" } ?? "",
      ], role: isOnPath ? .accent : .plain)
  }

  /// The children of an inner page, or the entries of a leaf.
  private func contents(_ number: Int) -> ItemList {
    let node = node(number)
    let entries: [TreeKey] = node.isLeaf ? reader.shown(node.entries) : []
    let fact =
      node.isLeaf
      ? counted(entries.count, "entry", "entries") : counted(node.children.count, "child page")
    let panel = Figure.Panel(
      title: "btree", subject: "sql:\(model.index) p\(number)", facts: [fact], body: .stack([]),
      claim: nil)
    guard node.isLeaf else { return list(of: children(of: number), panel, "") }
    let access = model.touch?.pages.last == number ? reader.tree.lastAccess : nil
    let touched = access.flatMap {
      $0.kind == .removal ? nil : reader.accessPosition(among: entries)
    }
    let rows = entries.enumerated().map { position, entry in
      let (key, isDead) = (
        Heap.key(ofVersion: entry.version), reader.isDead(entry.version)
      )
      let cells = [
        reader.text.text(ofVersion: entry.version) + (position == touched ? " ▸" : ""), key,
        TupleID.text(of: versions.heap.layout.indexedLocation(of: entry.version)),
        isDead ? "✝ dead row" : "",
      ]
      return ItemList.Row(
        key, .init(cells, role: position == touched ? .accent : isDead ? .dim : .plain))
    }
    return ItemList(
      panel,
      headings: [
        .init(model.columns.joined(separator: ",")), .init("ver"),
        .init(
          "ctid", isOptional: true, meaning: "the heap page and slot where its HOT chain starts"),
        .init(""),
      ], rows: rows
    ) { key in versions.heap.index(ofKey: key).flatMap(versions.fields) }
  }
}
