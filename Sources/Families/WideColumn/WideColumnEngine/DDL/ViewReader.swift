import EngineAPI

/// Builds and validates the columns of a CREATE MATERIALIZED VIEW statement.
struct ViewReader {
  let definition: ViewDefinition
  let base: TableSchema
  let context: StatementContext

  init(_ definition: ViewDefinition, _ base: TableSchema, _ context: StatementContext) {
    self.definition = definition
    self.base = base
    self.context = context
  }

  private var name: String { definition.name.name }

  private func staticColumnError(_ column: String) -> EngineError {
    .invalidRequest("Cannot include static column '\(column)' in materialized view '\(name)'")
  }

  func columns() throws(EngineError) -> [ColumnSchema] {
    guard !base.isCounter else {
      throw .invalidRequest("Materialized views are not supported on counter tables")
    }
    guard !base.isView else {
      throw .invalidRequest(
        "Materialized views cannot be created against other materialized views")
    }
    guard base.properties.graceSeconds > 0 else {
      throw .invalidRequest(
        "Cannot create materialized view '\(name)' for base table '\(base.name)' with"
          + " gc_grace_seconds of 0, since this value is used to TTL undelivered updates. Setting"
          + " gc_grace_seconds too low might cause undelivered updates to expire before being"
          + " replayed.")
    }
    let selected = try selectedNames()
    let key = try keyColumns(selected)
    try checkWhere(key)
    var columns = key
    for name in selected where !columns.contains(where: { $0.name == name }) {
      guard let slot = base.slot(of: name) else { continue }
      var column = base.columns[slot]
      column.kind = .regular
      column.id = UInt16(columns.count + 1)
      columns.append(column)
    }
    return columns
  }

  private func selectedNames() throws(EngineError) -> [String] {
    guard case .items(let items) = definition.selection else {
      if let column = base.staticColumns.first { throw staticColumnError(column.name) }
      return base.columns.map(\.name)
    }
    var names: [String] = []
    for item in items {
      if let alias = item.alias {
        throw .invalidRequest(
          "Cannot use aliases when defining a materialized view (got \(item.selector.text) AS"
            + " \(alias.text))", at: item.selector.span)
      }
      guard case .column(let name) = item.selector.kind else {
        throw .invalidRequest(
          "Can only select columns by name when defining a materialized view (got"
            + " \(item.selector.text))", at: item.selector.span)
      }
      guard base.slot(of: name.text) != nil else { throw .undefinedColumn(name, in: base) }
      names.append(name.text)
    }
    for column in base.staticColumns where names.contains(column.name) {
      throw staticColumnError(column.name)
    }
    return names
  }

  private func keyColumns(_ selected: [String]) throws(EngineError) -> [ColumnSchema] {
    let key = definition.primaryKey
    var columns: [ColumnSchema] = []
    var added: [String] = []
    for (index, name) in (key.partition + key.clustering).enumerated() {
      guard let slot = base.slot(of: name.text), selected.contains(name.text) else {
        throw .invalidRequest(
          "Unknown column '\(name.text)' referenced in PRIMARY KEY for materialized view"
            + " '\(definition.name.name)'", at: name.span)
      }
      guard !columns.contains(where: { $0.name == name.text }) else {
        throw .invalidRequest(
          "Duplicate column '\(name.text)' in PRIMARY KEY clause for materialized view"
            + " '\(definition.name.name)'", at: name.span)
      }
      var column = base.columns[slot]
      try TableReader.checkKey(column.type, name.text, at: name.span)
      if !column.isPrimaryKey { added.append(name.text) }
      column.kind =
        index < key.partition.count ? .partition : .clustering(isDescending: isDescending(column))
      column.id = UInt16(index + 1)
      columns.append(column)
    }
    try checkComplete(columns)
    guard added.count <= 1 else {
      throw .invalidRequest(
        "Cannot include more than one non-primary key column in materialized view primary key"
          + " (got \(added.joined(separator: ", ")))")
    }
    return columns
  }

  /// A column's direction in the view's CLUSTERING ORDER, or in the base table if there is no such
  /// clause.
  private func isDescending(_ column: ColumnSchema) -> Bool {
    let orders = definition.options.clusteringOrder
    if let order = orders.first(where: { $0.column.text == column.name }) {
      return order.isDescending
    }
    return orders.isEmpty && column.isDescending
  }

  private func checkComplete(_ columns: [ColumnSchema]) throws(EngineError) {
    let order = definition.options.clusteringOrder.map(\.column.text)
    guard order.isEmpty || order == definition.primaryKey.clustering.map(\.text) else {
      throw .invalidRequest(
        "Clustering key columns must exactly match columns in CLUSTERING ORDER BY directive")
    }
    let missing = base.columns[..<base.firstValueSlot].map(\.name).filter { name in
      !columns.contains { $0.name == name }
    }
    guard missing.isEmpty else {
      throw .invalidRequest(
        "Cannot create materialized view '\(name)' without primary key columns"
          + " \(missing.joined(separator: ", ")) from base table '\(base.name)'")
    }
  }

  private func checkWhere(_ key: [ColumnSchema]) throws(EngineError) {
    var restricted: [String] = []
    var illegal: [String] = []
    for relation in definition.relations {
      switch relation.left {
      case .column(let name), .mapEntry(let name, _):
        guard let slot = base.slot(of: name.text) else { throw .undefinedColumn(name, in: base) }
        restricted.append(name.text)
        if relation.comparison != .isNot, !base.columns[slot].isPrimaryKey {
          illegal.append(name.text)
        }
      case .tuple(let names): restricted += names.map(\.text)
      case .token:
        throw .invalidRequest("Cannot use token relation when defining a materialized view")
      case .index:
        throw .invalidRequest(
          "WHERE clause for materialized view '\(name)' cannot contain custom index expressions")
      }
    }
    let free = key.map(\.name).filter { !restricted.contains($0) }
    guard free.isEmpty else {
      throw .invalidRequest(
        "Primary key columns \(free.joined(separator: ", ")) must be restricted with 'IS NOT NULL'"
          + " or otherwise")
    }
    guard illegal.isEmpty else {
      throw .invalidRequest(
        "Non-primary key columns can only be restricted with 'IS NOT NULL' (got:"
          + " \(illegal.joined(separator: ",")) restricted illegally)")
    }
  }
}
