/// Checks for a regular register: each read returns the last write completed before it began, or a
/// concurrent write.
///
/// Regularity is weaker than linearizability, since two reads may observe two writes out of order.
/// Overlapping quorums provide it. Each value must be written only once.
///
/// **Source:** L. Lamport, "On Interprocess Communication", 1986: regular registers.
enum Regularity {
  struct Version: Hashable {
    var key: Int
    var value: HistoryValue
  }

  /// - Returns: the first stale read, and a write that it missed.
  /// - Complexity: O(reads × writes).
  static func firstViolation(in operations: [Operation]) -> (read: Int, missed: Int)? {
    var ends: [Version: Int] = [:]
    /// The acknowledged writes.
    var writes: [(number: Int, end: Int)] = []
    for (number, operation) in operations.enumerated() {
      guard let value = operation.writtenValue else { continue }
      // An unacknowledged write may take effect at any later time.
      let end = operation.result == nil ? nil : operation.end
      ends[Version(key: operation.key, value: value)] = end ?? .max
      if let end { writes.append((number, end)) }
    }
    for (number, read) in operations.enumerated() {
      guard case .read = read.action, let value = read.result else { continue }
      let seenEnd = value == .nothing ? .min : ends[Version(key: read.key, value: value)] ?? .max
      let missed = writes.first { write in
        let other = operations[write.number]
        return other.key == read.key && write.end < read.call && other.call > seenEnd
      }
      if let missed { return (number, missed.number) }
    }
    return nil
  }
}

extension Operation {
  /// The value that the operation wrote or may have written; nil for a read or a failed
  /// compare-and-set.
  var writtenValue: HistoryValue? {
    switch (action, result) {
    case (.write(let value), _): value
    case (.compareAndSet, .flag(false)?): nil
    case (.compareAndSet(_, let value), _): value
    default: nil
    }
  }
}
