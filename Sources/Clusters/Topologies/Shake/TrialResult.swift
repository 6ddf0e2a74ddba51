import EngineAPI
import Experiments
import Simulation

/// The evidence for a violation.
struct Witness: Equatable, Sendable, ExpressibleByStringInterpolation {
  var text: String
  /// When the clients got the responses that contradict each other. May be empty.
  var responseTimes: [Tick] = []

  init(_ text: String, at times: Tick?...) {
    (self.text, responseTimes) = (text, times.compactMap(\.self))
  }
  init(stringLiteral text: String) { self.text = text }
}

/// The results of one run of a schedule.
struct TrialResult {
  static let undecided = Judgment.unchecked(reason: "the search for an order reached its limit")

  var totals = ShakeTotals()
  var operationCount = 0
  var eventCount = 0
  var splitCount = 0
  var schemaChangeCount = 0
  /// It lacks those that need the final read, if that has failed.
  var judgments: [Guarantee: Judgment] = [:]
  /// The times of each violation's ``Witness``.
  var responseTimes: [Guarantee: [Tick]] = [:]
  var operations: [Recording.Operation] = []
  /// Empty unless the run was recorded.
  var frames: [Playback.Frame] = []

  /// A witness for each violated guarantee.
  var violations: [Guarantee: Witness] {
    var found: [Guarantee: Witness] = [:]
    for (guarantee, judgment) in judgments {
      found[guarantee] = judgment.anomalies.first.map { Witness($0.witness) }
      found[guarantee]?.responseTimes = responseTimes[guarantee] ?? []
    }
    return found
  }

  /// - Parameters:
  ///   - count: how many of the guarantee's kind of operation the checker has examined.
  ///   - witness: the first violation among them.
  mutating func judge(_ guarantee: Guarantee, examined count: Int, _ witness: Witness?) {
    let (method, noun, anomaly) = Self.terms(of: guarantee)
    var check = Check(method, of: noun)
    check.examine(count)
    if let witness { check.report(Anomaly(anomaly, witness: witness.text)) }
    judgments[guarantee] = check.conclude()
    responseTimes[guarantee] = witness?.responseTimes
  }

  private static func terms(of guarantee: Guarantee)
    -> (Evidence.Method, noun: String, anomaly: String)
  {
    switch guarantee {
    case .durability: (.finalRead, "write", Anomaly.lostWrite)
    case .retention: (.finalRead, "version", "lost version")
    case .resolution: (.finalRead, "version", "resurrected version")
    case .staleness: (.uniqueValues, "read", Anomaly.staleRead)
    case .monotonicity: (.uniqueValues, "read", Anomaly.nonMonotonicRead)
    case .validity: (.uniqueValues, "read", Anomaly.dirtyRead)
    case .linearizability: (.serialOrder, "request", "nonlinearizable history")
    case .atomicity: (.finalRead, "commit", "partial commit")
    case .isolation, .strictSerializability: (.serialOrder, "commit", "isolation anomaly")
    case .convergence: (.finalRead, "partition", "divergence")
    case .agreement: (.finalRead, "read", "divergence")
    case .uniqueness: (.finalRead, "read", "unknown value")
    case .conflictFreedom: (.finalRead, "read", "conflict")
    case .recovery: (.schedules, "request", "outage")
    case .responsiveness: (.schedules, "request", "missing response")
    default: (.schedules, "operation", "violation")
    }
  }
}
