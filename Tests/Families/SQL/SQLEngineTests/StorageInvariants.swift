import EngineAPI

@testable import SQLEngine

extension Heap {
  /// Checks the heap's invariants, for tests.
  /// - Returns: the first violation; nil if there is none.
  func checkInvariants() -> String? {
    var count = 0
    for (number, page) in pages.enumerated() {
      if number < pages.count - 1, page.count != HeapPage.rowCountMax {
        return "page \(number) has \(page.count) versions"
      }
      if let broken = page.checkInvariants(firstIndex: count) { return "page \(number): \(broken)" }
      count += page.count
    }
    return count == versionCount ? nil : "\(count) versions, \(versionCount) counted"
  }
}

extension HeapLayout {
  /// Checks the layout's invariants, for tests.
  /// - Returns: the first violation; nil if there is none.
  func checkInvariants(_ transactions: TransactionManager) -> String? {
    for (number, block) in blocks.enumerated() {
      if let broken = block.checkInvariants() { return "page \(number): \(broken)" }
      if block.isAllVisible, block.lines.contains(where: { $0.isEnded || $0.state == .dead }) {
        return "page \(number) is all-visible, but has dead tuples"
      }
    }
    guard hintedCount == blocks.count(where: { $0.pruneHint != TransactionManager.none }) else {
      return "the count of prune hints is wrong"
    }
    let lost = (0..<heap.versionCount).first {
      !heap.version($0).isDead(transactions) && line(of: $0)?.line.state != .normal
    }
    return lost.map { "version \($0) has no tuple" }
  }
}

extension BTreeIndex {
  /// Checks the tree's invariants, for tests.
  /// - Returns: the first violation; nil if there is none.
  func checkInvariants() -> String? {
    var last: TreeKey?
    var count = 0
    func check(_ node: Node, _ depth: Int) -> String? {
      if node.isLeaf {
        if depth != height { return "a leaf at depth \(depth) of \(height)" }
        if node.count == 0, entryCount > 0 { return "an empty leaf" }
        for entry in node.entries {
          if let last, !(last < entry) { return "entry \(count) is not above the one before it" }
          last = entry
          count += 1
        }
        return nil
      }
      guard node.keys.count == node.children.count - 1 else {
        return "\(node.children.count) children, \(node.keys.count) separators"
      }
      for (position, child) in node.children.enumerated() {
        if position > 0, let last, !(last < node.keys[position - 1]) {
          return "an entry left of a separator is not below it"
        }
        let before = count
        if let violation = check(child, depth + 1) { return violation }
        if position > 0, count == before { return "a child without entries" }
      }
      return nil
    }
    if let violation = check(root, 1) { return violation }
    return count == entryCount ? nil : "\(count) entries, \(entryCount) counted"
  }
}
