import EngineAPI

extension BTreeViewModel {
  func figure() -> Figure {
    var parts: [Figure] = [
      entryCount == 0
        ? .text("The index is empty: its root is a leaf with no entries.")
        : .layers(LayeredTree(levels: levelNames, root: node(root, columnsMax: 66)))
    ]
    if !notes.isEmpty { parts.append(.notes(notes)) }
    return .panel(panel(body: .stack(parts)))
  }

  /// The entries around the last access, and its path from the root.
  var notes: [FigureNote] {
    var notes = entryCount == 0 ? [] : [FigureNote("p\(leaf.number)", leafText)]
    if let layout { notes.insert(FigureNote("keys", FigureText(layout)), at: 0) }
    if let touch { notes.append(FigureNote("last", FigureText(Self.description(touch, columns)))) }
    if let count = modeledPageCount, pageCount > 1 || count > 2 {
      let words: String =
        "Loupe's own pages; pg_relation_size has \(counted(count, "page")) of 8 kB"
      notes.append(FigureNote("size", FigureText(words, .dim)))
    }
    return notes
  }

  func panel(body: Figure) -> Figure.Panel {
    let percent = fill.map { $0 >= 1 ? 100 : min(99, Int(($0 * 100).rounded())) }
    return Figure.Panel(
      title: "btree", subject: "sql:\(index)",
      facts: [
        entryCount.map { counted($0, "entry", "entries") }, "height \(height)",
        counted(pageCount, "page"), percent.map { "fill \($0) %" },
        fanOut > 0 ? "\(fanOut) per page" : nil,
      ].compactMap(\.self), body: body, claim: claim, keys: keys)
  }

  private var keys: [Figure.Key] {
    var keys = [Figure.Key("i", "insert", "INSERT INTO \(typedTable) VALUES (", isDraft: true)]
    if let typedColumn {
      let rows = "FROM \(typedTable) WHERE \(typedColumn)"
      keys += [
        .init("d", "delete", "DELETE \(rows) = ", isDraft: true),
        .init("l", "lookup", "SELECT * \(rows) = ", isDraft: true),
        .init("s", "scan range", "SELECT * \(rows) BETWEEN ", isDraft: true),
      ]
    }
    return keys + [.init("p", "last split", "\\view sql.split \(index)")]
  }

  /// `… 30 33✝ [36] 40 …`: the touched entry is in brackets, and dead entries have a cross.
  private var leafText: FigureText {
    let entries = leaf.entries.map { entry in
      let key = entry.key + (entry.isDead ? "✝" : "")
      return entry.isTouched
        ? FigureText("[\(key)]", .accent) : FigureText(key, entry.isDead ? .dim : .plain)
    }
    let more = [FigureText("…", .dim)]
    let legend = leaf.entries.contains(where: \.isDead) ? [FigureText("(✝ dead row)", .dim)] : []
    return FigureText(
      joining: (leaf.omittedBefore > 0 ? more : []) + entries + (leaf.omittedAfter > 0 ? more : [])
        + legend)
  }

  private var levelNames: [String] {
    if height == 1 { return ["leaf"] }
    return ["root"] + Array(repeating: "inner", count: height - 2) + ["leaf"]
  }

  /// - Parameter columnsMax: the maximum width of any level. If the children do not fit, those
  ///   farthest from the path are omitted.
  private func node(_ whole: Page, columnsMax: Int) -> LayeredTree.Node {
    if whole.isLeaf {
      return LayeredTree.Node(
        Self.label(of: whole), caption: "p\(whole.number) \(whole.usedCount)/\(fanOut)",
        isMarked: whole.isOnPath)
    }
    var page = whole
    while page.children.count > 1, Self.columns(below: page) > columnsMax {
      let followed = page.children.firstIndex(where: \.isOnPath) ?? 0
      if followed > page.children.count / 2 || followed == page.children.count - 1 {
        page.children.removeFirst()
        page.omittedBefore += 1
      } else {
        page.children.removeLast()
        page.omittedAfter += 1
      }
    }
    let all = Self.columns(below: page)
    var children = page.children.map { child in
      node(child, columnsMax: columnsMax - all + Self.columns(of: child))
    }
    func omission(_ count: Int) -> LayeredTree.Node {
      LayeredTree.Node("… \(count)", isOmission: true)
    }
    if !children.isEmpty, page.omittedBefore > 0 {
      children.insert(omission(page.omittedBefore), at: 0)
    }
    if !children.isEmpty, page.omittedAfter > 0 { children.append(omission(page.omittedAfter)) }
    return LayeredTree.Node(Self.label(of: page), isMarked: page.isOnPath, children: children)
  }

  /// Returns a page's label. An inner page that is not on the path shows only its number.
  private static func label(of page: Page) -> String {
    if page.isLeaf {
      return page.keys.joined(separator: page.usedCount > page.keys.count ? " … " : " ")
    }
    guard !page.children.isEmpty else { return "p\(page.number)" }
    let more = page.usedCount - 1 - page.keys.count - page.omittedKeyCount
    return "p\(page.number)[" + (page.omittedKeyCount > 0 ? "\(page.omittedKeyCount) …│" : "")
      + page.keys.joined(separator: "│") + (more > 0 ? "│… \(more)" : "") + "]"
  }

  private static let gapColumns = 2

  private static func columns(of page: Page) -> Int {
    gapColumns + (page.isLeaf ? max(11, label(of: page).count) : label(of: page).count)
  }

  /// The display width of a page's children, including the markers for omitted ones.
  private static func columns(below page: Page) -> Int {
    page.children.reduce(0) { $0 + columns(of: $1) }
      + [page.omittedBefore, page.omittedAfter].reduce(0) { sum, count in
        sum + (count > 0 ? gapColumns + 2 + "\(count)".count : 0)
      }
  }

  private static func description(_ touch: Touch, _ columns: [String]) -> String {
    let names = columns.joined(separator: ",")
    let way = touch.pages.map { "p\($0)" }.joined(separator: " → ")
    let key = touch.key.map { "\(names) = \($0)" }
    switch touch.kind {
    case BTreeIndex.LastAccess.Kind.insert.rawValue:
      let splits =
        switch touch.splitCount {
        case 0: "no split"
        case 1: "1 page was split"
        default: "\(touch.splitCount) pages were split"
        }
      return "INSERT \(key ?? ""): \(way), \(splits)"
    case Touch.hotUpdate:
      return "HOT update of \(key ?? "a row"): no new entry"
        + (touch.splitCount > 0 ? ", but it split Loupe's own page" : "")
    case BTreeIndex.LastAccess.Kind.removal.rawValue: return "removal, \(way)"
    default:
      return "search, \(way), " + (key.map { "to \($0)" } ?? "beyond the last key")
    }
  }

  var claim: Claim? {
    let reads = "looking up any key takes \(counted(height, "page read"))"
    guard fanOut > 0 else { return nil }
    let free = fanOut - growth.usedCount - growth.heapOnlyCount
    var next =
      free == 0
      ? "; p\(growth.leaf) is full, so the next insert into it will split it"
      : "; p\(growth.leaf) has room for \(counted(free, "more entry", "more entries")) before "
        + "it splits"
    if growth.heapOnlyCount > 0 {
      next += " (in Loupe, HOT updates take \(counted(growth.heapOnlyCount, "slot")) too)"
    }
    guard let fill = growth.fill, let last = fill.last else {
      return Claim(
        reads + next, .rule(source: "PostgreSQL 15, src/backend/access/nbtree/README"))
    }
    let pages = { (count: Int) in
      Experiment.Step.inspect("pageCount", of: "sql.btree", [index], due: count)
    }
    return Claim(
      reads + next,
      shownBy: [.run("BEGIN")] + fill.dropLast().map { .run($0) } + [
        pages(pageCount), .run(last, due: "UPDATE 1"), pages(growth.pageCount),
      ])
  }
}

extension BTreeViewModel.Page {
  /// The displayed leaves below this page, or the page itself if it is a leaf.
  var leaves: [BTreeViewModel.Page] { isLeaf ? [self] : children.flatMap(\.leaves) }
}
