/// Bulk listpack operations used by lists and hashes.
extension Listpack {
  /// The encoded size of an element in bytes.
  @inline(__always)
  static func sizeBytes(of word: Word) -> Int {
    let front = (word.count < 254 ? 1 : 5) + word.count
    return front + (front < 254 ? 1 : 5)
  }

  func copy(heap: Heap) -> Listpack {
    var copy = Listpack(heap: heap, capacity: blob.count)
    copy.append(contentsOf: self, heap: heap)
    return copy
  }

  mutating func append(contentsOf other: Listpack, heap: Heap) {
    blob.append(other.blob.bytes, heap: heap)
    blob.userCount += other.blob.userCount
  }

  /// Removes the elements in a byte range.
  /// - Parameter count: the number of elements in the range.
  mutating func removeRange(_ range: Range<Int>, count: Int, heap: Heap) {
    blob.replace(range, with: Word(start: nil, count: 0), heap: heap)
    blob.userCount -= count
  }

  /// The number of elements before a byte offset.
  func count(before offset: Int) -> Int {
    var cursor = 0
    var count = 0
    while cursor < offset {
      cursor = next(cursor)
      count += 1
    }
    return count
  }

  /// Moves the elements from `offset` onward (at least one) into a new listpack.
  mutating func split(at offset: Int, heap: Heap) -> Listpack {
    let countBefore = count(before: offset)
    var right = Listpack(heap: heap, capacity: blob.count - offset)
    right.blob.append(Word(rebasing: blob.bytes[offset...]), heap: heap)
    right.blob.userCount = count - countBefore
    removeRange(offset..<endOffset, count: count - countBefore, heap: heap)
    return right
  }

  /// Releases spare capacity when most of the allocation is unused.
  mutating func shrinkIfSparse(heap: Heap) {
    if blob.capacity > 128, blob.count * 4 < blob.capacity { blob.shrinkToFit(heap: heap) }
  }
}
