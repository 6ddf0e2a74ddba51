import EngineAPI

/// The accumulators into which a router splits `$sum` and `$avg`.
package enum SplitSumStep: String {
  /// Runs on a shard, and returns `[count, term, …]`.
  case partial = "$_internalPartialSum"
  case sum = "$_internalMergeSum"
  case mean = "$_internalMergeAvg"
}

/// Computes or merges partial sums. They carry their rounding errors, so that the total does not
/// depend on the distribution of the documents.
final class SplitSumAccumulator: Accumulator {
  private let expression: Expression
  private let step: SplitSumStep
  private var groups: [(sum: RunningSum, count: Int)] = []

  init(_ expression: Expression, _ step: SplitSumStep) {
    (self.expression, self.step) = (expression, step)
  }

  func begin(key: BSONValue?) { groups.append((RunningSum(), 0)) }

  func add(_ group: Int, _ scope: ExpressionScope) throws(EngineError) {
    let value = try expression.evaluate(scope)
    if step == .partial {
      guard let number = value?.number else { return }
      groups[group].sum.add(number)
      groups[group].count += 1
    } else if let parts = value?.array {
      for number in parts.dropFirst().compactMap(\.number) { groups[group].sum.add(number) }
      groups[group].count &+= parts.first?.integer ?? 0
    }
  }

  func value(_ group: Int) -> BSONValue? {
    let (sum, count) = groups[group]
    switch step {
    case .partial: return .array([.integer(count)] + sum.terms.map(\.value))
    case .sum: return sum.number.value
    case .mean: return count == 0 ? .null : sum.mean(count)
    }
  }
}
