import EngineAPI

/// The position at which a result page ended. The client sends it with the request for the next
/// page, so the server keeps no state for an unfinished result.
///
/// | part | bytes |
/// | --- | --- |
/// | format: 1 | 1 |
/// | rows returned in total, and in the last partition | two varints |
/// | stored key of the last row, or of its partition if that is exhausted | the remainder |
struct PagingState: Equatable {
  private static let format: UInt8 = 1

  /// The number of rows returned so far, or of groups in a grouped query.
  var count: Int
  var partitionCount: Int
  var place: [UInt8]

  init(count: Int, partitionCount: Int, place: [UInt8]) {
    (self.count, self.partitionCount, self.place) = (count, partitionCount, place)
  }

  /// - Throws: `ProtocolException` if the bytes are not a valid paging state.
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

/// The unread remainder of the partition in which a page ended.
struct Resumption {
  /// The partition's key prefix.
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

  /// The key range of the rows that have not been returned yet.
  var rest: KeyRange {
    isReversed
      ? KeyRange(partition, state.place)
      : KeyRange(StorageKey.successor(of: state.place), StorageKey.successor(of: partition))
  }
}
