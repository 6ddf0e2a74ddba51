/// The buckets, batches and memory that PostgreSQL would report for a hash join's table.
///
/// The planner's estimate sets the initial sizes. If the rows need more than the limit, the number
/// of batches doubles, and only one batch at a time is in memory.
///
/// **Source:** PostgreSQL 15, nodeHash.c. **Differs:** rows are assumed to spread evenly over the
/// batches, so a frequent key does not make one of them larger.
struct HashJoinMemory {
  /// Each tuple has a link and its hash value in front of it.
  private static let linkSizeBytes = 16
  private static let bucketSizeBytes = 8

  private let limitBytes: Int
  private var bucketCount: Int
  private(set) var batchCount = 1

  /// - Parameter reservesSkew: whether 2% of the memory is set aside for the most common keys, as
  ///   for a join on one column.
  init(limitBytes: Int, estimate: PlanTree.Estimate, reservesSkew: Bool) {
    let tupleSize = Self.linkSizeBytes + 16 + estimate.widthBytes.aligned(to: 8)
    let skewSize = tupleSize + 84
    let limit = limitBytes - (reservesSkew ? limitBytes / skewSize * 2 / 100 * skewSize : 0)
    self.limitBytes = limit
    let rowCount = Int(min(max(estimate.rows, 1), 1e12).rounded())
    let bucketCountMax = Allocation.powerOfTwo(atLeast: limit / Self.bucketSizeBytes + 1) / 2
    bucketCount = Allocation.powerOfTwo(atLeast: max(min(rowCount, bucketCountMax), 1024))
    guard rowCount * tupleSize + bucketCount * Self.bucketSizeBytes > limit else { return }
    let fitting = Allocation.powerOfTwo(atLeast: limit / (tupleSize + Self.bucketSizeBytes))
    bucketCount = min(fitting, bucketCountMax)
    let room = max(1, limit - bucketCount * Self.bucketSizeBytes)
    let needed = (rowCount * tupleSize + room - 1) / room
    batchCount = Allocation.powerOfTwo(atLeast: max(2, min(needed, bucketCountMax)))
  }

  /// - Parameter tuples: the length of each tuple.
  func details(tuples: [Int32]) -> [PlanTree.Detail] {
    var (buckets, batches, totalBytes, peakBytes) = (bucketCount, batchCount, 0, 0)
    for (index, length) in tuples.enumerated() {
      totalBytes += Self.linkSizeBytes + Int(length)
      if batches == 1, index > buckets { buckets *= 2 }
      let usedBytes = totalBytes / batches + buckets * Self.bucketSizeBytes
      peakBytes = max(peakBytes, usedBytes)
      if usedBytes > limitBytes, batches <= index { batches *= 2 }
    }
    return [
      .init("Buckets", count: buckets), .init("Original Hash Buckets", count: bucketCount),
      .init("Batches", count: batches), .init("Original Hash Batches", count: batchCount),
      .init("Memory Usage", bytes: max(peakBytes, buckets * Self.bucketSizeBytes)),
    ]
  }
}
