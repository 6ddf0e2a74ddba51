/// A growable byte string referenced by a single pointer, so that it fits in an entry's payload.
///
/// | offset | size | field |
/// | --- | --- | --- |
/// | 0 | 4 | count of bytes in use |
/// | 4 | 4 | capacity |
/// | 8 | 4 | reserved for the owner: ``Listpack`` stores its element count here |
/// | 12 | 4 | gap: the free capacity before the bytes |
/// | 16 | … | the gap, then the bytes |
struct Blob: Equatable {
  private(set) var base: UnsafeMutableRawPointer
  static let headerSize = 16
  /// Redis's maximum string size: 512 MiB.
  static let sizeMax = 512 << 20

  init(capacity: Int, heap: Heap) {
    base = heap.allocate(Self.headerSize + capacity)
    base.storeBytes(of: 0, as: UInt64.self)
    base.storeBytes(of: 0, toByteOffset: 8, as: UInt64.self)
    base.storeBytes(of: UInt32(capacity), toByteOffset: 4, as: UInt32.self)
  }

  init(_ bytes: Word, heap: Heap) {
    self.init(capacity: bytes.count, heap: heap)
    append(bytes, heap: heap)
  }

  init(payload: UInt64) {
    // The payload came from the `payload` property, so it is never null.
    base = UnsafeMutableRawPointer(bitPattern: UInt(payload)).unsafelyUnwrapped
  }

  var payload: UInt64 { UInt64(UInt(bitPattern: base)) }

  func free(_ heap: Heap) { heap.free(base, size: allocatedSizeBytes) }

  var allocatedSizeBytes: Int { Self.headerSize + capacity }

  var count: Int { Int(base.load(as: UInt32.self)) }

  var capacity: Int { Int(base.load(fromByteOffset: 4, as: UInt32.self)) }

  /// A header field that is reserved for the blob's owner.
  var userCount: Int {
    get { Int(base.load(fromByteOffset: 8, as: UInt32.self)) }
    nonmutating set { base.storeBytes(of: UInt32(newValue), toByteOffset: 8, as: UInt32.self) }
  }

  var bytes: Word { Word(start: start, count: count) }

  var start: UnsafeMutableRawPointer { base + Self.headerSize + gap }

  private var gap: Int {
    get { Int(base.load(fromByteOffset: 12, as: UInt32.self)) }
    nonmutating set { base.storeBytes(of: UInt32(newValue), toByteOffset: 12, as: UInt32.self) }
  }

  /// Sets the number of bytes in use, which must not exceed the reserved size.
  func setCount(_ count: Int) { base.storeBytes(of: UInt32(count), as: UInt32.self) }

  /// Ensures capacity for `size` bytes in total, reallocating if necessary.
  mutating func reserve(_ size: Int, heap: Heap) {
    guard gap + size > capacity else { return }
    guard size > capacity else { return move(toGap: 0) }
    // Like Redis's SDS, double the size below 1 MiB and add 1 MiB above that.
    let grown = size < 1 << 20 ? size * 2 : size + 1 << 20
    reallocate(capacity: grown, heap: heap)
  }

  /// Prepends uninitialized bytes. It leaves a gap so that the next call need not move the
  /// contents.
  mutating func extendFront(by size: Int, heap: Heap) {
    if gap < size {
      if count + size > capacity { reserve(count + size, heap: heap) }
      move(toGap: capacity - count - (capacity - count - size) / 8)
    }
    gap -= size
    setCount(count + size)
  }

  /// Removes bytes from the front, without moving the others.
  func removeFront(_ size: Int) {
    gap += size
    setCount(count - size)
  }

  private func move(toGap newGap: Int) {
    (base + Self.headerSize + newGap).copyMemory(from: start, byteCount: count)
    gap = newGap
  }

  /// Releases unused capacity.
  mutating func shrinkToFit(heap: Heap) {
    if capacity > count { reallocate(capacity: count, heap: heap) }
  }

  mutating func append(_ bytes: Word, heap: Heap) {
    guard let source = bytes.baseAddress, bytes.count > 0 else { return }
    let oldCount = count
    reserve(oldCount + bytes.count, heap: heap)
    (start + oldCount).copyMemory(from: source, byteCount: bytes.count)
    setCount(oldCount + bytes.count)
  }

  /// Pads the blob with zeros up to `size` bytes.
  mutating func extendWithZeros(to size: Int, heap: Heap) {
    let oldCount = count
    guard size > oldCount else { return }
    reserve(size, heap: heap)
    (start + oldCount).initializeMemory(as: UInt8.self, repeating: 0, count: size - oldCount)
    setCount(size)
  }

  /// Replaces a range of bytes; `replacement` must not be part of this blob.
  mutating func replace(_ range: Range<Int>, with replacement: Word, heap: Heap) {
    let oldCount = count
    let newCount = oldCount - range.count + replacement.count
    reserve(newCount, heap: heap)
    if replacement.count != range.count {
      (start + range.lowerBound + replacement.count).copyMemory(
        from: start + range.upperBound, byteCount: oldCount - range.upperBound)
    }
    if let source = replacement.baseAddress {
      (start + range.lowerBound).copyMemory(from: source, byteCount: replacement.count)
    }
    setCount(newCount)
  }

  private mutating func reallocate(capacity: Int, heap: Heap) {
    let bigger = heap.allocate(Self.headerSize + capacity)
    bigger.copyMemory(from: base, byteCount: Self.headerSize)
    (bigger + Self.headerSize).copyMemory(from: start, byteCount: count)
    free(heap)
    base = bigger
    gap = 0
    base.storeBytes(of: UInt32(capacity), toByteOffset: 4, as: UInt32.self)
  }
}
