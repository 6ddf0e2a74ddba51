import Containers
import EngineAPI

/// An engine's 16 databases and the state that all commands share: memory, settings, statistics,
/// watches, blocked clients and subscriptions.
///
/// It does no I/O: the engine checks ``changeCount`` after each command and logs the changes.
final class Keyspace {
  static let databaseCount = 16

  let heap = Heap()
  /// The databases by index. They are accessed through pointers to avoid exclusivity checks.
  let databases: UnsafeMutablePointer<UnsafeMutablePointer<Database>>
  let statistics: UnsafeMutablePointer<Statistics>
  let settings: UnsafeMutablePointer<Settings>
  let waits: WaitQueues
  let watches: WatchTable
  let publications: PubSubRegistry
  /// The commands to log instead of the running command.
  var replacedLogCommands: [[[UInt8]]]?
  /// Set during log replay, which has no notifications or evictions and does not expire keys by the
  /// real clock.
  var isReplaying = false
  /// Set while a replica applies the primary's commands, which do cause notifications.
  var notifiesWhileReplaying = false
  /// A replica hides expired keys from its clients, but only the primary's DEL removes them.
  var isReplica = false
  /// Set while a read runs during CLIENT PAUSE. It hides expired keys without removing them.
  var keepsExpiredKeys = false
  /// Called with the DEL or HDEL that represents each expiration, and its database index.
  var didExpire: (([[UInt8]], Int) -> Void)?
  /// The latest expiration time of the keys and fields that have been removed.
  var expiredUntil = Int64.min
  /// The random generator for commands such as SPOP.
  var random: SeededRandom
  /// A separate generator for LFU counters, because the number of draws depends on reads.
  var frequencyRandom: SeededRandom
  var evictionRandom: SeededRandom
  /// Seeds `math.random` of each script.
  var scriptRandom: SeededRandom
  /// Set by Ctrl-C; polled by commands that may take long.
  let interrupt: InterruptFlag
  let budget: StatementBudget
  let hashSeed: UInt64
  var slowlog: Slowlog
  var latency: LatencyMonitor
  /// The loaded function libraries, ordered by name.
  var libraries: [FunctionLibrary] = [] {
    didSet { cachedFunctionNames = nil }
  }
  /// The lowercase names of the libraries' functions, if they are known.
  var cachedFunctionNames: Set<String>?
  /// The most recently expired or evicted keys, for `\why`.
  var recentRemovals: EventLog<KeyRemoval>
  private static let recentRemovalsMax = 64

  /// - Parameter previous: the keyspace whose sessions and settings carry over, if any.
  init(environment: Environment, hashSeed: UInt64, succeeding previous: Keyspace? = nil) {
    waits = previous?.waits ?? WaitQueues()
    watches = previous?.watches ?? WatchTable()
    publications = previous?.publications ?? PubSubRegistry()
    self.hashSeed = hashSeed
    random = previous?.random ?? environment.random(for: "kv.random")
    frequencyRandom = previous?.frequencyRandom ?? environment.random(for: "kv.frequency")
    evictionRandom = previous?.evictionRandom ?? environment.random(for: "kv.eviction")
    scriptRandom = previous?.scriptRandom ?? environment.random(for: "kv.scripts")
    interrupt = environment.interrupt
    budget = environment.budget
    slowlog = previous?.slowlog ?? Slowlog()
    latency = previous?.latency ?? LatencyMonitor()
    recentRemovals = previous?.recentRemovals ?? EventLog(countMax: Self.recentRemovalsMax)
    databases = .allocate(capacity: Self.databaseCount)
    for index in 0..<Self.databaseCount {
      let database = UnsafeMutablePointer<Database>.allocate(capacity: 1)
      database.initialize(to: Database(heap: heap, seed: Self.seed(ofDatabase: index, hashSeed)))
      (databases + index).initialize(to: database)
    }
    statistics = .allocate(capacity: 1)
    statistics.initialize(to: Statistics(commandCount: CommandTable.shared.commands.count))
    statistics.pointee.openedMilliseconds = environment.time.nowMilliseconds
    settings = .allocate(capacity: 1)
    settings.initialize(to: Settings())
  }

  deinit {
    for index in 0..<Self.databaseCount {
      databases[index].pointee.destroy()
      databases[index].deinitialize(count: 1)
      databases[index].deallocate()
    }
    databases.deallocate()
    statistics.pointee.destroy()
    statistics.deinitialize(count: 1)
    statistics.deallocate()
    settings.deinitialize(count: 1)
    settings.deallocate()
    heap.destroy()
  }

  /// The codec that serializes values.
  var codec: ValueCodec { ValueCodec(heap: heap, hashSeed: hashSeed) }

  /// The number of keys in all databases, including expired ones not yet removed.
  var keyCount: Int {
    (0..<Self.databaseCount).reduce(0) { $0 + databases[$1].pointee.table.count }
  }

  /// The number of changes since the engine was opened.
  @inline(__always)
  var changeCount: Int { statistics.pointee.changeCount }

  /// Reseeds all random generators.
  func reseed(_ environment: Environment) {
    random = environment.random(for: "kv.random")
    frequencyRandom = environment.random(for: "kv.frequency")
    evictionRandom = environment.random(for: "kv.eviction")
    scriptRandom = environment.random(for: "kv.scripts")
  }

  // MARK: - Lookup

  @inline(__always)
  func find(
    _ key: Word, in database: UnsafeMutablePointer<Database>, now: Int64, isRead: Bool,
    touches: Bool = true
  ) -> Entry? {
    guard let entry = peek(key, in: database, now: now) else {
      if isRead { recordMiss(key, in: database) }
      return nil
    }
    if isRead { statistics.pointee.keyspaceHits += 1 }
    if touches { touch(entry, now: now) }
    return entry
  }

  /// Looks up an unexpired key without updating statistics or its access clock.
  @inline(__always)
  func peek(_ key: Word, in database: UnsafeMutablePointer<Database>, now: Int64) -> Entry? {
    guard let entry = database.pointee.table.find(key) else { return nil }
    if let expiry = entry.expiry, expiry <= now {
      expire(entry, in: database)
      return nil
    }
    if entry.kind == .expiringHash, !expireFields(of: entry, in: database, now: now) { return nil }
    return entry
  }

  /// Removes an expired key. This is not logged, because replay at the recorded times expires the
  /// same keys.
  func expire(_ entry: Entry, in database: UnsafeMutablePointer<Database>) {
    guard !isReplica || isReplaying, !keepsExpiredKeys else { return }
    let key = entry.key.copied
    let isStream = entry.kind == .stream
    recentRemovals.append(KeyRemoval(key: key, reason: "expired", time: entry.expiry ?? 0))
    expiredUntil = max(expiredUntil, entry.expiry ?? 0)
    let index = self.index(of: database)
    watches.marker?.noteRemoval(of: key, databaseIndex: index)
    database.pointee.remove(entry)
    statistics.pointee.expiredKeys += 1
    didExpire?([Array("DEL".utf8), key], index)
    withWord(key) { key in
      watches.signalModifiedKey(key, databaseIndex: index, isExpiry: true)
      if isStream { waits.signalKeyAsReady(key, databaseIndex: index) }
      notify(key, databaseIndex: index, "expired", .expired)
    }
  }

  private func recordMiss(_ key: Word, in database: UnsafeMutablePointer<Database>) {
    statistics.pointee.keyspaceMisses += 1
    guard settings.pointee.notifications.contains(.missed) else { return }
    notify(key, databaseIndex: index(of: database), "keymiss", .missed)
  }

  /// The current index of a database, which SWAPDB can change.
  func index(of database: UnsafeMutablePointer<Database>) -> Int {
    (0..<Self.databaseCount).first { databases[$0] == database } ?? 0
  }

  /// Brings the keyspace to the state of a freshly loaded one: removes expired keys and sizes each
  /// table to fit its keys.
  func normalize(now: Int64) {
    expireDue(now: now, limit: .max)
    for index in 0..<Self.databaseCount { databases[index].pointee.table.normalize() }
  }

  // MARK: - Changes

  @inline(__always)
  func changed(_ key: Word, databaseIndex: Int, _ event: StaticString, _ kind: EventClass) {
    statistics.pointee.changeCount += 1
    if !watches.isEmpty { watches.signalModifiedKey(key, databaseIndex: databaseIndex) }
    if !settings.pointee.notifications.isEmpty {
      notify(key, databaseIndex: databaseIndex, event, kind)
    }
  }

  /// Publishes a keyspace notification if its event class is enabled.
  func notify(_ key: Word, databaseIndex: Int, _ event: StaticString, _ kind: EventClass) {
    let on = settings.pointee.notifications
    guard !isReplaying || notifiesWhileReplaying, on.contains(kind) else { return }
    let eventName = Array("\(event)".utf8)
    if on.contains(.keyspace) {
      publications.publish(eventName, to: Array("__keyspace@\(databaseIndex)__:".utf8) + key.copied)
    }
    if on.contains(.keyevent) {
      publications.publish(key.copied, to: Array("__keyevent@\(databaseIndex)__:".utf8) + eventName)
    }
  }

  /// Empties databases, and notifies the clients that watch or cache keys.
  func flush(_ indexes: [Int]) {
    for index in indexes { flush(index) }
    if !isReplaying || isReplica { watches.tracking.invalidateAll() }
  }

  private func flush(_ index: Int) {
    if !watches.isEmpty {
      watches.marker?.noteFlush(of: index)
      for entry in databases[index].pointee.table.entries {
        watches.signalWatchers(of: entry.key, databaseIndex: index)
      }
    }
    databases[index].pointee.removeAll()
  }

  /// Each table has its own hash seed. Otherwise keys inserted in another table's order, such as
  /// from its SCAN, would cluster in one region of this table while it grows.
  private static func seed(ofDatabase index: Int, _ hashSeed: UInt64) -> UInt64 {
    StableHash.hash(UInt64(index), seed: hashSeed)
  }

  /// Exchanges the contents of two databases.
  func swap(_ first: Int, _ second: Int) {
    watches.marker?.noteSwap(of: first, and: second)
    Swift.swap(&databases[first], &databases[second])
  }

  /// Removes the expired keys and hash fields, oldest expiry first.
  /// - Parameter limit: the maximum number to remove, which keeps each call short.
  func expireDue(now: Int64, limit: Int) {
    guard !isReplica else { return }
    var left = limit
    for index in 0..<Self.databaseCount {
      let database = databases[index]
      while left > 0, let entry = database.pointee.expiries.first, let expiry = entry.expiry,
        expiry <= now
      {
        expire(entry, in: database)
        left -= 1
      }
      while left > 0, let entry = database.pointee.expiringHashes.first,
        ExpiringHash(payload: entry.payload).nextExpiry <= now
      {
        expireFields(of: entry, in: database, now: now)
        left -= 1
      }
    }
  }

  @inline(__always)
  func hasDueKeys(now: Int64) -> Bool {
    for index in 0..<Self.databaseCount {
      if let expiry = databases[index].pointee.nextKeyExpiry, expiry <= now { return true }
      if let expiry = databases[index].pointee.nextFieldExpiry, expiry <= now { return true }
    }
    return false
  }

  /// The earliest expiry time of any key or hash field in any database.
  var nextExpiry: Int64? {
    guard !isReplica else { return nil }
    var soonest: Int64?
    for index in 0..<Self.databaseCount {
      if let expiry = databases[index].pointee.nextKeyExpiry {
        soonest = Swift.min(soonest ?? expiry, expiry)
      }
      if let expiry = databases[index].pointee.nextFieldExpiry {
        soonest = Swift.min(soonest ?? expiry, expiry)
      }
    }
    return soonest
  }
}
