/// Rows that are known when the plan is made: none, or the one without columns that a SELECT
/// without FROM reads.
struct FixedRows: PlanOperator {
  let rows: Batch

  func open(_ context: ExecutionContext) -> BatchStream { .over(rows) }
}
