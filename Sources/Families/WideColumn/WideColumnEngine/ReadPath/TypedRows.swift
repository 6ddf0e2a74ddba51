import EngineAPI

/// A fully materialized result, with serialized values and their column types.
struct TypedRows {
  var columns: [SelectionPlan.Output]
  var rows: [[[UInt8]?]]

  /// The rows formatted as text for display.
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
