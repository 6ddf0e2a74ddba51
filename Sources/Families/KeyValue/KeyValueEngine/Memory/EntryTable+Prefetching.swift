import EngineAPI

extension EntryTable {
  /// Overlaps the cache misses of up to 32 lookups. Each lookup has two: the slot and the entry.
  /// - Returns: false if the first keys are identical, as with a queue, and thus already cached.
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
