import EngineAPI
import Simulation

/// One write on its way from the ring to the disk of each replica: `\view write`.
struct FollowedWriteViewModel: ViewModel {
  enum LogState: String, Sendable {
    case absent, unsynced, synced
    /// A flush has made the record unnecessary.
    case discarded
    /// The node lost power before it had synced the record, or lost its disk.
    case lost
  }

  struct ReplicaState: Equatable, Sendable {
    var name: String
    var state: String
    var log = LogState.absent
    /// Nil while the node is stopped.
    var location: WriteLocation?
    /// How and when the write arrived, unless the coordinator delivered it.
    var arrival: String?
    var hintHolders: [String] = []

    var hasWrite: Bool { location?.isStored ?? (log == .synced || log == .discarded) }
    var isDurable: Bool { hasWrite && log != .unsynced }
  }

  var family: String
  /// Empty if nothing has been written.
  var subject = ""
  var value = ""
  var isFromLoad = false
  var level = ""
  var requiredCount = 0
  /// Nil while the coordinator is waiting.
  var isAcknowledged: Bool?
  var acknowledgers: [String] = []
  /// Whether the coordinator may still store a hint.
  var isRecent = false
  /// Whether the replicas synced the write at once, because their periodic sync was overdue.
  var wasSyncOverdue = false
  var replicas: [ReplicaState] = []
  var holders: [String] = []
  var durableHintHolders: [String] = []
  var nodes: [RingViewModel.Node]
  var key: RingViewModel.Key?
  /// The table's storage on each of the ``nodes``; nil for a stopped one.
  var storage: [NodeStorage?] = []

  init(_ cluster: RingCluster) throws(EngineError) {
    family = cluster.family.name
    nodes = cluster.present.map {
      RingViewModel.Node(
        name: $0.name, state: cluster.stateText(of: $0), role: cluster.role(of: $0),
        tokens: cluster.placement.ring.tokens(of: $0.id), ownership: "", hintCount: 0,
        isCutOff: false)
    }
    guard let write = cluster.followed, let table = cluster.database.table(write.update.table),
      let inspection = cluster.database as? any RingInspection
    else { return }
    let (update, operation) = (write.update, write.operation)
    let keyText = String(inspection.keyText(of: update, in: cluster).prefix(120))
    (subject, isFromLoad) = (table.qualifiedName, write.isLoad)
    let owners = cluster.placement.replicas(of: update.token, table.strategy).map {
      RingViewModel.KeyReplica(name: cluster.members[$0].name, state: "", hintHolders: [])
    }
    key = RingViewModel.Key(text: keyText, token: update.token, replicas: owners, reads: [])
    storage = cluster.present.map {
      ($0.replica as? any LogStructuredReplica)?.storage(following: update)
    }
    value = inspection.valueText(of: update, in: cluster).replacing(/\s@-?\d+$/, with: "")
    if value.count > 60 { value = value.prefix(59) + "…" }
    (level, requiredCount) = (operation.plan.level.name, operation.plan.requirement.count)
    isAcknowledged = operation.isOpen ? nil : operation.isSuccessful
    acknowledgers = cluster.nameList(operation.counted.nodes)
    let hints = try cluster.hints(about: update, countMax: 1000).filter {
      $0.entry.updates.contains(where: write.isPart)
    }
    durableHintHolders = cluster.nameList(
      Set(
        hints.filter { cluster.members[$0.holder].process?.store.isSynced($0.entry) == true }.map(
          \.holder)
      ).sorted())
    for node in cluster.placement.replicas(of: update.token, table.strategy) {
      var replica = try Self.state(of: write, on: cluster.members[node], in: cluster)
      replica.hintHolders = cluster.nameList(
        Set(hints.filter { $0.target == node }.map(\.holder)).sorted())
      replicas.append(replica)
    }
    if write.hasHintsOnDisk, cluster.members[write.sender].process == nil {
      let holder = cluster.members[write.sender].name
      let targets = cluster.nameList(operation.hinted.nodes)
      for index in replicas.indices
      where targets.contains(replicas[index].name) && !replicas[index].hasWrite {
        (replicas[index].hintHolders, durableHintHolders) = ([holder], [holder])
      }
    }
    let age = cluster.network.now - operation.start
    isRecent = age <= RingCluster.writeTimeout
    wasSyncOverdue =
      age < 100 * Ticks.millisecond
      && !cluster.present.contains { $0.replica?.syncsEveryWrite == true }
      && write.arrivals.values.allSatisfy { $0.hasSurvived == nil }
      && replicas.contains { $0.log == .synced && $0.location?.isInMemtable == true }
    replicas.sort { ($0.name.count, $0.name) < ($1.name.count, $1.name) }
    holders = replicas.filter(\.hasWrite).map(\.name)
  }

  private static func state(of write: FollowedWrite, on member: RingMember, in cluster: RingCluster)
    throws(EngineError) -> ReplicaState
  {
    var state = ReplicaState(name: member.name, state: cluster.stateText(of: member))
    let replica = member.replica as? any LogStructuredReplica
    state.location = try replica?.locate(write.update)
    guard let arrival = write.arrivals[member.id] else { return state }
    if arrival.route != .coordinator {
      state.arrival = "by \(arrival.route.rawValue) at \(Ticks.text(arrival.time))"
    }
    state.log = arrival.hasSurvived == false ? .lost : .synced
    guard state.log == .synced else { return state }
    guard let log = replica?.logPositions else {
      if arrival.wasFlushed { state.log = .discarded }
      return state
    }
    if arrival.hasSurvived == nil, arrival.logEnd > log.synced {
      state.log = .unsynced
    } else if state.location?.isInMemtable != true,
      arrival.logEnd <= log.start || state.location?.isStored != true
    {
      state.log = .discarded
    }
    return state
  }

  private func names(where test: (ReplicaState) -> Bool) -> [String] {
    replicas.filter(test).map(\.name)
  }

  /// The flush or compaction that has just put the write into a replica's newest SSTable.
  func merge(on name: String) -> NodeStorage.Merge? {
    guard let index = nodes.firstIndex(where: { $0.name == name }), index < storage.count,
      let merge = storage[index]?.lastMerge,
      replicas.first(where: { $0.name == name })?.location?.sstables.contains(merge.output) == true
    else { return nil }
    return merge
  }

  private var flushSummary: String? {
    let flushed = replicas.compactMap { replica in
      merge(on: replica.name).flatMap { $0.wasFull ? (name: replica.name, number: $0.output) : nil }
    }
    guard let first = flushed.first else { return nil }
    let cause =
      flushed.count == 1
      ? "\(first.name)'s memtable was full, so the write is already in SSTable #\(first.number)"
      : "the memtables of \(flushed.map(\.name).inProse) were full, so SSTables have the write"
    let pending = names { $0.hasWrite && !$0.isDurable }
    guard !pending.isEmpty else { return cause }
    let rest = pending.count == 1 ? "has not synced it" : "have not synced it"
    return "\(cause); \(pending.inProse) \(rest) to disk yet"
  }

  var claim: Claim? {
    guard key != nil else { return nil }
    let replaced = names { $0.location?.isReplaced == true }
    guard replaced.isEmpty else {
      return Claim(
        "a write with a higher timestamp has replaced this one on \(replaced.inProse)", .observation
      )
    }
    let durable = names(where: \.isDurable)
    let words: String
    if let flush = flushSummary {
      words = flush
    } else if !durable.isEmpty {
      words =
        "the write would survive a power failure, because it is on the disk of \(durable.inProse)"
    } else if !durableHintHolders.isEmpty {
      words =
        "after a power failure, only the hint on \(durableHintHolders.inProse) would have the write"
    } else if !holders.isEmpty {
      words =
        "a power failure of all nodes now would lose the write, because no replica has synced it"
    } else {
      return Claim(
        isAcknowledged == nil
          ? "the write is on its way to the replicas" : "no replica has the write", .observation)
    }
    let stops = nodes.filter { !$0.state.hasPrefix("stopped") }.map { "\\stop \($0.name) power" }
    let restart = (stops + nodes.map { "\\start \($0.name)" }).map(Experiment.Step.command)
    return Claim(
      words,
      shownBy: restart + [.inspect("holders.count", of: "\(family).write", due: durable.count)])
  }
}
