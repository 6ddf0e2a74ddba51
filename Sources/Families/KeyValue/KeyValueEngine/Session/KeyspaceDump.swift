import EngineAPI

/// Implements `\dump`: the commands that recreate an engine's data, in Loupe or in Redis.
///
/// Keys are sorted bytewise, so engines with equal data produce equal output, except for the
/// element order of sets and hashes.
final class KeyspaceDump: RowSource {
  private static let batchKeyCount = 256

  let columns = [Column("dump", type: "text", kind: .line)]
  var tag: String? { nil }
  var isStreaming: Bool { true }

  private let keyspace: Keyspace
  private let nowMilliseconds: Int64
  private var addresses: ArraySlice<(database: Int, key: [UInt8])>
  /// The database selected by the last emitted command.
  private var database = 0
  private var hasBegun = false

  init(_ keyspace: Keyspace, nowMilliseconds: Int64) {
    self.keyspace = keyspace
    self.nowMilliseconds = nowMilliseconds
    var addresses: [(database: Int, key: [UInt8])] = []
    for database in 0..<Keyspace.databaseCount {
      let keys = keyspace.databases[database].pointee.table.entries.map(\.key.copied)
        .sorted { $0.lexicographicallyPrecedes($1) }
      addresses += keys.map { (database, $0) }
    }
    self.addresses = addresses[...]
  }

  func nextBatch() throws(EngineError) -> RowBatch? {
    guard !addresses.isEmpty || !hasBegun else { return nil }
    var batch = RowBatch(columnCount: 1)
    if !hasBegun {
      hasBegun = true
      for library in keyspace.libraries {
        append(["FUNCTION", "LOAD", "REPLACE"].map { Array($0.utf8) } + [library.text], to: &batch)
      }
    }
    for address in addresses.prefix(Self.batchKeyCount) {
      write(address.database, address.key, to: &batch)
    }
    addresses = addresses.dropFirst(Self.batchKeyCount)
    return batch
  }

  private func write(_ database: Int, _ key: [UInt8], to batch: inout RowBatch) {
    let found = key.withUnsafeBytes { keyspace.databases[database].pointee.table.find($0) }
    guard let entry = found, entry.expiry.map({ $0 > nowMilliseconds }) ?? true else { return }
    if database != self.database {
      self.database = database
      append([Array("SELECT".utf8), Array("\(database)".utf8)], to: &batch)
    }
    let payload = ValueDump.payload(of: entry).dropLast(DumpWriter.footerSizeBytes)
    let commands = payload.withUnsafeBytes { ValueDump.commands($0, key: key) } ?? []
    for command in commands { append(command, to: &batch) }
    if let expiry = entry.expiry {
      append([Array("PEXPIREAT".utf8), key, Array("\(expiry)".utf8)], to: &batch)
    }
  }

  private func append(_ words: [[UInt8]], to batch: inout RowBatch) {
    batch.append(words.map(QuotedBytes.plain).joined(separator: " "))
  }
}
