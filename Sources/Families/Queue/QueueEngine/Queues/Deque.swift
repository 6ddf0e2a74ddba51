import Core

/// A ring of elements that grows at both ends.
///
/// Elements near the front can be put in and taken out at the cost of those before them: what comes
/// back to a queue was near its front.
struct Deque<Element> {
  private var ring: [Element?] = []
  private var start = 0
  private(set) var count = 0

  var isEmpty: Bool { count == 0 }

  var first: Element? { count == 0 ? nil : ring[start] }

  var last: Element? { count == 0 ? nil : ring[slot(count - 1)] }

  /// An element by its distance from the front.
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

  /// Puts an element before the one at an index; everything in front of it moves.
  mutating func insert(_ element: Element, at index: Int) {
    if count == ring.count { grow() }
    start = (start &- 1) & (ring.count &- 1)
    count += 1
    for place in 0..<index { ring[slot(place)] = ring[slot(place + 1)] }
    ring[slot(index)] = element
  }

  /// Takes out the element at an index; everything in front of it moves.
  mutating func remove(at index: Int) -> Element? {
    guard index < count else { return nil }
    let element = ring[slot(index)]
    for place in stride(from: index, to: 0, by: -1) { ring[slot(place)] = ring[slot(place - 1)] }
    _ = popFirst()
    return element
  }

  mutating func removeAll() { self = Deque() }

  mutating func removeAll(where isGone: (Element) -> Bool) {
    let kept = elements.filter { !isGone($0) }
    self = Deque(kept)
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

  /// From the front.
  var elements: [Element] { (0..<count).compactMap { ring[slot($0)] } }

  /// The first elements.
  func prefix(_ countMax: Int) -> [Element] {
    (0..<min(count, countMax)).compactMap { ring[slot($0)] }
  }

  /// The first index whose element is not before a place, in a ring that is sorted so.
  func partition(where isBefore: (Element) -> Bool) -> Int {
    (0..<count).partitionPoint { ring[slot($0)].map(isBefore) ?? false }
  }
}
