/// A copy-on-write B+tree of index keys and their record IDs.
///
///                      [ m… ]
///              ┌─────────┴─────────┐
///         [ d… │ g… ]           [ s… ]            inner: the first entry of each later child
///      ┌──────┼──────┐        ┌────┴────┐
///     a b c  d e f  g h      m n p    s t z       leaves
///
/// A copy shares all nodes with the original, and a node is copied before it is modified. Cursors
/// and transactions therefore see the tree as it was when they began.
///
/// Invariants:
/// 1. Entries are sorted by key, then by record ID.
/// 2. All leaves are at the same depth, and a leaf is empty only in an empty tree.
///
/// **Source:** Comer, "The Ubiquitous B-Tree", 1979; copy-on-write as in LMDB. **Differs:** nodes
/// split in half, except at the right edge, so that ascending keys fill them. Underfull nodes are
/// not merged; a node is freed when it becomes empty.
struct KeyTree {
  private(set) var root = KeyNode()
  private(set) var count = 0
  /// The number of levels, including the root and the leaves.
  private(set) var height = 1

  private static func makeUnique(_ node: inout KeyNode) {
    if !isKnownUniquelyReferenced(&node) { node = node.copy() }
  }

  // MARK: - Insertion and removal

  mutating func insert(_ entry: KeyEntry) {
    Self.makeUnique(&root)
    count += 1
    guard let right = Self.insert(entry, into: root, isRightmost: true) else { return }
    let top = KeyNode()
    top.append(Self.first(of: right))
    top.children = [root, right]
    root = top
    height += 1
  }

  /// - Parameter node: must be uniquely referenced.
  /// - Returns: the new right sibling if the node was split.
  private static func insert(_ entry: KeyEntry, into node: KeyNode, isRightmost: Bool) -> KeyNode? {
    if node.isLeaf {
      let position = node.lowerBound(entry)
      guard node.count == KeyNode.countMax else {
        node.insert(entry, at: position)
        return nil
      }
      let right = KeyNode(heapSizeBytes: 64)
      if isRightmost, position == node.count {
        right.append(entry)
        return right
      }
      let middle = KeyNode.countMax / 2
      node.moveTail(from: middle, to: right)
      if position <= middle {
        node.insert(entry, at: position)
      } else {
        right.insert(entry, at: position - middle)
      }
      return right
    }
    let child = node.childIndex(entry)
    makeUnique(&node.children[child])
    let isLast = child == node.count
    guard
      let added = insert(entry, into: node.children[child], isRightmost: isRightmost && isLast)
    else { return nil }
    var (target, position, right) = (node, child, KeyNode?.none)
    if node.count == KeyNode.countMax {
      // The middle separator moves up. The parent recovers it from the right sibling's first leaf
      // entry.
      let middle = isRightmost && isLast ? KeyNode.countMax - 1 : KeyNode.countMax / 2
      let sibling = KeyNode()
      node.moveTail(from: middle + 1, to: sibling)
      node.remove(at: middle)
      sibling.children = Array(node.children[(middle + 1)...])
      node.children.removeSubrange((middle + 1)...)
      if position > middle { (target, position) = (sibling, position - middle - 1) }
      right = sibling
    }
    target.insert(first(of: added), at: position)
    target.children.insert(added, at: position + 1)
    return right
  }

  private static func first(of node: KeyNode) -> KeyEntry {
    var node = node
    while let child = node.children.first { node = child }
    return node.key(0)
  }

  /// Removes an entry.
  /// - Returns: whether the entry existed.
  @discardableResult
  mutating func remove(_ entry: KeyEntry) -> Bool {
    Self.makeUnique(&root)
    guard Self.remove(entry, from: root) else { return false }
    count -= 1
    while root.children.count == 1 {
      root = root.children[0]
      height -= 1
    }
    if root.children.isEmpty, height > 1 { (root, height) = (KeyNode(), 1) }
    return true
  }

  private static func remove(_ entry: KeyEntry, from node: KeyNode) -> Bool {
    if node.isLeaf {
      let position = node.lowerBound(entry)
      guard position < node.count, node.key(position) == entry else { return false }
      node.remove(at: position)
      return true
    }
    let child = node.childIndex(entry)
    makeUnique(&node.children[child])
    guard remove(entry, from: node.children[child]) else { return false }
    let below = node.children[child]
    if below.isLeaf && below.count == 0 {
      node.children.remove(at: child)
      if node.count > 0 { node.remove(at: max(child - 1, 0)) }
    }
    return true
  }

  // MARK: - Lookup

  /// The lowest record ID with the given key.
  func record(of key: UnsafeRawBufferPointer) -> Int? {
    let target = KeyEntry(key, record: 0)
    if isAfterLastEntry(target) { return nil }
    var node = root
    while !node.isLeaf { node = node.children[node.childIndex(target)] }
    let position = node.lowerBound(target)
    if position < node.count {
      let found = node.key(position)
      return found.hasSameKey(as: target) ? found.record : nil
    }
    // The key may be the first entry of the next leaf.
    let found = KeyCursor(self, from: Array(key)).entry
    return found.flatMap { $0.hasSameKey(as: target) ? $0.record : nil }
  }

  /// Whether `entry` sorts after every entry in the tree: the fast path for ascending keys.
  private func isAfterLastEntry(_ entry: KeyEntry) -> Bool {
    var node = root
    while let child = node.children.last { node = child }
    return node.count == 0 || node.key(node.count - 1).isBefore(entry)
  }

  // MARK: - Bulk loading

  /// Bulk-loads a tree from sorted entries.
  init(ascending entries: some Swift.Collection<KeyEntry>) {
    // Use a 90% fill factor, so that the first insertions do not split every node.
    let fill = KeyNode.countMax * 9 / 10
    count = entries.count
    var level: [KeyNode] = []
    var leaf = KeyNode()
    for entry in entries {
      if leaf.count == fill {
        level.append(leaf)
        leaf = KeyNode()
      }
      leaf.append(entry)
    }
    level.append(leaf)
    while level.count > 1 {
      height += 1
      var above: [KeyNode] = []
      var start = 0
      while start < level.count {
        // Avoid leaving the last inner node with a single child.
        let left = level.count - start
        let taken = left == fill + 1 ? fill - 1 : min(left, fill)
        let node = KeyNode()
        for child in level[(start + 1)..<(start + taken)] { node.append(Self.first(of: child)) }
        node.children = Array(level[start..<(start + taken)])
        above.append(node)
        start += taken
      }
      level = above
    }
    root = level[0]
  }

  init() {}

  /// Checks the tree's invariants, for tests.
  /// - Returns: a description of the first violation, or nil.
  func checkInvariants() -> String? {
    var last: KeyEntry?
    var found = 0
    func check(_ node: KeyNode, _ depth: Int) -> String? {
      if node.isLeaf {
        if depth != height { return "a leaf at depth \(depth) of \(height)" }
        if node.count == 0, count > 0 { return "an empty leaf" }
        for index in 0..<node.count {
          let entry = node.key(index)
          if let last, !last.isBefore(entry) { return "entry \(found) does not ascend" }
          last = entry
          found += 1
        }
        return nil
      }
      guard node.count == node.children.count - 1 else {
        return "\(node.children.count) children, \(node.count) separators"
      }
      for (position, child) in node.children.enumerated() {
        if position > 0, let last, !last.isBefore(node.key(position - 1)) {
          return "an entry left of a separator is not before it"
        }
        if let broken = check(child, depth + 1) { return broken }
      }
      return nil
    }
    if let broken = check(root, 1) { return broken }
    return found == count ? nil : "\(found) entries, \(count) counted"
  }
}
