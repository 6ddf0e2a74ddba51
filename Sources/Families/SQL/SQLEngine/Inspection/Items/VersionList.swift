import EngineAPI

/// The item lists of a table: its row versions for `sql.mvcc`, and its pages for `sql.pages`.
struct VersionList {
  private let reader: VersionReader
  private let model: VersionsViewModel
  /// The sessions that get a column.
  private let shown: [(viewer: VersionsViewModel.Viewer, session: SQLSession)]

  private var heap: Heap { reader.heap }
  private var headings: [FigureTable.Heading] {
    VersionsViewModel.headings(shown.map(\.viewer), hasRemovable: true)
  }

  init(_ engine: SQLEngine, _ relation: Relation) throws(EngineError) {
    let model = try VersionsViewModel(engine, relation, key: [])
    reader = try VersionReader(engine, relation)
    shown = model.shownViewerIndexes.map { (model.viewers[$0], engine.sessions[$0]) }
    self.model = model
  }

  /// All versions. The primary key orders them, so that the versions of a row are adjacent. Without
  /// one that has an entry for every version, they are in heap order.
  func all() -> ItemList? {
    let count = heap.storedCount
    guard count > 0 else { return nil }
    let notes = Array(model.sessionNotes.prefix(2))
    var panel = model.panel(body: notes.isEmpty ? .stack([]) : .notes(notes))
    panel.facts = [counted(count, "version"), "next T\(model.nextID)"]
    // The view's claim covers only the newest rows, and sessions may disagree about older ones.
    if model.reach.claim == nil,
      model.isPartial && model.viewers.contains(where: { $0.transaction != nil })
        && model.viewers.allSatisfy({ $0.sees == model.newcomer.sees })
    {
      panel.consequence = "a snapshot sees at most one version of each row"
    }
    return ItemList(
      panel, collection: heap.collection, headings: headings, count: count,
      scan: keyOrderScan(count: count) ?? heapOrderScan(0..<heap.versionCount), open: open)
  }

  private func row(_ index: Int) -> ItemList.Row {
    let viewers = shown.map { viewer, session in
      var viewer = viewer
      viewer.sees = reader.sees(session, heap.version(index)) ? [index + 1] : []
      return viewer
    }
    return ItemList.Row(
      Heap.key(ofVersion: index),
      VersionsViewModel.row(reader.listed(index), viewers, hasRemovable: true),
      whole: reader.wholeValue(index, column: 3))
  }

  private func heapOrderScan(_ indexes: Range<Int>) -> ItemList.Scan {
    { start, isBackward, visit in
      let step = isBackward ? -1 : 1
      let wanted = start.flatMap(heap.index(ofKey:)).flatMap { indexes.contains($0) ? $0 : nil }
      var index = wanted ?? (isBackward ? indexes.upperBound - 1 : indexes.lowerBound)
      while indexes.contains(index) {
        let (number, slot) = index.quotientAndRemainder(dividingBy: HeapPage.rowCountMax)
        let page = heap.pages[number]
        if page.removedCount == page.count {
          index += isBackward ? -slot : page.count - 1 - slot
        } else if !page.versions[slot].isRemoved {
          guard visit(row(index)) else { return }
        }
        index += step
      }
    }
  }

  private func keyOrderScan(count: Int) -> ItemList.Scan? {
    let database = reader.engine.database
    guard let definition = reader.relation.primaryKeyIndex.flatMap(database.catalog.index),
      let attributes = definition.attributes, let tree = database.indexes[definition.storage],
      tree.entryCount == count
    else { return nil }
    return { start, isBackward, visit in
      let lowest = tree.lowerKey(nil, isInclusive: true)
      let highest = tree.upperKey(nil, isInclusive: true)
      var next: TreeKey? = isBackward ? highest : lowest
      if let index = start.flatMap(heap.index(ofKey:)) {
        // A removed version keeps its values until its whole page is empty.
        let key = attributes.map { heap.value(index, $0) }
        if !key.contains(where: \.isNull) {
          next = tree.key(key, version: isBackward ? index + 1 : index)
        }
      }
      while let from = next {
        var found: [Int] = []
        let access = tree.lastAccess
        next =
          isBackward
          ? tree.collectDescending(below: from, downTo: lowest, limit: .max, into: &found)
          : tree.collect(from: from, to: highest, limit: .max, into: &found)
        tree.lastAccess = access
        for index in found {
          guard visit(row(index)) else { return }
        }
      }
    }
  }

  private func open(_ key: String) -> ItemList? { heap.index(ofKey: key).flatMap(reader.fields) }

  /// The heap's pages, numbered as in a ctid. Opening one lists its versions.
  func pages() -> ItemList? {
    guard !heap.pages.isEmpty else { return nil }
    let visibility = SQLSession(name: "view", number: 0, engine: reader.engine).visibility()
    let panel = Figure.Panel(
      title: "pages", subject: "sql:\(model.table)",
      facts: [counted(heap.pages.count, "page"), "\(HeapPage.rowCountMax) rows per page"],
      body: .stack([]),
      claim: Claim(
        "a full sequential scan reads \(counted(heap.pages.count, "page")) and checks "
          + counted(heap.storedCount, "row version"), .observation))
    let titles = ["live", "dead", "kept", "in doubt", "removed"]
    return ItemList(
      panel, collection: "pages:\(heap.id)",
      headings: [.init("page")] + titles.map { .init($0, alignsRight: true) }
        + [.init("", isOptional: true)], count: heap.pages.count,
      scan: ItemList.scan(numbers: heap.pages.indices) { number in
        let page = PagesViewModel.page(heap.pages[number], number, visibility, reader.engine)
        let counts = [
          number, page.liveCount, page.deadCount, page.retainedCount, page.doubtfulCount,
          page.removedCount,
        ]
        return FigureTable.Row(
          counts.map { "\($0)" } + [page.isAllVisible ? "all visible" : ""],
          role: page.deadCount + page.retainedCount > page.liveCount ? .warning : .plain)
      },
      open: { key in ItemList.number(in: key, among: heap.pages.indices).map(versions(ofPage:)) })
  }

  private func versions(ofPage number: Int) -> ItemList {
    let (page, first) = (heap.pages[number], number * HeapPage.rowCountMax)
    let count = page.count - page.removedCount
    let panel = Figure.Panel(
      title: "pages", subject: "sql:\(model.table) page \(number)",
      facts: [counted(count, "version")], body: .stack([]), claim: nil,
      participants: shown.map(\.viewer.session))
    return ItemList(
      panel, collection: heap.collection, headings: headings, count: count,
      scan: heapOrderScan(first..<first + page.count), open: open)
  }
}
