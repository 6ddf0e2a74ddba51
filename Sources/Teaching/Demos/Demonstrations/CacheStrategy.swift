/// How an application keeps a cache consistent with its database.
enum CacheStrategy: String, CaseIterable {
  case none = "no cache"
  /// Readers fill the cache on a miss, and writers invalidate the entry.
  case aside = "cache-aside"
  /// A miss loads the entry under a per-key lock, which writers also take.
  case readThrough = "read-through"
  /// A write updates both the database and the cache under the lock.
  case writeThrough = "write-through"
  /// A write is acknowledged once it is in the cache, and reaches the database later.
  case writeBehind = "write-behind"

  /// One step of a client's operation. Each step is one statement.
  enum Step {
    case lookUp, lock, recheck, load, fill, unlock, store, invalidate, updateCache, enqueueWrite
  }

  func steps(isWrite: Bool) -> [Step] {
    switch (self, isWrite) {
    case (.none, false): [.load]
    case (.none, true): [.store]
    case (.aside, false): [.lookUp, .load, .fill]
    case (.aside, true): [.store, .invalidate]
    case (.readThrough, false), (.writeThrough, false):
      [
        .lookUp, .lock, .recheck, .load, .fill, .unlock,
      ]
    case (.readThrough, true): [.lock, .store, .invalidate, .unlock]
    case (.writeThrough, true): [.lock, .store, .updateCache, .unlock]
    case (.writeBehind, false): [.lookUp, .load, .fill]
    case (.writeBehind, true): [.updateCache, .enqueueWrite]
    }
  }
}
