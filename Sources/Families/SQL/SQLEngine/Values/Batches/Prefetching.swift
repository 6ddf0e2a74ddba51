import CPrefetch

extension UnsafeBufferPointer {
  /// Prefetches an element into the CPU cache. An out-of-range index is harmless.
  @inline(__always)
  func prefetch(_ index: Int) { prefetch_memory(baseAddress?.advanced(by: index)) }
}

extension Array {
  @inline(__always)
  func prefetch(_ index: Int) { withUnsafeBufferPointer { $0.prefetch(index) } }

  /// Prefetches all elements from `index` on, one cache line at a time.
  @inline(__always)
  func prefetch(from index: Int) {
    withUnsafeBytes { bytes in
      for offset in stride(from: index * MemoryLayout<Element>.stride, to: bytes.count, by: 64) {
        prefetch_memory(bytes.baseAddress?.advanced(by: offset))
      }
    }
  }
}

extension ColumnVector {
  /// Prefetches a value. A string's offset is estimated, because reading it could miss the cache.
  @inline(__always)
  func prefetch(_ index: Int) {
    switch storage {
    case .bools(let values): values.prefetch(index)
    case .ints(let values), .decimals(let values, _): values.prefetch(index)
    case .doubles(let values): values.prefetch(index)
    case .values(let values): values.prefetch(index)
    case .texts(let arena):
      arena.ends.prefetch(index)
      arena.bytes.prefetch(arena.bytes.count * index / max(arena.count, 1))
    }
  }
}
