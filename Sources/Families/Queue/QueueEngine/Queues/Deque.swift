import Core

/// A double-ended queue backed by a growable ring buffer.
///
/// Inserting or removing an element moves the elements between it and the nearer end.
struct Deque<Element> {
  private var ring: [Element?] = []
  private var start = 0
  private(set) var count = 0

  var isEmpty: Bool { count == 0 }

  var first: Element? { count == 0 ? nil : ring[start] }

  var last: Element? { count == 0 ? nil : ring[slot(count - 1)] }

  /// The element at `index` from the front, or nil if it is out of bounds.
  subscript(index: Int) -> Element? {
    get { index < count ? ring[slot(index)] : nil }
    set { if index < count { ring[slot(index)] = newValue } }
  }

  @inline(__always)
  private func slot(_ index: Int) -> Int { (start &+ index) & (ring.count &- 1) }

  mutating func append(_ element: Element) {
    if count == ring.count { grow() }
    ring[slot(count)] = element
    count += 1
  }

  mutating func popFirst() -> Element? {
    guard count > 0 else { return nil }
    let element = ring[start]
    ring[start] = nil
    start = slot(1)
    count -= 1
    return element
  }

  /// Inserts an element before the one at an index.
  mutating func insert(_ element: Element, at index: Int) {
    if count == ring.count { grow() }
    if index <= count / 2 {
      start = (start &- 1) & (ring.count &- 1)
      for position in 0..<index { ring.swapAt(slot(position), slot(position + 1)) }
    } else {
      for position in (index..<count).reversed() { ring.swapAt(slot(position), slot(position + 1)) }
    }
    count += 1
    ring[slot(index)] = element
  }

  mutating func remove(at index: Int) -> Element? {
    guard index < count else { return nil }
    if index <= count / 2 {
      for position in (0..<index).reversed() { ring.swapAt(slot(position), slot(position + 1)) }
      return popFirst()
    }
    count -= 1
    for position in index..<count { ring.swapAt(slot(position), slot(position + 1)) }
    defer { ring[slot(count)] = nil }
    return ring[slot(count)]
  }

  private mutating func grow() {
    var larger: [Element?] = []
    larger.reserveCapacity(max(8, ring.count * 2))
    for index in 0..<count { larger.append(ring[slot(index)]) }
    larger.append(contentsOf: repeatElement(nil, count: max(8, ring.count * 2) - count))
    ring = larger
    start = 0
  }

  init() {}

  init(_ elements: [Element]) { for element in elements { append(element) } }

  /// All elements, front to back.
  var elements: [Element] { (0..<count).compactMap { ring[slot($0)] } }

  /// Up to `countMax` elements from the front.
  func prefix(_ countMax: Int) -> [Element] {
    (0..<min(count, countMax)).compactMap { ring[slot($0)] }
  }

  /// The first index at which `isBefore` is false. The deque must be partitioned by it.
  func partition(where isBefore: (Element) -> Bool) -> Int {
    (0..<count).partitionPoint { ring[slot($0)].map(isBefore) ?? false }
  }
}
