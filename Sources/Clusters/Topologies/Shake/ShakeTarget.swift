import EngineAPI
import Experiments
import Simulation

/// The arguments of `\shake` after the count.
struct ShakeSubject: Equatable, Sendable, CustomStringConvertible {
  /// The kind of topology.
  var replication: String
  var family: String
  var settings: [String]

  var description: String { ([family] + settings).joined(separator: " ") }
}

/// A topology and a workload that `\shake` tests. It builds a new cluster for each schedule.
struct ShakeTarget {
  let subject: ShakeSubject
  let nodeCount: Int
  let plan: ShakePlan
  /// The largest difference between two clocks.
  private let skew: Tick
  private let changesMembers: Bool
  private let family: Family
  private let topology: Topology
  private let design: (settings: ClusterSettings, makeModel: Topology.ModelFactory)
  private let budget: StatementBudget

  /// - Parameter words: a family's name, a topology, and settings. The default topology is the
  ///   family's ring, or else its cluster.
  init(_ words: [String], among families: [Family], _ budget: StatementBudget) throws(EngineError) {
    guard let family = words.first.flatMap(families.index(named:)).map({ families[$0] }),
      let general = family.support(ShakeSupport.self)
    else {
      let names = families.filter { $0.support(ShakeSupport.self) != nil }.map(\.name).sorted()
      throw .cluster(
        "there is no protocol or family '\(words.first ?? "")'",
        hint: "Choose one of: \((names + Nemesis.subjects).joined(separator: ", ")).")
    }
    (self.family, self.budget) = (family, budget)
    var given = words.dropFirst().map { $0.lowercased() }
    let ring = family.support(RingSupport.self)
    var kind = ring == nil ? "cluster" : "quorum"
    if let first = given.first, Topology.names.contains(first) { kind = given.removeFirst() }
    if kind == "cluster", ring?.isNative == true { kind = "quorum" }
    let plain = try Topology(parsing: [kind])
    let (isRing, cluster) = (kind == "quorum", plain.clusterSupport(of: family))
    let (support, hasRanges) = (plain.shakeSupport(of: family) ?? general, plain.kind == .spanner)
    subject = ShakeSubject(
      replication: kind, family: family.name, settings: (isRing ? [] : [kind]) + given)
    let isReal = cluster != nil && plain.kind != .multileader || isRing && ring?.isNative == true
    let ownNames =
      ["workload", "membership"] + (isRing || hasRanges ? ["skew"] : [])
      + (isReal ? support.settingNames : [])
    var (own, shared) = ([String: String](), isRing ? [kind, "nodes=5"] : [kind])
    for word in (isReal ? support.defaults : []) + given {
      let name = NamedValue(word).name
      if ownNames.contains(name) {
        own[name] = NamedValue(word).value
      } else {
        shared.append(word)
      }
    }
    do throws(EngineError) {
      var topology = try Topology(parsing: shared)
      support.spread(own["workload"], over: &topology)
      (self.topology, design) = (topology, try topology.design(for: family, among: families))
    } catch {
      var error = error
      error.hint = error.hint.map {
        "\($0) \\shake also takes \(ownNames.joined(separator: "=, "))=."
      }
      throw error
    }
    var settings = design.settings
    settings.values.merge(own) { $1 }
    nodeCount = try cluster?.nodeCount(settings) ?? topology.nodeCount
    let membership = try settings.choice("membership", of: ["on", "off"])
    changesMembers = membership == "on" || hasRanges && membership == nil
    skew = try settings.skew(on: topology)
    plan = try support.plan(for: family, on: topology, settings)
  }

  func schedule(seed: UInt64) -> ClusterSchedule {
    var schedule = ClusterSchedule(subject: subject, seed: seed, nodeCount: nodeCount)
    var profile: ShakeProfile?
    var table: (name: String, keys: [Int])?
    switch plan {
    case .named(let workload, let own, _):
      profile = own
      if workload.model == .bank { table = own.accountTable.map { ($0, Array(Workload.accounts)) } }
    case .lists(_, let own):
      profile = own
      table = (ListWorkload.table, ListWorkload.keys)
    case .ring, .versions: break
    }
    if topology.kind == .quorum {
      schedule.addRingFaults(skew: skew)
    } else {
      schedule.addLeaderFaults(failoverTime: profile?.failoverTime ?? VersionTrial.recoveryTime)
    }
    if profile?.isolation == .perShard || topology.kind == .spanner { schedule.addCommitCrashes() }
    if topology.kind == .spanner {
      schedule.addClockErrors(upTo: skew / 2)
      if let table { schedule.addRangeCommands(on: table.name, keys: table.keys) }
    }
    // With fewer nodes than replicas, ranges would be unavailable during most faults.
    if changesMembers {
      schedule.addMembershipChanges(leaveCount: topology.kind == .spanner ? 1 : 2)
    }
    return schedule
  }

  /// A new cluster in memory with the workload's schema.
  func open(seed: UInt64) throws(EngineError) -> (Trial, any TrialWorkload) {
    let environment = Environment(
      time: VirtualClock(), disk: MemoryDisk(), budget: budget, seed: seed)
    let cluster = Cluster(family, topology, design.settings, environment, runsSchedule: true)
    let trial = Trial(try ClusterEngine(cluster, design.makeModel))
    trial.ranges?.awaitsCommands = false
    switch plan {
    case .named(let workload, let profile, let ring):
      return (trial, try NamedTrial(trial, workload, profile, ring: ring))
    case .ring(let ring): return (trial, try RingTrial(trial, ring))
    case .lists(let lists, let profile): return (trial, try ListTrial(trial, lists, profile))
    case .versions(let versions): return (trial, try VersionTrial(trial, versions))
    }
  }

  /// A report with the configuration's guarantees under such a schedule, and no runs yet.
  func emptyReport(for schedule: ClusterSchedule, isReplay: Bool) throws(EngineError) -> ShakeReport
  {
    let (trial, workload) = try open(seed: 0)
    defer { withExtendedLifetime(trial) {} }
    let (summary, checks) = try workload.guarantees(under: schedule)
    var report = ShakeReport(
      subject: subject, configuration: summary, isReplay: isReplay,
      checks: checks + [ShakeCheck(.responsiveness)])
    if case .named(_, let profile, _) = plan, profile.lossReason == nil {
      report.caveat = profile.caveat
    }
    return report
  }

  func run(_ schedule: ClusterSchedule, recording: Trial.Script? = nil) throws(EngineError)
    -> TrialResult
  {
    let (trial, workload) = try open(seed: schedule.seed)
    return try trial.run(schedule, workload, recording: recording)
  }
}

extension ClusterSettings {
  /// The largest difference between two clocks. Ranges get the most that their ε allows.
  func skew(on topology: Topology) throws(EngineError) -> Tick {
    let hasRanges = topology.kind == .spanner
    guard let text = self["skew"] else {
      return hasRanges ? 2 * (try RangeSettings(self, topology.deployment).epsilon) : 0
    }
    // With more skew, the requests of a healed cluster would time out while they wait for a clock.
    let most =
      hasRanges ? try RangeSettings(self, topology.deployment).lease : ClusterCommand.advanceMax
    guard let skew = Ticks.parse(text), skew <= most else {
      let limit = hasRanges ? "failover_after, such as 100ms" : "an hour, such as 2s"
      throw .cluster("skew= takes a duration of up to \(limit)")
    }
    return skew
  }
}
