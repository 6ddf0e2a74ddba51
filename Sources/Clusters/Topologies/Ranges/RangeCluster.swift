import EngineAPI
import Simulation

/// A transactional key-value store whose keys are divided into replicated ranges.
///
///     RangeDatabase ─► RangeTransaction ─► RangeLeader ─► RaftGroup ─► RangeState
///     a gateway        reads, commit       locks, 2PC     per range    on each replica
///
/// Invariants:
/// 1. Replication: a write, a prepare or a decision counts once a majority stores it.
/// 2. Leases: those of a range never overlap, and only the holder grants locks and serves reads.
/// 3. Locks: no two transactions hold conflicting locks, and a commit holds all of its own.
/// 4. Timestamps: a commit's is at least the coordinator's `latest` and every prepare timestamp.
///    A range's new timestamps exceed all that it has assigned, promised or served.
/// 5. Commit wait: no transaction sees a commit until the coordinator's `earliest` has passed it.
/// 6. Safe time: a replica serves a timestamp only if nothing can still commit at or before it.
/// 7. Atomicity: a transaction is decided once, commits only with every vote, and every participant
///    follows the decision.
/// 8. Coverage: every key has exactly one range.
///
/// 1, 3, 4, 7 and 8 are asserted. The others depend on the clocks, so `\shake` checks their
/// consequence: histories are strictly serializable while all clocks are within ε.
///
/// **Source:** J. Corbett et al., "Spanner: Google's Globally-Distributed Database", 2012, §4.
/// **Differs:** Raft replaces Paxos, and ε is constant. A transaction that spans ranges locks its
/// writes in a round of its own. The directory and the balancer need no messages.
package final class RangeCluster: FamilyClusterModel {
  /// The relation for the catalog. It has one range.
  package static let systemRelation = 0

  /// The memory of a running node.
  final class NodeProcess {
    var replicas: [RangeReplica] = []
    /// By node: when its last heartbeat arrived.
    var lastHeard: [Tick]

    init(at now: Tick) { lastHeard = Array(repeating: now, count: Cluster.nodeCountMax) }
  }

  package unowned let cluster: Cluster
  let network: ClusterNetwork
  let settings: RangeSettings
  let directory: RangeDirectory
  private(set) var clock: TrueTime
  private(set) lazy var balancer = RangeBalancer(self)
  var database: (any RangeDatabase)?
  private(set) var processes: [Int: NodeProcess] = [:]
  /// The open transactions of all gateways.
  var transactions: [Int: RangeTransaction] = [:]
  private(set) var lastTransaction = 0
  var grantCount = 0
  var splitCount = 0
  /// The latest commits, oldest first.
  var commits: [CommitTrace] = []
  var trap: CommitTrap?
  /// `\shake` turns this off, so that its clients keep running while ranges split and move.
  var awaitsCommands = true
  private var isOpening = true

  init(_ cluster: Cluster) throws(EngineError) {
    (self.cluster, network) = (cluster, cluster.network)
    settings = try RangeSettings(cluster.settings, cluster.deployment)
    clock = TrueTime(network, epsilon: settings.epsilon)
    directory = try RangeDirectory(on: cluster.sharedDisk, network, settings)
    // The participants apply a commit after its acknowledgment.
    cluster.pacing.afterStatement += cluster.regionAllowance
  }

  // MARK: - Transactions

  /// Starts a transaction, without any message.
  /// - Parameter earlier: a failed attempt, whose priority the new one keeps.
  package func begin(
    _ mode: RangeTransaction.Mode, on node: Int, session: String,
    retrying earlier: RangeTransaction? = nil
  ) -> RangeTransaction {
    lastTransaction += 1
    let owner = TransactionOwner(
      id: lastTransaction, age: earlier?.owner.age ?? lastTransaction, gateway: node)
    let transaction = RangeTransaction(mode, owner, session: session, self)
    transactions[owner.id] = transaction
    if processes[node] == nil { transaction.abandon(.locksLost) }
    return transaction
  }

  package func error(_ failure: RangeFailure) -> EngineError {
    failure.error(code: database?.code(for: failure) ?? "aborted")
  }

  /// A reopened cluster continues after the stored timestamps and transaction IDs.
  func didUpdate(_ state: RangeState) {
    guard isOpening else { return }
    clock.skip(past: state.bound)
    lastTransaction = max(lastTransaction, state.lastTransaction)
  }

  package func save() throws(EngineError) {
    try clock.save(to: cluster.sharedDisk)
    try saveClusterFile()
  }

  func didCommit(_ id: Int, at timestamp: Tick, by leader: RangeLeader) {
    trace(id) { $0.timestamp = timestamp }
    guard let receipt = transactions[id]?.statement?.receipt else { return }
    let (name, term) = (leader.range.name, leader.term)
    cluster.ledger.add(receipt, at: leader.replica.appliedIndex, in: "\(name) \(term)") {
      WriteLedger.Log(id: name, leaderTerm: term, entryTerm: term)
    }
  }

  // MARK: - Nodes

  package func start(_ node: Int) throws(EngineError) {
    processes[node] = NodeProcess(at: network.now)
    if !directory.dropped.isEmpty { try removeFilesOfDroppedRanges(on: node) }
    for range in directory.all { try startReplica(of: range, on: node) }
    // A sole replica has no other leader's lease to wait for.
    for range in directory.all where range.hosts == NodeSet([node]) { range.group.campaign(node) }
    guard processes[node] != nil else { return }
    network.every(settings.tick, on: node) { [unowned self] in sendHeartbeats(from: node) }
    try database?.start(node)
  }

  /// All nodes have just started, so no lease is in use, and the elections need not wait.
  package func bootstrap() throws(EngineError) {
    guard !directory.all.isEmpty else {
      throw cluster.sharedDisk.unreadable(RangeDirectory.fileName, "is missing")
    }
    for range in directory.all where range.leader == nil {
      let ends = range.replicas.compactMap { replica -> (node: Int, end: (Int, Int))? in
        guard let raft = range.group[replica.node], raft.membership.voters.contains(replica.node)
        else { return nil }
        return (replica.node, (raft.log.term(at: raft.log.lastIndex) ?? 0, raft.log.lastIndex))
      }
      let newest = ends.filter { own in !ends.contains { $0.end > own.end } }.map(\.node)
      balancer.chooseLeader(of: range, among: newest).map(range.group.campaign)
    }
    wait {
      directory.all.allSatisfy { $0.leader.map { $0.isServing && $0.holders.isEmpty } ?? false }
    }
    for range in directory.all { clock.skip(past: range.leader?.bound ?? 0) }
    try clock.restore(from: cluster.sharedDisk)
    isOpening = false
    for node in processes.keys.sorted() { sendHeartbeats(from: node) }
    cluster.wait(atMost: Ticks.millisecond) { false }
    try database?.bootstrap()
  }

  /// Runs the network until a condition on the whole cluster holds, which is too slow to check
  /// after every event.
  @discardableResult
  func wait(until isDone: () -> Bool) -> Bool {
    let start = network.now
    while !isDone() {
      guard network.now - start < settings.requestTimeout else { return false }
      cluster.wait(atMost: max(Ticks.millisecond, (network.now - start) / 8)) { false }
    }
    return true
  }

  package func stop(_ node: Int) {
    processes.removeValue(forKey: node)?.replicas.forEach(stopReplica)
    for (_, transaction) in transactions.sorted(by: { $0.key < $1.key })
    where transaction.node == node {
      transaction.abandon(.locksLost)
    }
    database?.stop(node)
    // A disk error here says nothing about a commit, which the other replicas can finish.
    if !cluster.isShutDown { cluster.dropConnections(to: node) }
  }

  package func connect(_ client: ClientIdentity) throws(EngineError) -> any ClusterConnection {
    guard let database else { throw .abandoned }
    return try database.connect(client)
  }

  package var defaultNode: Int { gateway(for: ClientPosition(in: cluster)) }

  /// The first node that reaches the most nodes, as a load balancer with health checks would find.
  package func gateway(for position: ClientPosition) -> Int {
    let nodes = memberNodes
    var best = (node: nodes.first ?? 0, count: 0)
    for node in nodes where best.count < nodes.count && position.reaches(node) {
      let count = cluster.isRunning(node) ? nodes.count { reaches($0, from: node) } : 0
      if count > best.count { best = (node, count) }
    }
    return best.node
  }

  package func viewedNode(_ node: Int?) throws(EngineError) -> ViewedNode {
    throw EngineError(
      "unsupported", .unsupported, "the spanner topology stores no rows in a node's engine",
      hint: "Use `\\view ranges` to see where the rows are stored.")
  }

  /// Every kind of maintenance compacts the node's Raft logs.
  package func perform(_ task: MaintenanceTask, on node: Int) -> Outcome? {
    for replica in processes[node]?.replicas ?? [] { replica.range.group.compact(node) }
    return processes[node].map { _ in .tag("CHECKPOINT", notices: []) }
  }

  package func engine(of node: Int) -> (any Engine)? { database?.engine(of: node) }
  package func collectEvents() { database?.collectEvents() }
  /// Every log entry is synced before it is acknowledged.
  package var unsyncedWrites: UnsyncedWrites { .none }
}
