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
  enum Workload {
    case set(SetWorkload)
    case versions(VersionWorkload)
    case registers(RegisterWorkload)
    /// The set workload describes the configuration.
    case transactions(TransactionWorkload, isBank: Bool, SetWorkload)
  }

  let subject: ShakeSubject
  let nodeCount: Int
  let workload: Workload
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
      topology.sharding.spread(column: "n", over: TransactionWorkload.keyStride)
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
    workload = try support.workload(of: family, on: topology, settings)
  }

  func schedule(seed: UInt64) -> ClusterSchedule {
    var schedule = ClusterSchedule(subject: subject, seed: seed, nodeCount: nodeCount)
    switch workload {
    case .set(let set) where skew == 0 || topology.kind == .spanner, .transactions(_, _, let set):
      schedule.addLeaderFaults(failoverTime: set.failoverTime)
    case .versions: schedule.addLeaderFaults(failoverTime: VersionClients.recoveryTime)
    default: schedule.addRingFaults(skew: skew)
    }
    if case .transactions(let statements, _, _) = workload, statements.isolation == .perShard {
      schedule.addCommitCrashes()
    }
    if topology.kind == .spanner {
      schedule.addCommitCrashes()
      schedule.addClockErrors(upTo: skew / 2)
      if case .transactions = workload { schedule.addRangeCommands(on: TransactionWorkload.table) }
    }
    // With fewer nodes than replicas, ranges would be unavailable during most faults.
    if changesMembers {
      schedule.addMembershipChanges(leaveCount: topology.kind == .spanner ? 1 : 2)
    }
    return schedule
  }

  /// A new cluster in memory with the workload's schema, and its clients.
  func open(seed: UInt64) throws(EngineError) -> (Trial, any TrialClients) {
    let environment = Environment(
      time: VirtualClock(), disk: MemoryDisk(), budget: budget, seed: seed)
    let cluster = Cluster(family, topology, design.settings, environment, runsSchedule: true)
    let trial = Trial(try ClusterEngine(cluster, design.makeModel))
    (trial.engine.model as? RangeCluster)?.awaitsCommands = false
    switch workload {
    case .set(let set): return (trial, try SetClients(trial, set))
    case .versions(let versions): return (trial, try VersionClients(trial, versions))
    case .registers(let registers): return (trial, try RingClients(trial, registers))
    case .transactions(let statements, let isBank, let set):
      return (trial, try TransactionClients(trial, statements, isBank: isBank, configuration: set))
    }
  }

  /// A report with the configuration's guarantees under such a schedule, and no runs yet.
  func emptyReport(for schedule: ClusterSchedule, isReplay: Bool) throws(EngineError) -> ShakeReport
  {
    let (trial, clients) = try open(seed: 0)
    defer { withExtendedLifetime(trial) {} }
    let (summary, reasons) = try clients.guarantees(under: schedule)
    var report = ShakeReport(
      subject: subject, configuration: summary, isReplay: isReplay,
      checks: (reasons + [(.responsiveness, nil)]).map {
        ShakeCheck(property: $0, isGuaranteed: $1 == nil, reason: $1)
      })
    if case .set(let set) = workload, set.lossReason == nil { report.caveat = set.caveat }
    return report
  }

  func run(_ schedule: ClusterSchedule, recording: Trial.Script? = nil) throws(EngineError)
    -> TrialResult
  {
    let (trial, clients) = try open(seed: schedule.seed)
    return try trial.run(schedule, clients, recording: recording)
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

/// The results of one run of a schedule.
struct TrialResult {
  var totals = ShakeTotals()
  var operationCount = 0
  var eventCount = 0
  var splitCount = 0
  var schemaChangeCount = 0
  /// A witness for each violated guarantee.
  var violations: [Guarantee: Witness] = [:]
  var operations: [Recording.Operation] = []
  /// Empty unless the run was recorded.
  var frames: [Playback.Frame] = []
}
