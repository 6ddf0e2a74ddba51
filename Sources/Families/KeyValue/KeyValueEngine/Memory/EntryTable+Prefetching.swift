import EngineAPI

extension EntryTable {
  /// A lookup has two cache misses, the slot and the entry. This overlaps those of up to 32 keys.
  /// - Returns: false if the first keys are the same, such as a queue's, and so are in the cache.
  @inline(__always) @discardableResult
  func prefetchKeys(_ next: () -> Word?) -> Bool {
    withUnsafeTemporaryAllocation(of: UInt64.self, capacity: 32) { hashes in
      var count = 0
      while count < hashes.count, let key = next() {
        hashes[count] = hash(key)
        if count == 2, hashes[0] == hashes[1], hashes[1] == hashes[2] { return false }
        prefetchSlot(hash: hashes[count])
        count += 1
      }
      for index in 0..<count { prefetchEntry(hash: hashes[index]) }
      return true
    }
  }
}
