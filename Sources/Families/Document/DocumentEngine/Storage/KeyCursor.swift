import Core

/// A half-open range of keys, from `lower`, inclusive, to `upper`, exclusive.
struct KeyRange: Equatable {
  var lower: [UInt8]
  var upper: [UInt8]

  static let all = KeyRange(lower: [0], upper: [0xFF])

  /// The exclusive upper bound of all keys with the given prefix.
  static func successor(of prefix: [UInt8]) -> [UInt8] {
    ByteSearch.upperBound(ofPrefix: prefix) ?? [0xFF]
  }
}

/// A cursor over a ``KeyTree`` as it was when the cursor was created.
struct KeyCursor {
  private var path: [(node: KeyNode, index: Int)] = []
  private var leaf: KeyNode
  private var index = 0

  /// Seeks to the first entry at or after `key`. Among entries with that key, `record` selects the
  /// position.
  init(_ tree: KeyTree, from key: [UInt8], record: Int = 0) {
    leaf = tree.root
    key.withUnsafeBytes { seek(KeyEntry($0, record: record)) }
    if index == leaf.count { advanceLeaf() }
  }

  /// Seeks to the last entry before `key` or, with `record`, before that record's entry for the
  /// key.
  init(_ tree: KeyTree, below key: [UInt8], record: Int = 0) {
    leaf = tree.root
    key.withUnsafeBytes { seek(KeyEntry($0, record: record)) }
    previous()
  }

  private mutating func seek(_ target: KeyEntry) {
    while !leaf.isLeaf {
      let childIndex = leaf.childIndex(target)
      path.append((leaf, childIndex))
      leaf = leaf.children[childIndex]
    }
    index = leaf.lowerBound(target)
  }

  /// The current entry; nil if the cursor is past either end.
  @inline(__always)
  var entry: KeyEntry? { index >= 0 && index < leaf.count ? leaf.key(index) : nil }

  @inline(__always)
  mutating func next() {
    index += 1
    if index >= leaf.count { advanceLeaf() }
  }

  private mutating func advanceLeaf() {
    while let (node, childIndex) = path.popLast() {
      guard childIndex + 1 < node.children.count else { continue }
      path.append((node, childIndex + 1))
      leaf = node.children[childIndex + 1]
      while let child = leaf.children.first {
        path.append((leaf, 0))
        leaf = child
      }
      index = 0
      return
    }
    index = leaf.count
  }

  /// Moves to the previous entry.
  mutating func previous() {
    index -= 1
    if index >= 0 { return }
    while let (node, childIndex) = path.popLast() {
      guard childIndex > 0 else { continue }
      path.append((node, childIndex - 1))
      leaf = node.children[childIndex - 1]
      while let child = leaf.children.last {
        path.append((leaf, leaf.children.count - 1))
        leaf = child
      }
      index = leaf.count - 1
      return
    }
    index = -1
  }
}
