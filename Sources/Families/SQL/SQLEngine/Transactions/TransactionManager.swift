/// A transaction's number. Numbers only grow; a savepoint gets one of its own.
typealias TransactionID = UInt32

/// Which transactions run, which have committed, which have been rolled back.
///
///     id      3         4         5 (savepoint of 4)   6
///     status  committed running   running              aborted
///     top     3         4         4                    6
///
/// Of old transactions nothing is remembered but that they have committed: versions of those that
/// were rolled back get the writer ``lost`` before (``SQLEngine/vacuumWhereDue()``).
///
/// Invariants:
/// 1. Numbers below ``first`` are reserved: 0 is no transaction, 1 was rolled back, 2 wrote what
///    recovery loaded.
/// 2. A number changes its status at most once, from `running` to one of the others; but for the
///    parts that ``TransactionManager/revive(_:)`` takes back for a while in which nobody else
///    runs.
/// 3. A number under which something was written is never given again.
final class TransactionManager {
  /// What became of a transaction.
  enum Status: UInt8 { case running, committed, aborted }

  static let none: TransactionID = 0
  /// The writer of rows whose writer was rolled back so long ago that its number is forgotten.
  static let lost: TransactionID = 1
  /// The writer of rows that were there before any transaction that is still remembered.
  static let frozen: TransactionID = 2
  static let first: TransactionID = 3

  /// How many ended transactions are remembered before it is looked which may be forgotten.
  static let rememberedCountMax = 1 << 16

  /// All below have ended and are forgotten.
  private var base = first
  /// From ``base`` on.
  private var statuses: [Status] = []
  private var tops: [TransactionID] = []
  /// When there are so many, it is looked which may be forgotten.
  private var forgettingCount = rememberedCountMax
  /// Running transactions in ascending order; what is true of one is true of its parts.
  private(set) var running: [TransactionID] = []

  /// The number that the next transaction gets.
  var nextID: TransactionID { base + TransactionID(statuses.count) }

  /// Begins a transaction, or a part of one.
  /// - Parameter top: the transaction that it is a part of; nil for a transaction.
  func begin(under top: TransactionID? = nil) -> TransactionID {
    let id = nextID
    statuses.append(.running)
    tops.append(top ?? id)
    if top == nil { running.append(id) }
    return id
  }

  func status(of id: TransactionID) -> Status {
    guard id >= base else { return id == Self.lost ? .aborted : .committed }
    let index = Int(id - base)
    return index < statuses.count ? statuses[index] : .aborted
  }

  /// The transaction that a number belongs to.
  func top(of id: TransactionID) -> TransactionID {
    guard id >= base else { return id }
    let index = Int(id - base)
    return index < tops.count ? tops[index] : id
  }

  /// - Parameter ids: ascending.
  func end(_ ids: [TransactionID], as status: Status) {
    for id in ids where id >= base {
      statuses[Int(id - base)] = status
      if let place = running.firstIndex(of: id) { running.remove(at: place) }
    }
  }

  /// Makes parts count as running again that a statement has rolled back which is now run again
  /// from its beginning: until it comes to that place, it sees what they wrote.
  func revive(_ ids: [TransactionID]) {
    for id in ids where id >= base { statuses[Int(id - base)] = .running }
  }

  /// Remembers what recovery found out: all numbers below one have ended.
  /// - Parameter prepared: but for these transactions, with their parts.
  func restore(
    nextID: TransactionID, aborted: [TransactionID],
    running prepared: [(id: TransactionID, parts: [TransactionID])]
  ) {
    let nextID = max(nextID, Self.first)
    base = min(aborted.min() ?? nextID, prepared.map(\.id).min() ?? nextID, nextID)
    let count = Int(nextID - base)
    statuses = Array(repeating: .committed, count: count)
    tops = (0..<count).map { base + TransactionID($0) }
    running = prepared.map(\.id).sorted()
    for id in aborted where id < nextID { statuses[Int(id - base)] = .aborted }
    for (top, parts) in prepared {
      for id in parts where id >= base && id < nextID {
        statuses[Int(id - base)] = .running
        tops[Int(id - base)] = top
      }
    }
  }

  /// Uses up the IDs below one, without a transaction.
  func skip(to id: TransactionID) {
    while nextID < id {
      tops.append(nextID)
      statuses.append(.committed)
    }
  }

  // What need not be remembered.

  /// Gives the number of a transaction again that has ended and wrote nothing, if no other was
  /// given since: so reading uses no numbers up. Views that name it were taken while it ran, and
  /// will not show who gets it next.
  func giveBack(_ id: TransactionID) {
    guard id >= base, id + 1 == nextID else { return }
    statuses.removeLast()
    tops.removeLast()
  }

  /// How many are remembered, running or not.
  var rememberedCount: Int { statuses.count }

  var isForgettingDue: Bool { statuses.count >= forgettingCount }

  func hasAborted(below id: TransactionID) -> Bool {
    id > base && statuses[..<Int(id - base)].contains(.aborted)
  }

  /// Forgets transactions that have ended; versions name none of them that was rolled back.
  /// - Parameter id: every view shows those below it.
  func forget(below id: TransactionID) {
    if id > base {
      statuses.removeFirst(Int(id - base))
      tops.removeFirst(Int(id - base))
      base = id
    }
    forgettingCount = 2 * statuses.count + Self.rememberedCountMax
  }

  /// What a statement that begins now may see.
  func readView() -> ReadView {
    ReadView(end: nextID, running: running)
  }
}

/// The moment at which a statement or a transaction looks at the data.
struct ReadView: Equatable, Sendable {
  /// Transactions from here on had not begun.
  var end: TransactionID
  /// Those that ran at the moment, ascending.
  var running: [TransactionID]

  /// Whether a transaction, if it has committed, had done so at the moment. Of a part of a
  /// transaction its top is to be asked.
  func includes(_ id: TransactionID) -> Bool {
    guard id < end else { return false }
    guard let oldest = running.first, id >= oldest else { return true }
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
