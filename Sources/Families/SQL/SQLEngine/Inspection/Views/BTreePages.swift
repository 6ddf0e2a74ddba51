/// Extracts the pages of a B-tree index for display.
///
/// The engine's tree has an entry for every row version. Like PostgreSQL, views have only one for
/// each HOT chain.
struct BTreePages {
  /// The entries of a larger tree are not examined one by one.
  private static let countedEntryCountMax: Int = 1 << 15

  let engine: SQLEngine
  let tree: BTreeIndex
  let text: IndexKeyText
  /// The child indexes from the root to the most recently accessed leaf, or to the first leaf if
  /// there was no access.
  private let path: [Int]
  /// The number of pages on all higher levels, for each level. Used to number the pages.
  let levelStarts: [Int]
  let pageCount: Int
  let leafCount: Int

  init(_ tree: BTreeIndex, _ text: IndexKeyText, _ engine: SQLEngine) {
    self.engine = engine
    self.tree = tree
    self.text = text
    path = tree.lastAccess.map { tree.path(to: $0.key) } ?? []
    // The leaves are only counted, so that the cost depends on the inner pages alone.
    var level = [tree.root]
    var starts = [0]
    var (count, leafCount) = (1, 1)
    while let first = level.first, !first.isLeaf {
      starts.append(count)
      leafCount = level.reduce(0) { $0 + $1.children.count }
      count += leafCount
      level = first.children[0].isLeaf ? [] : level.flatMap(\.children)
    }
    levelStarts = starts
    pageCount = count
    self.leafCount = leafCount
  }

  private var layout: HeapLayout? { engine.database.heaps[text.relation.heap]?.layout }

  /// Keeps one entry for each HOT chain.
  func shown(_ entries: [TreeKey]) -> [TreeKey] {
    guard let layout else { return entries }
    var dead = DeadVersions(engine)
    return entries.filter { !layout.sharesIndexEntry($0.version, &dead) }
  }

  /// Nil if there are too many entries to count, and some may belong to HOT chains.
  var entryCount: Int? {
    if tree.entryCount <= Self.countedEntryCountMax { return shown(tree.entries).count }
    return layout?.hintedCount == 0 ? tree.entryCount : nil
  }

  /// Whether a HOT update has written a row version.
  func isHeapOnly(_ version: Int) -> Bool { layout?.line(of: version)?.line.isHeapOnly == true }

  /// Whether the last access was for a HOT update.
  var isAfterHotUpdate: Bool {
    tree.lastAccess.map { $0.kind == .insert && isHeapOnly($0.key.version) } ?? false
  }

  /// The position of the last access among the shown entries of its leaf.
  func accessPosition(among entries: [TreeKey]) -> Int? {
    guard let key = tree.lastAccess?.key else { return nil }
    // After a rollback, the previous version represents the chain.
    if isAfterHotUpdate, let position = entries.lastIndex(where: { $0 <= key }) { return position }
    return BTreeIndex.lowerBound(entries, key)
  }

  var root: BTreeViewModel.Page { page(tree.root, depth: 0, offset: 0, isOnPath: true) }

  /// - Parameter offset: the number of pages to its left on the same level.
  private func page(_ node: BTreeIndex.Node, depth: Int, offset: Int, isOnPath: Bool)
    -> BTreeViewModel.Page
  {
    let followedKey = isOnPath && depth < path.count ? path[depth] : 0
    let (keys, omittedKeyCount) = self.keys(of: node, around: followedKey)
    var page = BTreeViewModel.Page(
      number: levelStarts[depth] + offset + 1, keys: keys, omittedKeyCount: omittedKeyCount,
      usedCount: node.isLeaf ? shown(node.entries).count : node.children.count, isLeaf: node.isLeaf,
      isOnPath: isOnPath && tree.lastAccess != nil, children: [], omittedBefore: 0, omittedAfter: 0)
    guard !node.isLeaf, isOnPath else {
      page.omittedAfter = node.children.count
      return page
    }
    let isAboveLeaves = node.children[0].isLeaf
    let shownMax = isAboveLeaves ? BTreeViewModel.leavesShownMax : BTreeViewModel.innerShownMax
    let followed = depth < path.count ? path[depth] : 0
    let start = max(0, min(followed - shownMax / 2, node.children.count - shownMax))
    let end = min(node.children.count, start + shownMax)
    let before = childrenBefore(depth: depth)
    page.children = (start..<end).map { childIndex in
      self.page(
        node.children[childIndex], depth: depth + 1, offset: before + childIndex,
        isOnPath: childIndex == followed)
    }
    page.omittedBefore = start
    page.omittedAfter = node.children.count - end
    return page
  }

  /// Counts the children of the pages that are left of the path at `depth`.
  private func childrenBefore(depth: Int) -> Int {
    var level = [tree.root]
    var pageIndex = 0
    for step in path.prefix(depth) {
      pageIndex = level[..<pageIndex].reduce(0) { $0 + $1.children.count } + step
      level = level.flatMap(\.children)
    }
    return level[..<pageIndex].reduce(0) { $0 + $1.children.count }
  }

  /// - Parameter child: for an inner page, the index of the child on the path.
  /// - Returns: the keys to show, and the number omitted before them.
  private func keys(of node: BTreeIndex.Node, around child: Int) -> ([String], Int) {
    guard node.isLeaf else {
      let separators = node.children.dropFirst()
      let shownMax = BTreeViewModel.separatorsShownMax
      let start = max(0, min(child - 1, separators.count - shownMax))
      let shown = separators.dropFirst(start).prefix(shownMax).map { child in
        Self.first(of: child).map { text.text(ofVersion: $0.version) } ?? "·"
      }
      return (shown, start)
    }
    let entries: [TreeKey] = shown(node.entries)
    let ends: [TreeKey] = entries.count <= 3 ? entries : [entries[0], entries[entries.count - 1]]
    return (ends.map { text.text(ofVersion: $0.version) }, 0)
  }

  static func first(of node: BTreeIndex.Node) -> TreeKey? {
    var node = node
    while let child = node.children.first { node = child }
    return node.entries.first
  }

  /// The leaf at the end of the path, or the first leaf.
  var leaf: BTreeViewModel.Leaf {
    var (node, number) = (tree.root, 1)
    for depth in 0..<levelStarts.count - 1 {
      let step = depth < path.count ? path[depth] : 0
      number = levelStarts[depth + 1] + childrenBefore(depth: depth) + step + 1
      node = node.children[step]
    }
    let all: [TreeKey] = shown(node.entries)
    let entryIndex: Int? = accessPosition(among: all)
    let shownMax = BTreeViewModel.entriesShownMax
    let start = max(0, min((entryIndex ?? 0) - shownMax / 2, all.count - shownMax))
    let end = min(all.count, start + shownMax)
    let entries = (start..<end).map { position in
      let index = all[position].version
      return BTreeViewModel.Leaf.Entry(
        key: text.entryText(ofVersion: index),
        isTouched: position == entryIndex && tree.lastAccess?.kind != .removal,
        isDead: isDead(index))
    }
    return BTreeViewModel.Leaf(
      number: number, entries: entries, omittedBefore: start, omittedAfter: all.count - end)
  }

  /// Whether no snapshot can see an entry's row version.
  func isDead(_ index: Int) -> Bool {
    guard let heap = engine.database.heaps[text.relation.heap], index < heap.versionCount
    else { return true }
    return heap.version(index).isRemoved || engine.isRemovable(heap.version(index))
  }

  var touch: BTreeViewModel.Touch? {
    guard let last = tree.lastAccess else { return nil }
    var node = tree.root
    var numbers = [1]
    for (depth, step) in path.enumerated() {
      numbers.append(levelStarts[depth + 1] + childrenBefore(depth: depth) + step + 1)
      node = node.children[step]
    }
    let entryIndex = BTreeIndex.lowerBound(node.entries, last.key)
    var key = entryIndex < node.entries.count ? node.entries[entryIndex] : nil
    if key == nil {
      var versions: [Int] = []
      // The first match of a search may be on the next leaf.
      let touched = tree.lastAccess
      _ = tree.collect(from: last.key, to: .above([0xFF]), limit: 1, into: &versions)
      tree.lastAccess = touched
      key = versions.first.map { TreeKey([], version: $0) }
    }
    let version = last.kind == .search ? key?.version : last.key.version
    return BTreeViewModel.Touch(
      kind: isAfterHotUpdate ? BTreeViewModel.Touch.hotUpdate : last.kind.rawValue,
      key: version.map { text.text(ofVersion: $0) }, pages: numbers,
      splitCount: last.splitCount)
  }
}
