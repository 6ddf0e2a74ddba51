/// A priority queue in an array. The children of index `i` are at `2i + 1` and `2i + 2`.
///
/// Invariant: no element precedes its parent.
///
/// The heap is not stable, but the order of equal elements depends only on the sequence of
/// operations. Seeded key eviction and the choice among equally short paths rely on that order.
///
/// **Source:** J. W. J. Williams, "Algorithm 232: Heapsort", 1964.
public struct BinaryHeap<Order: HeapOrder> {
  /// The type that the order compares.
  public typealias Element = Order.Element

  public let order: Order
  @usableFromInline var storage: [Element] = []

  @inlinable public init(_ order: Order) { self.order = order }

  /// All elements, in the order of the array.
  @inlinable public var elements: [Element] { storage }
  @inlinable public var count: Int { storage.count }
  @inlinable public var first: Element? { storage.first }

  /// Adds an element in O(log n) time.
  @inlinable public mutating func insert(_ element: Element) {
    storage.append(element)
    storage.withUnsafeMutableBufferPointer { [order] in _ = order.siftUp($0.count - 1, in: $0) }
  }

  /// Removes and returns the first element in O(log n) time.
  @inlinable public mutating func popFirst() -> Element? {
    guard let first else { return nil }
    remove(at: 0)
    return first
  }

  /// Removes the element at an array index in O(log n) time.
  @inlinable public mutating func remove(at index: Int) {
    let last = storage.removeLast()
    if index < storage.count { replace(at: index, with: last) }
  }

  /// Replaces the element at an index and restores heap order. Also use it after a priority change.
  /// - Complexity: O(log n).
  @inlinable public mutating func replace(at index: Int, with element: Element) {
    storage[index] = element
    storage.withUnsafeMutableBufferPointer { [order] in
      if order.siftUp(index, in: $0) == index { order.siftDown(index, in: $0) }
    }
  }
}

extension BinaryHeap: Sendable where Order: Sendable, Element: Sendable {}
