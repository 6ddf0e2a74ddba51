import EngineAPI

/// The rows of one committed table that a gateway's transaction has fetched into its heap.
///
/// Invariants:
/// 1. A row is loaded at most once, so a fetch never undoes the transaction's own changes.
/// 2. A loaded row is in every committed index. DDL fetches the whole table before it builds
///    another index or changes stored values.
final class CachedTable {
  /// A statement may fetch this often, plus once per ``rowsPerRequest`` rows of the table. It then
  /// fetches the whole table, which bounds its round trips.
  private static let missCountMin = 8
  private static let rowsPerRequest = 100

  private struct Fetch: Hashable {
    var keyspace: ObjectID
    var interval: KeyInterval
  }

  let layout: TableLayout
  /// The key in the store of each loaded row version.
  private(set) var rowKeys: [Int: [UInt8]] = [:]
  private var loadedKeys: Set<[UInt8]> = []
  /// Whether each earlier fetch took exclusive locks.
  private var fetched: [Fetch: Bool] = [:]
  private(set) var isComplete = false
  /// The state of the running statement.
  var statement = (missCount: 0, isExclusive: false)
  private unowned let session: SQLSession

  init(_ layout: TableLayout, _ session: SQLSession) {
    (self.layout, self.session) = (layout, session)
  }

  func fetchAll(from store: any GatewayStore) throws(EngineError) {
    try fetchRows(missing([.all], in: layout.keyspace), store)
    isComplete = true
  }

  func fetch(_ intervals: [KeyInterval], in index: ObjectID, from store: any GatewayStore)
    throws(EngineError)
  {
    guard !isComplete || statement.isExclusive else { return }
    let wanted = missing(intervals, in: index)
    guard !wanted.isEmpty else { return }
    statement.missCount += 1
    let excess = statement.missCount - Self.missCountMin
    guard layout.keyspaces.contains(index), wanted[0] != .all,
      excess <= 0 || excess * Self.rowsPerRequest <= store.rowCount(in: layout.keyspace)
    else { return try fetchAll(from: store) }
    guard index != layout.keyspace else { return try fetchRows(wanted, store) }
    let entries = try store.read(wanted, in: index, isExclusive: statement.isExclusive)
    let rows = entries.map { KeyInterval(prefix: $0.value) }
    try fetchRows(missing(rows, in: layout.keyspace), store)
    remember(wanted, in: index)
  }

  /// See ``RemoteStorage/fetchNext(_:of:)``.
  func fetchNext(_ scan: inout PagedFetch, from store: any GatewayStore) throws(EngineError)
    -> [UInt8]?
  {
    let (keyspace, rest) = (scan.index ?? layout.keyspace, scan.rest)
    guard !isComplete || statement.isExclusive, layout.keyspaces.contains(keyspace),
      !missing([rest], in: keyspace).isEmpty,
      let last = store.entry(
        at: scan.rowCount - 1, in: rest, of: keyspace, isBackward: scan.isBackward),
      let page = scan.takePage(through: last.key)
    else {
      try fetch([rest], in: keyspace, from: store)
      return nil
    }
    try fetch([page], in: keyspace, from: store)
    return keyspace == layout.keyspace ? last.key : last.key.dropLast(last.value.count)
  }

  private func missing(_ intervals: [KeyInterval], in keyspace: ObjectID) -> [KeyInterval] {
    var seen: Set<KeyInterval> = []
    return intervals.filter { interval in
      let wasExclusive = fetched[Fetch(keyspace: keyspace, interval: interval)]
      let isKnown = statement.isExclusive ? wasExclusive == true : wasExclusive != nil
      return !isKnown && (intervals.count == 1 || seen.insert(interval).inserted)
    }
  }

  private func remember(_ intervals: [KeyInterval], in keyspace: ObjectID) {
    for interval in intervals {
      fetched[Fetch(keyspace: keyspace, interval: interval)] = statement.isExclusive
    }
  }

  private func fetchRows(_ intervals: [KeyInterval], _ store: any GatewayStore) throws(EngineError)
  {
    guard !intervals.isEmpty else { return }
    try load(try store.read(intervals, in: layout.keyspace, isExclusive: statement.isExclusive))
    remember(intervals, in: layout.keyspace)
  }

  /// Adds rows as frozen versions, which every snapshot sees and no rollback removes.
  private func load(_ entries: [StoredEntry]) throws(EngineError) {
    let heap = try session.database.heap(layout.table.heap)
    for start in stride(from: 0, to: entries.count, by: ColumnVector.batchRowCountMax) {
      try session.evaluation.budget.check(taking: StatementBudget.batchSizeBytes)
      let batch = entries[start...].prefix(ColumnVector.batchRowCountMax)
      let rows = try batch.map { (entry) throws(EngineError) in
        try layout.decoded(entry.value, session)
      }
      let indexed = try indexKeys(of: rows)
      let log = heap.changes.take()
      for (position, entry) in batch.enumerated() where loadedKeys.insert(entry.key).inserted {
        let version = heap.insert(rows[position], by: TransactionManager.frozen, command: 0)
        rowKeys[version] = entry.key
        for (tree, keys) in indexed {
          // A BRIN index needs the row's page.
          if tree.lossy != nil { session.completeLayout(of: layout.table) }
          if let key = keys[position] { tree.insert(key, version: version, in: heap) }
        }
      }
      session.completeLayout(of: layout.table)
      heap.changes = log
    }
  }

  private func indexKeys(of rows: [[SQLValue]]) throws(EngineError)
    -> [(tree: BTreeIndex, keys: [[SQLValue]?])]
  {
    var found: [(tree: BTreeIndex, keys: [[SQLValue]?])] = []
    for index in layout.indexes {
      let tree = try session.database.tree(index.storage)
      guard session.catalog.objects[index.id] != nil || !index.callsRoutines else {
        // Its functions may be gone too. Only ROLLBACK TO can bring the index back.
        tree.failure = "the transaction read the table after it had dropped the index"
        continue
      }
      found.append((tree, try layout.keys(of: rows, in: index, session)))
    }
    return found
  }
}
