import CPrefetch

extension UnsafeBufferPointer {
  /// Has an element fetched from memory, without waiting for it. Any place will do.
  @inline(__always)
  func prefetch(_ place: Int) { prefetch_memory(baseAddress?.advanced(by: place)) }
}

extension Array {
  @inline(__always)
  func prefetch(_ place: Int) { withUnsafeBufferPointer { $0.prefetch(place) } }

  /// Has all elements from a place on fetched from memory, a cache line at a time.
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
  /// Has a value fetched from memory. Where a text begins is guessed: that is in memory, too.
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
