/// The record of an insert that split B+tree pages. It identifies keys by their row versions.
struct PageSplit {
  /// A summary of a page before or after the split.
  struct Page {
    /// The page's lowest and highest key; nil for an internal page with a single child.
    var first: Int?
    var last: Int?
    /// The number of entries in a leaf, or of children in an internal page.
    var usedCount: Int

    init(_ node: BTreeIndex.Node) {
      (first, last) = (node.entries.first?.version, node.entries.last?.version)
      usedCount = node.isLeaf ? node.entries.count : node.children.count
    }
  }

  /// The parent of a page, before it received the new separator.
  struct Parent {
    /// The separators to the left and right of the page.
    var before: Int?
    var after: Int?
    var position: Int
    var childCount: Int
  }

  /// The split of one page.
  struct Level {
    var full: Page
    var left: Page
    var right: Page
    /// The lowest key in the new page's subtree.
    var separator: Int
    /// Nil if the page was the root.
    var parent: Parent?
  }

  /// The inserted key.
  var version: Int
  /// One element for each level that split, from the leaf up.
  var levels: [Level] = []

  /// Records the parent of the page that was split last.
  mutating func recordParent(_ node: BTreeIndex.Node, ofChild child: Int) {
    levels[levels.count - 1].parent = Parent(
      before: child > 0 ? node.entries[child - 1].version : nil,
      after: child < node.entries.count ? node.entries[child].version : nil, position: child,
      childCount: node.children.count)
  }
}
