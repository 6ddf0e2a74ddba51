/// A list value: a doubly linked list of nodes, each a listpack of consecutive elements.
///
///     header ─► first ⇄ node ⇄ last
///                 │      │      │
///              [a b c] [d e] [f g h i]      a node is full at 8 KiB (`list-max-listpack-size` -2)
///
/// Operations at both ends are O(1), because a node has free space on both sides of its bytes. An
/// index lookup walks the nodes from the nearer end.
///
/// Invariants:
/// 1. No node is empty; the header's counts are the sums over the nodes.
/// 2. `first.previous` and `last.next` are nil; every other link has a matching back link.
/// 3. A node with more than one element obeys the limit in effect at its last insertion.
///
/// | header offset | size | field |
/// | --- | --- | --- |
/// | 0 | 8 | first node |
/// | 8 | 8 | last node |
/// | 16 | 8 | elements |
/// | 24 | 8 | nodes |
///
/// **Source:** Redis, quicklist.c. **Differs:** interior nodes are not LZF-compressed, and a large
/// element gets its own listpack instead of a plain node.
struct QuickList: Equatable {
  /// The size and element count limits of a node.
  struct NodeLimit: Equatable {
    let sizeBytesMax: Int
    let countMax: Int

    /// - Parameter setting: `list-max-listpack-size`: an element count, or -1 … -5 for 4 … 64 KiB.
    init(setting: Int) {
      sizeBytesMax = setting >= 0 ? 8192 : 4096 << (min(-setting, 5) - 1)
      countMax = setting >= 0 ? max(setting, 1) : .max
    }

    static let standard = NodeLimit(setting: -2)
  }

  struct Header {
    var first: Node?
    var last: Node?
    var count: Int
    var nodeCount: Int
  }

  /// A node of the linked list.
  struct Node: Equatable {
    struct Body {
      var previous: Node?
      var next: Node?
      var pack: Listpack
    }

    let body: UnsafeMutablePointer<Body>

    static func == (left: Node, right: Node) -> Bool { left.body == right.body }

    var previous: Node? {
      get { body.pointee.previous }
      nonmutating set { body.pointee.previous = newValue }
    }

    var next: Node? {
      get { body.pointee.next }
      nonmutating set { body.pointee.next = newValue }
    }

    var pack: Listpack { body.pointee.pack }

    @inline(__always)
    func hasRoom(for word: Word, _ limit: NodeLimit) -> Bool {
      pack.sizeBytes + Listpack.sizeBytes(of: word) <= limit.sizeBytesMax
        && pack.count < limit.countMax
    }
  }

  /// The position of an element, valid until the list is modified.
  struct Position: Equatable {
    var node: Node
    /// The element's byte offset in the node's listpack.
    var offset: Int
  }

  let header: UnsafeMutablePointer<Header>

  init(heap: Heap) {
    header = heap.allocate(MemoryLayout<Header>.size).bindMemory(to: Header.self, capacity: 1)
    header.initialize(to: Header(first: nil, last: nil, count: 0, nodeCount: 0))
  }

  init(payload: UInt64) {
    // A list payload always comes from `payload` below, so it is never null.
    header = UnsafeMutablePointer(bitPattern: UInt(payload)).unsafelyUnwrapped
  }

  static func == (left: QuickList, right: QuickList) -> Bool { left.header == right.header }

  var payload: UInt64 { UInt64(UInt(bitPattern: header)) }

  /// Whether the list has a single node, other than one for an oversized element.
  var isOneListpack: Bool {
    guard header.pointee.nodeCount == 1, let pack = header.pointee.first?.pack else { return false }
    return pack.count > 1 || pack.sizeBytes <= NodeLimit.standard.sizeBytesMax
  }

  func free(_ heap: Heap) {
    var node = header.pointee.first
    while let present = node {
      node = present.next
      present.pack.free(heap)
      heap.free(present.body, size: MemoryLayout<Node.Body>.size)
    }
    heap.free(header, size: MemoryLayout<Header>.size)
  }

  @inline(__always)
  var count: Int { header.pointee.count }

  var nodeCount: Int { header.pointee.nodeCount }

  /// The list's total heap usage in bytes.
  var sizeBytes: Int {
    var size = Heap.chunkSize(of: MemoryLayout<Header>.size)
    var node = header.pointee.first
    while let present = node {
      size += Heap.chunkSize(of: MemoryLayout<Node.Body>.size)
      size += Heap.chunkSize(of: present.pack.blob.allocatedSizeBytes)
      node = present.next
    }
    return size
  }

  func copy(heap: Heap) -> QuickList {
    let copy = QuickList(heap: heap)
    var node = header.pointee.first
    while let present = node {
      copy.link(
        Node.make(present.pack.copy(heap: heap), heap: heap), after: copy.header.pointee.last)
      node = present.next
    }
    copy.header.pointee.count = count
    return copy
  }

  // MARK: - Nodes

  /// Links a node after `previous`, or at the head if that is nil.
  func link(_ node: Node, after previous: Node?) {
    let next = previous.map(\.next) ?? header.pointee.first
    node.previous = previous
    node.next = next
    if let previous { previous.next = node } else { header.pointee.first = node }
    if let next { next.previous = node } else { header.pointee.last = node }
    header.pointee.nodeCount += 1
  }

  /// Unlinks and frees a node.
  func drop(_ node: Node, heap: Heap) {
    if let previous = node.previous {
      previous.next = node.next
    } else {
      header.pointee.first = node.next
    }
    if let next = node.next {
      next.previous = node.previous
    } else {
      header.pointee.last = node.previous
    }
    header.pointee.nodeCount -= 1
    node.pack.free(heap)
    heap.free(node.body, size: MemoryLayout<Node.Body>.size)
  }
}

extension QuickList.Node {
  static func make(_ pack: Listpack, heap: Heap) -> QuickList.Node {
    let body = heap.allocate(MemoryLayout<Body>.size).bindMemory(to: Body.self, capacity: 1)
    body.initialize(to: Body(previous: nil, next: nil, pack: pack))
    return QuickList.Node(body: body)
  }

  /// Allocates a node with a single element.
  static func make(_ word: Word, heap: Heap) -> QuickList.Node {
    var pack = Listpack(heap: heap, capacity: max(32, Listpack.sizeBytes(of: word)))
    pack.append(word, heap: heap)
    return make(pack, heap: heap)
  }
}
