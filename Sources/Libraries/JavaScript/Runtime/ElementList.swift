/// The elements of an array, with free slots in front, so that both ends change in constant time.
///
///     storage   [ free | free | 0 | 1 | 2 ]       `shift` and `unshift` move `head`
///                               ▲ head
public struct ElementList: RandomAccessCollection {
  private var storage: [ScriptValue]
  private var head = 0

  init(_ elements: [ScriptValue] = []) { storage = elements }

  public var startIndex: Int { 0 }

  public var endIndex: Int { storage.count - head }

  public var count: Int { storage.count - head }

  var capacity: Int { storage.capacity - head }

  public internal(set) subscript(index: Int) -> ScriptValue {
    get { storage[head + index] }
    set { storage[head + index] = newValue }
  }

  /// The elements as an array, which is a copy only if there are free slots in front.
  public var array: [ScriptValue] { head == 0 ? storage : Array(storage[head...]) }

  mutating func append(_ value: ScriptValue) { storage.append(value) }

  mutating func append(contentsOf values: some Sequence<ScriptValue>) {
    storage.append(contentsOf: values)
  }

  mutating func removeLast(_ count: Int) { storage.removeLast(count) }

  mutating func popLast() -> ScriptValue? { count > 0 ? storage.removeLast() : nil }

  mutating func popFirst() -> ScriptValue? {
    guard count > 0 else { return nil }
    let first = storage[head]
    storage[head] = .absent
    head += 1
    trimFront()
    return first
  }

  mutating func reverse() { storage[head...].reverse() }

  /// Replaces a range. Near the front this moves the elements before it, not those after it.
  mutating func replace(_ range: Range<Int>, with values: ArraySlice<ScriptValue>) {
    let growth = values.count - range.count
    guard growth != 0, range.lowerBound < (count - range.upperBound) / 8 else {
      storage.replaceSubrange(head + range.lowerBound..<head + range.upperBound, with: values)
      return
    }
    if growth > head {
      let room = growth + count / 2
      storage.insert(contentsOf: repeatElement(.absent, count: room), at: 0)
      head += room
    }
    let front = Array(storage[head..<head + range.lowerBound]) + values
    for index in head..<head + Swift.max(0, -growth) { storage[index] = .absent }
    head -= growth
    storage.replaceSubrange(head..<head + front.count, with: front)
    trimFront()
  }

  private mutating func trimFront() {
    guard head > 2 * count + 16 else { return }
    storage.removeFirst(head)
    head = 0
  }
}
