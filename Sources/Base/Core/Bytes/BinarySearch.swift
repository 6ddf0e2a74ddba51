extension RandomAccessCollection where Index == Int {
  /// Binary search: the index of the first element that fails a test, or `endIndex`.
  /// - Precondition: all elements that pass the test come before all that fail it.
  @inlinable
  public func partitionPoint(_ isBefore: (Element) -> Bool) -> Int {
    var (low, high) = (startIndex, endIndex)
    while low < high {
      let middle = (low + high) / 2
      if isBefore(self[middle]) { low = middle + 1 } else { high = middle }
    }
    return low
  }
}
