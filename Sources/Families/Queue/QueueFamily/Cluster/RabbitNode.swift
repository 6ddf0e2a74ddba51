import EngineAPI
import QueueEngine
import Simulation
import Topologies

/// The process of one RabbitMQ node: its connections to the other nodes and, unless it has paused
/// itself, its broker and its members of quorum queues.
///
/// Files besides the broker's own: `boot` counts the broker's starts, `catalog-…` is the log of the
/// definitions, `quorumID-…` is a quorum queue's Raft log, and `initialID` has the messages that a
/// quorum queue had before the cluster was formed. `partition` has a 1 from a network partition
/// until all nodes have joined again.
final class RabbitNode {
  /// This node's view of another node.
  struct Peer {
    enum State {
      case down, running
      /// The peer is connected, but both nodes kept running while they were disconnected. They
      /// share only quorum queues until one of them restarts.
      case partitioned
    }

    var link: DistributionLink
    var state = State.down
    /// The peer's boot count when it last joined this broker.
    var boot: Int?
    /// The number of definition batches sent to the peer, and the number that it has stored.
    var sentCount = 0
    var storedCount = 0
  }

  static let catalogName = "catalog"
  static let bootName = "boot"
  private static let partitionName = "partition"
  /// A catalog with more records is rewritten as one when the broker starts.
  private static let catalogRecordCountMax = 256

  let id: Int
  unowned let model: RabbitCluster
  var peers: [Int: Peer] = [:]
  /// Nil while the node is paused for being in a minority.
  private(set) var broker: NodeBroker?
  private(set) var boot = 0
  private var catalog: NodeLog?
  /// Whether the node has been in a partition that has not fully healed.
  private(set) var hasSeenPartition = false
  /// When the broker restarted, if that was after a partition and it has not joined a peer since.
  var yieldingSince: Int?
  /// Whether the broker has restarted after a partition and has not adopted a running side's
  /// definitions. Its own may be out of date, so they must not replace another node's.
  var mayBeOutdated = false
  /// This node's quorum queue members, keyed by queue ID.
  var members: [String: QuorumMember] = [:]
  /// The most recently announced leader of each quorum queue.
  var leaders: [String: (node: Int, term: Int)] = [:]
  /// Statements waiting for each peer to store a given number of definition batches.
  var definitionWaits: [(counts: [Int: Int], done: () -> Void)] = []
  /// The number of definition batches that this node has sent.
  var definitionBatchCount = 0
  /// The number of uncommitted maintenance entries that leaders on this node have appended.
  var pendingMaintenanceCount = 0

  var cluster: Cluster { model.cluster }
  var network: ClusterNetwork { model.cluster.network }
  var machine: NodeMachine { cluster.nodes[id] }

  init(_ id: Int, of model: RabbitCluster) { (self.id, self.model) = (id, model) }

  func start() throws(EngineError) {
    if !model.pausesMinority || hasMajority { try startBroker() }
    for peer in otherNodes { connect(to: peer) }
    network.every(500 * Ticks.millisecond, on: id) { [weak self] in self?.pollLinks() }
  }

  func startBroker() throws(EngineError) {
    boot = try machine.countStart(in: Self.bootName)
    hasSeenPartition = try machine.read(Self.partitionName) == [1]
    (yieldingSince, mayBeOutdated) = (hasSeenPartition ? network.now : nil, hasSeenPartition)
    let log = try NodeLog(Self.catalogName, on: machine.disk)
    let records = log.takeRecords()
    // Without definitions, the broker would delete its queues.
    guard !records.isEmpty || machine.disk.salvage != nil else {
      throw machine.disk.unreadable(Self.catalogName + "-*", "is missing or empty")
    }
    let started = try NodeBroker(
      cluster.environment(of: id, disk: try machine.dataDisk()), node: id, boot: boot,
      catalog: records, directory: self)
    if records.count > Self.catalogRecordCountMax { try log.replace(with: [started.catalogRecord]) }
    started.didAdvance = { [weak self] in self?.didAdvance() }
    (broker, catalog) = (started, log)
    try sendOutput(of: started)
  }

  func setHasSeenPartition(_ value: Bool) {
    guard value != hasSeenPartition, model.nodes[id] === self else { return }
    hasSeenPartition = value
    if !value { mayBeOutdated = false }
    cluster.attempt(on: id) { () throws(EngineError) in
      try machine.write([value ? 1 : 0], to: Self.partitionName)
    }
  }

  /// Discards the broker and everything that belongs to it.
  func stopBroker() {
    for case let receipt as WriteReceipt in broker?.transientReceipts ?? [] {
      cluster.ledger.lose(receipt)
    }
    for member in members.values { member.stop() }
    broker?.didAdvance = nil
    (broker, catalog, members, leaders, definitionWaits) = (nil, nil, [:], [:], [])
    peers = peers.mapValues { Peer(link: $0.link) }
  }

  /// Runs `work` on the broker, if it is running, and sends the resulting output. An error crashes
  /// the node.
  func perform(_ work: (NodeBroker) throws(EngineError) -> Void) {
    guard let broker else { return }
    cluster.attempt(on: id) { () throws(EngineError) in
      try work(broker)
      if self.broker === broker { try sendOutput(of: broker) }
    }
  }

  func flush() { perform { _ in } }

  private func didAdvance() {
    guard let broker else { return }
    if broker.wakeMilliseconds ?? .max <= machine.nowMilliseconds { maintainQuorumQueues() }
    flush()
  }

  private func sendOutput(of broker: NodeBroker) throws(EngineError) {
    let output = broker.takeOutput()
    if output.hasFailed { throw EngineError("541", .device, "a disk write failed") }
    if let record = output.catalogRecord { try catalog?.append(record) }
    // A queue's last events must arrive before its deletion.
    for (node, queue, event) in output.events { send(.event(queue: queue, event), to: node) }
    share(output.definitions)
    for (queue, command) in output.commands {
      let node = queue.isQuorum ? leaders[queue.id]?.node : queue.home
      if let node { send(.command(queue, command), to: node) }
    }
    for reply in output.replies { send(.reply(reply), to: reply.node) }
    for (queue, isDeleted) in output.quorumQueues {
      if isDeleted { try removeQuorumQueue(queue) } else { try addQuorumQueue(queue, to: broker) }
    }
    if !output.quorumQueues.isEmpty { maintainQuorumQueues() }
    for run in output.readyRuns { run.onResults.take()?() }
  }

  // MARK: - Definitions

  /// Sends changed definitions to the running nodes.
  func share(_ entries: [CatalogEntry], except source: Int? = nil) {
    guard !entries.isEmpty else { return }
    definitionBatchCount += 1
    for node in runningNodes where node != id && node != source {
      peers[node]?.sentCount += 1
      send(.definitions(entries), to: node)
    }
    if !members.isEmpty { network.after(0, on: id) { [weak self] in self?.maintainQuorumQueues() } }
  }

  /// Calls back when each running node has stored the definitions sent so far, or has gone down.
  func afterSharingDefinitions(_ done: @escaping () -> Void) {
    definitionWaits.append((peers.mapValues(\.sentCount), done))
    endDefinitionWaits()
  }

  func endDefinitionWaits() {
    while let wait = definitionWaits.first,
      wait.counts.allSatisfy({ peers[$0.key]?.storedCount ?? .max >= $0.value })
    {
      definitionWaits.removeFirst().done()
    }
  }
}

extension RabbitNode: ClusterDirectory {
  var allNodes: [Int] { cluster.present.map(\.id) }
  var otherNodes: [Int] { allNodes.filter { $0 != id } }
  var runningNodes: [Int] { allNodes.filter { $0 == id || peers[$0]?.state == .running } }
  var partitionedNodes: [Int] { allNodes.filter { peers[$0]?.state == .partitioned } }

  private func canReach(_ node: Int) -> Bool {
    node == id || cluster.isRunning(node) && network.areLinked(id, node)
  }

  func broker(of node: Int) -> NodeBroker? { canReach(node) ? model.nodes[node]?.broker : nil }

  func members(of queue: QueuePlacement) -> [QuorumMemberState] {
    model.members(of: queue).filter { canReach($0.node) }
  }
}
