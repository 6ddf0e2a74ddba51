import EngineAPI

/// Helpers that look up and store sorted sets.
extension Call {
  @inline(__always)
  func sortedSet(_ entry: Entry) -> SortedSet {
    SortedSet(
      entry: entry, heap: keyspace.heap, settings: keyspace.settings, seed: keyspace.hashSeed)
  }

  /// The sorted set stored at a key, for reading; nil if the key does not exist.
  @inline(__always)
  func findSortedSet(_ key: Word) throws(EngineError) -> SortedSet? {
    guard let entry = find(key) else { return nil }
    guard entry.isSortedSet else { throw .wrongType }
    return sortedSet(entry)
  }

  @inline(__always)
  func findSortedSetForWriting(_ key: Word) throws(EngineError) -> SortedSet? {
    guard let entry = findForWriting(key) else { return nil }
    guard entry.isSortedSet else { throw .wrongType }
    return sortedSet(entry)
  }

  /// Creates an empty sorted set at a key that does not exist.
  func insertSortedSet(_ key: Word) -> SortedSet {
    sortedSet(insert(key, kind: .packedSortedSet, payload: Listpack(heap: heap).payload))
  }

  /// Stores a value at a key, overwriting any existing value, and reports the change.
  func store(
    _ key: Word, _ value: (kind: Entry.Kind, payload: UInt64), _ event: StaticString,
    _ kind: EventClass
  ) {
    if let present = findForWriting(key) {
      database.pointee.freeValue(of: present)
      let entry = database.pointee.rebuild(
        present, kind: value.kind, payload: value.payload, expiry: nil)
      keyspace.touch(entry, now: now)
    } else {
      insert(key, kind: value.kind, payload: value.payload)
    }
    changed(key, event, kind)
    signalKeyAsReady(key)
  }

  /// Stores a computed sorted set. An empty result deletes the key.
  /// - Returns: an integer reply with the number of members.
  func storeSortedSet(
    _ key: Word, _ set: UnsafeMutablePointer<TreeSortedSet>, _ event: StaticString
  ) -> Reply {
    let count = set.pointee.count
    if count > 0 {
      store(
        key, TreeSortedSet.finish(set, keyspace.settings.pointee), event, .sortedSet)
    } else {
      TreeSortedSet.free(set)
      removeDestination(key)
    }
    return .integer(Int64(count))
  }

  /// Deletes the destination key of a command whose result is empty.
  func removeDestination(_ key: Word) {
    guard let present = findForWriting(key) else { return }
    remove(present)
    changed(key, "del", .generic)
  }

  /// A reply of alternating members and scores, or of member-score pairs if `isNested` (RESP3).
  func flattened(_ pairs: [Reply], isNested: Bool) -> Reply {
    guard isNested else { return .array(pairs) }
    return .array(
      stride(from: 0, to: pairs.count - 1, by: 2).map { .array([pairs[$0], pairs[$0 + 1]]) })
  }
}
