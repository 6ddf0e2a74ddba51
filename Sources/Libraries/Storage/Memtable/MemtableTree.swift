/// The memtable's insert-only B+tree. Its nodes and entries share one arena. ``Memtable`` has a
/// drawing and the invariants.
///
/// Full nodes are split on the way down, so a split never propagates upward. When appending to the
/// rightmost leaf, the split starts a new leaf instead of halving the old one, so ascending inserts
/// keep leaves full.
struct MemtableTree {
  private var arena: Arena
  private(set) var root: MemtableNode
  /// The number of inner levels above the leaves.
  private(set) var height = 0
  private(set) var firstLeaf: MemtableNode
  private(set) var count = 0
  /// Incremented by every insert, so that cursors can detect that they must seek again.
  private(set) var generation = 0

  init(chunkSizeBytesMax: Int) {
    arena = Arena(chunkSizeBytesMax: chunkSizeBytesMax)
    root = MemtableNode(clearing: arena.allocate(MemtableNode.leafSizeBytes))
    firstLeaf = root
  }

  func free() { arena.free() }

  /// Adds an entry. No existing entry may have the same key and trailer.
  mutating func insert(
    key: UnsafeRawPointer, keyCount: Int, trailer: UInt64, value: UnsafeRawPointer, valueCount: Int
  ) {
    let target = MemtableTarget(key, keyCount, trailer: trailer)
    let leaf = leafForInsert(target)
    let index = leaf.lowerBound(target)
    // Copy the entry into the arena, in the layout of `MemtableEntry`.
    let pointer = arena.allocate(MemtableEntry.headerSizeBytes + keyCount + valueCount)
    pointer.storeBytes(of: trailer, as: UInt64.self)
    pointer.storeBytes(of: UInt32(keyCount), toByteOffset: 8, as: UInt32.self)
    pointer.storeBytes(of: UInt32(valueCount), toByteOffset: 12, as: UInt32.self)
    (pointer + MemtableEntry.headerSizeBytes).copyMemory(from: key, byteCount: keyCount)
    (pointer + MemtableEntry.headerSizeBytes + keyCount).copyMemory(
      from: value, byteCount: valueCount)
    leaf.insert(MemtableEntry(base: pointer), prefix: target.prefix, at: index)
    assert(leaf.isOrdered(around: index), "a leaf's entries ascend")
    count &+= 1
    generation &+= 1
  }

  /// The leaf and index of the first entry at or after `target`. The index may be past the end of
  /// the leaf.
  @inline(__always)
  func seek(_ target: MemtableTarget) -> (leaf: MemtableNode, index: Int) {
    var node = root
    var level = height
    while level > 0 {
      node = node.children[childIndex(in: node, target)]
      level &-= 1
    }
    return (node, node.lowerBound(target))
  }

  var lastLeaf: MemtableNode {
    var node = root
    for _ in 0..<height { node = node.children[node.count] }
    return node
  }

  /// Separator i is the first entry of child i + 1, so an equal key belongs to the right child.
  @inline(__always)
  private func childIndex(in node: MemtableNode, _ target: MemtableTarget) -> Int {
    let index = node.lowerBound(target)
    guard index < node.count, node.prefixes[index] == target.prefix else { return index }
    let entry = node.entries[index]
    let isEqual =
      entry.trailer == target.trailer
      && compareBytes(entry.key, entry.keyCount, target.key, target.keyCount) == 0
    return isEqual ? index + 1 : index
  }

  /// Descends to the leaf where `target` belongs. Every full node on the path is split first, so
  /// the leaf has room for the entry, and each parent has room for a separator.
  private mutating func leafForInsert(_ target: MemtableTarget) -> MemtableNode {
    if root.count == MemtableNode.entryCountMax { growRoot(target) }
    var node = root
    var level = height
    while level > 0 {
      var index = node.lowerBound(target)
      let child = node.children[index]
      if child.count == MemtableNode.entryCountMax {
        split(child, at: index, of: node, isLeaf: level == 1, target)
        // The target may now belong to the new right sibling.
        index = node.lowerBound(target)
      }
      node = node.children[index]
      level &-= 1
    }
    return node
  }

  /// Splits the root under a new one. Only this adds a level, so all leaves stay at the same depth.
  private mutating func growRoot(_ target: MemtableTarget) {
    let newRoot = MemtableNode(clearing: arena.allocate(MemtableNode.innerSizeBytes))
    newRoot.children[0] = root
    split(root, at: 0, of: newRoot, isLeaf: height == 0, target)
    root = newRoot
    height += 1
  }

  /// Splits `node`, the full child `index` of `parent`, before `target` is inserted.
  private mutating func split(
    _ node: MemtableNode, at index: Int, of parent: MemtableNode, isLeaf: Bool,
    _ target: MemtableTarget
  ) {
    let half = MemtableNode.entryCountMax / 2
    guard isLeaf else {
      // The middle separator moves up to the parent, and stays in neither half.
      let right = MemtableNode(clearing: arena.allocate(MemtableNode.innerSizeBytes))
      right.children.update(from: node.children + half + 1, count: node.count - half)
      node.moveTail(from: half + 1, to: right)
      node.count = half
      parent.insert(node.entries[half], prefix: node.prefixes[half], child: right, at: index)
      assert(parent.separatesChildren(at: index), "a separator divides its two children")
      return
    }
    // A leaf keeps all entries: the parent gets a copy of the first one in the right half.
    let right = MemtableNode(clearing: arena.allocate(MemtableNode.leafSizeBytes))
    let last = node.count - 1
    let isAppend =
      node.next == nil
      && (node.prefixes[last] < target.prefix
        || node.prefixes[last] == target.prefix && node.entries[last].isBefore(target))
    // An append also moves the last entry, so that the new leaf has an entry to use as its
    // separator.
    node.moveTail(from: isAppend ? last : half, to: right)
    right.next = node.next
    right.previous = node
    node.next?.previous = right
    node.next = right
    parent.insert(right.entries[0], prefix: right.prefixes[0], child: right, at: index)
    assert(parent.separatesChildren(at: index), "a separator divides its two children")
  }
}
