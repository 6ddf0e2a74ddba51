/// A set of objects in insertion order. Adding or removing one takes constant amortized time.
///
/// A removed object leaves an empty slot. The slots are compacted when more than half are empty.
struct OrderedObjects<Element: AnyObject>: Sequence {
  struct Iterator: IteratorProtocol {
    fileprivate var slots: ArraySlice<Element?>

    mutating func next() -> Element? {
      while let slot = slots.popFirst() { if let slot { return slot } }
      return nil
    }
  }

  private var slots: [Element?] = []
  private var indexes: [ObjectIdentifier: Int] = [:]
  /// The index of the first slot that is not empty.
  private var start = 0

  var count: Int { indexes.count }

  var isEmpty: Bool { indexes.isEmpty }

  var first: Element? { start < slots.count ? slots[start] : nil }

  func makeIterator() -> Iterator { Iterator(slots: slots[start...]) }

  func contains(_ element: Element) -> Bool { indexes[ObjectIdentifier(element)] != nil }

  /// An object that is already in the set keeps its position.
  mutating func append(_ element: Element) {
    guard !contains(element) else { return }
    indexes[ObjectIdentifier(element)] = slots.count
    slots.append(element)
  }

  mutating func remove(_ element: Element) {
    guard let index = indexes.removeValue(forKey: ObjectIdentifier(element)) else { return }
    slots[index] = nil
    while start < slots.count, slots[start] == nil { start += 1 }
    guard slots.count > 2 * count else { return }
    let kept = Array(self)
    removeAll()
    for element in kept { append(element) }
  }

  mutating func removeAll() { self = OrderedObjects() }
}
