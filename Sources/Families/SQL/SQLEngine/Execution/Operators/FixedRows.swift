/// Rows known at plan time: either none, or the single zero-column row that a SELECT without FROM
/// reads.
struct FixedRows: PlanOperator {
  let rows: Batch

  func open(_ context: ExecutionContext) -> BatchStream { .over(rows) }
}
