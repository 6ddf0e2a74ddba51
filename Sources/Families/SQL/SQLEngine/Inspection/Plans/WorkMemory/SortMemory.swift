/// The method and space that PostgreSQL would report for a sort of given tuples.
///
/// Tuples fill `work_mem` together with an array of 24-byte entries. When it is full, it is written
/// as a sorted run, and the runs are merged at the end. Loupe itself always sorts in memory.
///
/// **Source:** PostgreSQL 15, tuplesort.c and logtape.c. **Differs:** the blocks that a merge of
/// several passes needs in addition are not counted.
struct SortMemory {
  private static let entrySizeBytes = 24

  private let limitBytes: Int
  /// Whether the rows are single pass-by-value datums, which are stored in the entries.
  private let isDatumSort: Bool
  /// The number of rows that a LIMIT needs; nil without one.
  private let bound: Int?
  private var capacity = 1024
  private var canGrow = true
  private var tupleSizeBytes = 0
  /// Set by ``details(input:output:)`` if the tuples do not fit.
  private(set) var spill: PlanTree.Spill?

  init(limitBytes: Int, isDatumSort: Bool, bound: Int?) {
    (self.limitBytes, self.isDatumSort, self.bound) = (limitBytes, isDatumSort, bound)
  }

  private var usedBytes: Int { capacity * Self.entrySizeBytes + 16 + tupleSizeBytes }

  /// - Parameters:
  ///   - input: the length of each tuple.
  ///   - output: those of the tuples that the sort has returned.
  mutating func details(input: [Int32], output: [Int32]) -> [PlanTree.Detail] {
    for (index, length) in input.enumerated() {
      tupleSizeBytes += space(of: length)
      if index >= capacity - 1 { grow() }
      let (count, isFull) = (index + 1, usedBytes > limitBytes)
      if let bound, count > 2 * bound || count > bound && isFull {
        tupleSizeBytes = output.reduce(0) { $0 + space(of: $1) }
        return Self.details("top-N heapsort", usedBytes, in: "Memory")
      }
      if isFull || count >= capacity {
        let sizeBytes = diskBytes(input, runLength: count)
        let runCount = (input.count + index) / count
        spill = PlanTree.Spill(
          sizeBytes: sizeBytes, runCount: runCount, passCount: passCount(runCount: runCount))
        return Self.details("external merge", sizeBytes, in: "Disk")
      }
    }
    return Self.details("quicksort", usedBytes, in: "Memory")
  }

  /// A bounded sort frees tuples, so it uses the general allocator and not a generation context.
  private func space(of length: Int32) -> Int {
    if isDatumSort { return 0 }
    return bound == nil ? Int(length).aligned(to: 8) + 24 : Allocation.chunk(Int(length))
  }

  /// Doubles the array while half of the memory is free, and then grows it once more in proportion.
  private mutating func grow() {
    guard canGrow else { return }
    let freeBytes = limitBytes - usedBytes
    canGrow = usedBytes <= freeBytes
    let wanted =
      canGrow ? 2 * capacity : Int(Double(capacity) * Double(limitBytes) / Double(usedBytes))
    if wanted > capacity, (wanted - capacity) * Self.entrySizeBytes <= freeBytes {
      capacity = wanted
    } else {
      canGrow = false
    }
  }

  /// The number of runs that one merge reads.
  private var tapeCount: Int { min(max(limitBytes / (34 * Allocation.blockSizeBytes), 6), 500) }

  private func passCount(runCount: Int) -> Int {
    runCount > tapeCount ? 1 + passCount(runCount: (runCount + tapeCount - 1) / tapeCount) : 1
  }

  /// Runs go to the tapes in turn, and each tape ends with a partly filled block.
  private func diskBytes(_ input: [Int32], runLength: Int) -> Int {
    var tapes = [Int](repeating: 0, count: tapeCount)
    for (index, length) in input.enumerated() {
      // A length word replaces the first 10 bytes of a tuple.
      tapes[index / runLength % tapeCount] += isDatumSort ? 12 : Int(length) - 6
    }
    return tapes.reduce(0) { $0 + Allocation.tapeBlockCount($1) } * Allocation.blockSizeBytes
  }

  private static func details(_ method: String, _ sizeBytes: Int, in space: String)
    -> [PlanTree.Detail]
  {
    [
      .init(name: "Sort Method", value: .text(method)), .init("Sort Space Used", bytes: sizeBytes),
      .init(name: "Sort Space Type", value: .text(space)),
    ]
  }
}

/// The sizes of PostgreSQL's allocations.
///
/// **Source:** PostgreSQL 15, aset.c.
enum Allocation {
  static let blockSizeBytes = 8192

  static func powerOfTwo(atLeast count: Int) -> Int {
    count <= 1 ? 1 : 1 << (Int.bitWidth - (count - 1).leadingZeroBitCount)
  }

  /// A request of up to 8 kB is rounded up to a power of two. Each has a header of 16 bytes.
  static func chunk(_ size: Int) -> Int {
    16 + (size > blockSizeBytes ? size.aligned(to: 8) : powerOfTwo(atLeast: max(8, size)))
  }

  /// Each block of a temporary file has a trailer of 16 bytes.
  static func tapeBlockCount(_ size: Int) -> Int {
    (size + blockSizeBytes - 17) / (blockSizeBytes - 16)
  }
}

extension PlanTree.Detail {
  init(_ name: String, count: Int) {
    self.init(name: name, value: .number(Double(count), decimals: 0))
  }

  /// A size, which EXPLAIN shows in kB.
  init(_ name: String, bytes: Int) { self.init(name, count: (bytes + 1023) / 1024) }
}
