/// Memory that only grows and is freed as a whole. What it hands out never moves.
///
/// Chunks double from 4 KiB up to a size of choice: thousands of arenas that hold next to nothing
/// take next to nothing.
///
/// A plain value without an owner: whoever made it frees it.
struct Arena {
  private var chunks: [UnsafeMutableRawPointer] = []
  private var next: UnsafeMutableRawPointer
  private var end: UnsafeMutableRawPointer
  private static let firstChunkSizeBytes = 4 << 10
  private let chunkSizeBytesMax: Int
  private var chunkSizeBytes: Int
  /// What the chunks take.
  private(set) var sizeBytes = 0

  /// - Parameter chunkSizeBytesMax: what a chunk takes, once there are some.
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

  /// Eight-byte aligned memory.
  @inline(__always)
  mutating func allocate(_ size: Int) -> UnsafeMutableRawPointer {
    let rounded = (size &+ 7) & ~7
    if end - next >= rounded {
      let place = next
      next += rounded
      return place
    }
    return allocateChunk(rounded)
  }

  @inline(never)
  private mutating func allocateChunk(_ size: Int) -> UnsafeMutableRawPointer {
    if size > chunkSizeBytesMax / 4 {
      let own = UnsafeMutableRawPointer.allocate(byteCount: size, alignment: 64)
      chunks.append(own)
      sizeBytes += size
      return own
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
