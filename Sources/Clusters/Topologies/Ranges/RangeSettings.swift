import EngineAPI
import Simulation

/// The settings of `\topology FAMILY spanner`, and the timeouts that follow from them.
struct RangeSettings {
  static let examples = ["replicas=3", "epsilon=4ms", "commit_wait=off", "split_rows=1000"]
  static let defaults = [
    "replicas=3", "epsilon=4ms", "commit_wait=on", "split_rows=1000", "failover_after=10s",
  ]
  /// Ranges split by themselves only while the cluster has fewer than this.
  static let rangeCountMax = 64
  /// How long overwritten versions and finished decisions are kept.
  static let retention = 3600 * Ticks.second

  let replicaCount: Int
  /// The bound on a clock's error that the protocol assumes.
  let epsilon: Tick
  let waitsAtCommit: Bool
  let splitRowCount: Int
  /// How long a follower supports a leader after hearing from it.
  let lease: Tick
  let roundTrip: Tick

  init(_ settings: ClusterSettings, _ deployment: Deployment) throws(EngineError) {
    replicaCount = try settings.number("replicas", in: 1...(try settings.nodeCount())) ?? 3
    let text = settings["epsilon"] ?? "4ms"
    guard let epsilon = Ticks.parse(text), epsilon <= Ticks.second else {
      throw .cluster("'epsilon=\(text)' is not valid: epsilon= takes a duration from 0ms to 1s")
    }
    (self.epsilon, roundTrip) = (epsilon, deployment.roundTrip)
    waitsAtCommit = try settings.choice("commit_wait", of: ["on", "off"]) != "off"
    splitRowCount = try settings.number("split_rows", in: 1...1_000_000_000) ?? 1000
    lease =
      try settings.failoverDelay(atLeast: max(Ticks.second, 5 * roundTrip)) ?? 10 * Ticks.second
  }

  /// The time between a node's heartbeats.
  var tick: Tick { min(Ticks.second, lease / 10) }
  var renewalInterval: Tick { lease / 10 * 6 }
  var retryInterval: Tick { tick + 4 * roundTrip }
  /// Long enough for two failovers.
  var requestTimeout: Tick { 3 * lease + 8 * epsilon + 8 * roundTrip }

  /// Why a strong read can miss an acknowledged commit; nil if it must not.
  func staleReason(exceedsEpsilon: Bool) -> String? {
    if exceedsEpsilon { return "a clock is off by more than ε, so its interval misses true time" }
    return waitsAtCommit
      ? nil : "without commit wait, a later read can get a lower timestamp than a commit"
  }

  var summary: String {
    "spanner, ε=\(Ticks.text(epsilon))" + (waitsAtCommit ? "" : ", no commit wait")
  }
}
