/// The ordered index of a sorted set: an order-statistic B+tree on (score, member), with a subtree
/// count for each child.
///
///                    ┌───────────────┬───────────────┐
///     branch         │ 1 "a"  count 3│ 7 "k"  count 2│      each child's minimum and count
///                    └──────┬────────┴──────┬────────┘
///              ┌────────────┘               └──────────┐
///     leaf  ┌──┴────┬───────┬───────┐ ◄──► ┌───────┬───┴───┐
///           │ 1 "a" │ 1 "b" │ 5 "c" │      │ 7 "k" │ 9 "d" │  scores, members
///           └───────┴───────┴───────┘      └───────┴───────┘
///
/// The set's ``EntryTable`` owns the entries. Scores are duplicated in the nodes, so a search reads
/// a member only to break a tie. The counts map an element to its rank, or a rank to its element,
/// in one descent.
///
/// Invariants:
/// 1. Elements are unique and sorted by score, then by member in `memcmp` order.
/// 2. A branch stores each child's smallest element and element count.
/// 3. All leaves are at the same depth and linked in order; only the root may be empty.
///
/// **Source:** Comer, "The ubiquitous B-tree", 1979; counts as in Knuth, TAOCP vol. 3, §6.2.3.
/// **Differs from the source:** an underfull node is merged with a sibling if both fit in one node,
/// but never borrows from it. Appending to a full rightmost leaf leaves it full. Redis uses a skip
/// list instead.
struct ScoreTree {
  /// The maximum number of elements in a leaf, or of children in a branch.
  static let capacity = 64
  /// The underflow threshold: a node with fewer items is merged with a sibling if they fit.
  static let underflowCount = capacity / 4

  /// A tree node in raw memory.
  ///
  /// | offset | size | field |
  /// | --- | --- | --- |
  /// | 0 | 4 | count of elements or children |
  /// | 4 | 4 | level, 0 for a leaf |
  /// | 8 | 8 | leaf: next leaf |
  /// | 16 | 8 | leaf: previous leaf |
  /// | 24 | 512 | scores; in a branch, the score of each child's smallest element |
  /// | 536 | 512 | entries, likewise |
  /// | 1048 | 512 | branch: children |
  /// | 1560 | 512 | branch: element count of each child's subtree |
  struct Node: Equatable {
    let base: UnsafeMutableRawPointer

    static let leafSize = 24 + capacity * 16
    static let branchSize = 24 + capacity * 32

    init(base: UnsafeMutableRawPointer) { self.base = base }

    init(level: Int, heap: Heap) {
      base = heap.allocate(level == 0 ? Self.leafSize : Self.branchSize)
      base.initializeMemory(as: UInt64.self, repeating: 0, count: 3)
      base.storeBytes(of: UInt32(level), toByteOffset: 4, as: UInt32.self)
    }

    func free(_ heap: Heap) { heap.free(base, size: level == 0 ? Self.leafSize : Self.branchSize) }

    var count: Int {
      @inline(__always) get { Int(base.load(as: UInt32.self)) }
      nonmutating set { base.storeBytes(of: UInt32(newValue), as: UInt32.self) }
    }

    @inline(__always)
    var level: Int { Int(base.load(fromByteOffset: 4, as: UInt32.self)) }

    var next: Node? {
      get { base.load(fromByteOffset: 8, as: UnsafeMutableRawPointer?.self).map(Node.init(base:)) }
      nonmutating set {
        base.storeBytes(of: newValue?.base, toByteOffset: 8, as: UnsafeMutableRawPointer?.self)
      }
    }

    var previous: Node? {
      get { base.load(fromByteOffset: 16, as: UnsafeMutableRawPointer?.self).map(Node.init(base:)) }
      nonmutating set {
        base.storeBytes(of: newValue?.base, toByteOffset: 16, as: UnsafeMutableRawPointer?.self)
      }
    }

    @inline(__always)
    var scores: UnsafeMutablePointer<Double> {
      (base + 24).assumingMemoryBound(to: Double.self)
    }

    @inline(__always)
    var entries: UnsafeMutablePointer<Entry> {
      (base + 24 + capacity * 8).assumingMemoryBound(to: Entry.self)
    }

    @inline(__always)
    var children: UnsafeMutablePointer<Node> {
      (base + 24 + capacity * 16).assumingMemoryBound(to: Node.self)
    }

    @inline(__always)
    var counts: UnsafeMutablePointer<Int> {
      (base + 24 + capacity * 24).assumingMemoryBound(to: Int.self)
    }

    /// The number of elements in this subtree.
    var elementCount: Int {
      if level == 0 { return count }
      var total = 0
      for index in 0..<count { total += counts[index] }
      return total
    }
  }

  /// The position of an element in a leaf.
  struct Position: Equatable {
    var leaf: Node
    var index: Int

    var score: Double { leaf.scores[index] }
    var entry: Entry { leaf.entries[index] }

    /// Moves to the next element. Returns false if there is none.
    @inline(__always)
    mutating func advance() -> Bool {
      index += 1
      if index < leaf.count { return true }
      guard let next = leaf.next else { return false }
      leaf = next
      index = 0
      return true
    }

    /// Moves to the previous element. Returns false if there is none.
    @inline(__always)
    mutating func retreat() -> Bool {
      if index > 0 {
        index -= 1
        return true
      }
      guard let previous = leaf.previous else { return false }
      leaf = previous
      index = previous.count - 1
      return true
    }
  }

  var root: Node
  var count = 0
  let heap: Heap

  init(heap: Heap) {
    self.heap = heap
    root = Node(level: 0, heap: heap)
  }

  /// Frees the nodes, but not the entries, which the table owns.
  func destroy() { free(root) }

  private func free(_ node: Node) {
    if node.level > 0 {
      for index in 0..<node.count { free(node.children[index]) }
    }
    node.free(heap)
  }

  /// The memory used by all nodes, in bytes.
  var sizeBytes: Int { size(of: root) }

  /// An estimate of ``sizeBytes`` from a single root-to-leaf path.
  var estimatedSizeBytes: Int {
    var size = 0
    var nodeCount = 1
    var node = root
    while node.level > 0 {
      size += nodeCount * Heap.chunkSize(of: Node.branchSize)
      nodeCount *= node.count
      node = node.children[node.count / 2]
    }
    return size + nodeCount * Heap.chunkSize(of: Node.leafSize)
  }

  private func size(of node: Node) -> Int {
    guard node.level > 0 else { return Heap.chunkSize(of: Node.leafSize) }
    return (0..<node.count).reduce(Heap.chunkSize(of: Node.branchSize)) {
      $0 + size(of: node.children[$1])
    }
  }
}
