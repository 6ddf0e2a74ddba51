import Core

/// A stretch of keys: from one on, and up to another that is not in it.
struct KeyRange: Equatable {
  var lower: [UInt8]
  var upper: [UInt8]

  static let all = KeyRange(lower: [0], upper: [0xFF])

  init(lower: [UInt8], upper: [UInt8]) {
    self.lower = lower
    self.upper = upper
  }

  /// All keys that begin with some bytes.
  init(prefix: [UInt8]) { self.init(lower: prefix, upper: Self.successor(of: prefix)) }

  /// What comes behind all that begins with some bytes.
  static func successor(of prefix: [UInt8]) -> [UInt8] {
    ByteSearch.upperBound(ofPrefix: prefix) ?? [0xFF]
  }
}

/// Goes along the entries of a tree, as it was when the cursor was made.
struct KeyCursor {
  private var path: [(node: KeyNode, index: Int)] = []
  private var leaf: KeyNode
  private var index = 0

  /// Stands at the first entry with a key from some bytes on, and behind one record if several
  /// have that key.
  init(_ tree: KeyTree, from key: [UInt8], record: Int = 0) {
    leaf = tree.root
    key.withUnsafeBytes { seek(KeyEntry($0, record: record)) }
    if index == leaf.count { advanceLeaf() }
  }

  /// Stands at the last entry before some bytes; or, with a record, before that one's entry.
  init(_ tree: KeyTree, below key: [UInt8], record: Int = 0) {
    leaf = tree.root
    key.withUnsafeBytes { seek(KeyEntry($0, record: record)) }
    previous()
  }

  private mutating func seek(_ target: KeyEntry) {
    while !leaf.isLeaf {
      let place = leaf.childIndex(target)
      path.append((leaf, place))
      leaf = leaf.children[place]
    }
    index = leaf.lowerBound(target)
  }

  /// The entry here; nil behind the last, or before the first.
  @inline(__always)
  var entry: KeyEntry? { index >= 0 && index < leaf.count ? leaf.key(index) : nil }

  @inline(__always)
  mutating func next() {
    index += 1
    if index >= leaf.count { advanceLeaf() }
  }

  private mutating func advanceLeaf() {
    while let (node, place) = path.popLast() {
      guard place + 1 < node.children.count else { continue }
      path.append((node, place + 1))
      leaf = node.children[place + 1]
      while let child = leaf.children.first {
        path.append((leaf, 0))
        leaf = child
      }
      index = 0
      return
    }
    index = leaf.count
  }

  /// Steps back.
  mutating func previous() {
    index -= 1
    if index >= 0 { return }
    while let (node, place) = path.popLast() {
      guard place > 0 else { continue }
      path.append((node, place - 1))
      leaf = node.children[place - 1]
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
