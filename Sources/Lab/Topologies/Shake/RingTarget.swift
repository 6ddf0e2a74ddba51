import EngineAPI
import Simulation

/// `\shake` on a token ring.
struct RingTarget: ShakeTarget {
  private static let skewMax = 3600 * Ticks.second

  let subject: ShakeSubject
  let topology: Topology
  let workload: RegisterWorkload
  /// The largest difference between two clocks.
  let skew: Tick
  private let family: Family
  private let ringSupport: RingSupport
  private let budget: StatementBudget

  /// - Parameter words: a family's name, and settings.
  init(_ words: [String], among families: [Family], _ budget: StatementBudget) throws(EngineError) {
    guard let index = words.first.flatMap(families.index(named:)),
      let support = families[index].support(ShakeSupport.self),
      let ringSupport = families[index].support(RingSupport.self)
    else {
      throw EngineError(
        "unsupported", .unsupported, "'\(words.first ?? "")' has no cluster for \\shake to test",
        hint: Shake.choices(among: families))
    }
    (family, self.ringSupport, self.budget) = (families[index], ringSupport, budget)
    subject = ShakeSubject(
      replication: Topology.Kind.quorum.rawValue, family: family.name,
      settings: words.dropFirst().map { $0.lowercased() })
    let ownNames = support.settingNames + ["skew"]
    let known = (RingSettings.commonNames + ringSupport.settingNames + ownNames).sorted()
    var (own, ringWords) = ([String: String](), ["quorum", "nodes=5"] + support.ringDefaults)
    for word in subject.settings {
      let name = String(word.prefix { $0 != "=" })
      guard known.contains(name) else {
        throw .cluster(
          "\\shake \(family.name) has no setting '\(word)'",
          hint: "Its settings are \(known.joined(separator: ", ")).")
      }
      if ownNames.contains(name) {
        own[name] = String(word.dropFirst(name.count + 1))
      } else {
        ringWords.append(word)
      }
    }
    guard let skew = Ticks.parse(own["skew"] ?? "0s"), skew <= Self.skewMax else {
      throw .cluster("skew= takes a duration of up to an hour, such as 2s")
    }
    (self.skew, topology) = (skew, try Topology(parsing: ringWords))
    workload = try support.makeWorkload(topology.ring, own)
  }

  var nodeCount: Int { topology.nodeCount }
  var hasSkew: Bool { skew > 0 }

  func schedule(seed: UInt64) -> ClusterSchedule { ClusterSchedule(for: self, seed: seed) }

  func expectations(hasSkew: Bool) throws(EngineError) -> (summary: String, checks: [ShakeCheck]) {
    let expectations = try Expectations(of: self)
    return (expectations.summary, expectations.checks(hasSkew: hasSkew))
  }

  func run(_ schedule: ClusterSchedule, isRecorded: Bool) throws(EngineError) -> TrialResult {
    try RingTrial(schedule, on: self, isRecorded: isRecorded).result
  }

  /// A new cluster in memory, with the workload's schema.
  func openCluster(seed: UInt64) throws(EngineError) -> RingEngine {
    let environment = Environment(
      time: VirtualClock(), disk: MemoryDisk(), budget: budget, seed: seed)
    let engine = try RingEngine(family, ringSupport, on: topology, environment)
    try run(workload.schema, in: engine.cluster)
    return engine
  }

  /// Runs statements in a new session, and waits for each.
  func run(_ statements: [String], in cluster: RingCluster) throws(EngineError) {
    let session = try RingSession("setup", of: cluster)
    defer { session.close() }
    for statement in workload.sessionSetup + statements {
      _ = try ClientStatement(Array(statement.utf8)).run(in: session)
    }
  }
}
