import Digests
import EngineAPI

/// A transaction: a copy of all collections as they were when it began, and what it did to them.
///
///     main   ●────────●────────●──────────────► ●   others write on
///            └ copy ──── writes ── commit ──────┘   the same changes, unless others came first
///
/// **Source:** snapshot isolation as in WiredTiger: of two transactions that change the same
/// document the second fails at once.
final class Transaction {
  let number: Int
  let catalog: Catalog
  let startMilliseconds: Int64
  /// What it did, in order.
  var changes: [Change] = []
  /// The documents that it has written, by collection.
  private(set) var written: [Int: Set<Int>] = [:]

  /// One write, to be done again in the collections that all see.
  enum Change {
    case put(collection: Int, record: Int, BSONDocument, UpdateKind)
    case remove(collection: Int, record: Int)
    case define(BSONDocument, database: String)
  }

  init(number: Int, _ catalog: Catalog, startMilliseconds: Int64) {
    self.number = number
    self.catalog = catalog.copy()
    self.startMilliseconds = startMilliseconds
  }

  func hasWritten(_ record: Int, _ collection: Int) -> Bool {
    written[collection]?.contains(record) ?? false
  }

  func note(_ record: Int, _ collection: Int) { written[collection, default: []].insert(record) }
}

/// One client of the engine: its transaction and its cursors.
final class ClientSession {
  let name: String
  let id: Int
  var transaction: Transaction?
  /// Why the last transaction is no more; nil if it was committed, or there was none.
  var abortedNumber: Int?
  var committedNumber: Int?
  /// The collections as a session that reads them at one moment has first seen them.
  var snapshot: (time: BSONTimestamp, catalog: Catalog)?
  /// What the last command did, for `\why` and `doc.plan`.
  var trace: CommandTrace?
  /// Nil before the first statement.
  var lastCommand: LastCommand?
  /// Set while a client in this process asks for documents: it takes them as they are.
  var takesBatches = false
  var batch: CursorBatch?
  /// What the commands of the last statement asked of a cluster.
  var demands: [ReplicationDemand] = []
  var places = ReplicaPlaces.single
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

  func abortTransaction() {
    abortedNumber = transaction?.number ?? abortedNumber
    transaction = nil
  }
}
