/// A sorted array of nodes keyed by first ID: the root of a two-level tree.
///
///     memory ─► [free] [ID ► node] [ID ► node] [ID ► node] [free]
///               start ─┘                     count = 3
///
/// Nodes are usually added at the end and removed from the front. Free space at both ends lets
/// these operations avoid moving other slots.
///
/// Invariants:
/// 1. First IDs are strictly ascending.
/// 2. A node's IDs are at least its slot's ID and less than the next slot's ID.
struct StreamIndex {
  struct Slot {
    var firstID: StreamID
    var node: UnsafeMutableRawPointer
  }

  private var memory: UnsafeMutablePointer<Slot>?
  private var start = 0
  private(set) var count = 0
  private var capacity = 0
  let heap: Heap

  init(heap: Heap) { self.heap = heap }

  /// Frees the slot array, but not the nodes.
  func destroy() {
    if let memory {
      heap.free(UnsafeMutableRawPointer(memory), size: capacity * MemoryLayout<Slot>.stride)
    }
  }

  var sizeBytes: Int {
    capacity == 0 ? 0 : Heap.chunkSize(of: capacity * MemoryLayout<Slot>.stride)
  }

  subscript(index: Int) -> Slot {
    @inline(__always) get { slots[index] }
    nonmutating set { slots[index] = newValue }
  }

  @inline(__always)
  private var slots: UnsafeMutablePointer<Slot> {
    // Callers access only existing slots, so `memory` is not nil.
    memory.unsafelyUnwrapped + start
  }

  /// The index of the last node whose first ID is at most `id`, or nil if there is none.
  func indexOfNode(for id: StreamID) -> Int? {
    if count > 0, slots[count - 1].firstID <= id { return count - 1 }
    var low = 0
    var high = count
    while low < high {
      let middle = (low + high) >> 1
      if slots[middle].firstID <= id { low = middle + 1 } else { high = middle }
    }
    return low == 0 ? nil : low - 1
  }

  mutating func insert(_ slot: Slot, at index: Int) {
    if start + count == capacity { makeRoom() }
    let address = slots + index
    if index < count {
      UnsafeMutableRawPointer(address + 1).copyMemory(
        from: address, byteCount: (count - index) * MemoryLayout<Slot>.stride)
    }
    address.initialize(to: slot)
    count += 1
  }

  mutating func remove(at index: Int) {
    count -= 1
    if index == 0 {
      start = count == 0 ? 0 : start + 1
    } else if index < count {
      let address = slots + index
      UnsafeMutableRawPointer(address).copyMemory(
        from: address + 1, byteCount: (count - index) * MemoryLayout<Slot>.stride)
    }
  }

  /// Moves the slots to the front if more than half the array is free there; otherwise doubles the
  /// capacity.
  private mutating func makeRoom() {
    if let memory, start > capacity / 2 {
      UnsafeMutableRawPointer(memory).copyMemory(
        from: slots, byteCount: count * MemoryLayout<Slot>.stride)
      start = 0
      return
    }
    let newCapacity = max(2, capacity * 2)
    let stride = MemoryLayout<Slot>.stride
    let bigger = heap.allocate(newCapacity * stride).bindMemory(
      to: Slot.self, capacity: newCapacity)
    if let memory {
      UnsafeMutableRawPointer(bigger).copyMemory(from: memory + start, byteCount: count * stride)
      heap.free(UnsafeMutableRawPointer(memory), size: capacity * stride)
    }
    memory = bigger
    start = 0
    capacity = newCapacity
  }
}
