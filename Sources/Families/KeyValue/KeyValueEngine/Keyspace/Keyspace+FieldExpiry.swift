import EngineAPI

/// Hash field expiry. As with keys, expirations are not logged, because replaying the log at its
/// recorded times expires the same fields.
extension Keyspace {
  /// - Parameter now: the hash hides fields that have expired by then.
  @inline(__always)
  func hash(of entry: Entry, now: Int64) -> HashValue {
    HashValue(
      entry: entry, heap: heap, seed: hashSeed,
      packedCountMax: settings.pointee.hashListpackEntriesMax,
      packedSizeMax: settings.pointee.hashListpackValueMax, now: now)
  }

  /// Removes the expired fields of an ``ExpiringHash``, and the key if no field remains. A replica
  /// waits for the primary's HDEL instead.
  /// - Returns: whether the key still exists.
  @discardableResult
  func expireFields(of entry: Entry, in database: UnsafeMutablePointer<Database>, now: Int64)
    -> Bool
  {
    let expiring = ExpiringHash(payload: entry.payload)
    guard expiring.nextExpiry <= now, !isReplica || isReplaying, !keepsExpiredKeys else {
      return true
    }
    let (hash, key, index) = (hash(of: entry, now: now), entry.key.copied, index(of: database))
    let noteChange = watches.marker?.beginWrite(to: [DatabaseKey(databaseIndex: index, key: key)])
    defer { noteChange?() }
    var (names, lastExpiry) = ([[UInt8]](), Int64.min)
    while let field = expiring.queue.first, let expiry = field.expiry, expiry <= now {
      let name = field.key.copied
      _ = withWord(name, hash.remove)
      names.append(name)
      lastExpiry = expiry
    }
    database.pointee.fieldExpiryChanged(of: entry)
    expiredUntil = max(expiredUntil, lastExpiry)
    statistics.pointee.expiredFields += names.count
    let isEmptied = hash.count == 0
    if isEmptied {
      recentRemovals.append(KeyRemoval(key: key, reason: "expired", time: lastExpiry))
      database.pointee.remove(entry)
    }
    didExpire?([Array("HDEL".utf8), key] + names, index)
    withWord(key) { key in
      watches.signalModifiedKey(key, databaseIndex: index, isExpiry: true)
      notify(key, databaseIndex: index, "hexpired", .hash)
      if isEmptied { notify(key, databaseIndex: index, "del", .generic) }
    }
    return !isEmptied
  }
}
