/// A finished flush or compaction, kept so that a view can replay it.
struct MergeRecord: Equatable, Sendable {
  static let sampleCountMax = 10

  /// What happened to one version of a key.
  enum Disposition: Equatable, Sendable {
    case written, overwritten, deleted, purged, expired

    /// Derives the outcome for a version that was not overwritten from the counters that emitting
    /// it changed.
    init(from before: MergeJob.Progress, to after: MergeJob.Progress) {
      if after.expiredCount > before.expiredCount {
        self = .expired
      } else if after.droppedTombstoneCount > before.droppedTombstoneCount {
        self = .purged
      } else {
        self = after.writtenEntryCount > before.writtenEntryCount ? .written : .deleted
      }
    }
  }

  struct SampledVersion: Equatable, Sendable {
    /// The stored value; nil if it is too large to keep.
    var value: [UInt8]?
    var source: EntrySource
    var disposition: Disposition
  }

  /// One key of the input.
  struct Sample: Equatable, Sendable {
    private static let versionCountMax = 4
    private static let valueSizeBytesMax = 512

    var key: [UInt8]
    var versionCount: Int
    /// The key's first few versions.
    var versions: [SampledVersion] = []
    var writtenCount = 0

    mutating func add(
      _ value: UnsafeRawBufferPointer, from source: EntrySource, _ disposition: Disposition
    ) {
      let isWritten = disposition == .written || disposition == .expired
      if isWritten { writtenCount += 1 }
      guard isWritten || versions.count < Self.versionCountMax else { return }
      let bytes = value.count <= Self.valueSizeBytesMax ? Array(value) : nil
      versions.append(SampledVersion(value: bytes, source: source, disposition: disposition))
    }
  }

  /// A range delete of the input.
  struct RangeSample: Equatable, Sendable {
    var delete: RangeDelete
    var isKept: Bool
  }

  /// The input of a flush.
  var memtable: LSMTreeViewModel.MemtableState?
  /// The input of a compaction.
  var plan: CompactionPlan?
  var outputs: [TableSummary]
  var progress: MergeJob.Progress
  /// The first keys, in key order.
  var samples: [Sample]
  var ranges: [RangeSample]

  init(
    _ job: MergeJob, memtable: LSMTreeViewModel.MemtableState? = nil, plan: CompactionPlan? = nil
  ) {
    (self.memtable, self.plan, progress, samples) = (memtable, plan, job.progress, job.samples)
    ranges = job.rangeSamples
    outputs = job.outputs.map {
      TableSummary(
        number: $0.number, level: job.outputLevel, sizeBytes: $0.sizeBytes,
        properties: $0.properties)
    }
  }
}
