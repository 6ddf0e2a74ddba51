extension MemtableTree {
  /// - Returns: a description of the first violated invariant, or nil if all hold.
  func checkInvariants() -> String? {
    if let violation = checkLeaves() { return violation }
    return check(root, level: height, from: nil, to: nil)
  }

  private func checkLeaves() -> String? {
    var found = 0
    var before: MemtableEntry?
    var previous: MemtableNode?
    var leaf: MemtableNode? = firstLeaf
    while let node = leaf {
      if node.previous != previous { return "a leaf's link to the previous leaf is wrong" }
      for index in 0..<node.count {
        let entry = node.entries[index]
        if let before, !before.isBefore(MemtableTarget(entry)) { return "entries do not ascend" }
        if node.prefixes[index] != keyPrefix(entry.key, entry.keyCount) {
          return "a prefix does not match its key"
        }
        before = entry
      }
      found += node.count
      previous = node
      leaf = node.next
    }
    return found == count ? nil : "the leaves have \(found) entries, not \(count)"
  }

  private func check(
    _ node: MemtableNode, level: Int, from lower: MemtableEntry?, to upper: MemtableEntry?
  ) -> String? {
    if node.count > MemtableNode.entryCountMax { return "a node has \(node.count) entries" }
    if node.count == 0, level > 0 || count > 0 { return "a node is empty" }
    for index in 0..<node.count {
      let entry = node.entries[index]
      if let lower, entry.isBefore(MemtableTarget(lower)) { return "an entry is below its range" }
      if let upper, !entry.isBefore(MemtableTarget(upper)) {
        return "an entry is above its range"
      }
    }
    guard level > 0 else { return nil }
    for index in 0...node.count {
      let left = index > 0 ? node.entries[index - 1] : lower
      let right = index < node.count ? node.entries[index] : upper
      if let violation = check(node.children[index], level: level - 1, from: left, to: right) {
        return violation
      }
    }
    return nil
  }
}

/// Constant-time checks for assertions.
extension MemtableNode {
  /// Whether the entry at `index` sorts strictly between its neighbors in this node.
  func isOrdered(around index: Int) -> Bool {
    let entry = entries[index]
    if index > 0, !entries[index - 1].isBefore(MemtableTarget(entry)) { return false }
    return index + 1 == count || entry.isBefore(MemtableTarget(entries[index + 1]))
  }

  /// Whether the children on both sides of a separator have entries, and it divides them.
  func separatesChildren(at index: Int) -> Bool {
    let (left, right) = (children[index], children[index + 1])
    guard left.count > 0, right.count > 0 else { return false }
    let separator = MemtableTarget(entries[index])
    return left.entries[left.count - 1].isBefore(separator) && !right.entries[0].isBefore(separator)
  }
}
