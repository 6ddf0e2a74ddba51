import EngineAPI
import Storage

/// Compacts a partition: writes new segment files beside the old ones, then swaps them in
/// atomically.
extension Broker {
  @discardableResult
  func compact(_ partition: PartitionLog) throws(EngineError) -> LogCleaner.Report {
    if let owner = try owner(of: partition) { return try owner.compact(partition) }
    var cleaner = LogCleaner(partition, now: now, budget: environment.budget)
    cleaner.collectsDropped = itemRecorder != nil
    let version = (partition.segments.map(\.summary.version).max() ?? 0) + 1
    let old = partition.segments.dropLast().map(\.summary)
    var cleanedCount = 0
    var writers: [CleanedSegment] = []
    do throws(EngineError) {
      try cleaner.run { group in
        writers.append(
          CleanedSegment(
            SegmentSummary(baseOffset: old[group.lowerBound].baseOffset, version: version),
            partition))
        cleanedCount = group.upperBound
      } _: { (batch, header) throws(EngineError) in
        try writers[writers.count - 1].append(batch, header)
      }
      guard cleanedCount > 0 else { return cleaner.report }
      for index in writers.indices { try writers[index].finish() }
      let cleanedOffset = old[cleanedCount - 1].endOffset
      let closed = writers.map(\.segment.summary).filter { $0.sizeBytes > 0 }
      try replaceSegments(
        of: partition, closed: closed + old[cleanedCount...], startOffset: partition.startOffset,
        cleanedOffset: cleanedOffset)
    } catch {
      for writer in writers { writer.discard() }
      throw error
    }
    itemRecorder?.noteCompaction(dropping: cleaner.dropped, in: partition)
    partition.lastCleaning = cleaner.report
    return cleaner.report
  }
}

/// A segment that compaction is writing.
private struct CleanedSegment {
  private static let bufferSizeBytes = 1 << 20

  let segment: LogSegment
  private let partition: PartitionLog
  private var buffer: [UInt8] = []

  init(_ summary: SegmentSummary, _ partition: PartitionLog) {
    self.partition = partition
    segment = LogSegment(summary, stem: partition.stem)
  }

  mutating func append(_ batch: UnsafeRawBufferPointer, _ header: BatchHeader) throws(EngineError) {
    segment.index?.add(
      header, baseOffset: segment.summary.baseOffset,
      intervalBytes: partition.settings.indexIntervalBytes)
    segment.summary.add(header)
    buffer.append(contentsOf: batch)
    if buffer.count >= Self.bufferSizeBytes { try write() }
  }

  private mutating func write() throws(EngineError) {
    do throws(DiskError) {
      if segment.file == nil {
        let file = try partition.disk.open(segment.fileName, create: true)
        try file.truncate(toSizeBytes: 0)
        segment.file = file
      }
      try segment.file?.write(buffer, at: segment.writtenSizeBytes)
    } catch { throw .storage(.device(error)) }
    segment.writtenSizeBytes += buffer.count
    buffer.removeAll(keepingCapacity: true)
  }

  mutating func finish() throws(EngineError) {
    guard segment.summary.sizeBytes > 0 else { return }
    if !buffer.isEmpty { try write() }
    do throws(DiskError) {
      try segment.file?.sync()
      try partition.disk.syncNames()
    } catch { throw .storage(.device(error)) }
    partition.saveIndex(of: segment)
  }

  /// Deletes the segment's files, ignoring errors. The next startup removes any that remain.
  func discard() {
    do throws(DiskError) { try partition.removeFiles(of: [segment]) } catch {}
  }
}

extension PartitionLog {
  /// The fraction of the closed segments' bytes that has not been compacted yet.
  var dirtyRatio: Double {
    let closed = segments.dropLast().map(\.summary)
    let size = closed.reduce(0) { $0 + $1.sizeBytes }
    let dirty = closed.filter { $0.endOffset > cleanedOffset }.reduce(0) { $0 + $1.sizeBytes }
    return size == 0 ? 0 : Double(dirty) / Double(size)
  }
}
