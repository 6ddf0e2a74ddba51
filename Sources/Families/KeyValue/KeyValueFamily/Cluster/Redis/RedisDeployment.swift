import EngineAPI
import Experiments
import KeyValueEngine
import Simulation
import Topologies

/// Redis on several nodes: one primary with replicas and sentinels, or a Redis Cluster.
///
/// Each running node has a ``RedisServer``. The members that inspect all servers are for views. A
/// client asks the servers that it reaches. The servers themselves communicate only by messages.
final class RedisDeployment: FamilyClusterModel, PrimaryBased {
  unowned let cluster: Cluster
  let network: ClusterNetwork
  let options: RedisOptions
  /// The server of each node, or nil while the node is stopped.
  private(set) var servers = [RedisServer?](repeating: nil, count: Cluster.nodeCountMax)
  private(set) var isBootstrapped = false
  var audit = EpochAudit()
  /// The database that each client has selected. Its sessions such as `@n2` follow it.
  var selectedDatabases: [String: Int] = [:]
  /// The clients without a node, whose subscriptions survive the loss of a server.
  private var roamingClients: [RedisConnection] = []
  private var counter = 0
  /// The last server that was stopped. Its engine serves the prompt while all nodes are down.
  private var lastStopped: RedisServer?
  /// For `\view cluster`: each server's history at its last crash, and the writes that it lost.
  private(set) var crashes: [Int: (history: ReplicationHistory, lostCount: Int)] = [:]
  /// The writes that each node's disk had when it last stopped.
  private(set) var storedLineages: [Int: WriteLineage] = [:]

  init(_ cluster: Cluster) throws(EngineError) {
    (self.cluster, network) = (cluster, cluster.network)
    options = try RedisOptions(cluster.settings)
  }

  // MARK: - Names

  /// The next ID for a connection or a wait.
  func nextNumber() -> Int {
    counter += 1
    return counter
  }

  /// A run ID or a replication ID.
  func randomID() -> String { Self.hexadecimalID(network.random.next()) }

  static func nodeID(_ node: Int) -> String { hexadecimalID(UInt64(node)) }

  private static func hexadecimalID(_ seed: UInt64) -> String {
    (1...5).map { (part: UInt64) in
      String(String(StableHash.hash(seed, seed: part) | 1 << 63, radix: 16).suffix(8))
    }.joined()
  }

  /// The node at an address. Servers never connect to anything else.
  func node(host: String, port: Int) throws(EngineError) -> Int {
    let found = cluster.present.first {
      let address = cluster.address(of: $0.id)
      return host == $0.name || port == address.port && [address.host, "localhost"].contains(host)
    }
    guard let found else {
      throw .redis(
        "ERR \(host):\(port) is not a node of this cluster, and Loupe connects to no other server",
        .reference, hint: "Name a node as in `n2 6379`.")
    }
    return found.id
  }

  func lostConnection(to node: Int) -> EngineError {
    ReplicationSupport.redis.errors.lostConnection(to: node)
  }

  func send(_ verb: String, from: Int, to: Int, _ handle: @escaping (RedisServer) -> Void) {
    var isHandled = false
    network.send(verb, from: from, to: to) { [unowned self] in
      guard !isHandled, let server = servers[to] else { return }
      isHandled = true
      handle(server)
    }
  }

  /// An environment for an engine that belongs to no node.
  var scratchEnvironment: Environment {
    Environment(time: cluster.nodes[0], disk: MemoryDisk(), interrupt: InterruptFlag(), seed: 0)
  }

  // MARK: - Starting and stopping

  func load(_ standalone: DiskImage) throws(EngineError) {
    var configuration = NodeConfiguration()
    guard let shardCount = options.shardCount else {
      try cluster.nodes[0].replaceData(with: standalone)
      for machine in cluster.nodes {
        configuration.primary = machine.id == 0 ? nil : 0
        try configuration.write(to: machine)
      }
      return
    }
    (configuration.slots, configuration.currentEpoch) = (
      SlotMap(shardCount: shardCount), shardCount
    )
    configuration.settingCommands = [
      "CONFIG SET cluster-node-timeout \(options.nodeTimeout / Ticks.millisecond)"
    ]
    for node in cluster.nodes.indices {
      configuration.roles[node] =
        node < shardCount
        ? ClusterRole(configEpoch: node + 1) : ClusterRole(primary: node % shardCount)
    }
    if !standalone.files.isEmpty { try distribute(standalone, over: configuration.slots) }
    for machine in cluster.nodes {
      configuration.primary = configuration.roles[machine.id].primary
      try configuration.write(to: machine)
    }
  }

  private func distribute(_ standalone: DiskImage, over slots: SlotMap) throws(EngineError) {
    let all = try KeyValueNode(cluster.environment(of: 0, disk: MemoryDisk(standalone))).dataset
    if let other = all.values.first(where: { $0.address.database != 0 }) {
      throw EngineError(
        "ERR", .unsupported,
        "a cluster supports only database 0, but there are keys in db\(other.address.database)",
        hint: "MOVE KEY 0 moves a key to database 0.")
    }
    let owners = all.values.map { slots.owner(of: SlotMap.slot(of: $0.address.key)) }
    for owner in slots.owners {
      var part = all
      part.values = zip(all.values, owners).filter { $0.1 == owner }.map { $0.0 }
      try store(part, on: owner)
    }
  }

  /// Fills the disk of a node that is not running.
  private func store(_ dataset: Dataset, on id: Int) throws(EngineError) {
    let node = try KeyValueNode(cluster.environment(of: id, disk: try cluster.nodes[id].dataDisk()))
    try node.load(dataset)
    try node.engine.close()
  }

  func start(_ node: Int) throws(EngineError) {
    if isBootstrapped { try setSuccessors([], of: node) }
    let server = try RedisServer(node, of: self)
    servers[node] = server
    try server.start()
  }

  func stop(_ node: Int) {
    guard let server = servers[node].take() else { return }
    let lostCount =
      cluster.keepsPageCache
      ? server.node.bufferedWriteCount : server.node.engine.unsyncedWrites.recordCount
    crashes[node] = (server.history, lostCount)
    storedLineages[node] = server.history.lineage.droppingLast(lostCount)
    server.stop()
    lastStopped = server
  }

  func wipe(_ node: Int) throws(EngineError) {
    try cluster.nodes[node].replaceData(with: DiskImage())
    storedLineages[node] = storedLineages[node]?.droppingLast(.max)
  }

  func bootstrap() throws(EngineError) {
    try completeFailovers()
    cluster.wait(atMost: 10 * Ticks.millisecond) {
      let all = running
      return all.allSatisfy {
        ($0.primary == nil || $0.link?.isUp == true)
          && $0.configuration.slots == all[0].configuration.slots
          && $0.sentinel?.primary == all[0].sentinel?.primary
      }
    }
    isBootstrapped = true
  }

  func didApply(_ fault: Fault) {
    for connection in roamingClients { connection.resubscribe() }
    guard case .stop(let node) = fault else { return }
    // If the successor list cannot be written, reopening restarts the primary, as `\start` does.
    if let lastStopped, lastStopped.id == node { try? updateSuccessors(afterStopOf: lastStopped) }
    for other in cluster.present where other.id != node {
      send("connection reset", from: node, to: other.id) { $0.connectionsWereReset(by: node) }
    }
  }

  /// A new node is a replica, or in a Redis Cluster a primary without slots.
  func prepareToJoin(_ node: Int) throws(EngineError) {
    guard let source = servers[defaultNode] else { throw ReplicationErrors.down(defaultNode) }
    var configuration = source.configuration
    configuration.primary = source.sentinel?.primary
    (configuration.migrating, configuration.importing) = ([:], [:])
    try configuration.write(to: cluster.nodes[node])
    guard source.bus != nil else { return }
    // `redis-cli --cluster add-node` also copies the function libraries.
    var libraries = source.node.dataset
    libraries.values = []
    try store(libraries, on: node)
  }

  func prepareToLeave(_ node: Int) throws(EngineError) {
    guard let view = newestView else { throw ReplicationErrors.down(node) }
    if let bus = view.bus {
      let isImporting = servers[node]?.configuration.importing.isEmpty == false
      guard !bus.slots.hasSlots(node), bus.replicas(of: node).isEmpty, !isImporting else {
        throw .cluster(
          "n\(node + 1) cannot leave, because it has slots or replicas",
          hint: "Move its slots with CLUSTER MOVESLOTS, or run CLUSTER FAILOVER on its replica.")
      }
      return
    }
    guard view.sentinel?.primary == node else { return }
    let resume = servers[node]?.pauseWrites()
    defer { resume?() }
    // The sentinels need a heartbeat to learn the replicas' final offsets.
    cluster.wait(atMost: 2 * Ticks.second) { false }
    if newestView?.sentinel?.primary == node {
      try (running.first { $0.id != node } ?? view).sentinel?.forceFailover()
    }
    let isReplaced = cluster.wait(atMost: 5 * Ticks.second) {
      running.allSatisfy { $0.id == node || $0.sentinel?.primary != node && $0.primary != node }
    }
    guard isReplaced else { throw .cluster("no replica took over from n\(node + 1) in time") }
  }

  // MARK: - The whole deployment

  var running: [RedisServer] { servers.compactMap { $0 }.filter { cluster.isRunning($0.id) } }

  /// The servers that a client can ask.
  func responding(to position: ClientPosition) -> [RedisServer] {
    running.filter { position.reaches($0.id) }
  }

  var newestView: RedisServer? { newestView(among: running) }

  /// The server whose sentinel or slot map is the most recent.
  func newestView(among running: [RedisServer]) -> RedisServer? {
    func age(_ server: RedisServer) -> (Int, Int) {
      let owners = server.configuration.slots.owners
      let epochs = owners.map { server.configuration.roles[$0].configEpoch }
      return (server.sentinel?.configEpoch ?? epochs.max() ?? 0, server.bus?.isOK == true ? 1 : 0)
    }
    return running.max { age($0) < age($1) }
  }

  func primary(ofSlot slot: Int) -> Int? { primary(ofSlot: slot, among: running) }

  /// The primary according to some servers' sentinels, or the owner of a slot in their maps.
  func primary(ofSlot slot: Int, among running: [RedisServer]) -> Int? {
    guard options.shardCount != nil else { return newestView(among: running)?.sentinel?.primary }
    let claims = running.map { server -> (epoch: Int, owner: Int) in
      let owner = server.configuration.slots.owner(of: slot)
      return (server.configuration.roles[owner].configEpoch, owner)
    }
    return claims.max { $0.epoch < $1.epoch }?.owner
  }

  /// The primaries that have slots, which must all be running.
  /// - Parameter position: the client that has to find and reach them, if any.
  func shardPrimaries(for position: ClientPosition? = nil) throws(EngineError) -> [RedisServer] {
    guard let view = newestView(among: position.map(responding) ?? running) else {
      throw ReplicationErrors.down(defaultNode)
    }
    var primaries: [RedisServer] = []
    for owner in view.configuration.slots.owners {
      try position?.requireLink(to: owner)
      guard cluster.isRunning(owner), let server = servers[owner] else {
        throw ReplicationErrors.down(owner)
      }
      primaries.append(server)
    }
    return primaries
  }

  /// How many replicas a primary should have, whether or not they are connected.
  func replicaCount(of server: RedisServer) -> Int {
    server.bus?.replicas(of: server.id).count ?? cluster.present.count - 1
  }

  var readRoutes: [ReadRoute] {
    let primaryCount = options.shardCount.map { newestView?.configuration.slots.owners.count ?? $0 }
    return cluster.present.count > primaryCount ?? 1 ? [.leader, .replicas] : [.leader]
  }

  var hasSinglePrimary: Bool { options.shardCount == nil }

  var primaryNode: Int? { primary(ofSlot: 0) }

  var defaultNode: Int {
    if let primary = primary(ofSlot: 0), cluster.isRunning(primary) { return primary }
    return running.first?.id ?? cluster.present.first?.id ?? 0
  }

  func engine(of node: Int) -> (any Engine)? { servers[node]?.node.engine }

  func connect(_ client: ClientIdentity) throws(EngineError) -> any ClusterConnection {
    let home = client.node ?? defaultNode
    guard let server = servers[home] ?? servers.compactMap({ $0 }).first ?? lastStopped else {
      throw ReplicationErrors.down(home)
    }
    let connection = try RedisConnection(client, at: server)
    roamingClients.removeAll(where: \.isClosed)
    if client.node == nil { roamingClients.append(connection) }
    return connection
  }
}
