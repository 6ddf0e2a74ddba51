/// The columns that identify the rows that a row was joined with. A ``RowRecheck`` keeps them.
struct JoinedRows: Sendable {
  /// The row version column of each table.
  var versions: [ColumnID] = []
  /// The columns of the other FROM items, such as VALUES, whose rows are copied.
  var values: [(id: ColumnID, type: SQLType)] = []
}
