import EngineAPI

/// Reads hashes with a common key prefix as rows. This is the inverse of ``HashLoader``.
///
/// The fields become columns, in order of first appearance. The key suffix becomes a `key` column,
/// unless a field duplicates it or it is only a row number.
final class HashRows: RowSource {
  private static let batchRowCount = 1024

  let columns: [Column]
  private let session: KeyValueSession
  private let prefix: [UInt8]
  /// The keys, with the prefix removed.
  private let keys: [[UInt8]]
  private let hasKeyColumn: Bool
  private var indexes: [[UInt8]: Int] = [:]
  private var next = 0

  init(named name: String, in session: KeyValueSession) throws(EngineError) {
    self.session = session
    let prefix = Array("\(name):".utf8)
    self.prefix = prefix
    let table = session.engine.keyspace.databases[session.databaseIndex].pointee.table
    let now = session.engine.environment.time.nowMilliseconds
    var keys: [[UInt8]] = []
    for entry in table.entries where entry.key.starts(with: prefix) && entry.typeName == "hash" {
      if let expiry = entry.expiry, expiry <= now { continue }
      keys.append(Array(entry.key.dropFirst(prefix.count)))
    }
    guard !keys.isEmpty else {
      throw .reply("ERR there is no hash whose key begins with '\(name):'", .reference)
    }
    // Sort numeric suffixes by value, so that 2 precedes 10.
    let areNumbers = keys.allSatisfy { !$0.isEmpty && $0.allSatisfy { $0 &- 48 < 10 } }
    keys.sort {
      areNumbers && $0.count != $1.count
        ? $0.count < $1.count : $0.lexicographicallyPrecedes($1)
    }
    self.keys = keys
    var names: [[UInt8]] = []
    var indexes: [[UInt8]: Int] = [:]
    var isKeyRedundant = true
    for key in keys {
      var hasKeyField = false
      Self.visit(prefix + key, session) { field, value in
        if value.elementsEqual(key) { hasKeyField = true }
        let field = Array(field)
        guard indexes[field] == nil else { return }
        indexes[field] = names.count
        names.append(field)
      }
      isKeyRedundant = isKeyRedundant && hasKeyField
    }
    let isCounted = keys.enumerated().allSatisfy { Array(String($0 + 1).utf8) == $1 }
    hasKeyColumn = !isKeyRedundant && !isCounted
    self.indexes = indexes
    columns = ((hasKeyColumn ? ["key"] : []) + names.map { String(decoding: $0, as: UTF8.self) })
      .map { Column($0, type: "text", kind: .text) }
  }

  private static func visit(
    _ key: [UInt8], _ session: KeyValueSession, _ body: (_ field: Word, _ value: Word) -> Void
  ) {
    let keyspace = session.engine.keyspace
    let table = keyspace.databases[session.databaseIndex].pointee.table
    guard let entry = key.withUnsafeBytes({ table.find($0) }) else { return }
    keyspace.hash(of: entry, now: session.engine.environment.time.nowMilliseconds).visit(body)
  }

  func nextBatch() throws(EngineError) -> RowBatch? {
    guard next < keys.count else { return nil }
    var batch = RowBatch(columnCount: columns.count)
    let end = min(next + Self.batchRowCount, keys.count)
    for key in keys[next..<end] {
      var cells = [[UInt8]?](repeating: nil, count: indexes.count)
      Self.visit(prefix + key, session) { field, value in
        if let index = indexes[Array(field)] { cells[index] = Array(value) }
      }
      if hasKeyColumn { batch.append(key) }
      for cell in cells { batch.append(cell) }
    }
    next = end
    return batch
  }

  var tag: String? { nil }
}
