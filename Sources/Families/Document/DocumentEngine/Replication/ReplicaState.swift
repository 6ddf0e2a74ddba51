import EngineAPI

/// The state that an engine has only as a member of a replica set.
///
///     oplog   ●──●──●──●──●──●──●
///                   ▲     ▲     ▲
///               stable  commit  the engine's catalog
///
/// The stable catalog is a second version of the collections, which shares unchanged pages with the
/// first. Majority reads use it, checkpoints store it, and a rollback starts from it. It follows
/// the commit point lazily, by applying each oplog entry once.
///
/// Invariants:
/// 1. The stable catalog contains only majority-committed writes.
/// 2. The oplog has every entry from ``stableTimestamp`` on.
///
/// **Source:** MongoDB's stable timestamp and its "recover to a timestamp" rollback.
final class ReplicaState {
  /// When unapplied entries exceed this size, the stable catalog catches up eagerly.
  static let unappliedSizeBytesMax = 1 << 20

  private(set) var stable = Catalog()
  var stableTimestamp = BSONTimestamp(0)
  /// Recovery leaves the stable catalog's indexes empty until they are needed.
  var hasStableIndexes = true
  /// The size of the entries that were logged since the stable catalog last caught up.
  var unappliedSizeBytes = 0
  /// The newest entry that is known to be on a majority; zero after a restart.
  var commitPoint = OpTime.zero
  /// Set while the member is the primary.
  var primaryTerm: Int?
  /// Set after a disk write fails. The member may have lost entries that it already sent.
  var failure: EngineError?
  /// Called after the TTL monitor has written to the oplog.
  var didExpireDocuments: () -> Void = {}

  func reset(to catalog: Catalog, at timestamp: BSONTimestamp, hasIndexes: Bool) {
    (stable, stableTimestamp, hasStableIndexes) = (catalog, timestamp, hasIndexes)
  }
}

extension DocumentEngine {
  /// The collections at the majority commit point; outside a replica set, the current ones.
  func stableCatalog() throws(EngineError) -> Catalog {
    guard let replica else { return catalog }
    let commit = max(replica.commitPoint.timestamp, replica.stableTimestamp)
    // A copy makes the next write duplicate the page tables, so a short gap is applied instead.
    let isFarBehind = replica.unappliedSizeBytes > ReplicaState.unappliedSizeBytesMax
    if commit == operations.last, isFarBehind || !replica.hasStableIndexes {
      replica.reset(to: catalog.copy(), at: commit, hasIndexes: true)
    }
    if !replica.hasStableIndexes {
      for collection in replica.stable.sorted { try collection.rebuildIndexes() }
      replica.hasStableIndexes = true
    }
    for entry in operations.entries(after: replica.stableTimestamp) {
      guard entry.timestamp <= commit else { break }
      try apply(entry.bytes, to: replica.stable)
      replica.stableTimestamp = entry.lastTimestamp
    }
    (operations.retained, replica.unappliedSizeBytes) = (replica.stableTimestamp, 0)
    return replica.stable
  }

  /// Applies an oplog entry to collections and their indexes.
  func apply(_ record: [UInt8], to catalog: Catalog) throws(EngineError) {
    let read = record.withUnsafeBytes { try? OperationReader.operations(in: $0) }
    guard let (operations, session) = read else { throw Self.unappliable }
    var current: Collection?
    for (id, operation) in operations {
      if case .command(let database, let command) = operation {
        let context = context(for: database, catalog)
        context.isInterruptible = false
        try Definitions(self, catalog).apply(command, in: database, context)
        current = nil
        continue
      }
      if current?.id != id { current = catalog.collection(id: id) }
      guard let current else { throw Self.unappliable }
      try Self.apply(operation, to: current)
    }
    if let session { catalog.sessions.add(session) }
  }

  private static func apply(_ operation: Operation, to collection: Collection) throws(EngineError) {
    switch operation {
    case .insert(let record, let document):
      try document.withView { (view) throws(EngineError) in
        try collection.insert(view.start, at: record)
      }
    case .update(let record, _, let change, let isDiff, _):
      guard let old = collection.records.document(record) else { throw unappliable }
      let document = isDiff ? DocumentDiff.apply(change, to: old) : change
      try document.withView { (view) throws(EngineError) in
        try collection.replace(record, with: view.start)
      }
    case .delete(let record, _, _): try collection.remove(record)
    case .command: break
    }
  }

  private static var unappliable: EngineError {
    EngineError("corruption", .corruption, "an oplog entry does not match the member's data")
  }
}

extension OperationReader {
  /// The operations of a record, each with the ID of its collection, and its session entry.
  fileprivate static func operations(in bytes: UnsafeRawBufferPointer) throws(RecordError)
    -> ([(Int, Operation)], BSONDocument?)
  {
    var reader = try OperationReader(bytes)
    var operations: [(Int, Operation)] = []
    while let operation = try reader.next() { operations.append((reader.collection, operation)) }
    return (operations, reader.session)
  }
}
