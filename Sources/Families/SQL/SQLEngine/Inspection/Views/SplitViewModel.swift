import EngineAPI

/// `\view sql.split [INDEX]`: the last insert that split pages of an index, step by step.
struct SplitViewModel: ViewModel {
  /// A page at one step of the split.
  struct Page: Equatable, Sendable {
    /// The page's key range, such as `1 … 128`.
    var keys: String
    var usedCount: Int
  }

  /// The split of one page.
  struct Level: Equatable, Sendable {
    var full: Page
    var left: Page
    var right: Page
    var separator: String
    /// The parent's separators on either side of the page, and the number of siblings on each side.
    var separatorBefore: String?
    var separatorAfter: String?
    var siblingsBefore: Int
    var siblingsAfter: Int
    var isRoot: Bool
  }

  var index: String
  var fanOut = BTreeIndex.fanOut
  /// The inserted key, such as `id = 129`, or nil if no page has been split.
  var key: String?
  /// The pages that were split, from the leaf upward.
  var levels: [Level]
  /// Whether a HOT update caused the split, which happens only in Loupe's own tree.
  var isHotUpdate: Bool

  init(_ engine: SQLEngine, _ definition: IndexDefinition) throws(EngineError) {
    let (tree, text) = try engine.pages(of: definition)
    index = definition.name
    isHotUpdate =
      tree.lastSplit.map { BTreePages(tree, text, engine).isHeapOnly($0.version) } ?? false
    key = tree.lastSplit.map {
      text.columns.joined(separator: ",") + " = " + text.text(ofVersion: $0.version)
    }
    func page(_ page: PageSplit.Page) -> Page {
      let ends = page.first == page.last ? [page.first] : [page.first, page.last]
      let keys = ends.compactMap { $0.map(text.text(ofVersion:)) }.joined(separator: " … ")
      return Page(keys: keys.isEmpty ? "(no keys)" : keys, usedCount: page.usedCount)
    }
    levels = (tree.lastSplit?.levels ?? []).map { level in
      Level(
        full: page(level.full), left: page(level.left), right: page(level.right),
        separator: text.text(ofVersion: level.separator),
        separatorBefore: level.parent?.before.map(text.text(ofVersion:)),
        separatorAfter: level.parent?.after.map(text.text(ofVersion:)),
        siblingsBefore: level.parent?.position ?? 0,
        siblingsAfter: level.parent.map { $0.childCount - $0.position - 1 } ?? 0,
        isRoot: level.parent == nil)
    }
  }

  func figure() -> Figure {
    guard let top = levels.indices.last else {
      return panel(
        .text(
          "No page of \(index) has split since the index was built or loaded. A leaf splits when "
            + "an insert finds all of its \(fanOut) slots in use."), claim: nil)
    }
    var notes = steps.enumerated().map { FigureNote("\($0 + 1).", FigureText($1.caption)) }
    if isHotUpdate {
      let words: String = "This was a HOT update, so PostgreSQL would add no entry and not split."
      notes.append(FigureNote("", FigureText(words, .dim)))
    }
    return panel(.stack([tree(top, isLinked: true), .notes(notes)]), claim: claim)
  }

  var playback: Playback? {
    guard !levels.isEmpty else { return nil }
    let steps = steps
    let frames = steps.enumerated().map { number, step in
      Playback.Frame(
        step.caption,
        panel(step.figure, facts: ["step \(number + 1) of \(steps.count)"], claim: nil))
    }
    return Playback("page split in \(index)", frames: frames)
  }

  var claim: Claim? {
    guard let top = levels.last else { return nil }
    let added = counted(levels.count + (top.isRoot ? 1 : 0), "page")
    return Claim(
      top.isRoot
        ? "the insert added \(added), and a new root made the tree one level taller"
        : "the insert added \(added), and the tree's height did not change", .observation)
  }

  private func panel(_ body: Figure, facts: [String] = [], claim: Claim?) -> Figure {
    .panel(
      Figure.Panel(
        title: "split", subject: "sql:\(index)", facts: facts + ["\(fanOut) per page"], body: body,
        claim: claim))
  }

  /// Three animation steps per page: it overflows, it splits, and its parent is updated.
  private var steps: [Playback.Frame] {
    levels.enumerated().flatMap { depth, level -> [Playback.Frame] in
      let (page, items) = depth == 0 ? ("leaf", "entries") : ("inner page", "children")
      let overflow =
        depth == 0
        ? "INSERT \(key ?? "") reaches a leaf whose \(fanOut) slots are all in use."
        : "The parent now has \(level.full.usedCount) children, more than the \(fanOut) that fit."
      let division =
        level.right.usedCount == 1
        ? "The insert is at the right edge of the index, so Loupe leaves the \(page) full and "
          + "starts a new page."
        : "The \(page) splits: it keeps \(level.left.usedCount) \(items), and a new page takes "
          + "\(level.right.usedCount)."
      let link =
        level.isRoot
        ? "The page was the root, so a new root with the separator \(level.separator) points to "
          + "both pages."
        : "The parent gets the separator \(level.separator) and a pointer to the new page."
      let halves = Figure.bars([
        bar("old page", level.left, .good), bar("new page", level.right, .accent),
      ])
      let full = Figure.bars([bar("full page", level.full, .warning)])
      return [
        .init(overflow, .stack([tree(depth, isDivided: false), full])),
        .init(division, .stack([tree(depth), halves])),
        .init(link, .stack([tree(depth, isLinked: true), halves])),
      ]
    }
  }

  private func bar(_ label: String, _ page: Page, _ role: Figure.Role) -> Bar {
    Bar(
      label, fraction: min(1, Double(page.usedCount) / Double(fanOut)),
      text: "\(page.usedCount)/\(fanOut)  \(page.keys)", role: role)
  }

  /// Draws a page under its parent. The new page appears once the parent points to it.
  private func tree(_ depth: Int, isDivided: Bool = true, isLinked: Bool = false) -> Figure {
    let level = levels[depth]
    let name = depth == 0 ? "leaf" : "inner"
    func node(_ page: Page, _ caption: String, isMarked: Bool) -> LayeredTree.Node {
      .init(page.keys, caption: "\(caption) \(page.usedCount)/\(fanOut)", isMarked: isMarked)
    }
    var pages = [
      node(isDivided ? level.left : level.full, isDivided ? "old" : "full", isMarked: !isLinked)
    ]
    if isLinked { pages.append(node(level.right, "new", isMarked: true)) }
    if level.isRoot, !isLinked { return .layers(LayeredTree(levels: ["root"], root: pages[0])) }
    func siblings(_ count: Int) -> [LayeredTree.Node] {
      count > 0 ? [.init("… \(count)", isOmission: true)] : []
    }
    let separators: [String?] = [
      level.siblingsBefore > 1 ? "…" : nil, level.separatorBefore, isLinked ? level.separator : nil,
      level.separatorAfter, level.siblingsAfter > 1 ? "…" : nil,
    ]
    let parent = LayeredTree.Node(
      "[" + separators.compactMap { $0 }.joined(separator: "│") + "]", isMarked: isLinked,
      children: siblings(level.siblingsBefore) + pages + siblings(level.siblingsAfter))
    return .layers(LayeredTree(levels: [level.isRoot ? "root" : "parent", name], root: parent))
  }
}
