import EngineAPI
import Simulation

/// The arguments of `\shake` after the count.
struct ShakeSubject: Equatable, Sendable, CustomStringConvertible {
  /// The kind of topology.
  var replication: String
  var family: String
  var settings: [String]

  var description: String { ([family] + settings).joined(separator: " ") }
}

/// A family and settings that `\shake` tests. It builds a new cluster for each schedule.
protocol ShakeTarget {
  var subject: ShakeSubject { get }
  var nodeCount: Int { get }
  /// Whether its random schedules skew the clocks.
  var hasSkew: Bool { get }

  func schedule(seed: UInt64) -> ClusterSchedule
  /// The configuration in one line, and its guarantees, with no violations yet.
  func expectations(hasSkew: Bool) throws(EngineError) -> (summary: String, checks: [ShakeCheck])
  func run(_ schedule: ClusterSchedule, isRecorded: Bool) throws(EngineError) -> TrialResult
}

/// The results of one run of a schedule.
struct TrialResult {
  var totals = ShakeTotals()
  var operationCount = 0
  var eventCount = 0
  /// A witness for each violated guarantee.
  var violations: [Guarantee: String] = [:]
  /// The faults, requests and healing, if the run was recorded.
  var recording: Recording?
}
