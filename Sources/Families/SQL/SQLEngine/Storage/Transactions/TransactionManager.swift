/// A transaction ID (XID). IDs are assigned in increasing order, and each subtransaction has its
/// own.
typealias TransactionID = UInt32

/// Assigns transaction IDs and records their commit status, like PostgreSQL's `pg_xact` and
/// `pg_subtrans`.
///
///     id      3         4         5 (savepoint of 4)   6
///     status  committed running   running              aborted
///     top     3         4         4                    6
///
/// The status of old transactions is discarded, and they then count as committed. Before that,
/// versions written by aborted transactions get the xmin ``frozenAborted``
/// (``SQLEngine/freeDeadVersions()``).
///
/// Invariants:
/// 1. IDs below ``first`` are reserved: 0 is invalid, 1 counts as aborted, and 2 marks the rows
///    that recovery loaded.
/// 2. An ID changes its status at most once, from `running` to `committed` or `aborted`.
/// 3. An ID that has written anything is never reused.
/// 4. The status of a running transaction is never discarded.
///
/// ``end(_:as:)`` asserts that an aborted ID never commits (2). ``recycle(_:)`` and
/// ``truncate(below:)`` assert 4.
final class TransactionManager {
  /// The commit status of a transaction.
  enum Status: UInt8 { case running, committed, aborted }

  static let none: TransactionID = 0
  /// The xmin of rows whose inserting transaction aborted and no longer has a status entry.
  static let frozenAborted: TransactionID = 1
  /// The xmin of rows that are older than every tracked transaction, like `FrozenTransactionId`.
  static let frozen: TransactionID = 2
  static let first: TransactionID = 3

  /// The number of status entries that can accumulate before truncation is attempted.
  static let statusCountMax = 1 << 16

  /// The oldest tracked ID. All earlier transactions have finished, and their status is discarded.
  private var base = first
  /// The status of each transaction, indexed by its offset from ``base``.
  private var statuses: [Status] = []
  private var topLevelIDs: [TransactionID] = []
  /// The number of status entries at which the next truncation is attempted.
  private var truncationThreshold = statusCountMax
  /// The top-level transactions in progress, in ascending order. Subtransactions are not listed.
  private(set) var running: [TransactionID] = []
  /// The IDs below this one were assigned before recovery.
  private var firstAfterRecovery = first
  /// The IDs that recovery found in commit records or prepared transactions.
  private var recoveredIDs: [Range<TransactionID>] = []
  /// The IDs below this one have lost their status through truncation.
  private var firstRetained = first

  /// A cache: every snapshot, now and later, sees the committed transactions below this ID.
  var knownHorizon = first

  /// The next transaction ID to assign.
  var nextID: TransactionID { base + TransactionID(statuses.count) }

  /// Starts a transaction or a subtransaction, and returns its ID.
  /// - Parameter top: the top-level transaction of a subtransaction; nil for a new transaction.
  func begin(under top: TransactionID? = nil) -> TransactionID {
    let id = nextID
    statuses.append(.running)
    topLevelIDs.append(top ?? id)
    if top == nil { running.append(id) }
    return id
  }

  func status(of id: TransactionID) -> Status {
    guard id >= base else { return id == Self.frozenAborted ? .aborted : .committed }
    let index = Int(id - base)
    return index < statuses.count ? statuses[index] : .aborted
  }

  /// The status of a transaction; nil if it counts as committed only because no record of it is
  /// left.
  func knownStatus(of id: TransactionID) -> Status? {
    guard id >= Self.first else { return id == Self.none ? nil : .committed }
    guard id >= firstRetained else { return nil }
    let status = status(of: id)
    let isKnown =
      id >= firstAfterRecovery || status != .committed || recoveredIDs.contains { $0.contains(id) }
    return isKnown ? status : nil
  }

  /// The top-level transaction that an ID belongs to.
  func topLevelID(of id: TransactionID) -> TransactionID {
    guard id >= base else { return id }
    let index = Int(id - base)
    return index < topLevelIDs.count ? topLevelIDs[index] : id
  }

  /// Commits or aborts transactions. No row version changes: readers look up the status.
  /// - Parameter ids: the IDs to mark as committed or aborted, in ascending order.
  func end(_ ids: [TransactionID], as status: Status) {
    for id in ids where id >= base {
      assert(
        status == .aborted || statuses[Int(id - base)] != .aborted,
        "an aborted transaction never commits")
      statuses[Int(id - base)] = status
      if let index = running.firstIndex(of: id) { running.remove(at: index) }
    }
  }

  func copy(from other: TransactionManager) {
    base = other.base
    statuses = other.statuses
    topLevelIDs = other.topLevelIDs
    truncationThreshold = other.truncationThreshold
    running = other.running
    firstAfterRecovery = other.firstAfterRecovery
    recoveredIDs = other.recoveredIDs
    firstRetained = other.firstRetained
    knownHorizon = other.knownHorizon
  }

  /// Restores the state found by recovery, in which all transactions below `nextID` have finished.
  /// - Parameter prepared: the prepared transactions and their subtransactions, which stay in
  ///   progress.
  func restore(
    nextID: TransactionID, committed: [Range<TransactionID>], aborted: [TransactionID],
    running prepared: [(id: TransactionID, parts: [TransactionID])]
  ) {
    let nextID = max(nextID, Self.first)
    base = min(aborted.min() ?? nextID, prepared.map(\.id).min() ?? nextID, nextID)
    firstAfterRecovery = nextID
    recoveredIDs = committed + prepared.flatMap { LogRecord.TransactionEnd.ranges($0.parts) }
    let count = Int(nextID - base)
    statuses = Array(repeating: .committed, count: count)
    topLevelIDs = (0..<count).map { base + TransactionID($0) }
    running = prepared.map(\.id).sorted()
    for id in aborted where id < nextID { statuses[Int(id - base)] = .aborted }
    for (top, parts) in prepared {
      for id in parts where id >= base && id < nextID {
        statuses[Int(id - base)] = .running
        topLevelIDs[Int(id - base)] = top
      }
    }
  }

  /// Advances the next ID to `id` without starting a transaction.
  func skip(to id: TransactionID) {
    while nextID < id {
      topLevelIDs.append(nextID)
      statuses.append(.committed)
    }
  }

  // MARK: - Recycling and truncation

  /// Recycles the ID of a finished read-only transaction if it is the newest, so that reads consume
  /// no IDs. Snapshots that list the ID as running will not see its next owner's writes either.
  func recycle(_ id: TransactionID) {
    guard id >= base, id + 1 == nextID else { return }
    assert(status(of: id) != .running, "only the ID of a finished transaction is recycled")
    statuses.removeLast()
    topLevelIDs.removeLast()
  }

  /// The number of status entries, including those of running transactions.
  var statusCount: Int { statuses.count }

  var isTruncationDue: Bool { statuses.count >= truncationThreshold }

  func hasAborted(below id: TransactionID) -> Bool {
    id > base && statuses[..<Int(id - base)].contains(.aborted)
  }

  /// Discards the status of finished transactions. No row version may still refer to an aborted
  /// one.
  /// - Parameter id: a horizon below which every snapshot sees all committed transactions.
  func truncate(below id: TransactionID) {
    assert(id <= (running.first ?? id), "the status of a running transaction is never discarded")
    if id > base {
      statuses.removeFirst(Int(id - base))
      topLevelIDs.removeFirst(Int(id - base))
      (base, firstRetained) = (id, id)
    }
    truncationThreshold = 2 * statuses.count + Self.statusCountMax
  }

  /// Takes a snapshot of the transactions in progress, like `GetSnapshotData`.
  func takeSnapshot() -> MVCCSnapshot {
    MVCCSnapshot(xmax: nextID, running: running)
  }
}

/// An MVCC snapshot, which determines whose committed writes a statement or a transaction sees.
///
///     ID         3    4    5    6    7    │  8    9
///     running         4         6         │  xmax
///     includes   yes  no   yes  no   yes  │  no   no
///
/// An included transaction may have aborted, so ``Visibility`` also checks its status.
struct MVCCSnapshot: Equatable {
  /// The first ID that was unassigned when the snapshot was taken. It and all later IDs are
  /// invisible.
  var xmax: TransactionID
  /// The transactions in progress when the snapshot was taken, in ascending order (PostgreSQL's
  /// `xip`).
  var running: [TransactionID]
  /// Nil unless this is a router's snapshot.
  var shards: ShardSnapshots?

  /// Whether a transaction had finished when the snapshot was taken. For a subtransaction, pass its
  /// top-level ID.
  func includes(_ id: TransactionID) -> Bool {
    guard id < xmax else { return false }
    guard let oldest = running.first, id >= oldest else { return true }
    // Binary search: the transaction had finished unless it is in the list.
    var low = 0
    var high = running.count
    while low < high {
      let middle = (low + high) / 2
      if running[middle] == id { return false }
      if running[middle] < id { low = middle + 1 } else { high = middle }
    }
    return true
  }
}
