/// The columns that identify the rows that a row was joined with. A ``RowRecheck`` keeps them.
struct JoinedRows: Sendable {
  /// The row version column of each table.
  var versions: [ColumnID] = []
  /// The columns of the other FROM items, such as VALUES, whose rows are known by their values.
  var values: [(id: ColumnID, type: SQLType)] = []

  init(_ tables: [SourceTable] = []) {
    for table in tables {
      if let version = table.version {
        versions.append(version)
      } else if let inner = table.innerLocks.first?.joined {
        versions += inner.versions
        if !table.isNullable { values += inner.values }
      } else if table.isRepeatable, !table.isNullable {
        for case .column(let id, let type) in table.columns.map(\.expression) {
          values.append((id, type))
        }
      }
    }
  }
}
