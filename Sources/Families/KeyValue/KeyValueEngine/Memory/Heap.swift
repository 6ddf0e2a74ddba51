/// Allocates the values of a keyspace and tracks their memory use.
///
/// Each value is manually managed memory with a single owner. Swift arrays and classes add a
/// header, reference counting and exclusivity checks, which dominate the cost of millions of small
/// values. Sizes are counted as glibc's allocator rounds them, so `maxmemory` means the same in
/// every process.
struct Heap {
  private let counter: UnsafeMutablePointer<Int>

  init() {
    counter = .allocate(capacity: 1)
    counter.initialize(to: 0)
  }

  /// Frees the usage counter. All allocations must have been freed first.
  func destroy() { counter.deallocate() }

  var usedBytes: Int { counter.pointee }

  func allocate(_ size: Int) -> UnsafeMutableRawPointer {
    counter.pointee += Self.chunkSize(of: size)
    return .allocate(byteCount: size, alignment: 8)
  }

  /// - Parameter size: the size that was passed to ``allocate(_:)``.
  func free(_ memory: UnsafeMutableRawPointer, size: Int) {
    counter.pointee -= Self.chunkSize(of: size)
    memory.deallocate()
  }

  /// The chunk size for a request: an 8-byte header, rounded up to a multiple of 16, at least 32.
  static func chunkSize(of size: Int) -> Int { max(32, (size + 23) & ~15) }
}
