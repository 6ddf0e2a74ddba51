extension Entry {
  /// The exact memory usage of a list, set, hash, sorted set or stream.
  var collectionSizeBytes: Int {
    switch kind {
    case .quickList: QuickList(payload: payload).sizeBytes
    case .integerSet, .packedHash: Heap.chunkSize(of: Blob(payload: payload).allocatedSizeBytes)
    case .tableSet, .tableHash: TableValue(payload: payload).sizeBytes
    case .expiringHash:
      TableValue(payload: payload).sizeBytes + ExpiringHash(payload: payload).extraSizeBytes
    case .packedSortedSet, .treeSortedSet: sortedSetSizeBytes
    case .stream: streamSizeBytes
    default: 0
    }
  }

  /// The number of elements in a list, set, sorted set or stream, or of fields in a hash.
  var elementCount: Int {
    switch kind {
    case .quickList: QuickList(payload: payload).count
    case .integerSet: IntegerSet(payload: payload).count
    case .packedHash: Listpack(payload: payload).count / 2
    case .tableSet, .tableHash, .expiringHash: TableValue(payload: payload).table.pointee.count
    case .packedSortedSet, .treeSortedSet: sortedSetCount
    case .stream: streamLength
    default: 0
    }
  }
}
