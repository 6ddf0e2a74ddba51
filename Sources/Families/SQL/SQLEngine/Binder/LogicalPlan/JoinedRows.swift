/// The columns that identify the rows that a row was joined with. A ``RowRecheck`` keeps them.
struct JoinedRows: Sendable {
  /// The row version column of each table.
  var versions: [ColumnID] = []
  /// The columns of the other FROM items, such as VALUES, whose rows are copied.
  var values: [(id: ColumnID, type: SQLType)] = []

  init(_ tables: [SourceTable] = []) {
    for table in tables.flatMap(\.members) {
      if let version = table.version {
        versions.append(version)
      } else if let inner = table.innerLocks.first?.joined {
        versions += inner.versions
        values += inner.values
      } else if !table.isDependent {
        for case .column(let id, let type) in table.columns.map(\.expression) {
          values.append((id, type))
        }
      }
    }
  }
}
