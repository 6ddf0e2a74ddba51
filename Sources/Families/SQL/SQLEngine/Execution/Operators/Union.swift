/// UNION: what its inputs have, each row once.
struct Union: PlanOperator {
  let rows: Append
  let types: [TypeID]

  func open(_ context: ExecutionContext) -> BatchStream {
    rows.open(context).distinct(in: Array(types.indices), types, context)
  }
}
