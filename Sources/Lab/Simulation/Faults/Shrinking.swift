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
    var size = max(1, shortest.steps.count / 2)
    while size >= 1 {
      var start = 0
      var hasShrunk = false
      while start < shortest.steps.count {
        var candidate = shortest
        let stop = min(start + size, candidate.steps.count)
        candidate.steps.removeSubrange(start..<stop)
        if tryOut(candidate) {
          shortest = candidate
          hasShrunk = true
        } else {
          start += size
        }
      }
      if size == 1, !hasShrunk { break }
      size = max(1, size / 2)
    }
    return (shortest, runCount)
  }
}
