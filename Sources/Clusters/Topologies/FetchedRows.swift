import EngineAPI

/// Rows that have all been read into memory.
package final class FetchedRows: RowSource {
  package let columns: [Column]
  package var notices: [Notice]
  package var tag: String?
  package let drawing: Figure?
  private var batches: ArraySlice<RowBatch> = []

  package init(_ rows: any RowSource, _ budget: StatementBudget) throws(EngineError) {
    while let batch = try rows.nextBatch() {
      if !batches.isEmpty { try budget.checkLimits(taking: StatementBudget.batchSizeBytes) }
      batches.append(batch)
    }
    (columns, notices, tag, drawing) = (rows.columns, rows.notices, rows.tag, rows.drawing)
  }

  package func nextBatch() throws(EngineError) -> RowBatch? { batches.popFirst() }
}
