import EngineAPI
import SQLSyntax

/// `\view sql.btree` and `sql.split` for an index with ``SmallPages``: the whole tree, and the
/// steps of its last operation or split.
struct SmallTreeViewModel: ViewModel {
  struct Page: Equatable, Sendable {
    var keys: [String]
    /// The positions of the entries whose rows are dead.
    var deadPositions: [Int] = []
    var isMarked: Bool
    var children: [Page]

    var pageCount: Int { children.reduce(1) { $0 + $1.pageCount } }
    var height: Int { 1 + (children.first?.height ?? 0) }
    var hasDeadEntries: Bool {
      !deadPositions.isEmpty || children.contains(where: \.hasDeadEntries)
    }
  }

  struct Step: Equatable, Sendable {
    var caption: String
    var root: Page
  }

  var view: String
  var index: String
  var table: String
  var entryCount: Int
  var pageCount: Int
  var height: Int
  /// The maximum number of keys in a page.
  var fanOut: Int
  var root: Page
  var steps: [Step] = []
  /// What PostgreSQL would have done otherwise in these steps.
  var difference: String?

  /// Nil unless the index has small pages, and few enough entries to draw them all.
  init?(_ engine: SQLEngine, _ definition: IndexDefinition, showsSplit: Bool) throws(EngineError) {
    let (tree, text) = try engine.pages(of: definition)
    guard let small = tree.small, tree.entryCount <= SmallPages.drawnEntryCountMax else {
      return nil
    }
    let reader = Reader(pages: BTreePages(tree, text, engine), small: small)
    (view, index, table) = (showsSplit ? "split" : "btree", definition.name, text.relation.name)
    (entryCount, height, fanOut) = (tree.entryCount, tree.height, small.keyCountMax)
    root = reader.page(SmallPages.Picture(tree.root, marking: []), marksDead: true)
    pageCount = root.pageCount
    if !showsSplit, let access = tree.lastAccess, access.kind == .search {
      steps = reader.search(for: access.key)
    } else {
      let change = showsSplit ? small.lastSplit : small.lastChange
      steps = change.enumerated().map { number, step in
        let before = number > 0 ? change[number - 1].tree : step.tree
        return Step(
          caption: reader.caption(
            of: step, growsTree: Self.height(step.tree) > Self.height(before)),
          root: reader.page(step.tree, marksDead: !showsSplit))
      }
      let isHot: Bool =
        change.first.map { $0.kind == .insertion && reader.pages.isHeapOnly($0.key.version) }
        ?? false
      difference =
        isHot
        ? "adds no entry for this HOT update, which changed no indexed column"
        : Self.difference(in: change.map(\.kind))
    }
    if let last = steps.last { root = last.root }
  }

  private static func height(_ picture: SmallPages.Picture) -> Int {
    1 + (picture.children.first.map(height) ?? 0)
  }

  private static func difference(in kinds: [SmallPages.Step.Kind]) -> String? {
    if kinds.contains(.split) {
      return "splits by bytes, and leaves the rightmost leaf 90% full instead of half full"
    }
    guard kinds.contains(.borrowing) || kinds.contains(.merge) else { return nil }
    return "never borrows or merges; VACUUM removes a page only when it is empty"
  }

  func figure() -> Figure {
    guard view == "btree" || !steps.isEmpty else {
      return panel([.text("No page of \(index) has split yet.")], claim: nil)
    }
    let captions = steps.enumerated().map { FigureNote("\($0 + 1).", FigureText($1.caption)) }
    return panel([Self.drawing(of: root), .notes(captions), .notes(notes)], claim: claim)
  }

  var playback: Playback? {
    let frames = steps.enumerated().map { number, step in
      let last = number == steps.count - 1 ? [Figure.notes(notes)] : []
      let caption = Figure.notes([FigureNote("\(number + 1).", FigureText(step.caption))])
      return Playback.Frame(
        step.caption, panel([Self.drawing(of: step.root), caption] + last, claim: nil))
    }
    return frames.count > 1 ? Playback("steps in \(index)", frames: frames) : nil
  }

  var claim: Claim? {
    guard view == "btree" else { return nil }
    return Claim("looking up any key takes \(counted(height, "page read"))", .observation)
  }

  private var notes: [FigureNote] {
    let dead = "✝ is the entry of a dead row. It stays until `VACUUM \(table)` removes it."
    let real = difference ?? "has pages of 8 kB with hundreds of keys; this size is Loupe's own"
    return (root.hasDeadEntries ? [FigureNote("", FigureText(dead, .warning))] : [])
      + [FigureNote("", FigureText("PostgreSQL \(real).", .dim))]
  }

  private func panel(_ parts: [Figure], claim: Claim?) -> Figure {
    let name = Deparser.quoted(table)
    return .panel(
      Figure.Panel(
        title: view, subject: "sql:\(index)",
        facts: [
          counted(entryCount, "entry", "entries"), "height \(height)", "\(fanOut) keys per page",
        ],
        body: .stack(parts), claim: claim,
        keys: [
          .init("i", "insert", "INSERT INTO \(name) VALUES (", isDraft: true),
          .init("v", "vacuum", "VACUUM \(name);"), .init("p", "steps", "\\view sql.btree \(index)"),
        ]))
  }

  private static func drawing(of root: Page) -> Figure {
    func node(_ page: Page) -> LayeredTree.Node {
      let keys = page.keys.enumerated().map { $1 + (page.deadPositions.contains($0) ? "✝" : "") }
      return LayeredTree.Node(
        "[\(keys.joined(separator: page.children.isEmpty ? " " : "│"))]", isMarked: page.isMarked,
        children: page.children.map(node))
    }
    let inner = root.height > 1 ? ["root"] + Array(repeating: "inner", count: root.height - 2) : []
    return .layers(LayeredTree(levels: inner + ["leaf"], root: node(root)))
  }
}

extension SmallTreeViewModel {
  /// Turns the tree's keys and steps into text.
  private struct Reader {
    let pages: BTreePages
    let small: SmallPages

    private func name(_ key: TreeKey) -> String { pages.text.text(of: key) ?? "·" }

    func page(_ picture: SmallPages.Picture, marksDead: Bool) -> Page {
      let entries = picture.children.isEmpty && marksDead ? picture.keys : []
      return Page(
        keys: picture.keys.map(name),
        deadPositions: entries.indices.filter { pages.isDead(entries[$0].version) },
        isMarked: picture.isMarked,
        children: picture.children.map { page($0, marksDead: marksDead) })
    }

    /// The pages on the path of a search, one at a time.
    func search(for bound: TreeKey) -> [Step] {
      // The engine starts below all row versions of the key, which can be one leaf too far left.
      let match = pages.tree.entries.first { $0.hasKey(of: bound) }
      var target = match ?? bound
      if match == nil { target.version = .max }
      guard bound != .below([]), bound != .above([]) else { return [] }
      // A search can give only the first columns of a key.
      let key = pages.text.text(of: target)?.replacing(",null", with: "") ?? "the key"
      var (path, steps) = ([pages.tree.root], [Step]())
      while let node = path.last {
        let position = node.keys.count { $0 <= target }
        let caption: String
        if node.isLeaf {
          let next =
            position < node.count
            ? "in this leaf, before \(name(node.keys[position]))"
            : "at the end of this leaf; a range scan would go on in the next one"
          caption = match == nil ? "The search arrives \(next)." : "The leaf has \(key)."
        } else {
          let limits = node.keys[max(0, position - 1)..<min(position + 1, node.count)].map(name)
          let side = limits.count == 2 ? "between" : position == 0 ? "left of" : "right of"
          caption =
            "The search for \(key) takes the child \(side) \(limits.joined(separator: " and "))."
        }
        let picture = SmallPages.Picture(pages.tree.root, marking: path)
        steps.append(Step(caption: caption, root: page(picture, marksDead: true)))
        guard !node.isLeaf else { break }
        path.append(node.children[position])
      }
      return steps
    }

    func caption(of step: SmallPages.Step, growsTree: Bool) -> String {
      let (key, page) = (name(step.key), step.isLeaf ? "leaf" : "inner page")
      let few = { (isLeaf: Bool) in
        "fewer than \(counted(small.keyCountMin(isLeaf: isLeaf), "key"))"
      }
      let plural = step.isLeaf ? "leaves" : "inner pages"
      let many = "more than \(small.keyCountMax) keys"
      let (action, excess): (String, String) =
        switch step.kind {
        case .insertion: ("\(key) is inserted in its leaf", ", which now has \(many)")
        case .removal: ("\(key) is removed from its leaf", ", which now has \(few(true))")
        case .split:
          (
            "The \(page) splits, and \(key) \(step.isLeaf ? "is copied" : "moves") up to "
              + (growsTree ? "a new root" : "the parent"), ", which now has \(many)"
          )
        case .borrowing:
          ("The \(page) borrows a key from a sibling, and the separator becomes \(key)", "")
        case .merge:
          (
            "No sibling can spare a key, so two \(plural) merge, and "
              + (step.isLeaf ? "\(key) leaves the parent" : "\(key) moves down from the parent"),
            ", which now has \(few(false))"
          )
        case .collapse: ("The root has no key left, so its only child replaces it", "")
        }
      return action + (step.isUnbalanced ? excess : "") + "."
    }
  }
}
