import EngineAPI

/// Operations on an engine that acts as a primary or a replica. Their changes are logged.
extension KeyValueNode {
  /// The engine retains the delegate until it is set to nil.
  package func setDelegate(_ delegate: (any ServerDelegate)?, clusterMode: ClusterMode?) {
    (base.delegate, base.clusterMode) = (delegate, clusterMode)
    guard delegate != nil else {
      base.keyspace.didExpire = nil
      return
    }
    base.keyspace.didExpire = { [unowned base] in base.propagateExpiry($0, databaseIndex: $1) }
  }

  /// A replica neither expires nor evicts keys. It waits for the primary's DEL.
  package var isReplica: Bool {
    get { base.keyspace.isReplica }
    set { base.keyspace.isReplica = newValue }
  }

  package var keyCount: Int { base.keyspace.keyCount }

  /// Whether database 0 has a key that has not expired.
  package func contains(_ key: [UInt8]) -> Bool {
    let (keyspace, now) = (base.keyspace, base.environment.time.nowMilliseconds)
    return withWord(key) { keyspace.peek($0, in: keyspace.databases[0], now: now) } != nil
  }

  /// Runs a command for the server itself.
  @discardableResult
  package func run(_ words: [[UInt8]]) throws(EngineError) -> Reply {
    let session = KeyValueSession(name: "server", id: 0, engine: base)
    session.needsAdmission = true
    // MIGRATE restores keys in a slot that is still being imported.
    session.isAsking = true
    guard case .reply(let reply) = try session.execute(words: words) else {
      session.cancelWait()
      throw .reply("ERR the server is paused by CLIENT PAUSE", .conflict)
    }
    return reply
  }

  /// Applies a record from the primary, or delivers a message from another cluster node.
  package func apply(_ record: ReplicationRecord) throws(EngineError) {
    let (words, publications) = (record.commands[0], base.keyspace.publications)
    switch record.kind {
    case .publication: publications.publish(words[2], to: words[1])
    case .shardPublication: _ = publications.publish(words[2], toShard: words[1])
    case .write, .expiry:
      try commit(record.commands, databaseIndex: record.databaseIndex, at: record.time)
    }
  }

  /// Deletes keys of database 0 whatever slots they are in, and propagates the deletion.
  package func delete(_ keys: [[UInt8]]) throws(EngineError) {
    guard !keys.isEmpty else { return }
    let (commands, now) = ([[Array("DEL".utf8)] + keys], base.environment.time.nowMilliseconds)
    try commit(commands, databaseIndex: 0, at: now)
    base.propagate(commands, databaseIndex: 0, at: now)
  }

  private func commit(_ commands: [[[UInt8]]], databaseIndex: Int, at time: Int64)
    throws(EngineError)
  {
    if base.store.needsPreparation(base.keyspace.settings.pointee.logSync) { try base.prepareLog() }
    let keyspace = base.keyspace
    (keyspace.isReplaying, keyspace.notifiesWhileReplaying) = (true, true)
    base.replay(
      CommandLog.Record(time: time, databaseIndex: databaseIndex, commands: commands),
      for: internalSession)
    (keyspace.isReplaying, keyspace.notifiesWhileReplaying) = (false, false)
    base.store.append(commands, databaseIndex: databaseIndex, at: time)
    try base.commitLog()
    if base.keyspace.waits.hasReadyKeys { try base.serveWaits() }
  }

  /// The DUMP payload and the remaining TTL (0 for none) of a key of database 0.
  package func dump(_ key: [UInt8]) -> (payload: [UInt8], milliseconds: Int64)? {
    let (keyspace, now) = (base.keyspace, base.environment.time.nowMilliseconds)
    guard let entry = withWord(key, { keyspace.peek($0, in: keyspace.databases[0], now: now) })
    else { return nil }
    return (ValueDump.payload(of: entry), entry.expiry.map { $0 - now } ?? 0)
  }

  // MARK: - Full resynchronization

  package var dataset: Dataset {
    Dataset(
      values: addresses.compactMap { address in value(at: address).map { (address, $0) } },
      libraries: base.keyspace.libraries.map(\.text))
  }

  /// Replaces all data, durably. Clients stay connected.
  package func load(_ dataset: Dataset) throws(EngineError) {
    let keyspace = base.keyspace
    var libraries: [FunctionLibrary] = []
    for text in dataset.libraries { libraries.append(try FunctionLibrary(text)) }
    keyspace.flush(Array(0..<Keyspace.databaseCount))
    var counts = [Int](repeating: 0, count: Keyspace.databaseCount)
    for (address, _) in dataset.values { counts[address.database] += 1 }
    for (index, count) in counts.enumerated() where count > 0 {
      keyspace.databases[index].pointee.reserve(count)
    }
    for (address, value) in dataset.values { try setValue(value, at: address) }
    keyspace.libraries = libraries
    try base.checkpoint()
    keyspace.waits.signalAllKeysAsReady(inDatabases: Array(0..<Keyspace.databaseCount))
    try base.serveWaits()
  }

  // MARK: - Clients and settings

  /// Delivers a message to this server's subscribers only.
  package func publishLocally(_ message: [UInt8], to channel: [UInt8]) {
    base.keyspace.publications.publish(message, to: channel)
  }

  /// Unsubscribes all clients from some shard channels, and notifies them.
  package func endShardSubscriptions(where isEnded: ([UInt8]) -> Bool) {
    for session in base.sessions {
      for channel in session.shardChannels where isEnded(channel) {
        base.keyspace.publications.unsubscribe(session, fromShard: channel)
        let count = Int64(session.shardChannels.count)
        session.push([.text("sunsubscribe"), .bulk(channel), .integer(count)])
      }
    }
  }

  /// Fails each blocked command for whose keys `error` returns an error.
  package func failBlockedCommands(_ error: ([[UInt8]]) -> EngineError?) {
    for session in base.sessions {
      guard let wait = session.wait, let error = error(wait.keys) else { continue }
      session.cancelWait()
      base.finish(session, .failure(error))
    }
  }

  package func setting(_ setting: ReplicationSetting) -> Int {
    setting.value(in: base.keyspace.settings.pointee)
  }

  package func copySettings(from other: KeyValueNode) {
    base.keyspace.settings.pointee = other.base.keyspace.settings.pointee
    base.keyspace.slowlog.lengthMax = other.base.keyspace.slowlog.lengthMax
  }

  /// The CONFIG SET commands that restore the current settings.
  package var settingCommands: [String] {
    let settings = base.keyspace.settings.pointee
    let minimum = ReplicationSetting.minReplicasToWrite
    let count = minimum.value(in: settings)
    return ConfigCommand.statements(for: settings)
      + (count == 0 ? [] : ["CONFIG SET \(minimum.rawValue) \(count)"])
  }
}
