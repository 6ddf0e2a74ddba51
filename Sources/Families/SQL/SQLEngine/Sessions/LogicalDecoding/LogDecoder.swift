import EngineAPI
import Storage

/// Decodes the WAL into the row changes of whole transactions, in commit order.
///
///     log       a1  b1  a2  commit b  a3  commit a  c1
///     decoded                └─► b1       └─► a1 a2 a3       c has not ended
///
/// Changes are buffered until their transaction's commit record is read. Changes that were rolled
/// back, or were uncommitted at a crash, are never emitted.
///
/// **Source:** PostgreSQL 15, reorderbuffer.c and snapbuild.c. **Differs:** historical table
/// definitions come from the WAL (``TableHistory``), not from historic catalog snapshots.
struct LogDecoder {
  /// A change to one row, a multi-row insert or a truncation.
  struct Item {
    var lsn: UInt64
    var part: TransactionID
    var change: Change
  }

  enum Change {
    case rows(LogRecord.RowChange)
    case truncated([ObjectID], restartsSequences: Bool, cascades: Bool)

    var heap: ObjectID? { if case .rows(let change) = self { change.heap } else { nil } }
  }

  struct Transaction {
    var id: TransactionID
    /// The LSN of the transaction's first record.
    var firstLSN: UInt64
    var items: [Item] = []
    /// The start and end LSNs of the commit record; 0 while the transaction is in progress.
    var commitLSN: UInt64 = 0
    var endLSN: UInt64 = 0
    var time: Int64 = 0
  }

  /// The committed transactions, in commit order.
  private(set) var committed: [Transaction] = []
  private(set) var history: TableHistory
  private var open: [TransactionID: Transaction] = [:]
  private let session: SQLSession
  private let slot: ReplicationSlot

  /// Decodes the durable WAL from the slot's restart LSN.
  init(_ slot: ReplicationSlot, _ session: SQLSession, _ budget: StatementBudget)
    throws(EngineError)
  {
    (self.slot, self.session) = (slot, session)
    history = TableHistory(session.database.catalog)
    guard let log = session.database.log.log else { return }
    var stopped: EngineError?
    do throws(StorageError) {
      try log.visitDurable(from: slot.restart) { (entry) throws(StorageError) in
        if stopped != nil { return }
        do throws(EngineError) { try budget.check(taking: entry.payload.count) } catch {
          stopped = error
          return
        }
        do throws(RecordError) { try read(LogRecord(entry.payload), entry) } catch {
          throw .damaged(
            file: TransactionLog.prefix, offset: error.offset,
            reason: "at \(LogSequenceNumber.text(entry.lsn)): " + error.reason)
        }
      }
    } catch { throw error.engineError }
    if let stopped { throw stopped }
  }

  private mutating func read(_ record: LogRecord, _ entry: WriteAheadLog.Entry)
    throws(RecordError)
  {
    switch record {
    case .change(let change, let writer): add(.rows(change), writer, entry.lsn)
    case .note(.truncated(let heaps, let restartsSequences, let cascades, let writer)):
      add(
        .truncated(heaps, restartsSequences: restartsSequences, cascades: cascades), writer,
        entry.lsn)
    case .note(.copied(let heap, let writer)):
      open[writer.transaction]?.items.removeAll { $0.change.heap == heap }
    case .object(let images, let writer):
      begin(writer.transaction, entry.lsn)
      try history.record(images, at: entry.lsn, session)
    case .commit(let end): commit(end, entry)
    case .abort(let end):
      if end.includes(end.transaction) {
        open[end.transaction] = nil
      } else {
        open[end.transaction]?.items.removeAll { end.includes($0.part) }
      }
    default: break
    }
  }

  private mutating func begin(_ id: TransactionID, _ lsn: UInt64) {
    if open[id] == nil { open[id] = Transaction(id: id, firstLSN: lsn) }
  }

  private mutating func add(_ what: Change, _ writer: LogRecord.Writer, _ lsn: UInt64) {
    begin(writer.transaction, lsn)
    open[writer.transaction]?.items.append(Item(lsn: lsn, part: writer.part, change: what))
  }

  private mutating func commit(_ end: LogRecord.TransactionEnd, _ entry: WriteAheadLog.Entry) {
    guard var transaction = open.removeValue(forKey: end.transaction) else { return }
    transaction.items.removeAll { !end.includes($0.part) }
    (transaction.commitLSN, transaction.endLSN) = (entry.lsn, entry.endLSN)
    transaction.time = end.time
    // Skip a confirmed transaction, which is reread only because others overlapped it.
    if entry.lsn >= slot.confirmed { committed.append(transaction) }
  }

  /// The oldest LSN that a consumer still needs once it has confirmed `confirmed`.
  func restart(confirmed: UInt64) -> UInt64 {
    let later = committed.lazy.filter { $0.commitLSN >= confirmed }.map(\.firstLSN)
    // Ignore transactions that were in progress at a crash: they have no end record.
    let running = session.database.log.writing
    let left = open.values.lazy.filter { running.contains($0.id) }.map(\.firstLSN)
    return min(confirmed, later.min() ?? confirmed, left.min() ?? confirmed)
  }
}
