import Collations
import EngineAPI

/// The collation of a column or an expression, and how it was derived.
///
/// It is part of ``SQLType``, where nil means the default of a database with the C locale. In any
/// other database, the binder gives text the default's ID. It includes its rules, so the executor
/// never looks up a collation in the catalog.
///
/// **Source:** PostgreSQL 15, manual, "Collation Support".
struct Collation: Hashable, Sendable {
  enum Derivation: Hashable, Sendable {
    /// Derived from a column or a domain.
    case implicit
    /// Set by a COLLATE clause in the expression.
    case explicit
    /// Two different implicit collations were combined. Only using the result is an error.
    case conflict(other: ObjectID)
  }

  var id: ObjectID
  var rules: CollationRules
  var derivation = Derivation.implicit

  static let defaultID: ObjectID = 100
  static let cID: ObjectID = 950

  /// Whether it is the database's default, which yields to any other collation.
  var isDefault: Bool { id == Self.defaultID && derivation == .implicit }

  var isConflict: Bool { if case .conflict = derivation { true } else { false } }

  /// The collation that a column has if it is computed from an expression with this one.
  var ofColumn: Collation? {
    guard derivation == .explicit else { return self }
    return id == Self.defaultID && rules == .bytes ? nil : Collation(id: id, rules: rules)
  }

  /// Combines the collations of two operands. The caller rejects two different explicit ones.
  func merged(with other: Collation) -> Collation {
    if derivation == .explicit { return self }
    if other.derivation == .explicit { return other }
    if isConflict { return self }
    if other.isConflict || id == other.id { return other }
    return Collation(id: id, rules: .bytes, derivation: .conflict(other: other.id))
  }
}

extension SQLType {
  func collated(_ collation: Collation?) -> SQLType {
    var type = self
    type.collation = collation
    return type
  }

  /// The type of a column that is computed from an expression of this type.
  var asColumn: SQLType { collated(collation?.ofColumn) }

  /// The ID to pass to ``ValueOrder``, ``KeyEncoding`` and ``KeyTable`` for values of this type.
  var comparedAs: TypeID {
    guard let rules = collation?.rules, rules.isLinguistic else { return id.base }
    return TypeID(id.base, comparingBy: rules)
  }

  /// Whether an index on this type can evaluate a comparison of operands of the other type.
  func hasCollation(of other: SQLType, forEquality: Bool) -> Bool {
    guard other.collation?.isConflict != true else { return false }
    let (mine, theirs) = (collation?.rules ?? .bytes, other.collation?.rules ?? .bytes)
    return mine == theirs || !mine.isLinguistic && !theirs.isLinguistic
      || forEquality && mine.isDeterministic && theirs.isDeterministic
  }
}

/// Comparison IDs: a top byte of 0x80 or 0x81 denotes text under some ``CollationRules``. Such an
/// ID selects a sort order, as citext's does, and never appears in the catalog.
extension TypeID {
  private static let collatedBit: UInt32 = 1 << 31
  private static let paddedBit: UInt32 = 1 << 24

  fileprivate init(_ type: TypeID, comparingBy rules: CollationRules) {
    let rules = type == .citext ? rules.subtracting(.nondeterministic).union(.folded) : rules
    self.init(Self.collatedBit | (type == .bpchar ? Self.paddedBit : 0) | rules.rawValue)
  }

  var isCollated: Bool { rawValue >> 25 == Self.collatedBit >> 25 }

  /// Whether text of this type is compared by a ``sortKey(of:)`` instead of its own bytes.
  var hasSortKeys: Bool { isCollated || self == .citext || self == .vector }

  /// Whether text of this type is compared by something other than its exact bytes.
  var hasOwnTextOrder: Bool { hasSortKeys || self == .bpchar }

  /// The cheapest ID with the same equality. A deterministic collation equates only equal bytes.
  var forEquality: TypeID {
    guard isCollated, rules.isDeterministic else { return self }
    return rules.contains(.folded) ? .citext : rawValue & Self.paddedBit != 0 ? .bpchar : .text
  }

  func sortKey(of text: [UInt8]) -> [UInt8] {
    if self == .vector { return StoredVector(stored: text).sortKey }
    guard isCollated else { return CaseMapping.folded(text) }
    let text = rules.contains(.folded) ? CaseMapping.folded(text) : text
    let isPadded = rawValue & Self.paddedBit != 0
    return CollationKey.make(isPadded ? ValueOrder.withoutPadding(text) : text, rules)
  }

  /// The ID for comparing the elements of an array that is compared under this one.
  func ofElements(_ element: TypeID) -> TypeID {
    isCollated ? TypeID(element.base, comparingBy: rules) : element.base
  }

  private var rules: CollationRules {
    CollationRules(rawValue: rawValue & ~(Self.collatedBit | Self.paddedBit))
  }
}
