import Containers

/// One numbered database: its key table and its expiry queues.
struct Database {
  let heap: Heap
  var table: EntryTable
  var expiries = ExpiryQueue() {
    didSet { nextKeyExpiry = expiries.first?.expiry }
  }
  var expiringHashes = ExpiringHashQueue(NextFieldFirst()) {
    didSet {
      nextFieldExpiry = expiringHashes.first.map { ExpiringHash(payload: $0.payload).nextExpiry }
    }
  }
  /// When the next key and the next hash field expire. Both are read before every command.
  private(set) var nextKeyExpiry: Int64?
  private(set) var nextFieldExpiry: Int64?

  init(heap: Heap, seed: UInt64) {
    self.heap = heap
    table = EntryTable(heap: heap, seed: seed)
  }

  func destroy() {
    for entry in table.entries {
      entry.freeValue(heap)
      entry.free(heap)
    }
    table.destroy()
  }

  @inline(__always)
  func find(_ key: Word) -> Entry? { table.find(key) }

  /// Inserts a key, which must not exist yet.
  @discardableResult
  mutating func insert(
    _ key: Word, kind: Entry.Kind, payload: UInt64,
    inlineValue: Word = Word(start: nil, count: 0), expiry: Int64? = nil
  ) -> Entry {
    let entry = Entry.make(
      key: key, kind: kind, payload: payload, inlineValue: inlineValue, expires: expiry != nil,
      heap: heap)
    table.insert(entry, hash: table.hash(key))
    if let expiry {
      entry.setExpiry(expiry)
      expiries.insert(entry)
    }
    if kind == .expiringHash { expiringHashes.insert(entry) }
    return entry
  }

  /// Removes a key and frees its entry and value.
  mutating func remove(_ entry: Entry) {
    guard let entry = detach(entry) else { return }
    entry.freeValue(heap)
    entry.free(heap)
  }

  /// Removes a key from the table and the expiry queue without freeing it. The caller takes
  /// ownership of the entry and its value.
  mutating func detach(_ entry: Entry) -> Entry? {
    let key = entry.key
    guard let entry = table.remove(key, hash: table.hash(key)) else { return nil }
    if entry.hasExpiry { expiries.remove(entry) }
    unscheduleFields(of: entry)
    return entry
  }

  /// Frees the value of a key that ``rebuild(_:kind:payload:inlineValue:expiry:)`` replaces next.
  mutating func freeValue(of entry: Entry) {
    unscheduleFields(of: entry)
    entry.freeValue(heap)
  }

  /// Replaces an entry with a newly allocated one that has a different value or expiry.
  ///
  /// The old value is not freed: the caller has either freed it or passes it on in `payload`.
  @discardableResult
  mutating func rebuild(
    _ entry: Entry, kind: Entry.Kind, payload: UInt64,
    inlineValue: Word = Word(start: nil, count: 0), expiry: Int64?
  ) -> Entry {
    let newEntry = Entry.make(
      key: entry.key, kind: kind, payload: payload, inlineValue: inlineValue,
      expires: expiry != nil, heap: heap)
    newEntry.accessClock = entry.accessClock
    table.replace(entry, with: newEntry, hash: table.hash(newEntry.key))
    if let expiry { newEntry.setExpiry(expiry) }
    switch (entry.hasExpiry, expiry != nil) {
    case (true, true): expiries.replace(entry, with: newEntry)
    case (true, false): expiries.remove(entry)
    case (false, true): expiries.insert(newEntry)
    case (false, false): break
    }
    if kind == .expiringHash {
      expiringHashes.replace(at: ExpiringHash(payload: payload).queueIndex, with: newEntry)
    }
    entry.free(heap)
    return newEntry
  }

  /// Sets a key's expiry time, or removes it if `expiry` is nil.
  @discardableResult
  mutating func setExpiry(_ entry: Entry, to expiry: Int64?) -> Entry {
    if entry.hasExpiry, let expiry {
      entry.setExpiry(expiry)
      expiries.reorder(entry)
      return entry
    }
    if !entry.hasExpiry, expiry == nil { return entry }
    let inline = entry.kind == .inlineString ? entry.inlineValue : Word(start: nil, count: 0)
    return rebuild(
      entry, kind: entry.kind, payload: entry.payload, inlineValue: inline, expiry: expiry)
  }

  /// Removes all keys.
  mutating func removeAll() {
    destroy()
    table = EntryTable(heap: heap, seed: table.seed)
    expiries.removeAll()
    expiringHashes = ExpiringHashQueue(NextFieldFirst())
  }

  /// Presizes an empty database for `count` keys.
  mutating func reserve(_ count: Int) {
    precondition(table.count == 0, "the table is allocated before the first insert")
    table.destroy()
    table = EntryTable(heap: heap, seed: table.seed, capacity: count)
  }
}
