import EngineAPI

/// Builds and validates the columns of a CREATE TABLE statement.
struct TableReader {
  private let definition: TableDefinition
  private let schema: KeyspaceSchema
  private let catalog: Catalog
  private let name: String

  init(_ definition: TableDefinition, _ schema: KeyspaceSchema, _ catalog: Catalog) {
    self.definition = definition
    self.schema = schema
    self.catalog = catalog
    name = definition.name.name
  }

  /// Stored keys identify a column by a two-byte ID, which limits the number of columns.
  static func tooManyColumns(_ table: String) -> EngineError {
    .invalidRequest("Table '\(table)' would have, or have had, more than \(UInt16.max) columns")
  }

  func columns() throws(EngineError) -> [ColumnSchema] {
    guard definition.columns.count < Int(UInt16.max) else { throw Self.tooManyColumns(name) }
    var names: Set<String> = []
    for column in definition.columns where !names.insert(column.name.text).inserted {
      throw .invalidRequest(
        "Duplicate column '\(column.name.text)' declaration for table '\(name)'",
        at: column.name.span)
    }
    guard let key = definition.primaryKeys.first else {
      throw .invalidRequest(
        "No PRIMARY KEY specifed for table '\(name)' (exactly one required)",
        at: definition.name.span)
    }
    guard definition.primaryKeys.count == 1 else {
      throw .invalidRequest(
        "Multiple PRIMARY KEY specified for table '\(name)' (exactly one required)",
        at: definition.name.span)
    }
    let types = try types()
    let orders = try descendingColumns(key)
    var columns: [ColumnSchema] = []
    for identifier in key.partition {
      columns.append(try keyColumn(identifier, .partition, types, columns))
    }
    for identifier in key.clustering {
      let kind = ColumnSchema.Kind.clustering(isDescending: orders.contains(identifier.text))
      columns.append(try keyColumn(identifier, kind, types, columns))
    }
    let keyNames = Set(columns.map(\.name))
    for (column, type) in zip(definition.columns, types)
    where !keyNames.contains(column.name.text) {
      columns.append(
        ColumnSchema(
          name: column.name.text, type: type, kind: column.isStatic ? .static : .regular,
          id: UInt16(columns.count + 1)))
    }
    if definition.options.isCompactStorage {
      try checkCompact(columns, hasClustering: !key.clustering.isEmpty)
    }
    try check(columns, hasClustering: !key.clustering.isEmpty)
    return columns
  }

  private func checkCompact(
    _ columns: [ColumnSchema], hasClustering: Bool
  ) throws(EngineError) {
    let values = columns.filter { !$0.isPrimaryKey }
    if values.contains(where: \.type.isMultiCell) {
      throw .invalidRequest(
        "Non-frozen collections and UDTs are not supported with COMPACT STORAGE")
    }
    if values.contains(where: \.isStatic) {
      throw .invalidRequest("Static columns are not supported in COMPACT STORAGE tables")
    }
    guard hasClustering else {
      if values.isEmpty {
        throw .invalidRequest("No definition found that is not part of the PRIMARY KEY")
      }
      return
    }
    guard values.count <= 1 else {
      let names = values.map(\.name).sorted().joined(separator: ", ")
      throw .invalidRequest(
        "COMPACT STORAGE with composite PRIMARY KEY allows no more than one column not part of the"
          + " PRIMARY KEY (got: \(names))")
    }
  }

  private func types() throws(EngineError) -> [CQLType] {
    let catalog = catalog
    var types: [CQLType] = []
    for column in definition.columns {
      let type = try CQLType.resolved(
        column.type, keyspace: schema.name, userType: { catalog.userType($0, $1) })
      if case .user(let user) = type, type.isMultiCell,
        user.fields.contains(where: \.type.isMultiCell)
      {
        throw .invalidRequest(
          "Non-frozen UDTs with nested non-frozen collections are not supported",
          at: column.type.span)
      }
      types.append(type)
    }
    return types
  }

  private func keyColumn(
    _ identifier: Identifier, _ kind: ColumnSchema.Kind, _ types: [CQLType],
    _ before: [ColumnSchema]
  ) throws(EngineError) -> ColumnSchema {
    let text = identifier.text
    guard let index = definition.columns.firstIndex(where: { $0.name.text == text }) else {
      throw .invalidRequest(
        "Unknown column '\(text)' referenced in PRIMARY KEY for table '\(name)'",
        at: identifier.span)
    }
    guard !before.contains(where: { $0.name == text }) else {
      throw .invalidRequest(
        "Duplicate column '\(text)' in PRIMARY KEY clause for table '\(name)'",
        at: identifier.span)
    }
    let type = types[index]
    try Self.checkKey(type, text, at: identifier.span)
    if definition.columns[index].isStatic {
      throw .invalidRequest(
        "Static column '\(text)' cannot be part of the PRIMARY KEY", at: identifier.span)
    }
    return ColumnSchema(name: text, type: type, kind: kind, id: UInt16(before.count + 1))
  }

  static func checkKey(
    _ type: CQLType, _ name: String, at span: SourceSpan
  ) throws(EngineError) {
    if type == .counter {
      throw .invalidRequest(
        "counter type is not supported for PRIMARY KEY column '\(name)'", at: span)
    }
    if type.isMultiCell {
      let what = type.isCollection ? "collection" : "user-defined"
      throw .invalidRequest(
        "Invalid non-frozen \(what) type \(type.name) for PRIMARY KEY column '\(name)'", at: span)
    }
    if type.containsDuration {
      throw .invalidRequest(
        "duration type is not supported for PRIMARY KEY column '\(name)'", at: span)
    }
  }

  /// The names of the descending clustering columns. Columns that CLUSTERING ORDER omits are
  /// ascending.
  private func descendingColumns(_ key: PrimaryKeyDefinition) throws(EngineError) -> [String] {
    let orders = definition.options.clusteringOrder
    let named = orders.map(\.column.text)
    for (index, order) in orders.enumerated() where named[..<index].contains(order.column.text) {
      throw .invalidRequest(
        "Duplicate column '\(order.column.text)' in CLUSTERING ORDER BY clause for table '\(name)'",
        at: order.column.span)
    }
    for (index, order) in orders.enumerated() {
      guard index < key.clustering.count else {
        throw .invalidRequest(
          "Only clustering columns can be defined in CLUSTERING ORDER directive:"
            + " [\(order.column.text)] are not clustering columns", at: order.column.span)
      }
      let expected = key.clustering[index].text
      guard named.contains(expected) else {
        throw .invalidRequest(
          "Missing CLUSTERING ORDER for column \(expected)", at: order.column.span)
      }
      guard expected == order.column.text else {
        throw .invalidRequest(
          "The order of columns in the CLUSTERING ORDER directive must match that of the clustering"
            + " columns (\(expected) must appear before \(order.column.text))",
          at: order.column.span)
      }
    }
    return orders.filter(\.isDescending).map(\.column.text)
  }

  private func check(_ columns: [ColumnSchema], hasClustering: Bool) throws(EngineError) {
    let values = columns.filter { !$0.isPrimaryKey }
    let counters = values.count { $0.type == .counter }
    guard counters == 0 || counters == values.count else {
      throw .invalidRequest("Cannot mix counter and non counter columns in the same table")
    }
    guard hasClustering || !values.contains(where: \.isStatic) else {
      throw .invalidRequest(
        "Static columns are only useful (and thus allowed) if the table has at least one"
          + " clustering column")
    }
  }
}
