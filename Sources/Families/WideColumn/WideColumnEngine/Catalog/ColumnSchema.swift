/// A column of a table.
struct ColumnSchema: Equatable, Sendable {
  enum Kind: Equatable, Sendable {
    case partition
    case clustering(isDescending: Bool)
    case `static`
    case regular
  }

  var name: String
  var type: CQLType
  var kind: Kind
  /// Identifies the column in stored keys. It is never reused for another column of the table.
  var id: UInt16

  var isPrimaryKey: Bool { isPartition || isClustering }

  var isPartition: Bool { kind == .partition }

  var isClustering: Bool { if case .clustering = kind { true } else { false } }

  var isStatic: Bool { kind == .static }

  var isDescending: Bool { kind == .clustering(isDescending: true) }

  /// The column as an assignment target, for type checking values.
  var receiver: Receiver { Receiver(name: name, type: type) }
}

/// A dropped column, recorded so that its old cells are not attributed to a column added later.
struct DroppedColumn: Equatable, Sendable {
  var column: ColumnSchema
  /// The drop time in microseconds. Cells with this timestamp or an older one are hidden.
  var timestamp: Int64
}

/// A secondary index of a table.
struct IndexSchema: Equatable, Sendable {
  var name: String
  var columnName: String
  /// The part of the column's value that is indexed.
  var target: IndexDefinition.Target.Kind
  /// Identifies the index in stored keys.
  var id: UInt16
  /// Nil for a legacy secondary index.
  var storageAttached: StorageAttachedIndex?
  /// A legacy index stores its terms in their ordered form, so that equal values are one term.
  /// Set for a type with equivalent encodings, except in data of formats 1 to 3.
  var hasOrderedTerms = false

  /// The target as shown by `system_schema.indexes` and DESCRIBE: `v`, `keys(m)`.
  var targetText: String {
    let name = CQLType.quotedIfNeeded(columnName)
    return target == .simple ? name : "\(target.rawValue)(\(name))"
  }
}
