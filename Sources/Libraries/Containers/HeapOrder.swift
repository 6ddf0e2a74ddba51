/// The ordering of a ``BinaryHeap``, and the two operations that restore it.
///
/// It is a type instead of a closure so that the compiler can inline comparisons. Code that manages
/// its own memory can call the sift operations on a buffer.
public protocol HeapOrder {
  associatedtype Element

  /// Whether `a` leaves the heap before `b`.
  func precedes(_ a: Element, _ b: Element) -> Bool

  /// Called whenever an element is stored at an index, for elements that track their position.
  func didStore(_ element: Element, at index: Int)
}

extension HeapOrder {
  @inlinable public func didStore(_ element: Element, at index: Int) {}

  /// Moves an element toward the root while it precedes its parent.
  /// - Returns: its new index.
  @inlinable @inline(__always) @discardableResult
  public func siftUp(_ start: Int, in heap: UnsafeMutableBufferPointer<Element>) -> Int {
    var index = start
    let element = heap.moveElement(from: index)
    while index > 0 {
      let parent = (index &- 1) >> 1
      guard precedes(element, heap[parent]) else { break }
      store(heap.moveElement(from: parent), at: index, in: heap)
      index = parent
    }
    store(element, at: index, in: heap)
    return index
  }

  /// Moves an element toward the leaves while a child precedes it. Of two equal children, the left
  /// one moves up.
  @inlinable @inline(__always)
  public func siftDown(_ start: Int, in heap: UnsafeMutableBufferPointer<Element>) {
    var index = start
    let element = heap.moveElement(from: index)
    while true {
      var child = 2 &* index &+ 1
      guard child < heap.count else { break }
      if child &+ 1 < heap.count, precedes(heap[child &+ 1], heap[child]) { child &+= 1 }
      guard precedes(heap[child], element) else { break }
      store(heap.moveElement(from: child), at: index, in: heap)
      index = child
    }
    store(element, at: index, in: heap)
  }

  @inlinable @inline(__always)
  func store(_ element: Element, at index: Int, in heap: UnsafeMutableBufferPointer<Element>) {
    didStore(element, at: index)
    heap.initializeElement(at: index, to: element)
  }
}
