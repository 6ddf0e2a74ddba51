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
  var countInPartition: Int
  var lastKey: [UInt8]

  init(count: Int, countInPartition: Int, lastKey: [UInt8]) {
    (self.count, self.countInPartition, self.lastKey) = (count, countInPartition, lastKey)
  }

  /// - Throws: `ProtocolException` if the bytes are not a valid paging state.
  init(_ bytes: [UInt8]) throws(EngineError) {
    do throws(RecordError) {
      self = try RecordReader.read(bytes) { (reader) throws(RecordError) in
        guard try reader.byte() == Self.format else { throw reader.makeError("another format") }
        return PagingState(
          count: try reader.number(), countInPartition: try reader.number(),
          lastKey: reader.remainingBytes())
      }
    } catch { throw .invalidPagingState() }
  }

  var bytes: [UInt8] {
    var bytes = [Self.format]
    bytes.append(number: count)
    bytes.append(number: countInPartition)
    return bytes + lastKey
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
    guard state.lastKey.first == StorageKey.dataSection,
      PartitionKey(stored: state.lastKey, columnCount: table.partitionCount, at: &offset) != nil
    else { throw .invalidPagingState() }
    partition = Array(state.lastKey[..<offset])
    (self.state, self.isReversed) = (state, isReversed)
  }

  var isPartitionExhausted: Bool { state.lastKey.count == partition.count }

  /// Whether a row belongs to a later page of a read in token order.
  func isUnread(_ key: [UInt8]) -> Bool {
    guard key.starts(with: partition) else { return partition.lexicographicallyPrecedes(key) }
    return !isPartitionExhausted && remainingRange.contains(key)
  }

  /// The key range of the rows that have not been returned yet.
  var remainingRange: KeyRange {
    isReversed
      ? KeyRange(partition, state.lastKey)
      : KeyRange(StorageKey.successor(of: state.lastKey), StorageKey.successor(of: partition))
  }
}
