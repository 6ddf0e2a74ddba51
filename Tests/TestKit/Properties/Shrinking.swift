/// The maximum number of checks per shrink, which is enough for lists of a few hundred operations.
private let attemptCountMax = 2_000

/// Finds a short subsequence that still fails, by delta debugging. It removes chunks of half the
/// list, then quarters, down to single elements, for as long as anything can be removed.
///
/// **Source:** Zeller & Hildebrandt, "Simplifying and Isolating Failure-Inducing Input", 2002
/// (ddmin).
/// **Differs:** only complements are tried, and the number of attempts is bounded.
///
/// - Parameter fails: whether a subsequence still fails. It must be true for the whole list.
/// - Returns: a subsequence from which no single element can be removed, unless the attempts ran
///   out.
public func shrinking<Element>(
  _ list: [Element], whileFailing fails: ([Element]) -> Bool
) -> [Element] {
  var current = list
  var chunkCount = max(1, (list.count + 1) / 2)
  var attempts = 0
  while chunkCount >= 1 {
    var start = 0
    var hasShrunk = false
    while start < current.count {
      var candidate = current
      candidate.removeSubrange(start..<min(start + chunkCount, current.count))
      attempts += 1
      if attempts > attemptCountMax { return current }
      if fails(candidate) {
        current = candidate
        hasShrunk = true
      } else {
        start += chunkCount
      }
    }
    if chunkCount == 1 && !hasShrunk { break }
    chunkCount = max(1, chunkCount / 2)
  }
  return current
}
