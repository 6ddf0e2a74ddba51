/// An SSTable data block in memory, verified and decompressed.
final class Block {
  let base: UnsafeMutableRawPointer
  let sizeBytes: Int
  /// The offset at which the entries end and the restart array begins.
  let entriesEnd: Int
  let restartCount: Int
  /// The block's slot in the cache's clock ring, or -1 if it is not cached. Managed by
  /// ``BlockCache``.
  var cacheSlot = -1
  /// The clock algorithm's reference bit: set if the block was used since the hand last passed.
  /// Managed by ``BlockCache``.
  var isReferenced = false

  /// Creates a block from a copy of `bytes`.
  /// - Returns: nil if the restart array is invalid.
  init?(copying bytes: UnsafeRawBufferPointer) {
    guard let source = bytes.baseAddress, bytes.count >= 8 else { return nil }
    let count = loadLittleEndian32(source, bytes.count - 4)
    guard count >= 1, count <= (bytes.count - 4) / 4 else { return nil }
    let end = bytes.count - 4 - 4 * count
    for index in 0..<count where loadLittleEndian32(source, end + 4 * index) >= end { return nil }
    sizeBytes = bytes.count
    entriesEnd = end
    restartCount = count
    base = .allocate(byteCount: bytes.count, alignment: 16)
    base.copyMemory(from: source, byteCount: bytes.count)
  }

  deinit { base.deallocate() }

  @inline(__always)
  func restart(_ index: Int) -> Int {
    loadLittleEndian32(UnsafeRawPointer(base), entriesEnd &+ 4 &* index)
  }
}
