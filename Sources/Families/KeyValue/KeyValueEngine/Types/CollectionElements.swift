/// Operations common to all collection types.
extension Entry {
  /// Calls `body` for each element of a list, set or sorted set, in storage order.
  func forEachElement(_ body: (Word) -> Void) {
    switch kind {
    case .quickList: QuickList(payload: payload).visit(body)
    case .integerSet: IntegerSet(payload: payload).visit(body)
    case .tableSet:
      for entry in TableValue(payload: payload).table.pointee.entries { body(entry.key) }
    case .packedSortedSet, .treeSortedSet: forEachSortedSetMember(body)
    default: break
    }
  }

  /// Deep-copies a collection and returns the payload for an entry of the same kind.
  /// - Parameter seed: the hash seed for set and hash tables, which should differ between keys.
  func copyCollection(_ heap: Heap, seed: UInt64) -> UInt64 {
    switch kind {
    case .quickList: QuickList(payload: payload).copy(heap: heap).payload
    case .integerSet: IntegerSet(payload: payload).copy(heap: heap).payload
    case .packedHash: Listpack(payload: payload).copy(heap: heap).payload
    case .tableSet, .tableHash: TableValue(payload: payload).copy(heap: heap, seed: seed).payload
    case .expiringHash:
      ExpiringHash(
        scheduling: TableValue(payload: payload).copy(heap: heap, seed: seed), heap: heap
      )
      .fields.payload
    case .packedSortedSet, .treeSortedSet: copySortedSet(heap)
    case .stream: copyStream(heap)
    default: 0
    }
  }
}
