/// Helpers that create and change values and send the matching notifications.
extension Call {
  /// Sets a key to a string and reports the `set` event.
  @inline(__always)
  func setString(
    _ key: Word, to value: Word, present: Entry?, expiry: Int64?, event: StaticString = "set",
    as form: StringForm = .compact
  ) {
    if present?.kind == .stream { signalKeyAsReady(key) }
    let entry = database.pointee.setString(
      key, to: value, present: present, expiry: expiry, as: form)
    if present == nil { didCreate(entry) }
    changed(key, event, .string)
  }

  /// Inserts a key that is known to be absent. The caller must call ``changed(_:_:_:)`` once the
  /// value is complete.
  @discardableResult
  func insert(_ key: Word, kind: Entry.Kind, payload: UInt64) -> Entry {
    let entry = database.pointee.insert(key, kind: kind, payload: payload)
    didCreate(entry)
    return entry
  }

  /// Called for every newly created key.
  @inline(__always)
  func didCreate(_ entry: Entry) {
    keyspace.markNew(entry, now: now)
    if keyspace.settings.pointee.notifications.contains(.new) { notify(entry.key, "new", .new) }
  }

  /// Publishes a keyspace notification without counting a change.
  func notify(_ key: Word, _ event: StaticString, _ kind: EventClass) {
    keyspace.notify(key, databaseIndex: client.databaseIndex, event, kind)
  }

  /// Deletes a key that an operation has left empty, and publishes the `del` event.
  func removeEmptied(_ entry: Entry) {
    let key = entry.key.copied
    remove(entry)
    withWord(key) { notify($0, "del", .generic) }
  }
}
