import EngineAPI
import SQLSyntax

/// The grants on one object. A role with the grant option is recorded as the grantor of its grants.
///
///     ann (owner) ─► bob (with grant option) ─► cat
///
/// **Source:** PostgreSQL 15, acl.c (aclupdate, recursive_revoke).
extension [AccessRules.Grant] {
  mutating func grant(_ new: AccessRules.Grant) {
    let position = firstIndex {
      $0.grantee == new.grantee && $0.grantor == new.grantor && $0.privilege == new.privilege
        && $0.column == new.column
    }
    guard let position else { return append(new) }
    if new.isGrantable { self[position].isGrantable = true }
  }

  /// Orders the grants so that each follows the one that gave its grantor the grant option.
  func inGrantingOrder(owner: ObjectID) -> Self {
    var (ordered, pending) = (Self(), self)
    while let next = pending.firstIndex(where: { grant in
      grant.grantor == owner || ordered.contains { $0.allows(grant) }
    }) {
      ordered.append(pending.remove(at: next))
    }
    return ordered + pending
  }

  /// Revokes a privilege that one role granted to another.
  /// - Parameters:
  ///   - old: the grant to revoke. Without a column, it also matches all column grants.
  ///   - optionOnly: whether to revoke only the grant option and keep the privilege.
  ///   - isCascade: whether to also revoke the grants that depend on it.
  /// - Throws: 2BP01 if dependent grants exist and `isCascade` is false.
  mutating func revoke(_ old: AccessRules.Grant, optionOnly: Bool, isCascade: Bool)
    throws(EngineError)
  {
    func matches(_ grant: AccessRules.Grant) -> Bool {
      grant.privilege == old.privilege && (old.column == nil || grant.column == old.column)
    }
    let positions = indices.filter {
      self[$0].grantee == old.grantee && self[$0].grantor == old.grantor && matches(self[$0])
    }
    guard !positions.isEmpty else { return }
    for position in positions.reversed() {
      if optionOnly { self[position].isGrantable = false } else { remove(at: position) }
    }
    let mayStillGrant = contains {
      $0.grantee == old.grantee && matches($0) && $0.isGrantable
    }
    guard !mayStillGrant else { return }
    for handed in filter({ $0.grantor == old.grantee && matches($0) }) {
      guard isCascade else {
        throw .sql(
          .dependentObjectsStillExist, "dependent privileges exist",
          hint: "Use CASCADE to revoke them too.")
      }
      try revoke(handed, optionOnly: false, isCascade: true)
    }
  }
}
