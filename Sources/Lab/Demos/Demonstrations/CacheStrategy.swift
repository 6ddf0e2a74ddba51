/// How a program keeps a cache in step with its database.
enum CacheStrategy: String, CaseIterable {
  case none = "no cache"
  /// Who reads fills the cache, who writes deletes the entry.
  case aside = "cache-aside"
  /// The cache fills itself, one reader at a time, and writers take the same lock.
  case readThrough = "read-through"
  /// A write goes to the database and into the cache under the lock.
  case writeThrough = "write-through"
  /// A write goes into the cache and is answered; the database has it later.
  case writeBehind = "write-behind"

  /// What a client does, one statement a step.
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
