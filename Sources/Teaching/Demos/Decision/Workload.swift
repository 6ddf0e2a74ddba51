/// How one family runs a ``Workload``. In its statements, `#` is replaced by the record's number.
struct Candidate: Sendable {
  /// How the real system's design handles the workload's dominant cost.
  enum Fit: String, CaseIterable, Sendable { case best, good, poor }

  var system: SystemProperties
  var fit: Fit
  /// The reason for `fit`, as a clause that can follow "because".
  var reason: String
  /// A caveat to consider before choosing this candidate.
  var caveat: String
  /// A part of the workload that the system cannot do, which excludes it.
  var missingFeature: String?
  /// How to spread this workload over machines, if it divides naturally.
  var manualSharding: String?
  /// A second system that this candidate needs, and its role.
  var companion: String?
  /// Whether the candidate is considered only for several machines.
  var isOnlyAtScale = false
  var setupStatements: [String] = []
  var write: String
  /// Replaces `write` if reads must see the latest write.
  var visibleWrite: String?
  var read: String
  /// The statement that returns the number of records.
  var count: String

  var family: String { system.family }
  /// How users spread the workload; nil if the system does it, or if it cannot be done.
  var sharding: String? { manualSharding ?? system.manualSharding }
  var scalesOut: Bool { system.scalesOut || sharding != nil }

  /// Why the candidate fits poorly at this scale, regardless of its usual fit.
  func handicap(for needs: Decision.Requirements) -> String? {
    if system.needsLargeData, needs.fitsInMemory, !needs.isSpread {
      return "data that fits in one machine's memory rarely justifies a second database"
    }
    if system.needsCluster, !needs.isSpread {
      return "on one machine, you accept its limited queries without gaining its scale"
    }
    guard needs.isSpread, !system.scalesOut, manualSharding == nil else { return nil }
    return "it can be sharded, although you must manage the shards yourself"
  }
}

/// An application's main access pattern, and the families that can serve it.
struct Workload: Sendable {
  /// The argument of `\decide`.
  var name: String
  var summary: String
  /// The work that determines its cost, by which candidates are ranked.
  var dominantCost: String
  /// Whether such data is usually small enough to keep in memory.
  var fitsInMemory = false
  /// Whether such data usually must not lose any acknowledged write.
  var losesNothing = false
  /// Whether every site must accept writes while it is disconnected.
  var writesOffline = false
  var readScaling = CapacityEstimate.ReadScaling.replicas
  /// Whether records rarely change, so that a copy in a column store can serve ad hoc queries.
  var isAppendOnly = false
  /// A second system that every candidate needs, and its role.
  var companion: String?
  /// Of two candidates with the same fit, the earlier one is preferred.
  var candidates: [Candidate]

  static let all = [
    links, readings, events, orders, texts, friends, jobs, catalog, counters, sessions, chat,
    ledger, leaderboard, vectors, analytics, offline,
  ]

  func candidates(for needs: Decision.Requirements) -> [Candidate] {
    candidates.filter { needs.isSpread || !$0.isOnlyAtScale }
  }

  static let sourceOfTruth =
    "PostgreSQL as the source of truth, with change data capture (CDC) to update the copy"

  static let keyspace =
    "CREATE KEYSPACE app WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 1}"
}
