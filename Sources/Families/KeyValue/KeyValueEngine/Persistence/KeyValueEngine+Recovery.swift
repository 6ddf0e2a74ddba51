import EngineAPI
import Storage

/// Opening: the newest snapshot, then the log behind it.
extension KeyValueEngine {
  /// Brings the keyspace to what the disk holds.
  func recover() throws(EngineError) {
    do throws(StorageError) { try read() } catch { throw error.engineError }
  }

  /// Reads everything anew, as opening does. Sessions keep what they wait for, watch and listen to;
  /// settings and statistics stay. After an error all keys are as they were.
  func read() throws(StorageError) {
    let previous = keyspace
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

  /// The seed of all hash tables. It is kept on the disk, so that whoever opens an image of it has
  /// the same tables. It need not survive a power cut: with another one only the tables differ.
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
      // A disk that refuses is told of by the log.
    }
    return drawn
  }

  private func readDisk() throws(StorageError) {
    recoveryReport = RecoverySnapshot()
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
        throw RecordFault(offset: 0, reason: "a record is not one of commands")
      }
      replay(record, for: replayer)
      if newest.count == RecoverySnapshot.recordsShownMax { newest.removeFirst() }
      newest.append((lsn, record))
    }
    recoveryReport.newestRecords = newest.map {
      RecoverySnapshot.Line(lsn: $0.lsn, text: RecoverySnapshot.text($0.record))
    }
    keyspace.settle(now: environment.time.nowMilliseconds)
    recoveryReport.keyCount = keyspace.keyCount
  }

  /// Runs the commands of a record at its time. What failed then fails again, and changes as
  /// little.
  func replay(_ record: CommandLog.Record, for session: KeyValueSession) {
    session.databaseIndex = record.databaseIndex
    let table = CommandTable.shared
    for command in record.commands {
      let words = session.splitter.copy(command)
      guard let found = table.command(words[0]), found.accepts(wordCount: words.count) else {
        continue
      }
      let call = Call(keyspace: keyspace, client: session, words: words, now: record.time)
      _ = try? found.run(call)
      keyspace.replacedLogCommands = nil
    }
  }
}
