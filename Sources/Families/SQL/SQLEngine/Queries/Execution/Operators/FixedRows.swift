import EngineAPI

/// Rows known at plan time: either none, or the single zero-column row that a SELECT without FROM
/// reads.
struct FixedRows: RowOperator {
  let rows: Batch

  func open(_ context: ExecutionContext) -> BatchStream { .over(rows) }

  func push(_ context: ExecutionContext, to take: RowConsumer) throws(EngineError) {
    if rows.count > 0 { _ = try take([]) }
  }
}
