import EngineAPI

/// A segment's metadata, available without reading it. The broker's WAL stores it for closed
/// segments.
struct SegmentSummary: Equatable, Sendable {
  var baseOffset: Int64
  /// The number that changes each time compaction rewrites the segment; 0 for the original.
  var version = 0
  var sizeBytes = 0
  /// The offset after the last record, including any that compaction removed from the end.
  var endOffset: Int64
  /// The number of records and markers that remain in the segment.
  var recordCount = 0
  /// The maximum timestamp of the first batch; -1 if the segment is empty.
  var firstTimestamp: Int64 = -1
  var maxTimestamp: Int64 = -1

  init(baseOffset: Int64, version: Int = 0) {
    self.baseOffset = baseOffset
    self.version = version
    endOffset = baseOffset
  }

  /// Updates the summary for an appended batch.
  mutating func add(_ header: BatchHeader) {
    if sizeBytes == 0 { firstTimestamp = header.maxTimestamp }
    sizeBytes += header.sizeBytes
    endOffset = header.nextOffset
    recordCount += Int(header.recordCount)
    maxTimestamp = max(maxTimestamp, header.maxTimestamp)
  }
}

extension SegmentSummary {
  func encode(to output: inout [UInt8]) {
    output.append(number: baseOffset)
    output.append(number: version)
    output.append(number: sizeBytes)
    output.append(number: endOffset)
    output.append(number: recordCount)
    output.append(number: firstTimestamp)
    output.append(number: maxTimestamp)
  }

  init(_ reader: inout RecordReader) throws(RecordError) {
    baseOffset = try reader.number()
    version = try reader.number()
    sizeBytes = try reader.number()
    endOffset = try reader.number()
    recordCount = try reader.number()
    firstTimestamp = try reader.number()
    maxTimestamp = try reader.number()
  }
}
