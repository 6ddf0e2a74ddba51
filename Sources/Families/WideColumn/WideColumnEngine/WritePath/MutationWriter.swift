import EngineAPI
import Storage

/// Stores mutations, or sends them to the replicas while the node coordinates a statement.
///
/// Invariants:
/// 1. A committed mutation shares one commit log record with its index and view updates, so they
///    are applied atomically.
/// 2. A mutation that exceeds ``mutationSizeBytesMax`` is neither stored nor sent.
final class MutationWriter {
  /// Cassandra's default limit: half the size of a commit log segment.
  static let mutationSizeBytesMax = 16 << 20
  /// The approximate size of each write batch while an index or a view is being built.
  static let buildBatchSizeBytes = 64 << 10

  private let derived: DerivedUpdates
  private let store: CellStore
  private let schema: SchemaManager
  private let clock: WriteClock
  private let node: NodeContext
  private let activity: RecentActivity

  init(store: CellStore, derived: DerivedUpdates, node: NodeContext, activity: RecentActivity) {
    self.store = store
    self.derived = derived
    self.node = node
    self.activity = activity
    schema = derived.schema
    clock = derived.clock
  }

  /// Stores a mutation together with the index and view updates derived from it. A coordinator
  /// sends it to the replicas instead.
  /// - Parameter isLogged: whether the mutation comes from a logged batch.
  func commit(_ mutation: Mutation, isLogged: Bool = false, _ context: StatementContext)
    throws(EngineError)
  {
    guard !mutation.isEmpty else { return }
    if let coordinator = node.coordinator {
      try validate(mutation, context)
      return try coordinator.write(mutation, isLogged: isLogged)
    }
    var mutation = mutation
    if let table = mutation.parts.first?.table { activity.noteUse(of: table) }
    try derived.add(to: &mutation, context)
    try write(mutation)
    activity.record(WriteTrace(mutation, lsn: store.log.log.newest.last?.lsn ?? 0))
  }

  /// Refuses a mutation that the replicas could not store.
  func validate(_ mutation: Mutation, _ context: StatementContext) throws(EngineError) {
    var whole = mutation
    try node.locally { () throws(EngineError) in try derived.add(to: &whole, context) }
    try checkSize(of: whole)
  }

  /// Stores a mutation without deriving index or view updates.
  func write(_ mutation: Mutation) throws(EngineError) {
    try checkSize(of: mutation)
    try withStorageErrors { () throws(StorageError) in
      try store.apply(mutation, lastTimestamp: clock.last)
    }
  }

  /// Makes all writes durable. A new index or view needs this before it joins the schema, because
  /// nothing would rebuild the entries that a crash loses.
  func sync() throws(EngineError) {
    guard store.log.nextSyncMilliseconds != nil else { return }
    try withStorageErrors { () throws(StorageError) in try store.log.sync() }
  }

  private func checkSize(of mutation: Mutation) throws(EngineError) {
    let size = mutation.sizeBytes
    guard size <= Self.mutationSizeBytesMax else {
      throw .oversizedMutation(
        size, max: Self.mutationSizeBytesMax,
        tables: mutation.parts.compactMap { schema.tablesByID[$0.table]?.qualifiedName })
    }
  }
}
