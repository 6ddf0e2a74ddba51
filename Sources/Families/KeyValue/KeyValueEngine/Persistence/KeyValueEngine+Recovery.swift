import EngineAPI
import Storage

/// Recovery: loads the newest snapshot and then replays the log after it.
extension KeyValueEngine {
  /// Rebuilds the keyspace from disk.
  func recover() throws(EngineError) {
    do throws(StorageError) { try reload() } catch { throw error.engineError }
  }

  /// Reloads the keyspace from disk, as at startup. Sessions keep their waits, watches and
  /// subscriptions, and settings and statistics carry over. On error the keyspace is unchanged.
  func reload() throws(StorageError) {
    let previous = keyspace
    // Views must not mark the replayed commands.
    let marker = previous.watches.marker.take()
    defer { previous.watches.marker = marker }
    keyspace = Keyspace(
      environment: environment, hashSeed: previous.hashSeed, succeeding: previous)
    keyspace.isReplica = previous.isReplica
    do throws(StorageError) { try readDisk() } catch {
      keyspace = previous
      throw error
    }
    keyspace.settings.pointee = previous.settings.pointee
    keyspace.didExpire = previous.didExpire
    keepStatistics(of: previous)
  }

  private func keepStatistics(of previous: Keyspace) {
    let unsavedCount = keyspace.changeCount
    swap(&keyspace.statistics.pointee, &previous.statistics.pointee)
    keyspace.statistics.pointee.changeCountAtSnapshot = keyspace.changeCount - unsavedCount
  }

  /// The seed of all hash tables. It is stored on disk so that an engine opened from a disk image
  /// has identical tables. It need not survive a power failure, as another seed changes only the
  /// table layout.
  static func hashSeed(_ environment: Environment) -> UInt64 {
    let drawn = StableHash.hash("kv.hash", seed: environment.seed)
    do throws(DiskError) {
      let file = try environment.disk.open("hash-seed", create: true)
      let bytes = try file.read(at: 0, count: 8)
      if bytes.count == 8 {
        return bytes.withUnsafeBytes { UInt64(littleEndian: $0.loadUnaligned(as: UInt64.self)) }
      }
      try file.write(withUnsafeBytes(of: drawn.littleEndian) { Array($0) }, at: 0)
    } catch {
      // Ignore the error: the log will report a failing disk.
    }
    return drawn
  }

  private func readDisk() throws(StorageError) {
    recoveryReport = RecoveryViewModel()
    let snapshot = try SnapshotFile.loadNewest(into: keyspace, from: environment.disk)
    recoveryReport.snapshotFile = snapshot?.fileName
    if snapshot != nil { recoveryReport.snapshotKeyCount = keyspace.keyCount }
    keyspace.isReplaying = true
    defer { keyspace.isReplaying = false }
    let replayer = KeyValueSession(name: "log", id: 0, engine: self)
    var newest: [(lsn: UInt64, record: CommandLog.Record)] = []
    (store.log, recoveryReport.log) = try WriteAheadLog.recover(
      on: environment.disk, prefix: CommandLog.prefix, after: snapshot,
      policy: LogPolicy(syncIntervalMilliseconds: CommandLog.syncIntervalMilliseconds),
      now: environment.time.nowMilliseconds
    ) { lsn, payload in
      guard let record = CommandLog.decode(payload) else {
        throw RecordError(offset: 0, reason: "a record is not one of commands")
      }
      // The keys of the snapshot must not seem more recently used than those of the log.
      if newest.isEmpty { keyspace.markAllNew(now: record.time) }
      replay(record, for: replayer)
      if newest.count == RecoveryViewModel.recordsShownMax { newest.removeFirst() }
      newest.append((lsn, record))
    }
    if newest.isEmpty { keyspace.markAllNew(now: environment.time.nowMilliseconds) }
    recoveryReport.newestRecords = newest.map {
      RecoveryViewModel.Line(lsn: $0.lsn, text: LoggedCommands($0.record).text)
    }
    keyspace.normalize(now: environment.time.nowMilliseconds)
    recoveryReport.keyCount = keyspace.keyCount
  }

  /// Replays a record's commands at its timestamp. A command that failed originally fails again,
  /// with the same effects.
  func replay(_ record: CommandLog.Record, for session: KeyValueSession) {
    // A canceled script is rolled back by a replay, which that cancellation must not stop.
    let wasDeferred = environment.interrupt.setDeferred(true)
    defer { environment.interrupt.setDeferred(wasDeferred) }
    session.databaseIndex = record.databaseIndex
    let table = CommandTable.shared
    for command in record.commands {
      let words = session.splitter.copy(command)
      guard let found = table.command(words[0]), found.accepts(wordCount: words.count) else {
        continue
      }
      let call = Call(keyspace: keyspace, client: session, words: words, now: record.time)
      do throws(EngineError) {
        _ = try found.execute(call, markedBy: keyspace.watches.marker)
      } catch {
        assert(error.category != .interrupted, "a logged command is replayed completely")
      }
      keyspace.replacedLogCommands = nil
    }
  }
}
