import EngineAPI

/// What is known of a segment without reading it. Of a closed one the broker's log keeps it.
struct SegmentSummary: Equatable, Sendable {
  var baseOffset: Int64
  /// Another one each time that compaction has written the segment anew; 0 before.
  var version = 0
  var sizeBytes = 0
  /// Behind the last record, and behind what compaction has removed there.
  var endOffset: Int64
  /// Records and markers that are left.
  var recordCount = 0
  /// The greatest of the first batch; -1 without one.
  var firstTimestamp: Int64 = -1
  var maxTimestamp: Int64 = -1

  init(baseOffset: Int64, version: Int = 0) {
    self.baseOffset = baseOffset
    self.version = version
    endOffset = baseOffset
  }

  /// Counts a batch that has been added.
  mutating func note(_ header: BatchHeader) {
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

  init(_ reader: inout RecordReader) throws(RecordFault) {
    baseOffset = try reader.number()
    version = try reader.number()
    sizeBytes = try reader.number()
    endOffset = try reader.number()
    recordCount = try reader.number()
    firstTimestamp = try reader.number()
    maxTimestamp = try reader.number()
  }
}
