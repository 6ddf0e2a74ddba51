import EngineAPI

/// BitmapAnd or BitmapOr: intersects or unions the row version numbers from its inputs.
struct BitmapCombination: PlanOperator {
  let inputs: [PlanNode]
  /// True for BitmapAnd, false for BitmapOr.
  let isAnd: Bool

  func open(_ context: ExecutionContext) throws(EngineError) -> BatchStream {
    var result: Set<Int>?
    for input in inputs {
      let found = Set(try input.versions(context))
      guard let before = result else {
        result = found
        continue
      }
      result = isAnd ? before.intersection(found) : before.union(found)
    }
    return .over(versions: (result ?? []).sorted())
  }
}
