/// A page that stores up to 64 documents in one allocation.
///
///      0   64 × 4   the offset of each slot's document; 0 for an empty slot
/// 256   …        documents, in the order in which they were written
///
/// A document that grows is moved to the end. Its old space is reclaimed when the page is full.
final class RecordPage {
  static let countMax = 64
  private static let headerSizeBytes = 4 * countMax
  /// Padding that lets a reader load eight bytes starting at the last byte.
  private static let paddingSizeBytes = 8

  private(set) var memory: UnsafeMutableRawPointer
  private var capacity: Int
  /// The offset at which free space begins.
  private(set) var usedSizeBytes = headerSizeBytes
  /// The total size of the live documents.
  private(set) var liveSizeBytes = 0
  private(set) var count = 0

  /// - Parameter sizeBytes: the expected total size of the documents.
  init(sizeBytes: Int) {
    capacity = Self.headerSizeBytes + max(sizeBytes, 256)
    memory = Self.allocate(capacity)
    memory.initializeMemory(as: UInt8.self, repeating: 0, count: Self.headerSizeBytes)
  }

  init(copying other: RecordPage) {
    capacity = Self.headerSizeBytes + other.liveSizeBytes + 256
    memory = Self.allocate(capacity)
    memory.initializeMemory(as: UInt8.self, repeating: 0, count: Self.headerSizeBytes)
    copyDocuments(of: other.memory)
  }

  deinit { memory.deallocate() }

  private static func allocate(_ capacity: Int) -> UnsafeMutableRawPointer {
    .allocate(byteCount: capacity + paddingSizeBytes, alignment: 8)
  }

  private var offsets: UnsafeMutablePointer<UInt32> {
    @inline(__always) get { memory.assumingMemoryBound(to: UInt32.self) }
  }

  /// The document in a slot; nil if the slot is empty.
  @inline(__always)
  func document(_ slot: Int) -> UnsafeRawPointer? {
    let offset = Int(offsets[slot])
    return offset == 0 ? nil : UnsafeRawPointer(memory + offset)
  }

  private static func size(_ document: UnsafeRawPointer) -> Int {
    Int(Int32(littleEndian: document.loadUnaligned(as: Int32.self)))
  }

  /// Stores a document in a slot, replacing any existing one.
  func put(_ document: UnsafeRawPointer, at slot: Int) {
    let size = Self.size(document)
    var offset = Int(offsets[slot])
    if offset != 0, size > Self.size(memory + offset) { offset = 0 }
    // The slot is empty while the page grows, because growing recounts the documents.
    remove(slot)
    if offset == 0 {
      if usedSizeBytes + size > capacity { grow(for: size) }
      offset = usedSizeBytes
      usedSizeBytes += size
    }
    (memory + offset).copyMemory(from: document, byteCount: size)
    offsets[slot] = UInt32(truncatingIfNeeded: offset)
    liveSizeBytes += size
    count += 1
  }

  func remove(_ slot: Int) {
    let offset = Int(offsets[slot])
    guard offset != 0 else { return }
    liveSizeBytes -= Self.size(memory + offset)
    offsets[slot] = 0
    count -= 1
  }

  /// Compacts the documents into a new allocation with room for `size` more bytes.
  private func grow(for size: Int) {
    let old = memory
    let needed = Self.headerSizeBytes + liveSizeBytes + size
    capacity = max(needed + needed / 4, min(capacity * 2, needed * 2))
    memory = Self.allocate(capacity)
    memory.initializeMemory(as: UInt8.self, repeating: 0, count: Self.headerSizeBytes)
    (liveSizeBytes, count, usedSizeBytes) = (0, 0, Self.headerSizeBytes)
    copyDocuments(of: old)
    old.deallocate()
  }

  private func copyDocuments(of other: UnsafeMutableRawPointer) {
    let others = other.assumingMemoryBound(to: UInt32.self)
    for slot in 0..<Self.countMax where others[slot] != 0 {
      let document = other + Int(others[slot])
      let size = Self.size(document)
      (memory + usedSizeBytes).copyMemory(from: document, byteCount: size)
      offsets[slot] = UInt32(truncatingIfNeeded: usedSizeBytes)
      usedSizeBytes += size
      liveSizeBytes += size
      count += 1
    }
  }
}
