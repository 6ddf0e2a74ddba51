import Core

/// An element that a ``NumberList`` orders by the ID of its node or relationship.
protocol Numbered {
  var number: UInt32 { get }
}

extension UInt32: Numbered {
  var number: UInt32 { self }
}

/// Elements in ascending order of their IDs, each ID at most once: the nodes of a label, the
/// entities that share an indexed value, or the postings of a word.
///
/// The list is split into chunks, so an insertion or a removal moves at most one chunk's elements.
///
///     chunks  [2 3 9] [11 40]     tail  [41 57 58]
///
/// Invariant: no chunk is empty, and the tail is empty only if the list is.
struct NumberList<Element: Numbered>: Sequence {
  private static var chunkCountMax: Int { 512 }

  private var chunks: [[Element]] = []
  private var tail: [Element] = []
  private(set) var count = 0

  var isEmpty: Bool { count == 0 }
  var last: Element? { tail.last }

  /// The chunk for an ID; nil for the tail.
  private func chunk(of number: UInt32) -> Int? {
    guard !chunks.isEmpty, number < tail[0].number else { return nil }
    return Swift.max(0, chunks.partitionPoint { $0[0].number <= number } - 1)
  }

  /// Adds an element, unless the list has one with its ID.
  mutating func insert(_ element: Element) {
    if tail.last.map({ $0.number < element.number }) ?? true {
      if tail.count >= Self.chunkCountMax {
        chunks.append(tail)
        tail = []
      }
      tail.append(element)
      count += 1
    } else if let index = chunk(of: element.number) {
      if Self.insert(element, into: &chunks[index]) { count += 1 }
      if let half = Self.split(&chunks[index]) { chunks.insert(half, at: index) }
    } else {
      if Self.insert(element, into: &tail) { count += 1 }
      if let half = Self.split(&tail) { chunks.append(half) }
    }
  }

  mutating func remove(_ number: UInt32) {
    if let index = chunk(of: number) {
      if Self.remove(number, from: &chunks[index]) { count -= 1 }
      if chunks[index].isEmpty { chunks.remove(at: index) }
    } else {
      if Self.remove(number, from: &tail) { count -= 1 }
      if tail.isEmpty, let last = chunks.popLast() { tail = last }
    }
  }

  private static func insert(_ element: Element, into chunk: inout [Element]) -> Bool {
    let index = chunk.partitionPoint { $0.number < element.number }
    if index < chunk.count, chunk[index].number == element.number { return false }
    chunk.insert(element, at: index)
    return true
  }

  private static func remove(_ number: UInt32, from chunk: inout [Element]) -> Bool {
    let index = chunk.partitionPoint { $0.number < number }
    guard index < chunk.count, chunk[index].number == number else { return false }
    chunk.remove(at: index)
    return true
  }

  /// Takes the first half out of a chunk that has grown too large.
  private static func split(_ chunk: inout [Element]) -> [Element]? {
    guard chunk.count > chunkCountMax else { return nil }
    let half = Array(chunk[..<(chunkCountMax / 2)])
    chunk.removeFirst(half.count)
    return half
  }

  func makeIterator() -> Iterator { Iterator(list: self) }

  struct Iterator: IteratorProtocol {
    fileprivate let list: NumberList
    fileprivate var chunk: [Element] = []
    fileprivate var index = 0
    fileprivate var nextChunk = 0

    @inline(__always)
    mutating func next() -> Element? {
      if index == chunk.count {
        guard nextChunk <= list.chunks.count, !list.isEmpty else { return nil }
        chunk = nextChunk < list.chunks.count ? list.chunks[nextChunk] : list.tail
        (index, nextChunk) = (0, nextChunk + 1)
      }
      index += 1
      return chunk[index - 1]
    }
  }
}
