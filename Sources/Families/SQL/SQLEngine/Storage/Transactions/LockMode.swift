/// The object that a table lock or an advisory lock protects.
enum LockTarget: Hashable, Sendable {
  case relation(ObjectID)
  /// An advisory lock on one 64-bit key. Each database has its own keys.
  case advisory(Int64, database: ObjectID)
  /// An advisory lock on two 32-bit keys, which form a separate key space.
  case advisoryPair(Int32, Int32, database: ObjectID)
}

/// The table-level lock modes. Raw values follow the order in PostgreSQL's manual.
enum LockMode: Int, Comparable, Sendable, CaseIterable {
  case accessShare, rowShare, rowExclusive, shareUpdateExclusive, share, shareRowExclusive
  case exclusive, accessExclusive

  static func < (a: LockMode, b: LockMode) -> Bool { a.rawValue < b.rawValue }

  /// Bit `n` is set if the mode conflicts with the mode of raw value `n`.
  ///
  /// **Source:** PostgreSQL 15, table 13.2.
  private static let conflictMasks = [0x80, 0xC0, 0xF0, 0xF8, 0xEC, 0xFC, 0xFE, 0xFF]

  func conflicts(with other: LockMode) -> Bool {
    Self.conflictMasks[rawValue] & (1 << other.rawValue) != 0
  }

  /// Parses a mode as LOCK TABLE spells it, such as `access share`.
  init?(keywords: String) {
    guard let found = Self.allCases.first(where: { $0.keywords == keywords.lowercased() }) else {
      return nil
    }
    self = found
  }

  var keywords: String {
    [
      "access share", "row share", "row exclusive", "share update exclusive", "share",
      "share row exclusive", "exclusive", "access exclusive",
    ][rawValue]
  }

  /// The mode's name in pg_locks, such as `AccessShareLock`.
  var catalogName: String {
    [
      "AccessShareLock", "RowShareLock", "RowExclusiveLock", "ShareUpdateExclusiveLock",
      "ShareLock", "ShareRowExclusiveLock", "ExclusiveLock", "AccessExclusiveLock",
    ][rawValue]
  }
}

/// The row-level lock modes, from FOR KEY SHARE to FOR UPDATE. Raw values increase with strength.
///
/// **Source:** PostgreSQL 15, table 13.3.
enum RowLockStrength: Int, Comparable, Sendable {
  case keyShare, share, noKeyUpdate, update

  static func < (a: RowLockStrength, b: RowLockStrength) -> Bool { a.rawValue < b.rawValue }

  func conflicts(with other: RowLockStrength) -> Bool {
    switch (self, other) {
    case (.update, _), (_, .update): true
    case (.keyShare, _), (_, .keyShare): false
    case (.share, .share): false
    default: true
    }
  }

  var keywords: String {
    switch self {
    case .keyShare: "FOR KEY SHARE"
    case .share: "FOR SHARE"
    case .noKeyUpdate: "FOR NO KEY UPDATE"
    case .update: "FOR UPDATE"
    }
  }
}

/// An index that REINDEX has locked or waits for.
struct ContendedIndex {
  var index: ObjectID
  /// The index's table and its ancestors, because a query locks only the table that it names.
  var tables: [ObjectID]
}
