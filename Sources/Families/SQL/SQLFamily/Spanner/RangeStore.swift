import EngineAPI
import SQLEngine
import SQLSyntax
import Simulation
import Topologies

/// Runs one session's SQL transactions as transactions on the ranges.
///
/// A query outside a transaction block starts at a snapshot, without locks. If it turns out to
/// write or to lock rows, its reads are repeated with locks, and must give the same entries.
///
/// Writers of one row all get shared locks, and only the oldest survives their upgrade. A retry
/// therefore reads with exclusive locks where the statement has tried to write, and waits its turn.
final class RangeStore: GatewayStore {
  private typealias Read = (spans: [KeySpan], relation: Int, entries: [StoredEntry])

  private static let system = RangeCluster.systemRelation
  private static var versionSpan: KeySpan { KeySpan(key: SystemKeyspace.versionKey) }

  private unowned let connection: GatewayConnection
  private var transaction: RangeTransaction?
  /// The reads at a snapshot so far; nil if the transaction takes locks.
  private var snapshotReads: [Read]?
  /// The version of the engine's committed catalog.
  private var schemaVersion = -1
  /// The transaction that the current statement has ended last. A retry inherits its age.
  private var previous: RangeTransaction?
  private var attempt = (isRetry: false, hasConflict: false, hasCommitted: false)
  /// The keyspaces that the current statement's earlier attempts have tried to write.
  private var contended: Set<UInt32> = []
  /// The conflict that has doomed the transaction, even if a handler has caught the error.
  private var conflict: EngineError?

  private var store: RangeCluster { connection.gateways.ranges }
  private var gateway: GatewayEngine { connection.gateway }
  /// Whether a command such as `\d` or `\dump` is using the engine, so that nothing can wait.
  private var isInspecting: Bool { connection.current == nil }

  init(_ connection: GatewayConnection) { self.connection = connection }

  /// Whether the statement lost a conflict, and has committed nothing.
  var allowsRetry: Bool { attempt.hasConflict && !attempt.hasCommitted }

  func beginAttempt(isRetry: Bool) {
    attempt = (isRetry, false, false)
    if !isRetry { (previous, contended) = (nil, []) }
  }

  // MARK: - The catalog

  func refreshSchema() throws(EngineError) { try install(connection.gateways.currentSchema()) }

  func install(_ schema: SQLGateways.Schema) throws(EngineError) {
    guard gateway.acceptsSchema, schema.version != schemaVersion else { return }
    try gateway.install(schema.entries)
    schemaVersion = schema.version
  }

  /// Installs the catalog of a snapshot that may be older than the last schema change.
  private func alignSchema(with snapshot: RangeTransaction, age: Tick) throws(EngineError) {
    let sinceChange = store.cluster.network.now - connection.gateways.currentSchema().seenAt
    // The change's timestamp can be 2ε ahead of true time, and a stale reader's clock ε behind.
    let margin = (snapshot.mode == .strong ? 2 : 3) * store.epsilon
    guard schemaVersion > 0, sinceChange <= age + margin else { return }
    let version = SQLGateways.version(in: try read([Self.versionSpan], Self.system, snapshot))
    guard version != schemaVersion else { return }
    try gateway.install(try read([KeySpan(SystemKeyspace.schema)], Self.system, snapshot))
    (schemaVersion, snapshot.schemaVersion) = (version, version)
  }

  // MARK: - Transactions

  private func begin(_ mode: RangeTransaction.Mode, asOldAs other: RangeTransaction? = nil)
    -> RangeTransaction
  {
    let begun = store.begin(
      mode, on: connection.node, session: connection.client.name, retrying: other)
    begun.schemaVersion = schemaVersion
    return begun
  }

  private func end(_ ended: RangeTransaction) {
    if !store.cluster.isShutDown { connection.uninterrupted { ended.rollback() } }
  }

  func beginStatement(_ access: GatewayAccess) throws(EngineError) {
    guard !isInspecting else { return }
    if let conflict { throw conflict }
    let hasLocked = attempt.isRetry && previous != nil
    guard access == .readOnly || access == .query && !hasLocked else {
      _ = try lockingTransaction()
      return
    }
    guard transaction == nil else { return }
    let setting = gateway.session.statementPreparer?.setting(Staleness.settingName)
    let staleness = try Staleness(setting ?? "")
    let snapshot = begin(staleness.mode)
    (transaction, snapshotReads) = (snapshot, [])
    // The catalog is fixed from here on, so the rows must be of the same time.
    snapshot.takeSnapshot()
    try alignSchema(with: snapshot, age: staleness.age)
  }

  /// A strong snapshot can continue: if the write finds no rows there, that result is correct.
  func willWrite() throws(EngineError) {
    guard snapshotReads != nil, transaction?.mode != .strong else { return }
    _ = try lockingTransaction()
    guard schemaVersion == connection.gateways.currentSchema().version else {
      throw lose(store.error(.schemaChanged))
    }
  }

  /// The current transaction, after it has locked everything that it has read.
  private func lockingTransaction() throws(EngineError) -> RangeTransaction {
    if let conflict { throw conflict }
    if let transaction, snapshotReads == nil { return transaction }
    transaction.map(end)
    let locking = begin(.readWrite, asOldAs: previous)
    transaction = locking
    guard let reads = snapshotReads.take() else { return locking }
    let outdated = EngineError(
      .serializationFailure, .conflict, "could not serialize access due to concurrent update",
      hint: "Retry the transaction.")
    conflict = outdated
    for earlier in reads {
      let entries = try read(earlier.spans, earlier.relation, locking)
      guard entries.elementsEqual(earlier.entries, by: ==) else { throw lose(outdated) }
    }
    conflict = nil
    return locking
  }

  private func lose(_ error: EngineError) -> EngineError {
    if error.code == SQLState.serializationFailure.rawValue {
      (attempt.hasConflict, conflict) = (true, error)
    }
    return error
  }

  func read(_ intervals: [KeyInterval], in keyspace: UInt32, isExclusive: Bool)
    throws(EngineError) -> [StoredEntry]
  {
    let (spans, relation) = (intervals.map { KeySpan($0) }, Int(keyspace))
    if isInspecting {
      // The rows would stay in the transaction's cache without locks.
      guard !connection.hasOpenTransaction else { throw .refusal("this command in a transaction") }
      return spans.flatMap { store.inspect($0, of: relation) }
    }
    guard let transaction, snapshotReads != nil, !isExclusive else {
      let isExclusive = isExclusive || attempt.isRetry && contended.contains(keyspace)
      return try read(spans, relation, try lockingTransaction(), isExclusive: isExclusive)
    }
    let entries = try read(spans, relation, transaction)
    snapshotReads?.append((spans, relation, entries))
    return entries
  }

  private func read(
    _ spans: [KeySpan], _ relation: Int, _ reader: RangeTransaction, isExclusive: Bool = false
  ) throws(EngineError) -> [StoredEntry] {
    reader.statement = connection.current
    do throws(EngineError) {
      let entries = try connection.wait {
        reader.read(spans, of: relation, exclusive: isExclusive, done: $0)
      }
      let locks = isExclusive ? "read, exclusive lock" : "read, shared lock"
      report(
        reader.mode == .readWrite ? locks : "snapshot read", relation, entries.count,
        isWhole: spans == [.all])
      return entries
    } catch {
      if !store.cluster.isShutDown { reader.cancelReads() }
      if case .exactStaleness = reader.mode, reader.failure == .schemaChanged {
        var tooOld = store.error(.snapshotTooOld)
        tooOld.hint = "The table or its index has been dropped or rewritten since."
        throw tooOld
      }
      throw reader === transaction ? lose(error) : error
    }
  }

  func commit(_ set: WriteSet) throws(EngineError) {
    defer { if attempt.hasConflict { contended.formUnion(set.writes.lazy.map(\.keyspace)) } }
    if let conflict { throw conflict }
    if set.writes.isEmpty, transaction == nil || snapshotReads != nil { return }
    let locking = try lockingTransaction()
    var writes = set.writes.map {
      RangeWrite(relation: Int($0.keyspace), key: $0.key, value: $0.value)
    }
    var change: RangeSchemaChange?
    if set.changesSchema {
      let stored = try read([Self.versionSpan], Self.system, locking, isExclusive: true)
      guard SQLGateways.version(in: stored) == schemaVersion else {
        throw lose(store.error(.schemaChanged))
      }
      let next = BigEndian.bytes(Int64(schemaVersion + 1))
      writes.append(RangeWrite(relation: Self.system, key: SystemKeyspace.versionKey, value: next))
      change = RangeSchemaChange(
        version: schemaVersion + 1, relations: set.affected.map { Int($0) },
        dropped: set.dropped.map { Int($0) })
    }
    if gateway.lockTimeoutMilliseconds > 0 || gateway.statementTimeoutMilliseconds > 0 {
      try lock(set, locking)
    }
    do throws(EngineError) { try commit(writes, change, locking) } catch { throw lose(error) }
    attempt.hasCommitted = true
    guard set.changesSchema else { return }
    schemaVersion += 1
    connection.gateways.currentSchema()
  }

  /// Takes a commit's locks beforehand, while a timeout can still roll the transaction back.
  private func lock(_ set: WriteSet, _ locking: RangeTransaction) throws(EngineError) {
    var spans: [UInt32: [KeySpan]] = [:]
    for write in set.writes { spans[write.keyspace, default: []].append(KeySpan(key: write.key)) }
    for keyspace in set.affected + set.dropped { spans[keyspace] = [.all] }
    for (keyspace, spans) in spans.sorted(by: { $0.key < $1.key })
    where keyspace == SystemKeyspace.id || connection.gateways.name(of: Int(keyspace)) != nil {
      _ = try read(spans, Int(keyspace), locking, isExclusive: true)
    }
  }

  private func commit(
    _ writes: [RangeWrite], _ change: RangeSchemaChange?, _ writer: RangeTransaction
  )
    throws(EngineError)
  {
    writer.statement = connection.current
    try connection.wait(isCommit: true) { writer.commit(writes, schema: change, done: $0) }
    var counts: [Int: Int] = [:]
    for write in writes { counts[write.relation, default: 0] += 1 }
    for (relation, count) in counts.sorted(by: <) { report("commit", relation, count) }
  }

  private func report(_ operation: String, _ relation: Int, _ rowCount: Int, isWhole: Bool = false)
  {
    guard connection.report != nil else { return }
    let name = relation == Self.system ? "system" : connection.gateways.name(of: relation)
    connection.report?.add(operation, on: name ?? "(dropped)", rowCount: rowCount, isWhole: isWhole)
  }

  func endTransaction() {
    if let ended = transaction.take() {
      if snapshotReads == nil { previous = ended }
      end(ended)
    }
    (snapshotReads, conflict) = (nil, nil)
  }

  // MARK: - Sequences

  func readLatest(_ interval: KeyInterval) throws(EngineError) -> [StoredEntry] {
    guard !isInspecting else { return store.inspect(KeySpan(interval), of: Self.system) }
    let reader = begin(.strong)
    defer { end(reader) }
    return try read([KeySpan(interval)], Self.system, reader)
  }

  func update(_ key: [UInt8], _ change: ([UInt8]) throws(EngineError) -> [UInt8])
    throws(EngineError)
  {
    // With its transaction's age, it cannot wait for DDL that waits for that transaction.
    var elder = snapshotReads == nil ? transaction : nil
    while true {
      let writer = begin(.readWrite, asOldAs: elder)
      defer { end(writer) }
      do throws(EngineError) {
        guard let old = try read([KeySpan(key: key)], Self.system, writer, isExclusive: true).first
        else { throw lose(store.error(.schemaChanged)) }
        let write = RangeWrite(relation: Self.system, key: key, value: try change(old.value))
        return try commit([write], nil, writer)
      } catch {
        switch writer.failure {
        case .wounded?, .locksLost?, .aborted?: elder = writer
        // The client's own transaction is not in doubt.
        case .outcomeUnknown(let range)?: throw store.error(.unavailable(range: range))
        default: throw error
        }
      }
    }
  }

  // MARK: - Other services

  func newRowKey() -> [UInt8] { connection.gateways.newRowKey(at: store.timestamp) }

  func rowCount(in keyspace: UInt32) -> Int { store.rowCount(of: Int(keyspace)) }

  func entry(at offset: Int, in interval: KeyInterval, of keyspace: UInt32, isBackward: Bool)
    -> StoredEntry?
  {
    store.row(at: offset, in: KeySpan(interval), of: Int(keyspace), isDescending: isBackward)
  }

  func require(_ feature: GatewayFeature) throws(EngineError) { try feature.requireSupport() }

  var ranges: [RangeStatus] {
    let nodes = store.cluster.nodes
    return store.summaries.filter { !$0.isSystem }.map { range in
      RangeStatus(
        name: "r\(range.id)", relation: range.relation, startKey: range.startKey,
        endKey: range.endKey, leader: range.leader.map { nodes[$0].name },
        replicas: range.replicas.map { nodes[$0].name }, rowCount: range.rowCount,
        recentWriteCount: range.recentWriteCount)
    }
  }

  var latencyMilliseconds: Double? { connection.latency.map(Ticks.inMilliseconds) }
}
