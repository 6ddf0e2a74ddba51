/// The explicit row locks taken by SELECT … FOR UPDATE/SHARE, foreign key checks and rechecked
/// updates.
///
/// An updated or deleted row needs no entry, because its xmax serves as the lock. A lock belongs to
/// one row version. If the row is updated while it is locked, which FOR KEY SHARE allows, the lock
/// is copied to the new version, so the newest version always carries it.
///
/// Invariant: different transactions never hold conflicting locks on the same version.
final class RowLocks {
  /// A row lock held by a transaction.
  struct Holder: Equatable, Sendable {
    /// The top-level transaction.
    var owner: TransactionID
    /// The (sub)transaction that acquired the lock.
    var subtransaction: TransactionID
    var strength: RowLockStrength
  }

  /// Identifies a row version.
  struct Row: Hashable, Sendable {
    var heap: ObjectID
    var version: Int
  }

  private(set) var holders: [Row: [Holder]] = [:]
  /// The rows that each transaction has locked, in acquisition order.
  private var rows: [TransactionID: [Row]] = [:]

  var isEmpty: Bool { holders.isEmpty }

  /// The (sub)transactions of other owners that hold a conflicting lock on the row.
  func blockers(of strength: RowLockStrength, on row: Row, owner: TransactionID)
    -> [TransactionID]
  {
    guard let holding = holders[row] else { return [] }
    return holding.filter { $0.owner != owner && $0.strength.conflicts(with: strength) }
      .map(\.subtransaction)
  }

  /// Records a lock. The caller must have checked for conflicts.
  func acquire(
    _ strength: RowLockStrength, on row: Row, owner: TransactionID, subtransaction: TransactionID
  ) {
    if let holding = holders[row],
      holding.contains(where: { $0.owner == owner && $0.strength >= strength })
    {
      return
    }
    holders[row, default: []].append(
      Holder(owner: owner, subtransaction: subtransaction, strength: strength))
    rows[owner, default: []].append(row)
  }

  /// Copies the locks of a row version to the version that replaces it.
  func copy(from old: Row, to new: Row) {
    guard !holders.isEmpty, let holding = holders[old] else { return }
    for holder in holding {
      holders[new, default: []].append(holder)
      rows[holder.owner, default: []].append(new)
    }
  }

  /// Releases all row locks of a transaction.
  func releaseAll(owner: TransactionID) {
    for row in rows.removeValue(forKey: owner) ?? [] {
      remove(from: row) { $0.owner == owner }
    }
  }

  /// Releases the row locks of aborted subtransactions.
  func release(subtransactions: [TransactionID], owner: TransactionID) {
    guard let held = rows[owner] else { return }
    for row in held {
      remove(from: row) { $0.owner == owner && subtransactions.contains($0.subtransaction) }
    }
    let kept = held.filter { row in holders[row]?.contains { $0.owner == owner } == true }
    rows[owner] = kept.isEmpty ? nil : kept
  }

  private func remove(from row: Row, where isReleased: (Holder) -> Bool) {
    guard var holding = holders[row] else { return }
    holding.removeAll(where: isReleased)
    holders[row] = holding.isEmpty ? nil : holding
  }

  /// The rows that a transaction has locked.
  func rows(of owner: TransactionID) -> [Row] { rows[owner] ?? [] }
}
