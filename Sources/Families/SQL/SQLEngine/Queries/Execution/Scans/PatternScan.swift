import EngineAPI

/// A bitmap heap scan for a pattern that is not known until the plan runs, such as `LIKE $1`. If
/// the pattern gives the index nothing to look up, the table is scanned sequentially instead.
///
/// PostgreSQL gets the same effect by planning again for each pattern.
struct PatternScan: PlanOperator {
  let bitmap: BitmapHeapScan
  let sequential: SequentialScan
  let matchesEveryRow: (ExecutionContext) throws(EngineError) -> Bool

  func open(_ context: ExecutionContext) throws(EngineError) -> BatchStream {
    try matchesEveryRow(context) ? sequential.open(context) : bitmap.open(context)
  }
}
