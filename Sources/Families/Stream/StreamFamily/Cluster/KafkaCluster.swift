import EngineAPI
import Simulation
import StreamEngine
import Topologies

/// A Kafka cluster in KRaft mode. Every node is a broker and a voter of the controller quorum.
///
///     KafkaConnection ─► ClusterGateway ─► leader ◄─ Fetch ─ followers
///                              │              │ AlterPartition, BrokerHeartbeat
///                              └─ topics ─► controller ─ metadata log (Raft) ─► every broker
///
/// | a node's file | contents |
/// | --- | --- |
/// | `bootstrap.checkpoint` | the cluster's first ``ClusterMetadata`` |
/// | `metadata-…` | the Raft log of ``MetadataRecord``s |
/// | `incarnation` | how often the node has started, in decimal digits |
/// | `replication-offset-checkpoint` | the high watermarks |
final class KafkaCluster: FamilyClusterModel, RaftBased {
  static let seedName = "bootstrap.checkpoint"
  /// `default.api.timeout.ms` and `max.block.ms`: how long a client retries.
  static let clientTimeout = 60 * Ticks.second
  private static let proposalTimeout = 3 * Ticks.second

  unowned let cluster: Cluster
  let network: ClusterNetwork
  let sessionTimeout: Tick
  /// The nodes that are not stopped.
  private(set) var nodes: [Int: KafkaNode] = [:]
  /// Created with the first node.
  private(set) var shared: (gateway: ClusterGateway, quorum: RaftGroup)?
  /// False until ``bootstrap()`` has registered the brokers.
  private(set) var isServing = false
  /// By session: receives the result of a statement that waits in the gateway.
  var blocked: [String: (Result<Outcome, EngineError>) -> Void] = [:]
  /// The member IDs and transactional IDs of the drivers that have disconnected.
  var departedClients: Set<String> = []
  /// The node that `\leave` is unregistering, or that is shutting down.
  var leavingNode: Int?
  private(set) var gatewayIndex = 0
  private var gatewayChangeCount = 0
  private var conditions: [Condition] = []
  private var isSettling = false
  private var needsSettling = false

  private final class Condition {
    let isReady: () -> Bool
    var done: ((Bool) -> Void)?

    init(_ isReady: @escaping () -> Bool, _ done: @escaping (Bool) -> Void) {
      (self.isReady, self.done) = (isReady, done)
    }
  }

  init(_ cluster: Cluster) {
    (self.cluster, network) = (cluster, cluster.network)
    sessionTimeout = (try? cluster.settings.duration("failover_after")) ?? KafkaNode.sessionTimeout
  }

  /// `broker.heartbeat.interval.ms`. The controller quorum's timeouts scale with it.
  var heartbeatInterval: Tick { min(2 * Ticks.second, sessionTimeout * 2 / 9) }

  var sortedNodes: [KafkaNode] { nodes.keys.sorted().compactMap { nodes[$0] } }

  /// The active controller, if it is running.
  var controller: KafkaNode? {
    shared?.quorum.leader.flatMap { cluster.isRunning($0) ? nodes[$0] : nil }
  }

  // MARK: - Starting and stopping

  func load(_ standalone: DiskImage) throws(EngineError) {
    let disk = MemoryDisk(standalone)
    var metadata = try ClusterGateway.convert(
      cluster.environment(of: 0, disk: disk), nodeCount: cluster.nodes.count)
    metadata.exceed(cluster.earlierEpochs)
    let image: DiskImage
    do throws(DiskError) { image = try disk.image() } catch { throw .device(error) }
    for node in cluster.nodes {
      if !standalone.files.isEmpty { try node.replaceData(with: image) }
      try node.write(metadata.encoded, to: Self.seedName)
    }
  }

  func start(_ node: Int) throws(EngineError) {
    let seed = try ClusterMetadata(decoding: try cluster.nodes[node].read(Self.seedName) ?? [])
    let (gateway, quorum) = if let shared { shared } else { try makeShared(seed) }
    let started = try KafkaNode(node, of: self, gateway, quorum, seed: seed)
    nodes[node] = started
    gateway.setBroker(started.broker, at: node)
    try started.start()
  }

  private func makeShared(_ seed: ClusterMetadata) throws(EngineError) -> (
    gateway: ClusterGateway, quorum: RaftGroup
  ) {
    let gateway = try ClusterGateway(
      cluster.environment(of: 0, disk: MemoryDisk()), metadata: seed,
      clock: { [network] in network.now / Ticks.millisecond },
      defaultMinInSyncCount: { [mode = cluster.settings.mode] factor in
        switch mode {
        case .semiSynchronous?: return 2
        case .majority?: return factor / 2 + 1
        case .synchronous?: return factor
        case .asynchronous?, nil: return 1
        }
      })
    gateway.address = { [unowned cluster] node in
      (cluster.address(of: node).host, cluster.address(of: node).port)
    }
    gateway.areLinked = network.areLinked
    gateway.quorum = { [unowned self] in quorumStatus }
    gateway.didAdvance = { [unowned self] in settle() }
    // The timeouts are controller.quorum.fetch.timeout.ms and …election.timeout.ms.
    let quorum = RaftGroup(
      "controller quorum", on: network, voters: NodeSet(count: seed.brokers.count),
      electionTimeout: heartbeatInterval...heartbeatInterval * 3 / 2,
      heartbeatInterval: heartbeatInterval / 4)
    shared = (gateway, quorum)
    return (gateway, quorum)
  }

  func stop(_ node: Int) {
    nodes.removeValue(forKey: node)?.broker.stop()
    shared?.quorum.stop(node)
    shared?.gateway.setBroker(nil, at: node)
  }

  func didApply(_ fault: Fault) {
    for node in sortedNodes {
      shared?.gateway.setBroker(cluster.isRunning(node.id) ? node.broker : nil, at: node.id)
    }
    settle()
  }

  /// No broker has lost a record, so all of them keep their roles when the whole cluster starts.
  func bootstrap() throws(EngineError) {
    guard let (gateway, quorum) = shared else { return }
    func rank(_ node: KafkaNode) -> [Int] {
      guard let raft = quorum[node.id], raft.membership.members.contains(node.id) else { return [] }
      return [raft.log.term(at: raft.log.lastIndex) ?? 0, raft.log.lastIndex, -node.id]
    }
    if let first = sortedNodes.max(by: { rank($0).lexicographicallyPrecedes(rank($1)) }) {
      quorum.campaign(first.id)
    }
    cluster.wait(atMost: Self.clientTimeout) { quorum.leader.map(quorum.isReadyLeader) == true }
    if let controller {
      controller.propose(gateway.reserveProducerIDs())
      // A salvaged broker may have lost records, so it leaves the in-sync replicas.
      for isIntact in [true, false] {
        for node in sortedNodes where (cluster.nodes[node.id].disk.salvage == nil) == isIntact {
          controller.propose(
            .register(node.id, incarnation: node.incarnation, keepsRoles: isIntact))
        }
      }
    }
    cluster.wait(atMost: 100 * Ticks.millisecond) { sortedNodes.allSatisfy(\.isRegistered) }
    isServing = true
    for node in sortedNodes { node.sendHeartbeat() }
    cluster.wait(atMost: 5 * Ticks.millisecond) { false }
    settle()
  }

  func connect(_ client: ClientIdentity) throws(EngineError) -> any ClusterConnection {
    guard let gateway = shared?.gateway else { throw ReplicationErrors.down(defaultNode) }
    return KafkaConnection(client, of: self, gateway)
  }

  var defaultNode: Int { bootstrapBroker(for: ClientPosition(in: cluster)) }

  /// The first broker that responds to a client.
  func bootstrapBroker(for position: ClientPosition) -> Int {
    (cluster.present.first { position.getsResponse(from: $0.id) } ?? cluster.present.first)?.id ?? 0
  }

  func engine(of node: Int) -> (any Engine)? { nodes[node]?.broker.engine }

  func engines(of node: Int) -> [any Engine] {
    guard let engine = engine(of: node) else { return [] }
    guard node == defaultNode, let gateway = shared?.gateway else { return [engine] }
    return [engine, gateway.engine]
  }

  // MARK: - Progress

  /// Shows clients the metadata of a node that has applied more than any other.
  func publish(_ metadata: ClusterMetadata, at index: Int) {
    guard index > gatewayIndex else { return }
    gatewayIndex = index
    shared?.gateway.update(metadata)
  }

  /// Does the work that an event has made possible. Call it after each statement and message.
  func settle() {
    needsSettling = true
    guard isServing, !isSettling, let gateway = shared?.gateway else { return }
    isSettling = true
    defer { isSettling = false }
    while needsSettling {
      needsSettling = false
      gateway.runPendingWork()
      for record in gateway.takeBackgroundRecords() { propose([record], via: nil) { _ in } }
      for node in sortedNodes where cluster.isRunning(node.id) { node.sendUpdates() }
      for case .finished(let wait) in gateway.engine.events.take() {
        blocked.removeValue(forKey: wait.session)?(wait.result)
      }
      for condition in conditions where condition.done != nil && condition.isReady() {
        condition.done.take()?(true)
      }
      conditions.removeAll { $0.done == nil }
      if gateway.changeCount != gatewayChangeCount {
        (gatewayChangeCount, needsSettling) = (gateway.changeCount, true)
        cluster.changes += 1
      }
    }
  }

  /// Calls `done` with true as soon as a condition holds, or with false after a timeout.
  func wait(
    atMost timeout: Tick, until isReady: @escaping () -> Bool, done: @escaping (Bool) -> Void
  ) {
    guard !isReady() else { return done(true) }
    let condition = Condition(isReady, done)
    conditions.append(condition)
    network.after(max(0, timeout), on: nil) { [weak condition] in condition?.done.take()?(false) }
  }

  // MARK: - Metadata changes

  /// Commits the records of a statement in order.
  /// - Parameter node: the broker that forwards them; nil to find the controller directly.
  func propose(_ records: [MetadataRecord], via node: Int?, done: @escaping (EngineError?) -> Void)
  {
    guard let record = records.first else { return done(nil) }
    commit(record, via: node, deadline: network.now + Self.clientTimeout) { [unowned self] error in
      for _ in 0..<(error == nil ? 1 : records.count) {
        shared?.gateway.endProposal(hasFailed: error != nil)
      }
      shared?.gateway.runPendingWork()
      if let error {
        done(error)
      } else {
        propose(Array(records.dropFirst()), via: node, done: done)
      }
      settle()
    }
  }

  /// Retries until a controller has committed a record, and then waits briefly for the brokers to
  /// apply it.
  func commit(
    _ record: MetadataRecord, via node: Int?, deadline: Tick, done: @escaping (EngineError?) -> Void
  ) {
    guard network.now < deadline else { return done(.controllerTimeout) }
    var isCompleted = false
    let complete: (KafkaNode.Commit?) -> Void = { [unowned self] result in
      guard !isCompleted else { return }
      isCompleted = true
      guard let result else {
        return network.after(100 * Ticks.millisecond, on: nil) { [unowned self] in
          commit(record, via: node, deadline: deadline, done: done)
        }
      }
      let isApplied = { [unowned self] in
        nodes.values.allSatisfy { $0.appliedIndex >= result.index }
      }
      wait(atMost: 20 * Ticks.millisecond + cluster.regionAllowance, until: isApplied) { _ in
        done(result.error)
      }
    }
    // The node that received the request can stop without responding.
    network.after(Self.proposalTimeout, on: nil) { complete(nil) }
    let receiver = node.map { cluster.isRunning($0) ? nodes[$0] : nil } ?? controller
    guard let receiver else { return complete(nil) }
    receiver.forward(record, timeout: Self.proposalTimeout, done: complete)
  }
}
