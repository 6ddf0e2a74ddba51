/// The entries of an index in the order of their keys: a B+tree.
///
///                      [ m… ]
///              ┌─────────┴─────────┐
///         [ d… │ g… ]           [ s… ]            inner: the first entry of each child but one
///      ┌──────┼──────┐        ┌────┴────┐
///     a b c  d e f  g h      m n p    s t z       leaves: encoded keys and versions
///
/// An entry stays until its version is removed for good; whether its row is visible is asked of
/// the heap.
///
/// Invariants:
/// 1. Entries ascend by key, those with equal keys by version.
/// 2. All leaves are equally deep, and none is empty but that of an empty tree. Nodes are split in
///    halves, except at the right edge, where rows of growing keys fill them; they are given back
///    when they become empty and not merged before.
final class BTreeIndex {
  /// A leaf holds as many entries, an inner node as many children.
  static let fanOut = 128
  /// From this size on, the leaves that a build or ascending inserts fill are packed
  /// (``PackedKeys``). An insert unpacks its leaf.
  static let packedEntryCountMin = 1 << 16

  /// Compares keys by the order of the index.
  let order: KeyOrder
  private(set) var root = Node([])
  private(set) var entryCount = 0
  private(set) var splitCount = 0
  /// Levels from the root to the leaves.
  private(set) var height = 1
  var usage = UsageCounts()
  /// For `\view sql.btree`.
  var lastTouch: Touch?
  /// For `\view sql.split`.
  private(set) var lastSplit: PageSplit?
  /// Where the last search has ended: UPDATE puts the new version beside the one that it found.
  var lastLeaf: Node?
  /// The place in ``lastLeaf`` behind the entries that were found.
  var lastPlace = 0
  /// Of a vector index that has been searched.
  var vectorCache: VectorIndexCache?

  /// What was done last.
  struct Touch {
    enum Kind: String { case insert, search, removal }

    var kind: Kind
    var key: TreeKey
    var splitCount = 0
  }

  init(order: KeyOrder) { self.order = order }

  func key(_ values: [SQLValue], version: Int = 0) -> TreeKey {
    if values.count == 1, order.terms.count == 1 { return key(values[0], version: version) }
    return TreeKey(KeyEncoding.encode(values, order), version: version)
  }

  /// The key of an index with one part.
  func key(_ value: SQLValue, version: Int = 0) -> TreeKey {
    if case .int(let number) = value, !order.terms[0].isDescending {
      return TreeKey(number, version: version)
    }
    return TreeKey(KeyEncoding.encode(CollectionOfOne(value), order), version: version)
  }

  func insert(_ values: [SQLValue], version: Int) {
    insert(key(values, version: version))
  }

  func insert(_ key: consuming TreeKey, version: Int) {
    key.version = version
    insert(key)
  }

  func insert(_ key: TreeKey) {
    entryCount += 1
    if insertInLastLeaf(key) || appendAtEdge(key) {
      lastTouch = Touch(kind: .insert, key: key)
      return
    }
    let splitsBefore = splitCount
    if let right = insert(key, into: root, isRightmost: true) {
      root = Node([Self.first(of: right)], [root, right])
      height += 1
    }
    lastTouch = Touch(kind: .insert, key: key, splitCount: splitCount - splitsBefore)
  }

  /// Has the entries fetched from memory that an entry at ``lastPlace`` would move.
  func prefetchForInsert() { lastLeaf?.keys.prefetch(from: lastPlace) }

  /// - Returns: false unless the key belongs at ``lastPlace``, between two entries of a leaf that
  ///   has room.
  private func insertInLastLeaf(_ key: TreeKey) -> Bool {
    guard let leaf = lastLeaf.take(), leaf.keys.count < Self.fanOut, lastPlace > 0,
      lastPlace < leaf.keys.count, leaf.keys[lastPlace - 1] < key,
      key < leaf.keys[lastPlace]
    else { return false }
    leaf.keys.insert(key, at: lastPlace)
    return true
  }

  /// - Returns: false unless the key is above all, and the last leaf of the tree has room.
  private func appendAtEdge(_ key: TreeKey) -> Bool {
    var edge = root
    while let child = edge.children.last { edge = child }
    guard edge.keys.count < Self.fanOut, let last = edge.keys.last, last < key else {
      return false
    }
    edge.keys.append(key)
    return true
  }

  /// - Returns: the new right neighbour if the node was split.
  private func insert(_ key: TreeKey, into node: Node, isRightmost: Bool) -> Node? {
    if node.isLeaf { node.unpack() }
    let place = Self.lowerBound(node.keys, key)
    if node.isLeaf {
      guard node.keys.count >= Self.fanOut else {
        node.keys.insert(key, at: place)
        return nil
      }
      splitCount += 1
      let full = PageSplit.Page(node)
      let isAtEnd = isRightmost && place == Self.fanOut
      let right = Self.split(node, for: key, at: place, isAtEnd: isAtEnd)
      lastSplit = PageSplit(version: key.version)
      noteSplit(of: full, into: node, right)
      if isAtEnd, entryCount >= Self.packedEntryCountMin { node.pack() }
      return right
    }
    // Equal entries don't exist, so what equals a separator is below its right child.
    let child = place < node.keys.count && node.keys[place] == key ? place + 1 : place
    let isLast = child == node.children.count - 1
    guard
      let right = insert(key, into: node.children[child], isRightmost: isRightmost && isLast)
    else { return nil }
    lastSplit?.noteParent(node, ofChild: child)
    node.keys.insert(Self.first(of: right), at: child)
    node.children.insert(right, at: child + 1)
    guard node.children.count > Self.fanOut else { return nil }
    splitCount += 1
    let full = PageSplit.Page(node)
    let middle = isRightmost && isLast ? Self.fanOut - 1 : Self.fanOut / 2
    let neighbour = Node(
      Array(node.keys[(middle + 1)...]), Array(node.children[(middle + 1)...]))
    node.keys.removeSubrange(middle...)
    node.children.removeSubrange((middle + 1)...)
    noteSplit(of: full, into: node, neighbour)
    return neighbour
  }

  private func noteSplit(of full: PageSplit.Page, into left: Node, _ right: Node) {
    lastSplit?.levels.append(
      PageSplit.Level(
        full: full, left: .init(left), right: .init(right), separator: Self.first(of: right).version
      ))
  }

  /// Splits a full leaf before the key is put in: with one entry more it would take twice the room.
  /// - Returns: its new right neighbour.
  private static func split(_ leaf: Node, for key: TreeKey, at place: Int, isAtEnd: Bool) -> Node {
    let middle = isAtEnd ? fanOut : fanOut / 2
    let cut = place < middle ? middle - 1 : middle
    let right = Node([])
    right.keys.reserveCapacity(fanOut)
    right.keys += leaf.keys[cut...]
    leaf.keys.removeSubrange(cut...)
    if place < middle {
      leaf.keys.insert(key, at: place)
    } else {
      right.keys.insert(key, at: place - cut)
    }
    return right
  }

  private static func first(of node: Node) -> TreeKey {
    var node = node
    while let child = node.children.first { node = child }
    return node[0]
  }

  /// Takes an entry out.
  /// - Returns: whether it was there.
  @discardableResult
  func remove(_ values: [SQLValue], version: Int) -> Bool {
    let key = key(values, version: version)
    guard remove(key, from: root) else { return false }
    lastTouch = Touch(kind: .removal, key: key)
    entryCount -= 1
    lowerRoot()
    return true
  }

  private func remove(_ key: TreeKey, from node: Node) -> Bool {
    let place = node.lowerBound(key)
    let isHere = place < node.count && node[place] == key
    if node.isLeaf {
      if isHere { node.remove(at: place) }
      return isHere
    }
    let child = isHere ? place + 1 : place
    guard remove(key, from: node.children[child]) else { return false }
    Self.giveBack(child, of: node)
    return true
  }

  /// Takes out the entries of versions that are gone, whatever their keys are.
  /// - Complexity: O(entries).
  func removeEntries(where isGone: (_ version: Int) -> Bool) {
    removeEntries(below: root, isGone)
    if entryCount == 0 { return removeAll() }
    lowerRoot()
  }

  private func removeEntries(below node: Node, _ isGone: (Int) -> Bool) {
    guard !node.isLeaf else {
      let before = node.count
      node.removeAll(where: isGone)
      entryCount -= before - node.count
      return
    }
    for child in node.children.indices.reversed() {
      removeEntries(below: node.children[child], isGone)
      Self.giveBack(child, of: node)
    }
  }

  /// Takes a child out if nothing is left in it.
  private static func giveBack(_ child: Int, of node: Node) {
    guard node.children[child].isLeaf, node.children[child].count == 0 else { return }
    node.children.remove(at: child)
    if !node.keys.isEmpty { node.keys.remove(at: max(child - 1, 0)) }
  }

  private func lowerRoot() {
    while root.children.count == 1 {
      root = root.children[0]
      height -= 1
    }
  }

  /// All entries, ascending.
  var entries: [TreeKey] {
    var found: [TreeKey] = []
    found.reserveCapacity(entryCount)
    func collect(_ node: Node) {
      found += node.isLeaf ? node.entries : []
      for child in node.children { collect(child) }
    }
    collect(root)
    return found
  }

  func removeAll() {
    root = Node([])
    height = 1
    entryCount = 0
    (lastTouch, lastLeaf, lastSplit, vectorCache) = (nil, nil, nil, nil)
  }

  /// Replaces what is in the tree by entries in ascending order, at once.
  func build(sorted: [TreeKey]) {
    (entryCount, lastLeaf, lastSplit, vectorCache) = (sorted.count, nil, nil, nil)
    // Nine tenths full, so that the first insertions do not split every node.
    let fill = Self.fanOut * 9 / 10
    var level = stride(from: 0, to: sorted.count, by: fill).map { start in
      let leaf = sorted[start..<min(start + fill, sorted.count)]
      return sorted.count < Self.packedEntryCountMin ? Node(Array(leaf)) : Node(packing: leaf)
    }
    height = 1
    while level.count > 1 {
      height += 1
      level = stride(from: 0, to: level.count, by: fill).map { start in
        let children = Array(level[start..<min(start + fill, level.count)])
        return Node(children.dropFirst().map { Self.first(of: $0) }, children)
      }
      // A last node with a single child is no node: it goes to its neighbour.
      if level.count > 1, let last = level.last, last.children.count == 1 {
        level.removeLast()
        let neighbour = level[level.count - 1]
        neighbour.keys.append(Self.first(of: last))
        neighbour.children += last.children
      }
    }
    root = level.first ?? Node([])
  }

  @inline(__always)
  static func lowerBound(_ entries: [TreeKey], _ key: TreeKey) -> Int {
    entries.withUnsafeBufferPointer { buffer in
      firstPlace(in: buffer, near: key, within: nil) { !(buffer[$0] < key) }
    }
  }

  /// The first of some entries for which something holds that holds for all later ones, too.
  ///
  /// Keys of a node mostly lie evenly, so the search begins where a key would then be: each step of
  /// a plain binary search waits for memory.
  /// - Parameter separators: the two around the node in its parent, if it has both. They have just
  ///   been read, and the node's own last entry has not.
  ///
  /// **Source:** Graefe, "B-tree indexes, interpolation search, and skew", 2006.
  @inline(__always)
  static func firstPlace(
    in entries: UnsafeBufferPointer<TreeKey>, near key: TreeKey,
    within separators: UnsafePointer<TreeKey>?, where holds: (Int) -> Bool
  ) -> Int {
    var guess: Int?
    if entries.count > 8, let base = entries.baseAddress {
      let (first, last) = separators.map { ($0, $0 + 1) } ?? (base, base + (entries.count &- 1))
      guess = key.place(from: first, to: last, count: entries.count)
    }
    return firstPlace(count: entries.count, guess: guess, where: holds)
  }

  /// A binary search that first looks around a likely position, which is below `count`.
  @inline(__always)
  static func firstPlace(count: Int, guess: Int?, where holds: (Int) -> Bool) -> Int {
    var (low, high) = (0, count)
    if let guess {
      if holds(guess) {
        high = guess
        if guess >= 2 { if holds(guess &- 2) { high = guess &- 2 } else { low = guess &- 1 } }
      } else {
        low = guess &+ 1
        if guess &+ 2 < high {
          if holds(guess &+ 2) { high = guess &+ 2 } else { low = guess &+ 3 }
        }
      }
    }
    while low < high {
      let middle = (low &+ high) >> 1
      if holds(middle) { high = middle } else { low = middle &+ 1 }
    }
    return low
  }
}
