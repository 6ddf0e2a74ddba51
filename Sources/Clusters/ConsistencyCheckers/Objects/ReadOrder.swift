/// Checks on the values that reads of registers return. Each value must be written only once.
enum ReadOrder {
  /// Finds a violation of monotonic reads across all clients. A value is older than another if its
  /// write ended before the other write began.
  /// - Complexity: O(reads²).
  static func firstBackward(in operations: [Operation]) -> (read: Int, earlier: Int)? {
    let reads = reads(in: operations)
    for (number, write) in reads {
      let read = operations[number]
      let writeEnd = read.result == .nothing ? .min : write?.end ?? .max
      let earlier = reads.first { other, seen in
        guard let seen, let end = operations[other].end else { return false }
        return seen.key == read.key && end < read.call && writeEnd < seen.call
      }
      if let earlier { return (number, earlier.number) }
    }
    return nil
  }

  static func firstUnwritten(in operations: [Operation]) -> Int? {
    reads(in: operations).first { number, write in
      let read = operations[number]
      return read.result != .nothing && write?.call ?? .max > read.end ?? .max
    }?.number
  }

  /// Each read that has a result, with the write of the value that it returned.
  private static func reads(in operations: [Operation]) -> [(number: Int, write: Operation?)] {
    var writes: [Regularity.Version: Operation] = [:]
    for operation in operations {
      guard let value = operation.writtenValue else { continue }
      writes[.init(key: operation.key, value: value)] = operation
    }
    return operations.enumerated().compactMap { number, read in
      guard case .read = read.action, let value = read.result else { return nil }
      return (number, writes[.init(key: read.key, value: value)])
    }
  }
}
