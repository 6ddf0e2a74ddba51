import EngineAPI
import Storage

/// Command execution: the checks before a command, and the logging and notifications after it.
extension KeyValueEngine {
  /// Runs one command of a session.
  func execute(_ words: Words, for session: KeyValueSession) throws(EngineError) -> Outcome {
    guard session.wait == nil else {
      throw .reply(
        "ERR this session is blocked; wait for the reply or cancel the command", .conflict)
    }
    if pause != nil, isPaused(words, for: session) {
      postpone(words, for: session)
      return .blocked(waitsFor: nil)
    }
    let reply: Reply
    do throws(EngineError) {
      reply = try respond(
        to: words, commandIndex: CommandTable.shared.index(of: words[0]), for: session)
    } catch {
      if session.shouldSuppressReply() { return .printed("", then: nil) }
      throw error
    }
    if session.wait != nil { return .blocked(waitsFor: nil) }
    // Subscription confirmations are messages, not replies, so CLIENT REPLY does not suppress them.
    let isSilent =
      session.shouldSuppressReply() && !words[0].text.lowercased().hasSuffix("subscribe")
    return isSilent ? .printed("", then: nil) : .reply(session.adaptedToProtocol(reply))
  }

  /// Runs a command, and then serves the clients that waited for its keys.
  /// - Parameter commandIndex: the index in the ``CommandTable``; nil for an unknown command.
  @inline(__always)
  func respond(to words: Words, commandIndex: Int?, for session: KeyValueSession)
    throws(EngineError) -> Reply
  {
    session.lastTrace.begin()
    let reply: Reply
    do throws(EngineError) {
      reply = try run(words, commandIndex, for: session)
    } catch {
      keyspace.statistics.pointee.noteError(error.code)
      // A script keeps the writes that it made before it failed.
      try endCommand()
      throw error
    }
    try endCommand()
    return reply
  }

  @inline(__always)
  private func endCommand() throws(EngineError) {
    guard keyspace.waits.hasReadyKeys || !deferredWork.isEmpty, !isInExecutionUnit else { return }
    for work in exchange(&deferredWork, with: []) { work(self) }
    try serveWaits()
  }

  private func run(_ words: Words, _ index: Int?, for session: KeyValueSession) throws(EngineError)
    -> Reply
  {
    if session.isExcess { try admitExcessClient(session) }
    if keyspace.settings.pointee.idleTimeoutSeconds > 0 { restartIdleTimer(of: session) }
    let table = CommandTable.shared
    guard let index else {
      // SENTINEL is not in the table, because a standalone server does not have it.
      if session.queuedCommands == nil,
        let reply = try Call(keyspace: keyspace, client: session, words: words, now: 0)
          .delegatedReply()
      {
        return reply
      }
      session.flagTransaction()
      throw .unknownCommand(words, nearest: table.nearest(to: words[0].text))
    }
    let command = table.commands[index]
    if session.queuedCommands != nil { try rejectIfBusy(command, for: session) }
    try check(command, index, words, for: session)
    if session.queuedCommands != nil, !command.flags.contains(.notQueued) {
      guard !command.flags.contains(.notInTransaction) else {
        session.flagTransaction()
        throw .reply("ERR Command not allowed inside a transaction")
      }
      session.queuedCommands?.append(words.map(\.copied))
      return .status("QUEUED")
    }
    return try perform(command, index, words, for: session)
  }

  private func check(
    _ command: Command, _ index: Int, _ words: Words, for session: KeyValueSession
  ) throws(EngineError) {
    guard command.accepts(wordCount: words.count) else {
      keyspace.statistics.pointee.commands[index].rejected += 1
      session.flagTransaction()
      let error = EngineError.wrongArgumentCount(command.name)
      guard command.name == "exec" else { throw error }
      // A malformed EXEC still ends the transaction.
      session.endTransaction()
      throw .reply(
        "EXECABORT Transaction discarded because of: " + error.message.dropFirst("ERR ".count))
    }
    if session.protocolVersion == 2, session.subscriptionCount + session.shardChannels.count > 0,
      !command.flags.contains(.whileSubscribed)
    {
      throw .onlyWhileSubscribed(command.name)
    }
    if session.needsAdmission, let delegate {
      try admit(command, words, for: session, by: delegate)
    }
    if command.flags.contains(.write), store.needsPreparation(keyspace.settings.pointee.logSync) {
      do throws(EngineError) { try prepareLog() } catch {
        session.flagTransaction()
        throw error
      }
    }
    if command.flags.contains(.executionUnit) { prepareLogForScript() }
    guard keyspace.settings.pointee.maxMemoryBytes > 0, !isInExecutionUnit else { return }
    try makeRoom(for: command, index, session)
  }

  /// A script might only read, so a log failure is saved and reported at its first write.
  private func prepareLogForScript() {
    logWriteError = nil
    guard store.needsPreparation(keyspace.settings.pointee.logSync) else { return }
    do throws(EngineError) { try prepareLog() } catch { logWriteError = error }
  }

  /// Runs a command that has been checked, then logs what it changed.
  func perform(
    _ command: Command, _ index: Int, _ words: Words, for session: KeyValueSession
  ) throws(EngineError) -> Reply {
    var keyspace = keyspace
    let time = environment.time
    let now = executionUnitMilliseconds ?? time.nowMilliseconds
    session.commandMilliseconds = (session.commandMilliseconds?.first ?? now, now)
    if now < keyspace.expiredUntil, !isInExecutionUnit {
      checkpointAfterClockRewind()
      keyspace = self.keyspace
    }
    let call = Call(keyspace: keyspace, client: session, words: words, now: now)
    let isPausedRead = command.flags.contains(.readOnly) && now < (pause?.end ?? .min)
    if isPausedRead { call.keyspace.keepsExpiredKeys = true }
    defer { if isPausedRead { call.keyspace.keepsExpiredKeys = false } }
    let changesBefore = keyspace.changeCount
    let databaseBefore = session.databaseIndex
    if monitorCount > 0, command.flags.contains(.executionUnit) {
      feedMonitors(command, words, of: session, at: call.now)
    }
    let isTracking = keyspace.watches.tracking.isOn
    if isTracking, !session.isScripted { keyspace.watches.tracking.changingSessionID = session.id }
    let start = time.monotonicNanoseconds
    var (reply, failure) = (Reply.null, EngineError?.none)
    do throws(EngineError) {
      reply = try command.execute(call, markedBy: keyspace.watches.marker)
      // An interrupted read may have produced only a partial reply.
      if command.flags.contains(.readOnly) { try call.stopIfInterrupted() }
    } catch {
      failure = error
    }
    let duration = time.monotonicNanoseconds &- start
    // Rolling a script back replaces the keyspace.
    if keyspace !== self.keyspace { keyspace = self.keyspace }
    if isTracking { track(command, words, for: session) }
    if session.retriedKey == nil { recordStatistics(index, duration: duration, call, in: keyspace) }
    if monitorCount > 0, !command.flags.contains(.executionUnit) {
      feedMonitors(command, words, of: session, at: call.now)
    }
    let changeCount = keyspace.changeCount - changesBefore
    session.lastTrace.note(
      index, words, keyIndex: command.keys.first, databaseIndex: databaseBefore,
      changeCount: changeCount, nanoseconds: duration)
    if changeCount != 0 {
      keyspace.statistics.pointee.peakMemoryBytes = max(
        keyspace.statistics.pointee.peakMemoryBytes, keyspace.heap.usedBytes)
      if command.isLogged {
        session.lastTrace.logged = try log(words, databaseIndex: databaseBefore, at: now)
      }
    }
    guard let failure else { return reply }
    keyspace.statistics.pointee.commands[index].failed += 1
    throw MissingCommands.explaining(failure, of: command.name, words)
  }

  /// Updates CLIENT TRACKING after a command. A script's reads count for its caller.
  private func track(_ command: Command, _ words: Words, for session: KeyValueSession) {
    let client = session.isScripted ? scriptRuntime.run?.caller ?? session : session
    keyspace.watches.tracking.noteRead(command, words, by: client)
    guard !isInExecutionUnit else { return }
    if command.name != "client", client.queuedCommands == nil {
      client.tracking?.isNextMarked = false
    }
    keyspace.watches.tracking.endCommand(keyCountMax: keyspace.settings.pointee.trackedKeyCountMax)
  }

  /// Handles a clock that moved back to before the expiry time of a deleted key. Replay would
  /// resurrect the key, so later records must follow a snapshot that does not contain it.
  private func checkpointAfterClockRewind() {
    keyspace.expiredUntil = .min
    // If the checkpoint fails, the next write reports the error.
    do throws(EngineError) { try checkpoint() } catch {}
  }

  @inline(__always)
  private func recordStatistics(_ index: Int, duration: UInt64, _ call: Call, in keyspace: Keyspace)
  {
    let statistics = keyspace.statistics
    statistics.pointee.noteCall(of: index, nanoseconds: duration, now: call.now)
    let limit = keyspace.settings.pointee.slowlogMicroseconds
    if limit >= 0, duration >= UInt64(limit) * 1000 {
      keyspace.slowlog.add(call.words, nanoseconds: duration, now: call.now, session: call.client)
    }
    let threshold = keyspace.settings.pointee.latencyThresholdMilliseconds
    if threshold > 0, duration >= UInt64(threshold) * 1_000_000 {
      let isFast = CommandTable.shared.commands[index].flags.contains(.fast)
      keyspace.latency.add(
        isFast ? "fast-command" : "command", nanoseconds: duration, now: call.now)
    }
  }

  // MARK: - Logging

  /// Logs a command's effects. Inside EXEC, appends them to the transaction's record instead.
  /// - Returns: the log range of the command's own record; empty if it has none.
  private func log(_ words: Words, databaseIndex: Int, at now: Int64) throws(EngineError)
    -> Range<UInt64>
  {
    let replaced = keyspace.replacedLogCommands.take()
    guard !keyspace.isReplaying else { return 0..<0 }
    if transactionRecord != nil {
      let commands = replaced ?? [words.map(\.copied)]
      transactionRecord?.append(contentsOf: selecting(databaseIndex, commands))
      return 0..<0
    }
    let logged =
      if let replaced {
        store.append(replaced, databaseIndex: databaseIndex, at: now)
      } else {
        store.append(words, databaseIndex: databaseIndex, at: now)
      }
    try commitLog()
    if delegate != nil {
      propagate(replaced ?? [words.map(\.copied)], databaseIndex: databaseIndex, at: now)
    }
    return logged
  }

  /// Logs a read that has cached its result in a value, so that recovery rebuilds the same bytes.
  /// It does not count as a change. In a cluster, each node keeps its own cache.
  func logCacheUpdate(_ call: Call) {
    guard !keyspace.isReplaying, isStandalone, store.health.isHealthy else { return }
    let (commands, index) = ([call.words.map(\.copied)], call.client.databaseIndex)
    guard transactionRecord == nil else {
      transactionRecord?.append(contentsOf: selecting(index, commands))
      return
    }
    store.append(commands, databaseIndex: index, at: call.now, isInDigest: false)
    if keyspace.settings.pointee.logSync.isAlways { syncPeriodically(call.now) }
  }

  /// Prefixes commands with SELECT, because a transaction may switch databases between commands.
  func selecting(_ databaseIndex: Int, _ commands: [[[UInt8]]]) -> [[[UInt8]]] {
    [[Array("SELECT".utf8), Array(String(databaseIndex).utf8)]] + commands
  }

  /// Writes the record of a transaction, if it changed anything.
  func logTransaction(of session: KeyValueSession, at now: Int64) throws(EngineError) {
    guard let record = transactionRecord else { return }
    transactionRecord = nil
    guard !record.isEmpty, !keyspace.isReplaying else { return }
    session.lastTrace.logged = store.append(record, databaseIndex: 0, at: now)
    try commitLog()
    propagate(record, databaseIndex: 0, at: now)
  }

  /// With `appendfsync always`, syncs the newest records before they are acknowledged, and rolls
  /// the change back if that fails. Otherwise the buffer is written before the next change or
  /// before the reply is sent, whichever comes first. A cluster's node writes it at once, because
  /// its replies and its replication do not wait for that.
  func commitLog() throws(EngineError) {
    let settings = keyspace.settings
    let isSynced = settings.pointee.logSync.isAlways
    if isSynced || environment.isClusterNode {
      do throws(StorageError) {
        try isSynced ? store.sync(at: environment.time.nowMilliseconds) : store.write()
      } catch {
        rollBack(after: error)
        throw .notLogged(error)
      }
    }
    if store.needsRewrite(settings) { rewriteLog() }
  }

  /// Rewrites a log that has grown too long. The triggering change is already logged, so a failure
  /// here does not fail that command.
  private func rewriteLog() {
    do throws(StorageError) {
      try writeSnapshot()
      store.rewriteFailure = nil
    } catch {
      store.rewriteFailure = error
    }
  }
}
