import CPrefetch

extension UnsafeBufferPointer {
  /// Prefetches an element into the CPU cache. An out-of-range index is harmless.
  @inline(__always)
  func prefetch(_ place: Int) { prefetch_memory(baseAddress?.advanced(by: place)) }
}

extension Array {
  @inline(__always)
  func prefetch(_ place: Int) { withUnsafeBufferPointer { $0.prefetch(place) } }

  /// Prefetches all elements from `index` on, one cache line at a time.
  @inline(__always)
  func prefetch(from place: Int) {
    withUnsafeBytes { bytes in
      for offset in stride(from: place * MemoryLayout<Element>.stride, to: bytes.count, by: 64) {
        prefetch_memory(bytes.baseAddress?.advanced(by: offset))
      }
    }
  }
}

extension ColumnVector {
  /// Prefetches a value. A string's offset is estimated, because reading it could miss the cache.
  @inline(__always)
  func prefetch(_ place: Int) {
    switch storage {
    case .bools(let values): values.prefetch(place)
    case .ints(let values), .decimals(let values, _): values.prefetch(place)
    case .doubles(let values): values.prefetch(place)
    case .values(let values): values.prefetch(place)
    case .texts(let arena):
      arena.ends.prefetch(place)
      arena.bytes.prefetch(arena.bytes.count * place / max(arena.count, 1))
    }
  }
}
