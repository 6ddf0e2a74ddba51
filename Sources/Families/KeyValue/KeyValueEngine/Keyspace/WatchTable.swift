/// The keys that each session watches. Changing a watched key aborts the session's transaction.
final class WatchTable {
  private var watchers: [DatabaseKey: [KeyValueSession]] = [:]

  /// The client-side caching state for CLIENT TRACKING.
  var tracking = KeyTracking()

  /// Set while a view is open.
  var marker: KeyMarker?

  /// Whether no session or view needs to be notified of changes.
  var isEmpty: Bool { watchers.isEmpty && !tracking.isOn && marker == nil }

  func watch(_ key: DatabaseKey, by session: KeyValueSession) {
    if watchers[key, default: []].contains(where: { $0 === session }) { return }
    watchers[key, default: []].append(session)
    session.watchedKeys.append(key)
  }

  /// Unwatches all of a session's keys.
  func unwatch(_ session: KeyValueSession) {
    for key in session.watchedKeys {
      watchers[key]?.removeAll { $0 === session }
      if watchers[key]?.isEmpty == true { watchers[key] = nil }
    }
    session.watchedKeys.removeAll()
    session.isDirtyCAS = false
  }

  /// The watched keys with their sessions, sorted by key, for views.
  var all: [(key: DatabaseKey, sessions: [String])] {
    watchers.map { (key: $0.key, sessions: $0.value.map(\.name)) }
      .sorted { $0.key.isBefore($1.key) }
  }

  func signalModifiedKey(_ key: Word, databaseIndex: Int, isExpiry: Bool = false) {
    tracking.invalidate(key, isExpiry: isExpiry)
    signalWatchers(of: key, databaseIndex: databaseIndex)
  }

  func signalWatchers(of key: Word, databaseIndex: Int) {
    marker?.noteModification(of: key, databaseIndex: databaseIndex)
    guard !watchers.isEmpty else { return }
    for session in watchers[DatabaseKey(databaseIndex: databaseIndex, key: key.copied)] ?? [] {
      session.isDirtyCAS = true
    }
  }

  /// Invalidates the watches on some keys, after SWAPDB.
  func invalidate(where isChanged: (DatabaseKey) -> Bool) {
    for (key, sessions) in watchers where isChanged(key) {
      for session in sessions { session.isDirtyCAS = true }
    }
  }
}
