import EngineAPI
import Storage

/// The log of the kv engine: what a record holds, and when it goes to the disk.
///
/// A record is one step, all or nothing. Integers are varints:
///
/// | field | |
/// | --- | --- |
/// | time | milliseconds since 1970 when the commands ran |
/// | database | the number selected |
/// | command count | 1, or more for a transaction |
/// | per command | word count, then each word as size and bytes |
final class CommandLog {
  static let prefix = "log"
  /// A larger buffer is handed to the disk before the next change, whatever `appendfsync` says.
  static let bufferSizeMax = 64 << 10

  let disk: any Disk
  var log: WriteAheadLog?
  /// What a refusal of the disk has left to do.
  var health = LogHealth.well
  /// No snapshot is tried before, in the environment's time.
  var nextRewriteMilliseconds: Int64 = 0
  /// Why the log could not be shortened when it was long enough; nil if it could.
  var rewriteFailure: StorageError?
  /// Size of the log after the last rewrite.
  var sizeAfterRewrite = 0

  init(disk: any Disk) { self.disk = disk }

  // MARK: - Writing

  func append(_ words: Words, databaseIndex: Int, at now: Int64) {
    let room = words.reduce(4 * Varint.sizeBytesMax) { $0 + Varint.sizeBytesMax + $1.count }
    append(atMost: room, databaseIndex: databaseIndex, at: now, commandCount: 1) { record in
      record.put(varint: UInt64(words.count))
      for word in words { record.put(sized: word) }
    }
  }

  func append(_ commands: [[[UInt8]]], databaseIndex: Int, at now: Int64) {
    let room = commands.joined().reduce((3 + commands.count) * Varint.sizeBytesMax) {
      $0 + Varint.sizeBytesMax + $1.count
    }
    append(atMost: room, databaseIndex: databaseIndex, at: now, commandCount: commands.count) {
      record in
      for words in commands {
        record.put(varint: UInt64(words.count))
        for word in words { word.withUnsafeBytes { record.put(sized: $0) } }
      }
    }
  }

  @inline(__always)
  private func append(
    atMost room: Int, databaseIndex: Int, at now: Int64, commandCount: Int,
    _ putCommands: (inout ByteWriter) -> Void
  ) {
    ByteWriter.with(room: room) { record in
      record.put(signed: now)
      record.put(varint: UInt64(databaseIndex))
      record.put(varint: UInt64(commandCount))
      putCommands(&record)
      _ = log?.append(record.written)
    }
  }

  /// Whether something is to be done before the next change; see ``KeyValueEngine/prepareLog()``.
  @inline(__always)
  func needsCare(_ setting: LogSync) -> Bool {
    guard let log else { return false }
    return !health.isWell || log.bufferedSizeBytes >= Self.bufferSizeMax
      || setting == .always && log.durableLSN < log.endLSN
  }

  /// Hands the buffer to the disk. If it refuses, the buffer is kept.
  func write() throws(StorageError) {
    do throws(StorageError) { try log?.write() } catch {
      health = .writeDue(error)
      throw error
    }
  }

  /// Makes everything durable.
  func sync(at now: Int64) throws(StorageError) {
    log?.lastSyncMilliseconds = now
    try write()
    do throws(StorageError) { try log?.sync() } catch {
      health = .rewriteDue(error)
      throw error
    }
  }

  func needsRewrite(_ settings: Settings) -> Bool {
    guard let log, settings.logRewritePercentage > 0 else { return false }
    let size = log.segmentSizeBytes
    guard size > settings.logRewriteSizeMin else { return false }
    let base = max(sizeAfterRewrite, 1)
    return size / base * 100 >= settings.logRewritePercentage + 100
  }

  // MARK: - Reading

  /// One record, decoded.
  struct Record: Equatable {
    var time: Int64
    var databaseIndex: Int
    var commands: [[[UInt8]]]
  }

  /// - Returns: nil if the bytes are no record.
  static func decode(_ payload: [UInt8]) -> Record? {
    payload.withUnsafeBytes { bytes in
      var reader = RecordReader(bytes)
      do throws(RecordFault) {
        let time = try reader.signed()
        let database = try reader.varint()
        let commands = try reader.list { (reader) throws(RecordFault) in
          try reader.list { (reader) throws(RecordFault) in try reader.array() }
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

/// What happens between statements.
extension CommandLog {
  /// How long `everysec` waits.
  static let syncIntervalMilliseconds: Int64 = 1000

  func needsPeriodicSync(_ setting: LogSync, now: Int64) -> Bool {
    nextSync(setting).map { $0 <= now } ?? false
  }

  /// When the next periodic sync is due; nil if there is nothing to sync.
  func nextSync(_ setting: LogSync) -> Int64? {
    guard let log else { return nil }
    if !health.isWell { return log.lastSyncMilliseconds + Self.syncIntervalMilliseconds }
    return setting == .everySecond ? log.nextSyncMilliseconds : nil
  }
}
