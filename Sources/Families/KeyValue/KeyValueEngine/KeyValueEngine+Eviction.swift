import EngineAPI

extension KeyValueEngine {
  /// Evicts keys until memory is under `maxmemory`. Evictions are logged as DEL, because the
  /// sampled keys depend on the memory layout.
  func makeRoom(
    for command: Command, _ index: Int, _ session: KeyValueSession
  ) throws(EngineError) {
    guard mayEvict else { return }
    try evict()
    guard keyspace.heap.usedBytes > keyspace.settings.pointee.maxMemoryBytes else { return }
    if keyspace.interrupt.isSet {
      session.flagTransaction()
      throw .interrupted()
    }
    // Queuing any command takes memory.
    let isQueued = session.queuedCommands != nil && !command.flags.contains(.notQueued)
    guard isQueued || command.flags.contains(.denyOutOfMemory) else { return }
    keyspace.statistics.pointee.commands[index].rejected += 1
    session.flagTransaction()
    throw outOfMemory
  }

  /// FUNCTION LOAD and FUNCTION RESTORE need memory, unlike the command's other forms.
  func checkMemoryForLibrary() throws(EngineError) {
    let limit = keyspace.settings.pointee.maxMemoryBytes
    guard limit > 0, keyspace.heap.usedBytes > limit, !keyspace.isReplaying, !keyspace.isReplica
    else { return }
    try environment.strictness.refuse(outOfMemory)
  }

  /// The OOM error, with a hint on how to make the command succeed.
  private var outOfMemory: EngineError {
    var error = EngineError.outOfMemory
    error.hint = MemoryLimit(keyspace).hint
    return error
  }

  /// An eviction inside a transaction would be logged before that transaction's earlier writes.
  private var mayEvict: Bool {
    !keyspace.isReplica && !keyspace.isReplaying && !isInExecutionUnit
      && environment.time.nowMilliseconds >= (pause?.end ?? .min)
  }

  /// Removes keys until memory is under `maxmemory`, or the policy allows no more. After an
  /// interrupt the next command removes the rest.
  func evict() throws(EngineError) {
    guard keyspace.settings.pointee.maxMemoryBytes > 0, mayEvict else { return }
    let now = environment.time.nowMilliseconds
    while keyspace.heap.usedBytes > keyspace.settings.pointee.maxMemoryBytes,
      !keyspace.interrupt.isSet
    {
      guard let (databaseIndex, entry) = keyspace.victim(now: now) else { break }
      try evict(entry, databaseIndex: databaseIndex, now: now)
    }
  }

  private func evict(_ entry: Entry, databaseIndex: Int, now: Int64) throws(EngineError) {
    let key = entry.key.copied
    keyspace.watches.marker?.noteRemoval(of: key, databaseIndex: databaseIndex)
    keyspace.databases[databaseIndex].pointee.remove(entry)
    keyspace.statistics.pointee.evictedKeys += 1
    keyspace.recentRemovals.append(KeyRemoval(key: key, reason: "evicted", time: now))
    withWord(key) { key in
      keyspace.changed(key, databaseIndex: databaseIndex, "evicted", .evicted)
      keyspace.waits.signalKeyAsReady(key, databaseIndex: databaseIndex)
    }
    let deletion = [[Array("DEL".utf8), key]]
    store.append(deletion, databaseIndex: databaseIndex, at: now, isInDigest: false)
    try commitLog()
    propagate(deletion, databaseIndex: databaseIndex, at: now)
  }
}
