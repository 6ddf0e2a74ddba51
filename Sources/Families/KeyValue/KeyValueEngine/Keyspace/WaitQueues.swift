import EngineAPI

/// A blocked command with its keys and its deadline.
struct Wait {
  let session: KeyValueSession
  /// The command, which is retried when one of its keys becomes ready.
  let words: [[UInt8]]
  let databaseIndex: Int
  let keys: [[UInt8]]
  /// The Unix time in milliseconds at which the wait times out; nil to wait forever.
  let deadline: Int64?
  /// The reply that is sent on timeout.
  let timeoutReply: Reply
  /// Whether the command has not started yet because CLIENT PAUSE postponed it.
  var isPostponed = false
}

/// A FIFO queue of blocked commands per key, and the keys that have become ready since the last
/// check, in order.
final class WaitQueues {
  private var queues: [DatabaseKey: [Wait]] = [:]
  private var deadlines: [Wait] = []
  private var ready: [DatabaseKey] = []
  private(set) var count = 0

  var hasReadyKeys: Bool { !ready.isEmpty }

  /// The number of waits that have a timeout.
  var timedCount: Int { deadlines.count { !$0.isPostponed } }

  /// The earliest deadline.
  var nextDeadline: Int64? { deadlines.isEmpty ? nil : deadlines[0].deadline }

  func add(_ wait: Wait) {
    count += 1
    for key in Set(wait.keys) {
      queues[DatabaseKey(databaseIndex: wait.databaseIndex, key: key), default: []].append(wait)
    }
    if let deadline = wait.deadline {
      let position = deadlines.firstIndex { ($0.deadline ?? .max) > deadline } ?? deadlines.count
      deadlines.insert(wait, at: position)
    }
  }

  func remove(_ session: KeyValueSession) {
    guard let wait = session.wait else { return }
    for key in Set(wait.keys) {
      let databaseKey = DatabaseKey(databaseIndex: wait.databaseIndex, key: key)
      queues[databaseKey]?.removeAll { $0.session === session }
      if queues[databaseKey]?.isEmpty == true { queues[databaseKey] = nil }
    }
    deadlines.removeAll { $0.session === session }
    session.wait = nil
    count -= 1
  }

  @inline(__always)
  func signalKeyAsReady(_ key: Word, databaseIndex: Int) {
    if count > 0 { noteReady(key, databaseIndex: databaseIndex) }
  }

  private func noteReady(_ key: Word, databaseIndex: Int) {
    let databaseKey = DatabaseKey(databaseIndex: databaseIndex, key: key.copied)
    if queues[databaseKey] != nil, !ready.contains(databaseKey) { ready.append(databaseKey) }
  }

  /// Marks every key with waiters in these databases as ready, after a bulk change such as SWAPDB.
  func signalAllKeysAsReady(inDatabases indexes: [Int]) {
    for key in queues.keys.filter({ indexes.contains($0.databaseIndex) })
      .sorted(by: { $0.key.lexicographicallyPrecedes($1.key) })
    where !ready.contains(key) {
      ready.append(key)
    }
  }

  func takeReadyKeys() -> [DatabaseKey] {
    defer { ready.removeAll() }
    return ready
  }

  /// The commands blocked on a key, in FIFO order.
  func waits(on key: DatabaseKey) -> [Wait] { queues[key] ?? [] }

  /// The commands postponed by CLIENT PAUSE, in FIFO order.
  var postponed: [Wait] { deadlines.filter(\.isPostponed) }

  /// The waits whose deadlines have passed.
  func due(now: Int64) -> [Wait] {
    Array(deadlines.prefix { ($0.deadline ?? .max) <= now })
  }

  /// All waits, sorted by key, for views.
  var all: [(key: DatabaseKey, waits: [Wait])] {
    queues.map { (key: $0.key, waits: $0.value) }
      .sorted { $0.key.isBefore($1.key) }
  }
}
