/// An arena allocator. Allocations never move, and are all freed together.
///
/// The chunk size doubles from 4 KiB up to a configurable limit, so thousands of nearly empty
/// arenas use little memory.
///
/// Manually managed: the creator must call ``free()``.
struct Arena {
  private var chunks: [UnsafeMutableRawPointer] = []
  private var next: UnsafeMutableRawPointer
  private var end: UnsafeMutableRawPointer
  private static let firstChunkSizeBytes = 4 << 10
  private let chunkSizeBytesMax: Int
  private var chunkSizeBytes: Int
  /// The total size of all chunks.
  private(set) var sizeBytes = 0

  /// - Parameter chunkSizeBytesMax: the size at which chunks stop doubling.
  init(chunkSizeBytesMax: Int) {
    self.chunkSizeBytesMax = chunkSizeBytesMax
    chunkSizeBytes = min(Self.firstChunkSizeBytes, chunkSizeBytesMax)
    next = .allocate(byteCount: chunkSizeBytes, alignment: 64)
    end = next + chunkSizeBytes
    chunks.append(next)
    sizeBytes = chunkSizeBytes
  }

  func free() {
    for chunk in chunks { chunk.deallocate() }
  }

  /// Allocates `size` bytes with 8-byte alignment.
  @inline(__always)
  mutating func allocate(_ size: Int) -> UnsafeMutableRawPointer {
    let rounded = (size &+ 7) & ~7
    if end - next >= rounded {
      let pointer = next
      next += rounded
      return pointer
    }
    return allocateChunk(rounded)
  }

  @inline(never)
  private mutating func allocateChunk(_ size: Int) -> UnsafeMutableRawPointer {
    if size > chunkSizeBytesMax / 4 {
      // A large allocation gets its own chunk, so the rest of the current one stays usable.
      let chunk = UnsafeMutableRawPointer.allocate(byteCount: size, alignment: 64)
      chunks.append(chunk)
      sizeBytes += size
      return chunk
    }
    chunkSizeBytes = min(max(2 * chunkSizeBytes, 4 * size), chunkSizeBytesMax)
    let chunk = UnsafeMutableRawPointer.allocate(byteCount: chunkSizeBytes, alignment: 64)
    chunks.append(chunk)
    sizeBytes += chunkSizeBytes
    next = chunk + size
    end = chunk + chunkSizeBytes
    return chunk
  }
}
