import CPrefetch

extension UnsafeBufferPointer {
  /// Has an element fetched from memory, without waiting for it. Any place will do.
  @inline(__always)
  func prefetch(_ place: Int) { prefetch_memory(baseAddress?.advanced(by: place)) }
}
