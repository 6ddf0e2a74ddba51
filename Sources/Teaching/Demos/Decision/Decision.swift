import ChangeCapture
import EngineAPI
import Topologies

/// Recommends a family for an application.
///
/// 1. Candidates that fail a requirement are excluded, by the real system's documented properties
///    or by a measurement of Loupe's engine.
/// 2. The others are ranked by how well the real system handles the workload's dominant cost.
///
/// For the measurement, each candidate writes and reads 200 records per second and then crashes.
/// The result depends only on the seed.
public struct Decision: ViewModel {
  struct Assessment: Equatable, Sendable {
    var family: String
    var topology: String?
    var system: String
    var fit: Candidate.Fit
    var reason: String
    /// The measurements are nil for a system that Loupe has no engine for.
    var lostCount: Int?
    var bytesPerRecord: Int?
    var isSpread: Bool
    /// Reads on a cluster that missed the last write; nil if that was not measured.
    var oldReadCount: Int?
    var measurementNote: String?
    /// The caveat.
    var remark: String
    /// The configuration or application work that the requirements make necessary.
    var conditions: [String]
    /// The other systems in the design, each with its role.
    var companions: [String]
    /// The reason that the candidate is excluded; nil if it meets the requirements.
    var objection: String?

    /// The family, and its topology if that models the system.
    var design: String { family + (topology.map { " " + $0 } ?? "") }
  }

  static let recordCount = 300
  static let replicaReadCount = 20

  var workload: String
  var summary: String
  var dominantCost: String
  var needs: Requirements
  /// The candidates from best to worst, with the excluded ones last.
  var sides: [Assessment]
  var command: String

  /// The workload names that ``init(_:families:)`` accepts, each with a one-line summary.
  public static var workloads: [(name: String, summary: String)] {
    Workload.all.map { ($0.name, $0.summary) }
  }

  /// - Parameter words: a workload, and options such as `loss=none` or `machines=many`.
  public init(_ words: [String], families: [Family]) throws(EngineError) {
    guard let workload = Workload.all.first(where: { $0.name == words.first }) else {
      let names = Workload.all.map(\.name)
      throw EngineError(
        "decide", .usage, "there is no workload '\(words.first ?? "")'",
        hint: "Choose one of: \(names.joined(separator: ", ")).")
    }
    let needs = try Requirements(words.dropFirst(), for: workload)
    (self.workload, summary, self.needs) = (workload.name, workload.summary, needs)
    dominantCost = workload.dominantCost
    command = "\\decide " + ([workload.name] + words.dropFirst()).joined(separator: " ")
    var assessed: [Assessment] = []
    for candidate in workload.candidates(for: needs) {
      let handicap = candidate.handicap(for: needs)
      var side = Assessment(
        family: candidate.family, topology: candidate.system.topology,
        system: candidate.system.name,
        fit: handicap == nil ? candidate.fit : .poor, reason: handicap ?? candidate.reason,
        isSpread: candidate.scalesOut, measurementNote: candidate.system.measurementNote,
        remark: candidate.caveat, conditions: needs.conditions(for: candidate),
        companions: needs.companions(of: candidate, in: workload),
        objection: needs.objection(to: candidate))
      if families.contains(where: { $0.name == candidate.family }) {
        try Self.measure(candidate, needs, families, into: &side)
      }
      assessed.append(side)
    }
    let ranked = Candidate.Fit.allCases.flatMap { fit in assessed.filter { $0.fit == fit } }
    sides = ranked.filter { $0.objection == nil } + ranked.filter { $0.objection != nil }
  }

  private static func measure(
    _ candidate: Candidate, _ needs: Requirements, _ families: [Family], into side: inout Assessment
  ) throws(EngineError) {
    var hosts = families.filter { $0.name == candidate.family }
    if let topology = candidate.system.topology {
      hosts = [try Topology(parsing: [topology]).replicating(hosts[0])]
    }
    let databases = MemoryDatabases(families: hosts, seed: needs.seed)
    var random = SeededRandom(seed: needs.seed)
    let syncing = needs.losesNothing ? candidate.system.syncSetting?.statement : nil
    for statement in [syncing].compactMap(\.self) + candidate.setupStatements {
      _ = try databases.run(statement, in: candidate.family)
    }
    let emptySizeBytes = try databases.sizeBytes(of: candidate.family)
    for number in 1...recordCount {
      func run(_ text: String, _ number: Int) throws(EngineError) {
        _ = try databases.run(text.replacing("#", with: "\(number)"), in: candidate.family)
        databases.clock.advance(byMilliseconds: 5)
      }
      try run(candidate.write, number)
      if random.chance(1, in: 2) { try run(candidate.read, random.below(number)) }
    }
    let sizeBytes = try databases.sizeBytes(of: candidate.family) - emptySizeBytes
    try databases.restart()
    let lostCount = recordCount - (try count(candidate, databases))
    (side.lostCount, side.bytesPerRecord) = (lostCount, sizeBytes / recordCount)
    // A single machine has no replica that could be stale.
    if needs.isSpread, let reads = needs.reads {
      side.oldReadCount = try staleReadCount(candidate, reads, needs.seed, families)
    }
    guard side.objection == nil else { return }
    if needs.losesNothing, lostCount > 0 {
      side.objection = "lost writes in the test"
    } else if needs.reads == .latest, side.oldReadCount ?? 0 > 0 {
      side.objection = "returned stale reads in the test"
    }
  }
}
