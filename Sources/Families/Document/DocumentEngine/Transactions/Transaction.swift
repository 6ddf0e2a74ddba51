import Digests
import EngineAPI

/// A transaction: a snapshot of all collections taken at its start, and its changes to them.
///
///     main   ●────────●────────●──────────────► ●   other sessions keep writing
///            └ copy ──── writes ── commit ──────┘   changes are replayed, unless they conflict
///
/// **Source:** snapshot isolation as in WiredTiger: if two transactions change the same document,
/// the second fails immediately.
final class Transaction {
  let number: Int
  private(set) var catalog: Catalog
  let startMilliseconds: Int64
  /// The level of its read concern, if it has one.
  let readLevel: String?
  /// Whether Loupe opened it, for an import or a router's dry run. MongoDB's limits do not apply.
  let isInternal: Bool
  /// The transaction's changes, in execution order.
  var changes: [Change] = []
  /// The record IDs that the transaction has written, by collection ID.
  private(set) var written: [Int: Set<Int>] = [:]
  /// The record IDs that others have updated since the snapshot, by collection ID.
  var overwritten: [Int: Set<Int>] = [:]
  /// The unique keys of the documents that others have updated or deleted since the snapshot.
  var overwrittenKeys: Set<UniqueKey> = []
  /// The unique keys of the versions that the transaction wrote and then replaced or deleted. They
  /// stay locked until it ends, like their uncommitted index entries in WiredTiger.
  var supersededKeys: Set<UniqueKey> = []
  /// The collections with lower IDs are from the snapshot. The transaction created the others.
  let firstOwnCollectionID: Int

  struct UniqueKey: Hashable {
    let collection: Int
    let index: String
    let bytes: [UInt8]
  }

  /// One write, which is replayed on the shared collections at commit.
  enum Change {
    case put(collection: Int, record: Int, BSONDocument, UpdateKind)
    case remove(collection: Int, record: Int)
    case define(BSONDocument, database: String)
  }

  init(startedBy command: BSONDocument, _ catalog: Catalog, startMilliseconds: Int64) {
    number = command["txnNumber"]?.integer ?? 0
    readLevel = command["readConcern"].flatMap { $0.document?["level"] ?? $0 }?.text
    isInternal =
      command["txnNumber"] == nil || command["comment"]?.text == WriteCommands.importComment
    (self.catalog, firstOwnCollectionID) = (catalog.copy(), catalog.nextID)
    self.startMilliseconds = startMilliseconds
  }

  /// Hands the changes to the commit, and frees the snapshot, which has a second copy of them.
  func takeChanges() -> [Change] {
    catalog = Catalog()
    return exchange(&changes, with: [])
  }

  func hasWritten(_ record: Int, _ collection: Int) -> Bool {
    written[collection]?.contains(record) ?? false
  }

  func recordWrite(_ record: Int, _ collection: Int) {
    written[collection, default: []].insert(record)
  }
}

/// The engine's per-client state, including the open transaction.
final class ClientSession {
  let name: String
  let id: Int
  var transaction: Transaction?
  /// The number of the last transaction if it was aborted; nil if it committed or there was none.
  var abortedNumber: Int?
  var committedNumber: Int?
  /// Why the server aborted that transaction, if no command of the client caused it.
  var abortReason: String?
  /// Whether all connections that have used the session are closed.
  var isDisconnected = false
  var lastUseMilliseconds: Int64 = 0
  /// The catalog and cluster time pinned by the session's `snapshot` read.
  var snapshot: (time: BSONTimestamp, catalog: Catalog, startMilliseconds: Int64)?
  /// The trace of the last command, for `\why` and `doc.plan`.
  var trace: CommandTrace?
  /// The session's last command; nil before the first statement.
  var lastCommand: LastCommand?
  /// Set while an in-process client fetches documents, which it receives directly in `batch`.
  var takesBatches = false
  var batch: CursorBatch?
  /// The replication requirements of the last statement's commands.
  var replicationRequirements: [ReplicationRequirement] = []
  var replicaNodes = ReplicaNodes.single
  /// Whether the shell's session has causal consistency.
  var isCausal = false
  private var uuid: [UInt8]?

  init(name: String, id: Int) {
    self.name = name
    self.id = id
  }

  /// The ID of a session that sends none. It is derived from the timestamp of its first commit,
  /// which no other session has, even after a restart.
  func uuid(madeAt timestamp: BSONTimestamp) -> [UInt8] {
    if let uuid { return uuid }
    var bytes = Digest.md5.hash(Array(String(timestamp.word).utf8))
    (bytes[6], bytes[8]) = (bytes[6] & 0x0F | 0x40, bytes[8] & 0x3F | 0x80)
    uuid = bytes
    return bytes
  }

  /// Whether this is a driver's logical session or one of `startSession()`. Those are named after
  /// their connection, as in `a 1`.
  var isNamedSession: Bool { name.utf8.contains(UInt8(ascii: " ")) }

  var abortedError: EngineError { .aborted(abortedNumber ?? 0, hint: abortReason) }

  func abortTransaction(because reason: String? = nil) {
    guard let aborted = transaction.take() else { return }
    (abortedNumber, abortReason) = (aborted.number, reason)
  }

  /// After a lost request or a failover, a session can have moved on to transactions that this
  /// server never saw.
  func checkTransaction(of command: BSONDocument) throws(EngineError) {
    let number = command["txnNumber"]?.integer
    if number != nil, command["lsid"] == nil {
      throw .server(
        .invalidOptions, "Transaction number requires a session ID to also be specified")
    }
    guard let number, command["autocommit"] != nil else {
      if transaction != nil, command.isWriteCommand { abortTransaction() }
      return
    }
    let active = transaction?.number ?? committedNumber ?? abortedNumber
    guard command["startTransaction"] != true, active != number else { return }
    if number > active ?? .max { abortTransaction() }
    throw .server(
      .noSuchTransaction,
      "Given transaction number \(number) does not match any in-progress transactions. The active"
        + " transaction number is \(active ?? -1)")
  }
}
