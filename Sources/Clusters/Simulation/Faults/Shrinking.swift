/// A schedule from which clients and faults can be removed.
package protocol Shrinkable {
  associatedtype Step
  var clientCount: Int { get set }
  var steps: [Step] { get set }
}

/// Minimizes a failing schedule by delta debugging.
package enum Shrinking {
  static let runCountMax = 2000

  /// - Parameter isBroken: runs a schedule and returns whether it still fails.
  /// - Returns: a failing schedule from which no single fault can be removed, and the number of
  ///   runs used.
  ///
  /// **Source:** A. Zeller, R. Hildebrandt, "Simplifying and Isolating Failure-Inducing Input",
  /// 2002.
  package static func shortest<Plan: Shrinkable>(_ schedule: Plan, isBroken: (Plan) -> Bool)
    -> (Plan, Int)
  {
    var runCount = 0
    func tryOut(_ candidate: Plan) -> Bool {
      runCount += 1
      return runCount <= runCountMax && isBroken(candidate)
    }
    var shortest = schedule
    // Remove clients first, since fewer clients produce a shorter trace.
    while shortest.clientCount > 1 {
      var fewer = shortest
      fewer.clientCount -= 1
      guard tryOut(fewer) else { break }
      shortest = fewer
    }
    shortest.steps = subsequence(of: shortest.steps) { [shortest] steps in
      var candidate = shortest
      candidate.steps = steps
      return tryOut(candidate)
    }
    return (shortest, runCount)
  }

  /// A failing subsequence from which no single element can be removed.
  package static func subsequence<Element>(of elements: [Element], isBroken: ([Element]) -> Bool)
    -> [Element]
  {
    var (shortest, size) = (elements, max(1, elements.count / 2))
    while true {
      var (start, hasShrunk) = (0, false)
      while start < shortest.count {
        var candidate = shortest
        candidate.removeSubrange(start..<min(start + size, candidate.count))
        if isBroken(candidate) { (shortest, hasShrunk) = (candidate, true) } else { start += size }
      }
      if size == 1, !hasShrunk { return shortest }
      size = max(1, size / 2)
    }
  }
}
