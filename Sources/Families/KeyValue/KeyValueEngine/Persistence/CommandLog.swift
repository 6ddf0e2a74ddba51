import EngineAPI
import Storage

/// The kv engine's command log: its record format and its write and sync policy.
///
/// Each record is applied atomically. Integers are varints:
///
/// | field | |
/// | --- | --- |
/// | time | the Unix time in milliseconds at which the commands ran |
/// | database | the index of the selected database |
/// | command count | 1, or more for a transaction |
/// | per command | word count, then each word as size and bytes |
final class CommandLog {
  static let prefix = "log"
  /// A larger buffer is written to disk before the next change, regardless of `appendfsync`.
  static let bufferSizeMax = 64 << 10

  let disk: any Disk
  private let budget: StatementBudget
  var log: WriteAheadLog?
  /// The recovery work that is pending after a disk error.
  var health = LogHealth.healthy
  /// The earliest time, on the environment's clock, at which a snapshot may be retried.
  var nextRewriteMilliseconds: Int64 = 0
  /// The error of the last automatic log rewrite; nil if it succeeded.
  var rewriteFailure: StorageError?

  init(disk: any Disk, budget: StatementBudget) { (self.disk, self.budget) = (disk, budget) }

  // MARK: - Writing

  /// - Returns: the position of the record.
  func append(_ words: Words, databaseIndex: Int, at now: Int64) -> Range<UInt64> {
    var room = (4 &+ words.count) &* Varint.sizeBytesMax
    for index in 0..<words.count { room &+= words[index].count }
    return append(atMost: room, databaseIndex: databaseIndex, at: now, commandCount: 1) { record in
      record.put(varint: UInt64(words.count))
      for index in 0..<words.count { record.put(sized: words[index]) }
    }
  }

  /// - Parameter isInDigest: false for a record that a replay need not repeat exactly.
  @discardableResult
  func append(_ commands: [[[UInt8]]], databaseIndex: Int, at now: Int64, isInDigest: Bool = true)
    -> Range<UInt64>
  {
    let room = commands.joined().reduce((3 + commands.count) * Varint.sizeBytesMax) {
      $0 + Varint.sizeBytesMax + $1.count
    }
    return append(
      atMost: room, databaseIndex: databaseIndex, at: now, commandCount: commands.count,
      isInDigest: isInDigest
    ) { record in
      for words in commands {
        record.put(varint: UInt64(words.count))
        for word in words { word.withUnsafeBytes { record.put(sized: $0) } }
      }
    }
  }

  @inline(__always)
  private func append(
    atMost room: Int, databaseIndex: Int, at now: Int64, commandCount: Int, isInDigest: Bool = true,
    _ putCommands: (inout ByteWriter) -> Void
  ) -> Range<UInt64> {
    guard let log else { return 0..<0 }
    return ByteWriter.with(capacity: room) { record in
      record.put(signed: now)
      let timeSizeBytes = record.written.count
      record.put(varint: UInt64(databaseIndex))
      record.put(varint: UInt64(commandCount))
      putCommands(&record)
      if isInDigest {
        let bytes = UnsafeRawBufferPointer(record.written)
        budget.noteWrite(UnsafeRawBufferPointer(rebasing: bytes[timeSizeBytes...]))
      }
      return log.append(record.written)..<log.endLSN
    }
  }

  /// Whether the log needs work before the next change; see ``KeyValueEngine/prepareLog()``.
  @inline(__always)
  func needsPreparation(_ setting: LogSync) -> Bool {
    guard let log else { return false }
    return !health.isHealthy || log.bufferedSizeBytes >= Self.bufferSizeMax
      || setting.isAlways && log.durableLSN < log.endLSN
  }

  /// Writes the buffer to disk. If the write fails, the buffer is kept.
  func write() throws(StorageError) {
    do throws(StorageError) { try log?.write() } catch {
      health = .writeDue(error)
      throw error
    }
  }

  /// Writes the buffer and syncs the log, making all records durable.
  func sync(at now: Int64) throws(StorageError) {
    log?.lastSyncMilliseconds = now
    try write()
    do throws(StorageError) { try log?.sync() } catch {
      health = .rewriteDue(error)
      throw error
    }
  }

  /// Whether the log has reached `auto-aof-rewrite-percentage` of the last snapshot's size. The
  /// cost of snapshots is then proportional to the writes, however large the data grows.
  func needsRewrite(_ settings: UnsafePointer<Settings>) -> Bool {
    let percentage = settings.pointee.logRewritePercentage
    guard let log, percentage > 0 else { return false }
    let size = log.segmentSizeBytes
    return size > settings.pointee.logRewriteSizeMin
      && size * 100 / percentage >= log.checkpointSizeBytes
  }

  // MARK: - Reading

  /// A decoded log record.
  struct Record: Equatable {
    var time: Int64
    var databaseIndex: Int
    var commands: [[[UInt8]]]
  }

  /// - Returns: nil if the bytes are not a valid record.
  static func decode(_ payload: [UInt8]) -> Record? {
    payload.withUnsafeBytes { bytes in
      var reader = RecordReader(bytes)
      do throws(RecordError) {
        let time = try reader.signed()
        let database = try reader.varint()
        let commands = try reader.list { (reader) throws(RecordError) in
          try reader.list { (reader) throws(RecordError) in try reader.array() }
        }
        try reader.finish()
        guard database < Keyspace.databaseCount, commands.allSatisfy({ !$0.isEmpty }) else {
          return nil
        }
        return Record(time: time, databaseIndex: Int(database), commands: commands)
      } catch { return nil }
    }
  }
}

/// Periodic syncs, which run between statements.
extension CommandLog {
  /// The sync interval of `appendfsync everysec`.
  static let syncIntervalMilliseconds: Int64 = 1000

  func needsPeriodicSync(_ setting: LogSync, now: Int64) -> Bool {
    nextSync(setting).map { $0 <= now } ?? false
  }

  /// When the next periodic sync is due; nil if there is nothing to sync.
  func nextSync(_ setting: LogSync) -> Int64? {
    guard let log else { return nil }
    if !health.isHealthy { return log.lastSyncMilliseconds + Self.syncIntervalMilliseconds }
    return setting.isEverySecond ? log.nextSyncMilliseconds : nil
  }
}
