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
    case look, lock, pollPending, load, fill, unlock, store, forget, replace, note
  }

  func steps(isWrite: Bool) -> [Step] {
    switch (self, isWrite) {
    case (.none, false): [.load]
    case (.none, true): [.store]
    case (.aside, false): [.look, .load, .fill]
    case (.aside, true): [.store, .forget]
    case (.readThrough, false), (.writeThrough, false):
      [
        .look, .lock, .pollPending, .load, .fill, .unlock,
      ]
    case (.readThrough, true): [.lock, .store, .forget, .unlock]
    case (.writeThrough, true): [.lock, .store, .replace, .unlock]
    case (.writeBehind, false): [.look, .load, .fill]
    case (.writeBehind, true): [.replace, .note]
    }
  }
}
