/// The SSI state of a serializable transaction: its SIREAD locks and its rw-conflicts, like
/// PostgreSQL's `SERIALIZABLEXACT`.
///
/// It outlives the commit, because a concurrent transaction may still conflict with it.
final class SerializableTransaction {
  /// The transaction's status.
  enum Stage: Equatable {
    case running, rolledBack
    /// Committed, with a commit sequence number from ``SerializableTransactions/clock``.
    case committed(at: Int)
  }

  /// Whether a READ ONLY transaction's snapshot is known to be safe.
  enum Safety: Equatable {
    case unknown
    /// No concurrent transaction can cause an anomaly, so reads are no longer tracked.
    case safe
    case unsafe
  }

  let id: TransactionID
  /// The sequence number of the last commit that the snapshot sees.
  let lastCommitBeforeSnapshot: Int
  /// Whether the transaction is declared READ ONLY, or committed without writing.
  var isReadOnly: Bool
  var stage = Stage.running
  /// Whether the transaction has passed its pre-commit check.
  var isPrepared = false
  /// The lowest commit sequence number that was possible at that check. A prepared transaction
  /// cannot abort, so conflicts count it as committed from then on.
  var prepareSequenceNumber: Int?
  /// Whether the transaction was prepared before a restart. Its conflicts are unknown, so any
  /// transaction that conflicts with it must abort.
  var isRecovered = false
  /// Whether the transaction must abort at its next read, write or commit.
  var isDoomed = false
  var hasWritten = false
  var safety = Safety.unknown
  /// The conflicts in (`reader → self`): transactions that read data which this one overwrote.
  var readers: [SerializableTransaction] = []
  /// The conflicts out (`self → writer`): transactions that overwrote data which this one read.
  var writers: [SerializableTransaction] = []
  /// The earliest commit among ``writers``, recorded at this transaction's commit; nil if none had
  /// committed.
  var earliestWriterCommit: Int?
  /// The read-write transactions that were in progress when this READ ONLY one took its snapshot.
  var concurrentWriters: [SerializableTransaction] = []
  /// The targets of the transaction's SIREAD locks.
  var targets: [ReadTarget] = []
  /// The number of row locks on each page, for promotion to a page lock.
  var rowCounts: [ReadTarget: Int] = [:]
  var pageCounts: [ObjectID: Int] = [:]

  init(id: TransactionID, lastCommitBeforeSnapshot: Int, isReadOnly: Bool) {
    self.id = id
    self.lastCommitBeforeSnapshot = lastCommitBeforeSnapshot
    self.isReadOnly = isReadOnly
  }

  var commitSequenceNumber: Int? {
    if case .committed(let sequenceNumber) = stage { sequenceNumber } else { nil }
  }

  var earliestCommit: Int? { prepareSequenceNumber ?? commitSequenceNumber }

  var isCommitted: Bool { commitSequenceNumber != nil }

  /// Whether the transaction has committed with a lower sequence number.
  func committed(before sequenceNumber: Int) -> Bool {
    commitSequenceNumber.map { $0 < sequenceNumber } ?? false
  }
}

/// The target of an SIREAD (predicate) lock. Coarser targets also cover rows that do not exist yet.
///
/// **Source:** PostgreSQL 15, `README-SSI`, "SIREAD locks".
enum ReadTarget: Hashable, Sendable {
  /// A whole table, including rows inserted later.
  case heap(ObjectID)
  /// All row versions on a page.
  case page(ObjectID, Int)
  case row(ObjectID, Int)
  /// A whole index, including keys inserted later.
  case index(ObjectID)

  var storage: ObjectID {
    switch self {
    case .heap(let id), .page(let id, _), .row(let id, _), .index(let id): id
    }
  }
}
