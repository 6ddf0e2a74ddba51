import EngineAPI
import Storage

/// A key in one of the numbered databases.
package struct KeyAddress: Hashable, Comparable, Sendable {
  package static let databaseCount = Keyspace.databaseCount

  package var database: Int
  package var key: [UInt8]

  package init(_ key: [UInt8], in database: Int) { (self.key, self.database) = (key, database) }

  /// As a user would type the key.
  package var text: String { QuotedBytes.plain(key) }

  package static func < (one: Self, other: Self) -> Bool {
    one.database == other.database
      ? one.key.lexicographicallyPrecedes(other.key) : one.database < other.database
  }
}

/// A serialized value with its expiry, independent of any engine.
package struct EncodedValue: Hashable, Sendable {
  /// The value in snapshot encoding.
  package var bytes: [UInt8]
  /// The expiration time, in milliseconds since the Unix epoch.
  package var expiry: Int64?

  package init(_ bytes: [UInt8], expiry: Int64? = nil) {
    (self.bytes, self.expiry) = (bytes, expiry)
  }

  package func isLive(at now: Int64) -> Bool { expiry.map { $0 > now } ?? true }
}

/// Wraps an engine as a ring node, which reads and writes whole values and bypasses the engine's
/// log.
package final class KeyValueNode {
  /// The effect of a command on the values that it was given.
  package struct Execution {
    package var outcome: Outcome
    /// Whether it wrote anything, even if that was the value that a key already had.
    package var hasWritten = false
    /// The new value of each changed key, or nil if the key was removed.
    package var changes: [KeyAddress: EncodedValue?] = [:]
  }

  let base: KeyValueEngine
  lazy var internalSession = KeyValueSession(name: "ring", id: 0, engine: base)

  package init(_ environment: Environment) throws(EngineError) {
    base = try KeyValueEngine(environment: environment)
  }

  package init?(wrapping engine: any Engine) {
    guard let engine = engine as? KeyValueEngine else { return nil }
    base = engine
  }

  package var engine: any Engine { base }

  /// Lets imports, exports and dumps see the keys of all shards.
  package func mergeShards(with merge: @escaping () throws(EngineError) -> KeyValueNode?) {
    base.mergeShards = merge
  }

  /// The number of writes that are not yet in the append-only file.
  package var bufferedWriteCount: Int { base.store.log?.bufferedRecordCount ?? 0 }

  /// Syncs the append-only file.
  /// - Parameter isPeriodic: only if `appendfsync everysec` has a sync ahead.
  package func sync(isPeriodic: Bool) {
    guard !isPeriodic || base.store.nextSync(base.keyspace.settings.pointee.logSync) != nil else {
      return
    }
    base.syncPeriodically(base.environment.time.nowMilliseconds)
  }

  private var keyspace: Keyspace { base.keyspace }

  package func openSession(named name: String) -> any ClusterNodeSession {
    guard let session = base.openSession(named: name) as? KeyValueSession else {
      preconditionFailure("the kv engine opens kv sessions")
    }
    return session
  }

  /// Makes `\dump` list the keys of another node, which is built on demand.
  package func setDumpSource(_ source: @escaping () throws(EngineError) -> KeyValueNode) {
    base.dumpSource = { () throws(EngineError) in try source().keyspace }
  }

  // MARK: - Values

  /// Every key, including keys that have expired and are not removed yet.
  package var addresses: [KeyAddress] {
    (0..<Keyspace.databaseCount).flatMap { index in
      keyspace.databases[index].pointee.table.entries.map { KeyAddress($0.key.copied, in: index) }
    }
  }

  package func value(at address: KeyAddress) -> EncodedValue? {
    guard let entry = entry(at: address) else { return nil }
    var value = EncodedValue([], expiry: entry.expiry)
    keyspace.codec.encode(entry, into: &value.bytes)
    return value
  }

  /// Replaces or removes a value, and invalidates the caches of clients that track its key.
  package func setValue(_ value: EncodedValue?, at address: KeyAddress) throws(EngineError) {
    let noteChange = keyspace.watches.marker?.beginWrite(to: [
      DatabaseKey(databaseIndex: address.database, key: address.key)
    ])
    defer { noteChange?() }
    if let entry = entry(at: address) { keyspace.databases[address.database].pointee.remove(entry) }
    if let value { try insert(value, at: address) }
    guard !keyspace.watches.isEmpty else { return }
    withWord(address.key) {
      keyspace.watches.signalModifiedKey($0, databaseIndex: address.database)
    }
  }

  private func entry(at address: KeyAddress) -> Entry? {
    withWord(address.key) { keyspace.databases[address.database].pointee.find($0) }
  }

  private func insert(_ value: EncodedValue, at address: KeyAddress) throws(EngineError) {
    var offset = 0
    guard let decoded = withWord(value.bytes, { keyspace.codec.decode($0, at: &offset) }) else {
      throw EngineError("corruption", .corruption, "the value of \(address.text) is damaged")
    }
    let entry = withWord(address.key) { key in
      withWord(decoded.inlineValue) {
        keyspace.databases[address.database].pointee.insert(
          key, kind: decoded.kind, payload: decoded.payload, inlineValue: $0, expiry: value.expiry)
      }
    }
    keyspace.markNew(entry, now: base.environment.time.nowMilliseconds)
  }

  /// The type of a value, and the arguments after the key of the commands that would create it:
  /// a string, the members of a set, or the fields and values of a hash. A hash with field TTLs
  /// has the type `expiring hash`.
  package func contents(of value: EncodedValue) throws(EngineError) -> (
    type: String, words: [[UInt8]]
  ) {
    try withScratchDatabases { () throws(EngineError) in
      let address = KeyAddress([], in: 0)
      try insert(value, at: address)
      guard let entry = entry(at: address) else { return ("none", []) }
      if entry.isString { return (entry.typeName, [entry.withString(\.copied)]) }
      if entry.kind == .expiringHash { return ("expiring hash", []) }
      let payload = ValueDump.payload(of: entry).dropLast(DumpWriter.footerSizeBytes)
      let commands = payload.withUnsafeBytes { ValueDump.commands($0, key: []) } ?? []
      return (entry.typeName, commands.flatMap { $0.dropFirst(2) })
    }
  }

  /// The value that a command such as SADD creates from the arguments after its key.
  package func value(createdBy name: String, _ arguments: [[UInt8]]) throws(EngineError)
    -> EncodedValue?
  {
    try withScratchDatabases { () throws(EngineError) in
      let words = internalSession.splitter.copy([Array(name.utf8), []] + arguments)
      let call = Call(keyspace: keyspace, client: internalSession, words: words, now: 0)
      _ = try CommandTable.shared.command(words[0])?.run(call)
      return value(at: KeyAddress([], in: 0))
    }
  }

  // MARK: - Commands

  /// Runs a command of one of this node's sessions as if the node held only the given values.
  /// The node's own keys do not change.
  package func execute(
    _ command: CommandDescription, in session: any Session, on values: [KeyAddress: EncodedValue]
  ) throws(EngineError) -> Execution {
    try withScratchDatabases { () throws(EngineError) in
      for (address, value) in values.sorted(by: { $0.key < $1.key }) {
        try insert(value, at: address)
      }
      // Decoding can change a value's bytes, so the comparison starts from the decoded form.
      var before: [KeyAddress: EncodedValue] = [:]
      if command.isWrite { for address in values.keys { before[address] = value(at: address) } }
      let changeCount = keyspace.changeCount
      var execution = Execution(outcome: try session.execute(words: command.words))
      guard command.isWrite, keyspace.changeCount != changeCount else { return execution }
      execution.hasWritten = true
      for address in Set(addresses).union(before.keys) {
        let after = value(at: address)
        if after != before[address] { execution.changes.updateValue(after, forKey: address) }
      }
      return execution
    }
  }

  /// Runs `work` on empty databases, with logging, eviction and marks disabled.
  private func withScratchDatabases<Value>(_ work: () throws(EngineError) -> Value)
    throws(EngineError) -> Value
  {
    let (keyspace, log) = (keyspace, base.store.log)
    let policy = keyspace.settings.pointee.evictionPolicy
    let own = (0..<Keyspace.databaseCount).map { keyspace.databases[$0].pointee }
    for (index, database) in own.enumerated() {
      keyspace.databases[index].pointee = Database(heap: keyspace.heap, seed: database.table.seed)
    }
    base.store.log = nil
    let marker = keyspace.watches.marker.take()
    defer { keyspace.watches.marker = marker }
    if keyspace.settings.pointee.maxMemoryBytes > 0 {
      keyspace.settings.pointee.evictionPolicy = .noEviction
    }
    defer {
      for (index, database) in own.enumerated() {
        keyspace.databases[index].pointee.destroy()
        keyspace.databases[index].pointee = database
      }
      (base.store.log, keyspace.settings.pointee.evictionPolicy) = (log, policy)
    }
    return try work()
  }
}
