import EngineAPI
import Experiments
import SQLEngine
import Simulation
import Topologies

/// PostgreSQL's physical streaming replication: one primary, and hot standbys that replay its WAL.
///
///     client ─► primary ── XLogData ──► standby ─► read-only clients
///                  ▲◄── StandbyStatus ────┘
///                  └── lease ── LeaseStore          only with failover=auto
///
/// A commit needs no majority. A primary waits only for the standbys that its
/// `synchronous_standby_names` requires.
///
/// **Source:** PostgreSQL 15, manual, chapter 27 "High Availability, Load Balancing, and
/// Replication".
final class StreamingCluster: FamilyClusterModel, PrimaryBased, ShakeConfiguring {
  static let port = 5432

  /// The transactions that a node discarded when it rejoined.
  struct Rewind {
    var node: Int
    var fork: TimelineHistory.Position
    var discarded: [DiscardedTransaction]
  }

  enum Ending { case clean, crash, promotion }

  unowned let cluster: Cluster
  let options: StreamingOptions
  /// Nil for manual failover.
  let store: LeaseStore?
  /// The servers that are running or paused, by node.
  private(set) var servers: [Int: StreamingServer] = [:]
  var lastRewind: Rewind?
  /// For `\view cluster`: the LSNs at which the latest commits of each timeline end.
  var recentCommits: [Int: [UInt64]] = [:]
  /// The node that `\leave` is removing, or has removed last.
  private var leaving: Int?
  private var connectionCount = 0
  /// How each node's last process has ended, until the node starts again. Opening a saved cluster
  /// counts as a clean start, so it loses nothing.
  var endings: [Int: Ending] = [:]
  /// The highest next transaction ID of the servers that have stopped.
  private var nextTransactionID = 0

  init(_ cluster: Cluster) throws(EngineError) {
    let options = try StreamingOptions(cluster.settings)
    (self.cluster, self.options) = (cluster, options)
    if let leaseTime = options.leaseTime {
      store = try LeaseStore(cluster, leaseTime: leaseTime)
    } else {
      store = nil
    }
  }

  var members: [NodeMachine] { cluster.present.filter { $0.id != leaving } }
  var sortedServers: [StreamingServer] { servers.values.sorted { $0.id < $1.id } }

  /// Later replication connections have higher IDs.
  func newConnectionID() -> Int {
    connectionCount += 1
    return connectionCount
  }

  var primary: StreamingServer? { primary(among: sortedServers) }

  /// The primary that a driver should use: the lease holder, or the one on the newest timeline.
  func primary(among servers: [StreamingServer]) -> StreamingServer? {
    let primaries = servers.filter { !$0.isStandby }
    if let store { return primaries.first { $0.id == store.holder } }
    let running = primaries.filter { cluster.isRunning($0.id) }
    return (running.isEmpty ? primaries : running).max { $0.history.current < $1.history.current }
  }

  /// The node that a `primary_conninfo` names.
  func node(at info: ConnectionInfo) -> Int? {
    let port = info.values["port"].map { Int($0) ?? 0 } ?? Self.port
    let given = info.values["host"] ?? ""
    let host = given == "localhost" ? "127.0.0.1" : given
    return cluster.present.map(\.id).first { node in
      let address = cluster.address(of: node)
      let isNamed = host == cluster.nodes[node].name
      return port == address.port ? isNamed || host == address.host : isNamed && port == Self.port
    }
  }

  /// Shuts a server down cleanly and starts it again, with a new data directory if one is given.
  func restart(_ node: Int, with image: DiskImage? = nil) throws(EngineError) {
    try servers[node]?.database.flush()
    endings[node] = endings[node] ?? .clean
    try cluster.apply(.stop(node))
    if let image { try cluster.nodes[node].replaceData(with: image) }
    try cluster.apply(.start(node))
  }

  // MARK: - ClusterModel

  func load(_ standalone: DiskImage) throws(EngineError) {
    var image = standalone
    if !image.files.isEmpty {
      // The checkpoint omits transactions that earlier crashes left without an end record.
      let disk = MemoryDisk(image)
      _ = try sqlEngineFamily.open(cluster.environment(of: 0, disk: disk)).perform(.checkpoint)
      do throws(DiskError) { image = try disk.contents() } catch { throw .device(error) }
    }
    for node in cluster.nodes {
      var file = NodeFile()
      file.isStandby = node.id > 0
      if file.isStandby { file.settings[ConnectionInfo.settingName] = "host=n1" }
      try node.replaceData(with: file.added(to: image))
    }
  }

  func start(_ node: Int) throws(EngineError) {
    let server = try StreamingServer(node, in: self)
    servers[node] = server
    try server.begin()
  }

  func stop(_ node: Int) {
    nextTransactionID = epochs[0]
    endings[node] = endings[node] ?? .crash
    guard let server = servers.removeValue(forKey: node) else { return }
    (server.database.host, server.commitWaits, server.requests) = (nil, [], [])
  }

  var epochs: [Int] {
    [servers.values.reduce(nextTransactionID) { max($0, $1.database.nextTransactionID) }]
  }

  func bootstrap() throws(EngineError) {
    if let id = cluster.earlierEpochs.first { try primary?.database.skipTransactions(to: id) }
    cluster.wait(atMost: 100 * Ticks.millisecond) { isCaughtUp }
  }

  /// Whether every standby that can reach the primary has confirmed all of its WAL.
  private var isCaughtUp: Bool {
    guard let primary else { return true }
    return sortedServers.allSatisfy { server in
      !server.isStandby || !cluster.isRunning(server.id)
        || !cluster.network.areLinked(server.id, primary.id)
        || server.receiver.isStreaming
          && primary.senders[server.id]?.flushLSN == primary.database.flushLSN
    }
  }

  func didApply(_ fault: Fault) {
    for server in sortedServers {
      switch fault {
      case .stop(let node) where cluster.network.areLinked(node, server.id):
        // The operating system closes a dead process's connections.
        server.peerDidClose(node)
      case .start, .heal, .partition:
        if cluster.isRunning(server.id) {
          server.run { () throws(EngineError) in try server.retry() }
        }
      default: break
      }
    }
  }

  func prepareToJoin(_ node: Int) throws(EngineError) {
    guard let primary, cluster.isRunning(primary.id) else {
      throw .cluster(
        "a new standby needs a base backup, and no primary is running", hint: "See \\nodes.")
    }
    var file = primary.file
    file.isStandby = true
    file.settings[ConnectionInfo.settingName] = "host=\(primary.name)"
    try cluster.nodes[node].replaceData(with: file.added(to: try primary.baseBackup()))
  }

  func prepareToLeave(_ node: Int) throws(EngineError) {
    try servers[node]?.database.flush()
    servers[node]?.stream()
    cluster.wait(atMost: Ticks.second) { isCaughtUp }
    let old = primary.flatMap { $0.id == node ? $0 : nil }
    let successor = sortedServers.first { server in
      server.id != node && cluster.isRunning(server.id) && server.position == old?.position
        && store?.isReachable(from: server.id) != false
    }
    guard old == nil || successor != nil else {
      throw .cluster(
        "n\(node + 1) is the primary, and no standby can take over",
        hint: store == nil
          ? "Stop it and run SELECT pg_promote() on a standby first."
          : "A switchover needs a standby that has all of its WAL. See \\view replication.")
    }
    if store == nil, old != nil,
      let down = members.first(where: { $0.id != node && !cluster.isRunning($0.id) })
    {
      throw .cluster(
        "n\(node + 1) cannot leave, because \(down.name) would not learn of the new primary",
        hint: "Run \\start \(down.name) first.")
    }
    try requireEnoughCopies(without: node)
    leaving = node
    // The node is stopped right after this, so it acknowledges nothing beyond the successor's WAL.
    if let successor { try successor.promote() }
    for server in sortedServers where server.id != node && cluster.isRunning(server.id) {
      if store == nil, let successor, server.receiver.upstream == node {
        try server.submit(
          .alterSystem(name: ConnectionInfo.settingName, value: "host=\(successor.name)"))
        try server.reloadConfiguration()
      }
      server.run { () throws(EngineError) in try server.retry() }
    }
  }

  /// An automatic failover assumes that each acknowledged commit is on k + 1 of the current nodes.
  /// - Throws: if that might not hold once a node has left.
  private func requireEnoughCopies(without node: Int) throws(EngineError) {
    guard let store else { return }
    let name = cluster.nodes[node].name
    guard let primary else {
      guard store.dependsOnStandby(node) else { return }
      throw .cluster(
        "\(name) cannot leave during a failover, because it may have commits that the others lack",
        hint: "Wait for a new primary, or run SELECT pg_promote() on a standby. See \\nodes.")
    }
    let remaining = members.filter { $0.id != node }
    let names =
      primary.file.settings[SynchronousStandbys.settingName]
      ?? options.standbyNames(among: remaining.map(\.name))
    let neededCount = min(try SynchronousStandbys(parsing: names).count, remaining.count - 1) + 1
    let flushLSN = primary.database.flushLSN
    let lsn = node == primary.id ? flushLSN : primary.slots[node] ?? flushLSN
    let lagging = remaining.filter { $0.id != primary.id && primary.slots[$0.id] ?? 0 < lsn }
    guard remaining.count - lagging.count < neededCount else { return }
    throw .cluster(
      "\(name) cannot leave yet, because a failover could then lose acknowledged commits",
      hint: "Let \(lagging.map(\.name).joined(separator: " or ")) catch up first. "
        + "See \\view replication.")
  }

  func connect(_ client: ClientIdentity) throws(EngineError) -> any ClusterConnection {
    try StreamingConnection(client, to: self)
  }

  var readRoutes: [ReadRoute] { members.count > 1 ? [.leader, .replicas] : [.leader] }

  var hasSinglePrimary: Bool { true }

  var primaryNode: Int? { primary?.id }

  var defaultNode: Int { primary?.id ?? sortedServers.first?.id ?? cluster.present.first?.id ?? 0 }

  func engine(of node: Int) -> (any Engine)? { servers[node]?.database.engine }

  func perform(_ task: MaintenanceTask, on node: Int) throws(EngineError) -> Outcome? {
    defer { servers[node]?.didRunStatement() }
    return try engine(of: node)?.perform(task)
  }

  var shakeSettings: [String] { store == nil ? ["failover=manual"] : [] }

  var topics: [Topic] {
    [
      Topic(
        "sql.replication", "each node's timeline, WAL positions, lag and synchronous state", pane: 2
      )
    ]
  }

  func viewModel(of topic: String, arguments: [String]) throws(EngineError) -> any ViewModel {
    guard arguments.isEmpty else { throw .cluster("\\view replication takes no arguments") }
    return ReplicationViewModel(self)
  }
}
