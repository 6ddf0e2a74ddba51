import EngineAPI

/// The pages of a PostgreSQL B-tree, and the key range of each leaf.
///
///     0: metapage
///                       3: root
///             ┌────────────┼────────────┐
///        1: from −∞    2: from 367    4: from 733
///
/// Invariants:
/// 1. Leaves are sorted by their lowest entry. The first leaf's is below every entry.
/// 2. The pages of a level share those of the level below evenly, and the top level has one page.
///
/// **Differs:** internal pages are counted from the number of leaves, not split one by one.
struct IndexStructure: Equatable {
  struct Leaf: Equatable {
    var lowest: TreeKey
    var block: Int
  }

  var leaves: [Leaf] = []
  /// The internal pages, from the level above the leaves to the root.
  var levels: [[Int]] = []
  /// The number of children that an internal page has after it was filled in order.
  var fanOut: Int
  /// Includes the metapage.
  var pageCount = 1
  /// Pages that the last VACUUM deleted. A scan may still be heading for them.
  var deleted: [Int] = []
  /// Pages that an earlier VACUUM deleted, which splits reuse.
  var reusable: [Int] = []
  /// `relfilenode`.
  var fileNode: ObjectID
  /// `relpages` and `reltuples`.
  var storedPageCount = 1
  var storedRowCount = 0

  var root: Int? { levels.last?.first ?? leaves.first?.block }

  /// The position of the leaf that a key belongs in.
  /// - Precondition: there is a leaf.
  func position(of key: TreeKey) -> Int {
    leaves.withUnsafeBufferPointer { leaves in
      guard leaves.count > 1, key < leaves[leaves.count - 1].lowest else { return leaves.count - 1 }
      var (low, high) = (1, leaves.count - 1)
      while low < high {
        let middle = (low &+ high) >> 1
        if key < leaves[middle].lowest { high = middle } else { low = middle &+ 1 }
      }
      return low - 1
    }
  }

  /// The position, in an internal level, of the page above a leaf.
  func ancestor(ofLeaf position: Int, inLevel level: Int) -> Int {
    var (position, count) = (position, leaves.count)
    for step in 0...level {
      position = position * levels[step].count / count
      count = levels[step].count
    }
    return position
  }

  /// Adds the leaf that starts at an entry, or the first leaf.
  /// - Returns: its position.
  @discardableResult
  mutating func addLeaf(from lowest: TreeKey) -> Int {
    let index = leaves.isEmpty ? 0 : position(of: lowest) + 1
    leaves.insert(Leaf(lowest: index == 0 ? .below([]) : lowest, block: newBlock()), at: index)
    var (level, childCount) = (0, leaves.count)
    while childCount > 1 {
      if level == levels.count { levels.append([]) }
      // A lone page fills up before its first split.
      let needed = childCount <= fanOut * 10 / 7 ? 1 : (childCount + fanOut - 1) / fanOut
      while levels[level].count < needed { levels[level].append(newBlock()) }
      (childCount, level) = (levels[level].count, level + 1)
    }
    return index
  }

  private mutating func newBlock() -> Int {
    if !reusable.isEmpty { return reusable.removeLast() }
    pageCount += 1
    return pageCount - 1
  }
}

extension IndexStructure {
  func append(to bytes: inout [UInt8]) {
    for figure in [fanOut, pageCount, Int(fileNode), storedPageCount, storedRowCount] {
      bytes.append(count: figure)
    }
    bytes.append(list: leaves) { bytes, leaf in
      leaf.lowest.append(to: &bytes)
      bytes.append(count: leaf.block)
    }
    bytes.append(list: [deleted, reusable] + levels) { bytes, blocks in
      bytes.append(list: blocks) { $0.append(count: $1) }
    }
  }

  init(_ reader: inout RecordReader) throws(RecordError) {
    (fanOut, pageCount) = (max(2, try reader.index()), try reader.index())
    fileNode = try reader.number()
    (storedPageCount, storedRowCount) = (try reader.index(), try reader.index())
    leaves = try reader.list { (reader) throws(RecordError) in
      Leaf(lowest: try TreeKey(&reader), block: try reader.index())
    }
    let lists = try reader.list { (reader) throws(RecordError) in
      try reader.list { (reader) throws(RecordError) in try reader.index() }
    }
    let blocks = leaves.map(\.block) + lists.joined()
    guard lists.count >= 2, !lists.dropFirst(2).contains(where: \.isEmpty),
      blocks.count + 1 == pageCount, blocks.allSatisfy({ $0 < pageCount }),
      BTreeIndex.isSorted(leaves.map(\.lowest))
    else { throw reader.makeError("the pages of an index are invalid") }
    (deleted, reusable, levels) = (lists[0], lists[1], Array(lists.dropFirst(2)))
  }
}

extension TreeKey {
  func append(to stored: inout [UInt8]) {
    var key = bytes
    if overflow.isEmpty { while key.last == 0 { key.removeLast() } }
    stored.append(sized: key)
    stored.append(count: version + 1)
  }

  init(_ reader: inout RecordReader) throws(RecordError) {
    self.init(try reader.array(), version: try reader.index() - 1)
  }
}
