/// The sources that a point lookup searched, in order.
public struct ReadPath: Equatable, Sendable {
  /// One memtable or SSTable that was searched.
  public enum Step: Equatable, Sendable {
    case memtable(isFound: Bool)
    case flushing(isFound: Bool)
    case table(number: UInt64, level: Int, Outcome)
  }

  /// The outcome of searching one SSTable.
  public enum Outcome: Equatable, Sendable {
    /// The Bloom filter ruled out the key.
    case bloomNegative
    /// The table was skipped because all of its entries are older than the version already found.
    case skippedByTime
    /// The Bloom filter matched (a false positive if the key was not found), and blocks were read.
    case read(isFound: Bool, fromCache: Int, fromDisk: Int)
  }

  /// The overall result of the lookup.
  public enum Result: Equatable, Sendable {
    case notThere
    case found
    /// The winning version is a tombstone or has expired.
    case deleted
    /// A range tombstone covers the key.
    case covered
  }

  public private(set) var key: [UInt8] = []
  public private(set) var steps: [Step] = []
  public private(set) var result = Result.notThere

  /// The number of blocks read from disk.
  public var diskBlockCount: Int { sum { $0.fromDisk } }
  public var cachedBlockCount: Int { sum { $0.fromCache } }

  private func sum(_ part: ((fromCache: Int, fromDisk: Int)) -> Int) -> Int {
    steps.reduce(0) { total, step in
      guard case .table(_, _, .read(_, let fromCache, let fromDisk)) = step else { return total }
      return total + part((fromCache, fromDisk))
    }
  }

  mutating func begin(_ key: [UInt8]) {
    self.key = key
    steps.removeAll(keepingCapacity: true)
    result = .notThere
  }

  mutating func add(memtable source: EntrySource, isFound: Bool) {
    steps.append(
      source == .memtable ? .memtable(isFound: isFound) : .flushing(isFound: isFound))
  }

  mutating func add(table number: UInt64, level: Int, _ outcome: Outcome) {
    steps.append(.table(number: number, level: level, outcome))
  }

  mutating func end(_ result: Result) { self.result = result }
}
