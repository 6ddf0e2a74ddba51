import EngineAPI

/// Rows that are all there, as values of their types.
struct TypedRows {
  var columns: [SelectionPlan.Output]
  var rows: [[[UInt8]?]]

  /// The rows as people read them.
  var list: RowList {
    var batch = RowBatch(columnCount: columns.count)
    for row in rows {
      for (value, column) in zip(row, columns) {
        batch.append(value.map { column.type.cellText($0) })
      }
    }
    return RowList(columns: columns.map { Column($0.name, $0.type) }, batch: batch)
  }
}
