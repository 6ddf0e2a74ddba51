import EngineAPI

/// The numbers of the versions that all of its inputs have found, or any of them.
struct BitmapCombination: PlanOperator {
  let inputs: [PlanNode]
  /// BitmapAnd; else BitmapOr.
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
