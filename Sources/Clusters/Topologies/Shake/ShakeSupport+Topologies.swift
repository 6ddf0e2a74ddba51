import EngineAPI
import Simulation

/// The workload of a ``ShakeTarget``.
enum ShakePlan {
  /// A workload that `\load` runs too.
  case named(Workload, ShakeProfile, ring: RingPlan?)
  /// A ring's default: its registers, and compare-and-set.
  case ring(RingPlan)
  case lists(ListWorkload, ShakeProfile)
  case versions(VersionWorkload)

  /// The values of `workload=`.
  static let names = Workload.Name.allCases.map(word) + ["append"]

  static func word(for name: Workload.Name) -> String { name.rawValue.replacing(" ", with: "-") }
}

/// A ring's clients, and the registers whose requests show which replicas the clients wait for.
struct RingPlan {
  let profile: RingProfile
  let registers: Workload

  var schema: [String] { registers.schemaStatements(replicaCount: profile.replicaCount) }

  func write(_ key: Int, _ value: Int) -> String {
    Workload.filling(registers.write?.statements.last ?? "", with: [("key", key), ("n", value)])
  }

  func read(_ key: Int) -> String {
    Workload.filling(registers.read?.statements.last ?? "", with: [("key", key)])
  }
}

extension ShakeSupport {
  /// Chooses the workload.
  func plan(for family: Family, on topology: Topology, _ settings: ClusterSettings)
    throws(EngineError) -> ShakePlan
  {
    let chosen = try settings.choice("workload", of: ShakePlan.names)
    if chosen == nil, topology.kind == .multileader,
      let support = family.support(MultiLeaderSupport.self)
    {
      return .versions(support.workload)
    }
    var ring: RingPlan?
    if topology.kind == .quorum, let own = try self.ring?(topology.ring, settings) {
      let plan = RingPlan(profile: own, registers: try family.workload(named: .register))
      if chosen == nil, topology.ring.merging != .siblings { return .ring(plan) }
      guard chosen == nil || topology.ring.merging != .siblings else {
        throw .cluster(
          "with merge=siblings, a read of concurrent versions fails, so omit workload=")
      }
      ring = plan
    }
    let router = family.support(ShardingSupport.self)?.makeRouter([])
    let isPerShard = topology.kind == .sharded && router is any TransactionalRouter
    let word = chosen ?? (isPerShard || topology.kind == .spanner ? "append" : "set")
    // Loupe's own topologies take none of the settings of the real system's cluster.
    let isOwn =
      ![.multileader, .spanner].contains(topology.kind)
      && topology.clusterSupport(of: family) != nil
    var own = isOwn ? settings : ClusterSettings()
    own.values["workload"] = word
    if isPerShard { own.values["isolation"] = "read_committed" }
    var profile = try self.profile(own)
    if !isOwn { try describe(topology, of: family, settings, in: &profile) }
    if isPerShard { profile.isolation = .perShard }
    let noTransactions = Self.noTransactions(in: family, topology, for: word)
    guard let name = Workload.Name.allCases.first(where: { ShakePlan.word(for: $0) == word }) else {
      guard profile.isolation != nil, let lists = try lists?(own) else { throw noTransactions }
      return .lists(lists, profile)
    }
    if name == .bank, profile.isolation == nil { throw noTransactions }
    var workload = try family.workload(forShake: name)
    if let spreadSet, chosen == nil, ring != nil || topology.kind == .sharded {
      workload = spreadSet
      if ring != nil { profile.staleReason = RingGuarantees.disjointReason }
    } else if name == .set, ring == nil, spreadSet == nil || topology.kind != .sharded {
      // In one set, every read can miss every write.
      workload.keyCount = 1
    }
    if let reason = ring?.profile.conflictReason, chosen != nil, [.set, .counter].contains(name) {
      profile.lossReason = reason
    }
    if topology.kind == .multileader, name != .set {
      profile.lossReason = "of two concurrent writes to one key, only one is the winner"
    }
    if name == .readModifyWrite, let reason = profile.lostUpdateReason(in: workload) {
      profile.lossReason = reason
    }
    profile.adapt(&workload)
    return .named(workload, profile, ring: ring)
  }

  private static func noTransactions(in family: Family, _ topology: Topology, for word: String)
    -> EngineError
  {
    let isNative = topology.kind == .quorum && family.support(RingSupport.self)?.isNative == true
    let name = isNative ? "cluster" : topology.name
    return .cluster("\(family.name) \(name) has no transactions for workload=\(word)")
  }

  /// Keeps a sharded topology's kind of partitioning, but with the workload's column and values.
  func spread(_ word: String?, over topology: inout Topology) {
    let isOfElements = [nil, "set", "append"].contains(word)
    let column = isOfElements ? shardColumns?.elements : shardColumns?.keys
    if word == "set", topology.kind == .sharded, let column {
      topology.sharding.columns = [Sharding.Column(table: nil, name: column)]
    }
    topology.sharding.spread(column: column ?? "n", over: isOfElements ? ListWorkload.keyStride : 2)
  }

  /// States what one of Loupe's own topologies guarantees.
  private func describe(
    _ topology: Topology, of family: Family, _ settings: ClusterSettings,
    in profile: inout ShakeProfile
  ) throws(EngineError) {
    let nodes = counted(topology.nodeCount, "node")
    profile.summary = "\(nodes), \(topology.summary(for: family)) (Loupe's own design)"
    (profile.lossReason, profile.staleReason, profile.caveat) = (nil, nil, nil)
    profile.failoverTime = Ticks.second + 2 * (try settings.duration("failover_after") ?? 0)
    switch topology.kind {
    case .raft: break
    case .spanner:
      let ranges = try RangeSettings(settings, topology.deployment)
      let error = try settings.skew(on: topology) / 2
      profile.summary = "\(nodes), \(ranges.summary), clocks within \(Ticks.text(error))"
      profile.failoverTime = ranges.lease + ranges.retryInterval
      profile.staleReason = ranges.staleReason(exceedsEpsilon: error > ranges.epsilon)
    case .replicas:
      profile.staleReason = "a follower serves reads before it has applied the latest entries"
      if topology.mode(for: family.replication) == .asynchronous {
        profile.lossReason = "the leader acknowledges a write before any follower has it"
      }
    case .sharded:
      profile.lossReason = shardLossReason
      profile.isReadableOnEveryNode = false
      profile.isRouted = true
      profile.isolation = nil
      profile.failoverTime = 2 * ShardedCluster.clientTimeout
    case .multileader:
      profile.summary = counted(try settings.nodeCount(), "leader")
      profile.staleReason = "a leader does not wait for the others"
      profile.isolation = nil
      profile.failoverTime = VersionTrial.recoveryTime
    case .quorum, .cluster:
      profile.isReadableOnEveryNode = false
      profile.isolation = nil
      profile.failoverTime = 20 * Ticks.second
    }
  }
}

extension ShakeProfile {
  fileprivate func lostUpdateReason(in workload: Workload) -> String? {
    let race = "two clients can read the same value, and then both store the next one"
    // A transaction begins before the read.
    guard let isolation, workload.write?.results.lowerBound != 0 else {
      return "without a transaction, \(race)"
    }
    return isolation.forbids("lost-update") ? nil : "with \(isolation.rawValue), \(race)"
  }
}

extension Family {
  /// The workload with its sessions' setup. A family of messages has a set too: the messages that
  /// no consumer has removed.
  func workload(forShake name: Workload.Name) throws(EngineError) -> Workload {
    let isDerived = name == .set && support(LoadSupport.self)?.names == [.queue]
    var workload = try self.workload(named: isDerived ? .queue : name)
    workload.sessionSetup += support(LoadSupport.self)?.sessionSetup ?? []
    guard isDerived else { return workload }
    workload.operations.removeAll { $0.role != .write }
    if workload.model == .log, let listing = workload.finalRead {
      workload.operations.append(listing)
    }
    workload.model = .sets
    return workload
  }
}
