import EngineAPI

/// An interruptible sort, so that a statement can be canceled while it sorts.
extension Array {
  /// The number of elements that the standard library sorts without interruption, which takes a few
  /// milliseconds.
  private static var chunkSize: Int { 1 << 15 }

  /// Sorts the array in chunks and merges them, checking for cancellation between steps.
  ///
  /// Memory: one extra copy of the array.
  /// - Parameter isBefore: a strict total order, with no ties.
  mutating func sort(
    polling budget: StatementBudget, by isBefore: (Element, Element) -> Bool
  ) throws(EngineError) {
    guard count > Self.chunkSize else { return sort(by: isBefore) }
    try budget.check(taking: count * MemoryLayout<Element>.stride)
    var stop: StatementBudget.Stop?
    let end = count
    withUnsafeMutableBufferPointer { buffer in
      for start in stride(from: 0, to: end, by: Self.chunkSize) where stop == nil {
        let piece = start..<Swift.min(start + Self.chunkSize, end)
        var part = UnsafeMutableBufferPointer(rebasing: buffer[piece])
        part.sort(by: isBefore)
        stop = budget.poll(taking: 0)
      }
    }
    var width = Self.chunkSize
    while stop == nil, width < end {
      self = merged(width: width, budget, by: isBefore, &stop)
      width *= 2
    }
    if let stop { throw .stopped(stop) }
  }

  /// One merge pass: merges each pair of adjacent sorted runs of length `width`.
  private func merged(
    width: Int, _ budget: StatementBudget, by isBefore: (Element, Element) -> Bool,
    _ stop: inout StatementBudget.Stop?
  ) -> [Element] {
    withUnsafeBufferPointer { source in
      [Element](uninitializedCapacity: source.count) { target, count in
        for start in stride(from: 0, to: source.count, by: 2 * width) {
          var left = start
          let middle = Swift.min(start + width, source.count)
          var right = middle
          let end = Swift.min(middle + width, source.count)
          while left < middle || right < end {
            let takesRight =
              left == middle || right < end && isBefore(source[right], source[left])
            target.initializeElement(at: count, to: source[takesRight ? right : left])
            if takesRight { right += 1 } else { left += 1 }
            count += 1
            if count % Self.chunkSize == 0 {
              stop = budget.poll(taking: 0)
              if stop != nil { return }
            }
          }
        }
      }
    }
  }
}
