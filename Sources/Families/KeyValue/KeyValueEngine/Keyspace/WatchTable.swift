/// Which sessions watch which keys. A session whose watched key is touched can't execute its
/// transaction.
final class WatchTable {
  private var watchers: [KeyPlace: [KeyValueSession]] = [:]

  /// Who keeps copies of keys.
  var tracking = KeyTracking()

  /// Nobody has to know of changes.
  var isEmpty: Bool { watchers.isEmpty && !tracking.isOn }

  func watch(_ key: KeyPlace, by session: KeyValueSession) {
    if watchers[key, default: []].contains(where: { $0 === session }) { return }
    watchers[key, default: []].append(session)
    session.watchedKeys.append(key)
  }

  /// Forgets all keys that a session watches.
  func unwatch(_ session: KeyValueSession) {
    for key in session.watchedKeys {
      watchers[key]?.removeAll { $0 === session }
      if watchers[key]?.isEmpty == true { watchers[key] = nil }
    }
    session.watchedKeys.removeAll()
    session.isWatchBroken = false
  }

  /// Watched keys with the sessions that watch them, for views; by key.
  var all: [(key: KeyPlace, sessions: [String])] {
    watchers.map { (key: $0.key, sessions: $0.value.map(\.name)) }
      .sorted { $0.key.isBefore($1.key) }
  }

  func touched(_ key: Word, databaseIndex: Int) {
    tracking.touched(key)
    guard !watchers.isEmpty else { return }
    for session in watchers[KeyPlace(databaseIndex: databaseIndex, key: key.copied)] ?? [] {
      session.isWatchBroken = true
    }
  }

  /// The contents of two databases were exchanged: everybody who watches a key in either is told.
  func touchedAll(inDatabases indexes: [Int]) {
    for (key, sessions) in watchers where indexes.contains(key.databaseIndex) {
      for session in sessions { session.isWatchBroken = true }
    }
  }
}
