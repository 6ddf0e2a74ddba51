import Containers

/// The keys of a database that hold an ``ExpiringHash``, ordered by their next field to expire.
typealias ExpiringHashQueue = BinaryHeap<NextFieldFirst>

struct NextFieldFirst: HeapOrder {
  func precedes(_ a: Entry, _ b: Entry) -> Bool {
    ExpiringHash(payload: a.payload).nextExpiry < ExpiringHash(payload: b.payload).nextExpiry
  }

  func didStore(_ entry: Entry, at index: Int) {
    ExpiringHash(payload: entry.payload).queueIndex = index
  }
}

extension Database {
  /// Converts a hash to the encoding that supports field expiry.
  mutating func allowFieldExpiry(in hash: HashValue) {
    let entry = hash.entry
    guard entry.kind != .expiringHash else { return }
    if entry.kind == .packedHash {
      hash.convertToTable()
      hash.table.pointee.isListpackInRedis = true
    }
    entry.payload =
      ExpiringHash(taking: TableValue(payload: entry.payload), heap: heap).fields.payload
    entry.kind = .expiringHash
    expiringHashes.insert(entry)
  }

  /// Must be called after every change to a hash's fields. A hash without TTLs becomes a plain
  /// table again.
  mutating func fieldExpiryChanged(of entry: Entry) {
    guard entry.kind == .expiringHash else { return }
    let hash = ExpiringHash(payload: entry.payload)
    guard hash.queue.count == 0 else {
      return expiringHashes.replace(at: hash.queueIndex, with: entry)
    }
    expiringHashes.remove(at: hash.queueIndex)
    (entry.kind, entry.payload) = (.tableHash, hash.releaseTable(heap).payload)
  }

  /// Removes a key from the queue, if present.
  mutating func unscheduleFields(of entry: Entry) {
    guard entry.kind == .expiringHash else { return }
    expiringHashes.remove(at: ExpiringHash(payload: entry.payload).queueIndex)
  }
}
