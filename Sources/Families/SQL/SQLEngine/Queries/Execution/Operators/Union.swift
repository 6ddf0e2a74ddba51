/// UNION: concatenates its inputs and removes duplicate rows.
struct Union: PlanOperator {
  let rows: Append
  let types: [TypeID]

  func open(_ context: ExecutionContext) -> BatchStream {
    rows.open(context).distinct(in: Array(types.indices), types, context)
  }
}
