import EngineAPI
import SQLSyntax

/// The counters of `pg_stat_statements`, by role, database and normalized statement.
///
/// Statements are counted only while some database has the extension. The counters are in memory,
/// so a restart clears them; an image of the undo journal keeps them through ``restoringCommand``.
///
/// **Source:** PostgreSQL 15, manual, appendix "pg_stat_statements"; Welford's running variance.
final class StatementStatistics {
  /// `pg_stat_statements.max`.
  private static let entryCountMax = 5000

  struct Key: Hashable {
    var role: ObjectID
    var database: ObjectID
    var fingerprint: UInt64
  }

  struct Entry {
    let key: Key
    let query: String
    /// Orders the entries by their first call.
    let number: Int
    var callCount = 0
    var rowCount = 0
    var buffers = BufferUsage()
    var walRecordCount = 0
    var walSizeBytes = 0
    var walImageCount = 0
    var minMilliseconds = Double.infinity
    var maxMilliseconds = 0.0
    var meanMilliseconds = 0.0
    /// The sum of squared differences from the mean.
    var squaredDeviation = 0.0

    mutating func add(milliseconds: Double) {
      callCount += 1
      let difference = milliseconds - meanMilliseconds
      meanMilliseconds += difference / Double(callCount)
      squaredDeviation += difference * (milliseconds - meanMilliseconds)
      minMilliseconds = min(minMilliseconds, milliseconds)
      maxMilliseconds = max(maxMilliseconds, milliseconds)
    }
  }

  private var entries: [Key: Entry] = [:]
  private var lastNumber = 0
  /// How often entries were evicted to make room.
  private(set) var evictionCount = 0
  /// When all counters were last reset, in microseconds since 2000; nil before the first statement.
  private(set) var resetMicroseconds: Int64?
  private var installation = (catalogVersion: -1, isInstalled: false)

  var sorted: [Entry] { entries.values.sorted { $0.number < $1.number } }

  func isInstalled(in catalog: Catalog) -> Bool {
    if installation.catalogVersion != catalog.version {
      let named = catalog.objects(with: .name(StatementStatisticsExtension.name))
      let exists = named.contains { catalog.relation($0).flatMap(catalog.extensionID) != nil }
      installation = (catalog.version, exists)
    }
    return installation.isInstalled
  }

  func add(_ sample: StatementSample, rowCount: Int, of session: SQLSession) {
    let statement = sample.statement
    let key = Key(
      role: session.roles.current.id, database: session.databaseID,
      fingerprint: statement.fingerprint)
    if resetMicroseconds == nil { resetMicroseconds = session.evaluation.statementTime }
    if entries[key] == nil {
      if entries.count >= Self.entryCountMax { evictLeastUsed() }
      lastNumber += 1
      entries[key] = Entry(key: key, query: statement.query, number: lastNumber)
    }
    entries[key]?.add(milliseconds: sample.elapsedMilliseconds(in: session))
    entries[key]?.rowCount += rowCount
    let buffers = entries[key]?.buffers ?? BufferUsage()
    entries[key]?.buffers = buffers + sample.buffers
    entries[key]?.walRecordCount += sample.wal.recordCount
    entries[key]?.walSizeBytes += sample.wal.sizeBytes
    entries[key]?.walImageCount += sample.wal.imageCount
  }

  private func evictLeastUsed() {
    let byUse = entries.values.sorted { ($0.callCount, $0.number) < ($1.callCount, $1.number) }
    for entry in byUse.prefix(Self.entryCountMax / 20) { entries[entry.key] = nil }
    evictionCount += 1
  }

  func reset(atMicroseconds time: Int64, where isChosen: (Key) -> Bool) {
    entries = entries.filter { !isChosen($0.key) }
    if entries.isEmpty { (evictionCount, resetMicroseconds) = (0, time) }
  }
}

/// Keeping the counters in an image of the undo journal.
extension StatementStatistics {
  static let restoringPrefix = "\\statistics "

  /// A command that gives a new engine these counters; nil if nothing was counted.
  var restoringCommand: String? {
    guard let resetMicroseconds else { return nil }
    var bytes: [UInt8] = []
    bytes.append(number: resetMicroseconds)
    bytes.append(number: evictionCount)
    bytes.append(list: sorted) { bytes, entry in
      bytes.append(number: entry.key.role)
      bytes.append(number: entry.key.database)
      bytes.append(number: Int64(bitPattern: entry.key.fingerprint))
      bytes.append(text: entry.query)
      for field in Self.counts { bytes.append(number: entry[keyPath: field]) }
      for field in Self.times {
        bytes.append(number: Int64(bitPattern: entry[keyPath: field].bitPattern))
      }
    }
    return Self.restoringPrefix + Base64.text(of: bytes)
  }

  private static var counts: [WritableKeyPath<Entry, Int>] {
    [\.callCount, \.rowCount, \.walRecordCount, \.walSizeBytes, \.walImageCount]
  }

  private static var times: [WritableKeyPath<Entry, Double>] {
    [\.minMilliseconds, \.maxMilliseconds, \.meanMilliseconds, \.squaredDeviation]
  }

  func restore(from command: String) throws(EngineError) {
    let bytes = Base64.bytes(of: String(command.dropFirst(Self.restoringPrefix.count))) ?? []
    let isValid = bytes.withUnsafeBytes { buffer in
      var reader = RecordReader(buffer)
      return (try? read(&reader)) != nil
    }
    guard isValid else { throw .internalError("the saved statement statistics are damaged") }
  }

  private func read(_ reader: inout RecordReader) throws(RecordError) {
    resetMicroseconds = try reader.signed()
    evictionCount = try reader.number()
    for _ in 0..<(try reader.count()) {
      let key = Key(
        role: try reader.number(), database: try reader.number(),
        fingerprint: UInt64(bitPattern: try reader.signed()))
      lastNumber += 1
      var entry = Entry(key: key, query: try reader.text(), number: lastNumber)
      for field in Self.counts { entry[keyPath: field] = try reader.number() }
      for field in Self.times {
        entry[keyPath: field] = Double(bitPattern: UInt64(bitPattern: try reader.signed()))
      }
      entries[key] = entry
    }
  }
}
