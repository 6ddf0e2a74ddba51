import EngineAPI

/// Where a page of a result has ended. Whoever asks for the next one brings it along, so nothing is
/// kept of a result that nobody may want to see the end of.
///
/// | part | bytes |
/// | --- | --- |
/// | format: 1 | 1 |
/// | rows so far, and those of them in the last partition | two varints |
/// | stored key of the last row, or of its partition if all of that was seen | the rest |
struct PagingState: Equatable {
  private static let format: UInt8 = 1

  /// Of rows, or of groups where those are counted.
  var count: Int
  var partitionCount: Int
  var place: [UInt8]

  init(count: Int, partitionCount: Int, place: [UInt8]) {
    (self.count, self.partitionCount, self.place) = (count, partitionCount, place)
  }

  /// - Throws: `ProtocolException` if the bytes are none.
  init(_ bytes: [UInt8]) throws(EngineError) {
    do throws(RecordFault) {
      self = try RecordReader.read(bytes) { (reader) throws(RecordFault) in
        guard try reader.byte() == Self.format else { throw reader.fault("another format") }
        return PagingState(
          count: try reader.number(), partitionCount: try reader.number(), place: reader.rest())
      }
    } catch { throw .invalidPagingState() }
  }

  var bytes: [UInt8] {
    var bytes = [Self.format]
    bytes.append(number: count)
    bytes.append(number: partitionCount)
    return bytes + place
  }
}

/// What is left of the partition in which a page ended.
struct Resumption {
  /// What all keys of the partition begin with.
  let partition: [UInt8]
  let state: PagingState
  private let isReversed: Bool

  init(_ state: PagingState, of table: TableSchema, isReversed: Bool) throws(EngineError) {
    var offset = 1
    guard state.place.first == StorageKey.dataSection,
      PartitionKey(stored: state.place, columnCount: table.partitionCount, at: &offset) != nil
    else { throw .invalidPagingState() }
    partition = Array(state.place[..<offset])
    (self.state, self.isReversed) = (state, isReversed)
  }

  var hasSeenAll: Bool { state.place.count == partition.count }

  /// The stored keys of the rows that were not seen.
  var rest: KeyRange {
    isReversed
      ? KeyRange(partition, state.place)
      : KeyRange(StorageKey.successor(of: state.place), StorageKey.successor(of: partition))
  }
}
