/// A short sequence of byte strings in one blob. It stores small hashes, small sorted sets and the
/// nodes of lists.
///
/// Each element has this layout:
///
/// | size | field |
/// | --- | --- |
/// | 1 or 5 | size of the data: one byte below 254, else 254 and four bytes little-endian |
/// | … | data |
/// | 1 or 5 | the size of the two preceding fields, for backward traversal: one byte below 254, else four bytes little-endian and 254 |
///
/// **Source:** Redis's listpack.md. **Differs:** integers are stored as decimal digits.
struct Listpack {
  var blob: Blob

  init(heap: Heap, capacity: Int = 32) { blob = Blob(capacity: capacity, heap: heap) }

  init(payload: UInt64) { blob = Blob(payload: payload) }

  var payload: UInt64 { blob.payload }

  var count: Int { blob.userCount }

  var sizeBytes: Int { blob.count }

  func free(_ heap: Heap) { blob.free(heap) }

  /// The byte offset just past the last element. Elements are addressed by their byte offsets.
  var endOffset: Int { blob.count }

  // MARK: - Reading

  func element(at offset: Int) -> Word {
    let (dataOffset, size) = header(at: offset)
    return Word(start: blob.start + dataOffset, count: size)
  }

  /// The offset of the next element.
  func next(_ offset: Int) -> Int {
    let (dataOffset, size) = header(at: offset)
    let front = dataOffset - offset + size
    return offset + front + (front < 254 ? 1 : 5)
  }

  /// The offset of the previous element. Requires `offset > 0`.
  func previous(_ offset: Int) -> Int {
    let last = blob.start.load(fromByteOffset: offset - 1, as: UInt8.self)
    if last < 254 { return offset - 1 - Int(last) }
    let size = blob.start.loadUnaligned(fromByteOffset: offset - 5, as: UInt32.self)
    return offset - 5 - Int(size)
  }

  /// The offset of the element at an index in `0 ..< count`. Scans from the nearer end.
  func offset(ofIndex index: Int) -> Int {
    if index <= count / 2 {
      var offset = 0
      for _ in 0..<index { offset = next(offset) }
      return offset
    }
    var offset = endOffset
    for _ in index..<count { offset = previous(offset) }
    return offset
  }

  /// The offset of the first element equal to `word`, checking every `step`-th element from
  /// `offset`.
  func find(_ word: Word, from offset: Int = 0, step: Int = 1) -> Int? {
    var cursor = offset
    let end = endOffset
    while cursor < end {
      let (dataOffset, size) = header(at: cursor)
      if size == word.count, Word(start: blob.start + dataOffset, count: size).equals(word) {
        return cursor
      }
      for _ in 0..<step where cursor < end { cursor = next(cursor) }
    }
    return nil
  }

  func forEach(_ body: (Word) -> Void) {
    var offset = 0
    while offset < endOffset {
      body(element(at: offset))
      offset = next(offset)
    }
  }

  @inline(__always)
  private func header(at offset: Int) -> (dataOffset: Int, size: Int) {
    let first = blob.start.load(fromByteOffset: offset, as: UInt8.self)
    if first < 254 { return (offset + 1, Int(first)) }
    let size = blob.start.loadUnaligned(fromByteOffset: offset + 1, as: UInt32.self)
    return (offset + 5, Int(size))
  }

  // MARK: - Writing

  mutating func append(_ word: Word, heap: Heap) { insert(word, at: endOffset, heap: heap) }

  /// Inserts an element at `offset`, which may be the end. `word` must not point into this
  /// listpack.
  mutating func insert(_ word: Word, at offset: Int, heap: Heap) {
    let front = (word.count < 254 ? 1 : 5) + word.count
    let size = front + (front < 254 ? 1 : 5)
    let oldCount = blob.count
    if offset == 0, oldCount > 0 {
      blob.extendFront(by: size, heap: heap)
    } else {
      blob.reserve(oldCount + size, heap: heap)
      let address = blob.start + offset
      if offset < oldCount {
        (address + size).copyMemory(from: address, byteCount: oldCount - offset)
      }
      blob.setCount(oldCount + size)
    }
    write(word, front: front, to: blob.start + offset)
    blob.userCount += 1
  }

  /// Removes the element at `offset`. The next element then starts at that offset.
  mutating func remove(at offset: Int) {
    let end = next(offset)
    blob.userCount -= 1
    guard offset > 0 else { return blob.removeFront(end) }
    (blob.start + offset).copyMemory(from: blob.start + end, byteCount: blob.count - end)
    blob.setCount(blob.count - (end - offset))
  }

  /// Replaces the element at `offset`. `word` must not point into this listpack.
  mutating func replace(at offset: Int, with word: Word, heap: Heap) {
    let present = element(at: offset)
    if present.count == word.count, let source = word.baseAddress {
      (blob.start + (header(at: offset).dataOffset)).copyMemory(from: source, byteCount: word.count)
      return
    }
    remove(at: offset)
    insert(word, at: offset, heap: heap)
  }

  private func write(_ word: Word, front: Int, to address: UnsafeMutableRawPointer) {
    var position = 0
    if word.count < 254 {
      address.storeBytes(of: UInt8(word.count), as: UInt8.self)
      position = 1
    } else {
      address.storeBytes(of: 254, as: UInt8.self)
      address.storeBytes(of: UInt32(word.count), toByteOffset: 1, as: UInt32.self)
      position = 5
    }
    if let source = word.baseAddress {
      (address + position).copyMemory(from: source, byteCount: word.count)
    }
    position += word.count
    if front < 254 {
      address.storeBytes(of: UInt8(front), toByteOffset: position, as: UInt8.self)
    } else {
      address.storeBytes(of: UInt32(front), toByteOffset: position, as: UInt32.self)
      address.storeBytes(of: 254, toByteOffset: position + 4, as: UInt8.self)
    }
  }
}
