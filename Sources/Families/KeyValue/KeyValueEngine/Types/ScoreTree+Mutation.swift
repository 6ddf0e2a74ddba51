import CPrefetch

extension ScoreTree {
  /// Inserts a member that is not in the tree. The caller must set the entry's payload.
  mutating func insert(_ score: Double, _ entry: Entry) {
    if let right = insert(score, entry, into: root) {
      let left = root
      root = Node(level: left.level + 1, heap: heap)
      root.insertChild(left, at: 0)
      root.insertChild(right, at: 1)
    }
    count += 1
  }

  /// Prefetches the whole leaf for a score. Otherwise searching and shifting it would incur one
  /// cache miss after another.
  func prefetchLeaf(for score: Double) {
    var node = root
    for _ in 0..<root.level {
      let index = max(0, node.count(below: score) - 1)
      // An insertion updates these while unwinding.
      prefetch_memory(node.entries + index)
      prefetch_memory(node.counts + index)
      node = node.children[index]
    }
    for offset in stride(from: 0, to: Node.leafSize, by: 64) { prefetch_memory(node.base + offset) }
  }

  /// Removes a member that is stored with this score.
  mutating func remove(_ score: Double, _ entry: Entry) {
    remove(score, entry, from: root)
    count -= 1
    while root.level > 0, root.count == 1 {
      let child = root.children[0]
      root.free(heap)
      root = child
    }
  }

  /// Changes a member's score, in place if its order does not change.
  mutating func move(_ entry: Entry, from score: Double, to newScore: Double) {
    var node = root
    let member = entry.key
    while node.level > 0 { node = node.children[Self.childIndex(in: node, score, member)] }
    let index = node.count(before: score) { Self.compare($0, member) < 0 }
    if index > 0, index + 1 < node.count,
      Self.precedes(node.scores[index - 1], node.entries[index - 1], newScore, member),
      !Self.precedes(node.scores[index + 1], node.entries[index + 1], newScore, member)
    {
      node.scores[index] = newScore
      return
    }
    remove(score, entry)
    insert(newScore, entry)
  }

  /// The child that covers (score, member): the last one whose smallest element is not greater.
  @inline(__always)
  private static func childIndex(in node: Node, _ score: Double, _ member: Word) -> Int {
    max(0, node.count(before: score) { compare($0, member) <= 0 } - 1)
  }

  // MARK: - Inserting

  /// - Returns: the new right sibling if the node was split.
  private func insert(_ score: Double, _ entry: Entry, into node: Node) -> Node? {
    let member = entry.key
    guard node.level > 0 else {
      let index = node.count(before: score) { Self.compare($0, member) < 0 }
      return insert(score, entry, intoLeaf: node, at: index)
    }
    let index = Self.childIndex(in: node, score, member)
    let child = node.children[index]
    let split = insert(score, entry, into: child)
    node.scores[index] = child.scores[0]
    node.entries[index] = child.entries[0]
    guard let split else {
      node.counts[index] += 1
      return nil
    }
    node.counts[index] = child.elementCount
    return insert(split, intoBranch: node, at: index + 1)
  }

  private func insert(
    _ score: Double, _ entry: Entry, intoLeaf leaf: Node, at index: Int
  ) -> Node? {
    if leaf.count < Self.capacity {
      leaf.openGap(at: index)
      leaf.scores[index] = score
      leaf.entries[index] = entry
      return nil
    }
    let right = Node(level: 0, heap: heap)
    right.next = leaf.next
    right.next?.previous = right
    right.previous = leaf
    leaf.next = right
    // When appending, leave the old leaf full, so that ordered inserts pack densely.
    let isAppended = index == Self.capacity && right.next == nil
    let kept = isAppended ? Self.capacity : Self.capacity / 2
    leaf.moveTail(from: kept, to: right)
    let target = index > kept || isAppended ? right : leaf
    let targetIndex = target == right ? index - kept : index
    target.openGap(at: targetIndex)
    target.scores[targetIndex] = score
    target.entries[targetIndex] = entry
    return right
  }

  private func insert(_ child: Node, intoBranch node: Node, at index: Int) -> Node? {
    if node.count < Self.capacity {
      node.openGap(at: index)
      node.set(child, at: index)
      return nil
    }
    let right = Node(level: node.level, heap: heap)
    let kept = index == Self.capacity ? Self.capacity - 1 : Self.capacity / 2
    node.moveTail(from: kept, to: right)
    let target = index > kept ? right : node
    let targetIndex = index > kept ? index - kept : index
    target.openGap(at: targetIndex)
    target.set(child, at: targetIndex)
    return right
  }

  // MARK: - Removing

  private func remove(_ score: Double, _ entry: Entry, from node: Node) {
    let member = entry.key
    guard node.level > 0 else {
      let index = node.count(before: score) { Self.compare($0, member) < 0 }
      precondition(
        index < node.count && node.entries[index] == entry, "the removed element is in the tree")
      node.closeGap(at: index)
      return
    }
    let index = Self.childIndex(in: node, score, member)
    let child = node.children[index]
    remove(score, entry, from: child)
    node.counts[index] -= 1
    if child.count == 0 {
      drop(child, from: node, at: index)
      return
    }
    node.scores[index] = child.scores[0]
    node.entries[index] = child.entries[0]
    guard child.count < Self.underflowCount else { return }
    if index > 0, merge(at: index - 1, in: node) { return }
    if index + 1 < node.count { _ = merge(at: index, in: node) }
  }

  /// Merges a child with its right sibling if the result is at most three quarters full.
  private func merge(at index: Int, in node: Node) -> Bool {
    let left = node.children[index]
    let right = node.children[index + 1]
    guard left.count + right.count <= Self.capacity * 3 / 4 else { return false }
    right.moveTail(from: 0, to: left)
    node.counts[index] += node.counts[index + 1]
    drop(right, from: node, at: index + 1)
    return true
  }

  private func drop(_ child: Node, from node: Node, at index: Int) {
    if child.level == 0 {
      child.previous?.next = child.next
      child.next?.previous = child.previous
    }
    child.free(heap)
    node.closeGap(at: index)
  }
}

extension ScoreTree.Node {
  /// Shifts items right to open a gap at `index`.
  @inline(__always)
  fileprivate func openGap(at index: Int) {
    let tail = count - index
    if tail > 0 {
      Self.shift(scores, from: index, by: 1, count: tail)
      Self.shift(entries, from: index, by: 1, count: tail)
      if level > 0 {
        Self.shift(children, from: index, by: 1, count: tail)
        Self.shift(counts, from: index, by: 1, count: tail)
      }
    }
    count += 1
  }

  /// Removes the item at `index` by shifting the later items left.
  @inline(__always)
  fileprivate func closeGap(at index: Int) {
    let tail = count - index - 1
    if tail > 0 {
      Self.shift(scores, from: index + 1, by: -1, count: tail)
      Self.shift(entries, from: index + 1, by: -1, count: tail)
      if level > 0 {
        Self.shift(children, from: index + 1, by: -1, count: tail)
        Self.shift(counts, from: index + 1, by: -1, count: tail)
      }
    }
    count -= 1
  }

  @inline(__always)
  private static func shift<Element>(
    _ array: UnsafeMutablePointer<Element>, from index: Int, by distance: Int, count: Int
  ) {
    UnsafeMutableRawPointer(array + index + distance).copyMemory(
      from: array + index, byteCount: count * MemoryLayout<Element>.stride)
  }

  /// Stores a child with its smallest element and count in a free slot.
  fileprivate func set(_ child: ScoreTree.Node, at index: Int) {
    scores[index] = child.scores[0]
    entries[index] = child.entries[0]
    children[index] = child
    counts[index] = child.elementCount
  }

  fileprivate func insertChild(_ child: ScoreTree.Node, at index: Int) {
    openGap(at: index)
    set(child, at: index)
  }

  /// Moves the items from `index` onward to the end of another node.
  fileprivate func moveTail(from index: Int, to other: ScoreTree.Node) {
    let moved = count - index
    let end = other.count
    (other.scores + end).update(from: scores + index, count: moved)
    (other.entries + end).update(from: entries + index, count: moved)
    if level > 0 {
      (other.children + end).update(from: children + index, count: moved)
      (other.counts + end).update(from: counts + index, count: moved)
    }
    count = index
    other.count = end + moved
  }
}
