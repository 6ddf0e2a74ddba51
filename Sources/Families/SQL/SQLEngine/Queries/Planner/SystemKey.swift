/// A column of a system table that identifies the catalog object from which a row is computed.
///
/// A key substitutes for an index. Given its value, a scan computes the rows of only a few objects
/// (the *scope* of its ``CatalogReader``) and keeps those that have the value. Keys are recognized
/// by their column names, so a new system table has them without declaring any.
///
/// Invariant: computing a table's rows in the scope of a value yields every row with that value,
/// unchanged. A table must therefore use the reader's lists only to enumerate its rows, and look up
/// anything else in ``CatalogReader/catalog``.
struct SystemKey: Sendable {
  /// The kinds of keys, in the planner's order of preference.
  enum Kind: Comparable {
    /// The row describes the object, or a part of it.
    case own
    /// The row describes something that refers to the object.
    case referenced
  }

  enum Value: Hashable {
    case id(ObjectID)
    case name(String)

    init?(_ value: SQLValue) {
      switch value {
      case .int(let number): self = .id(ObjectID(truncatingIfNeeded: number))
      case .text: self = .name(value.string)
      default: return nil
      }
    }
  }

  let attribute: Int
  let kind: Kind
  /// Whether the column holds function names. Other lookups skip the costly list of built-in
  /// functions.
  let namesFunction: Bool

  init?(_ relation: Relation, attribute: Int) {
    guard relation.isSystem, relation.columns.indices.contains(attribute),
      let kind = Self.kind(of: relation.columns[attribute].name, in: relation.name)
    else { return nil }
    self.attribute = attribute
    self.kind = kind
    namesFunction = ["proname", "routine_name"].contains(relation.columns[attribute].name)
  }

  private static let ownColumns: Set<String> = [
    "oid", "adrelid", "attrelid", "conrelid", "contypid", "enumtypid", "ev_class", "indexrelid",
    "indrelid", "inhrelid", "objid", "objoid", "partrelid", "relid", "seqrelid", "tgrelid",
    "reltype", "typrelid", "rngtypid", "rngmultitypid",
    "conname", "constraint_name", "event_object_table", "indexname", "indexrelname", "matviewname",
    "proname", "relname", "routine_name", "sequence_name", "sequencename", "table_name",
    "tablename", "tgname", "trigger_name", "typname", "view_name", "viewname",
  ]

  private static func kind(of column: String, in table: String) -> Kind? {
    switch column {
    case "confrelid", "inhparent", "refobjid": .referenced
    case "table_name" where table.hasPrefix("constraint_") || table.hasPrefix("view_"): .referenced
    default: ownColumns.contains(column) ? .own : nil
    }
  }
}
