/// The batches, memory and disk space that PostgreSQL would report for a HashAggregate.
///
/// When the hash table reaches its limit, it admits no new groups. Their rows go to partitions on
/// disk, and each partition is later aggregated as a batch of its own, which can spill again.
///
/// **Source:** PostgreSQL 15, nodeAgg.c. **Differs:** all groups are assumed to have the same size
/// and number of rows, and only the first level of partitions counts as disk usage.
struct HashAggregateMemory {
  private static let bucketSizeBytes = 24
  private static let block = Allocation.blockSizeBytes

  private let limitBytes: Int
  /// The largest block that the allocator of the groups requests.
  private let blockSizeBytesMax: Int
  /// The memory of one group's key and transition states.
  private let groupSizeBytes: Int
  /// The expected memory for each group, which the first batch corrects.
  private var entrySizeBytes: Int
  private var bucketCount = 0

  init(limitBytes: Int, workMemoryBytes: Int, groupSizeBytes: Int, inputWidthBytes: Int) {
    self.limitBytes = limitBytes
    self.groupSizeBytes = groupSizeBytes
    let fitting = Allocation.powerOfTwo(atLeast: workMemoryBytes / 16 + 1) / 2
    blockSizeBytesMax = min(max(fitting, Self.block), 8 << 20)
    entrySizeBytes = Self.bucketSizeBytes + 32 + inputWidthBytes
  }

  /// - Parameter inputSizeBytes: the size of all input rows in a temporary file.
  mutating func details(groupCount: Int, estimate: Double, inputSizeBytes: Int)
    -> [PlanTree.Detail]
  {
    let expected = Int(min(max(estimate, 1), 1e12).rounded())
    let planned = limits(groupCount: expected)
    let initial = max(1, min(expected, planned.sizeBytes / entrySizeBytes / 2))
    bucketCount = Allocation.powerOfTwo(atLeast: max(2, initial * 10 / 9))
    var (batchCount, levelWidth, diskBytes, peakBytes) = (1, 1, 0, 0)
    var (remaining, assumed) = (groupCount, expected)
    while true {
      let (admitted, groupBytes) = fill(remaining, assumed: assumed)
      let partitions = admitted < remaining ? partitionCount(groupCount: assumed) : 0
      // Each partition has a buffer, and so has the batch that is being read.
      let bufferCount = partitions + (batchCount > 1 ? 1 : 0)
      peakBytes = max(peakBytes, tableBytes + groupBytes + bufferCount * Self.block)
      guard admitted < remaining else { break }
      entrySizeBytes = Self.bucketSizeBytes + groupBytes / admitted
      if batchCount == 1 {
        let share = Double(remaining - admitted) / Double(remaining)
        diskBytes = Self.diskBytes(Int(Double(inputSizeBytes) * share), tapeCount: partitions)
      }
      levelWidth *= min(partitions, remaining - admitted)
      batchCount += levelWidth
      remaining = (remaining - admitted + partitions - 1) / partitions
      assumed = remaining
    }
    return [
      .init("Planned Partitions", count: planned.partitionCount),
      .init("Batches", count: batchCount), .init("Memory Usage", bytes: peakBytes),
      .init("Disk Usage", bytes: diskBytes),
    ]
  }

  /// Adds groups until a limit is exceeded, and returns their number and memory.
  private mutating func fill(_ groupCount: Int, assumed: Int) -> (count: Int, sizeBytes: Int) {
    let limit = limits(groupCount: assumed)
    let groupCountMax = max(1, limit.sizeBytes / entrySizeBytes)
    var (count, blocks) = (0, Blocks(sizeBytesMax: blockSizeBytesMax))
    while count < groupCount {
      if count >= bucketCount * 9 / 10 { bucketCount *= 2 }
      count += 1
      blocks.allocate(groupSizeBytes)
      if tableBytes + blocks.sizeBytes > limit.sizeBytes || count > groupCountMax { break }
    }
    return (count, blocks.sizeBytes)
  }

  /// The memory context of the bucket array. A large array is a block of its own.
  private var tableBytes: Int {
    let array = bucketCount * Self.bucketSizeBytes
    return 2 * Self.block + (array > Self.block ? array + 56 : array > 4096 ? 2 * Self.block : 0)
  }

  /// The memory for groups, which leaves room for the buffers of the expected partitions.
  private func limits(groupCount: Int) -> (sizeBytes: Int, partitionCount: Int) {
    guard groupCount * entrySizeBytes > limitBytes else { return (limitBytes, 0) }
    let partitions = partitionCount(groupCount: groupCount)
    let buffers = (partitions + 1) * Self.block
    return (limitBytes > 4 * buffers ? limitBytes - buffers : limitBytes * 3 / 4, partitions)
  }

  private func partitionCount(groupCount: Int) -> Int {
    let wanted = 1 + groupCount * entrySizeBytes * 3 / 2 / limitBytes
    let affordable = (limitBytes / 4 - Self.block) / Self.block
    return Allocation.powerOfTwo(atLeast: min(max(min(wanted, affordable), 4), 1024))
  }

  /// A tape reserves 8 blocks, and then twice as many each time, up to 128. The file ends with the
  /// last block that the last tape has written.
  private static func diskBytes(_ sizeBytes: Int, tapeCount: Int) -> Int {
    let written = max(1, Allocation.tapeBlockCount(sizeBytes / tapeCount))
    var (reserved, step) = (0, 8)
    while reserved < written { (reserved, step) = (reserved + step, min(2 * step, 128)) }
    return (reserved * (tapeCount - 1) + written) * block
  }

  /// The blocks of a memory context, which double in size.
  private struct Blocks {
    let sizeBytesMax: Int
    private(set) var sizeBytes = block
    private var freeBytes = block - 256

    init(sizeBytesMax: Int) { self.sizeBytesMax = sizeBytesMax }

    mutating func allocate(_ size: Int) {
      while freeBytes < size {
        let next = min(sizeBytes, sizeBytesMax)
        (sizeBytes, freeBytes) = (sizeBytes + next, freeBytes + next - 64)
      }
      freeBytes -= size
    }
  }
}
