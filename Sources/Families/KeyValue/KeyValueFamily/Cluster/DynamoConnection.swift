import EngineAPI
import KeyValueEngine
import Topologies

/// A client of the kv ring. Its session is on its current coordinator, and its settings move with
/// it. Commands without keys, such as INFO and CONFIG, affect only that node. A session that names
/// a node, such as `@n2`, starts with the settings of the client's own session.
final class DynamoConnection: RingConnection {
  private let name: String
  private let ring: DynamoRing
  private let cluster: RingCluster
  private let resolver: ConflictResolver
  private let contexts = SiblingContexts()
  /// Retained here because a session does not keep its engine alive.
  private var node: KeyValueNode
  private var session: any ClusterNodeSession

  init(_ client: ClientIdentity, _ ring: DynamoRing, _ cluster: RingCluster) throws(EngineError) {
    (self.name, self.ring, self.cluster) = (client.name, ring, cluster)
    resolver = try ring.resolver(cluster)
    // With all nodes down, the prompt still needs a session to find the end of a statement.
    node = cluster.members[cluster.defaultNode].replica?.dynamo.node ?? resolver.codec
    session = node.openSession(named: name)
    if client.node == nil {
      ring.clientSettings[name] = { [weak self] in self?.session.restoreStatements }
    } else {
      try apply(ring.clientSettings[client.owner]?() ?? [])
    }
  }

  private func apply(_ settings: [String]) throws(EngineError) {
    for line in settings { _ = try ClientStatement(Array(line.utf8)).run(in: session) }
  }

  var local: any Session { session }

  private func move(to coordinator: RingMember) throws(EngineError) {
    guard let target = coordinator.replica?.dynamo.node else {
      throw ReplicationErrors.down(coordinator.id)
    }
    guard target !== node else { return }
    let settings = session.restoreStatements ?? []
    session.close()
    (session, node) = (target.openSession(named: name), target)
    try apply(settings)
  }

  func execute(_ statement: ClientStatement, _ run: StatementRun) throws(EngineError) -> Outcome {
    try move(to: cluster.members[run.coordinator])
    let description =
      statement.text.map(session.describe(text:)) ?? session.describe(words: statement.allWords)
    guard case .none = statement.parameters else { return try statement.run(in: session) }
    let command = RingCommand(description, in: session.databaseIndex)
    try command.checkSupport()
    let coordinator = CommandCoordinator(
      command: command, run: run, ring: ring, cluster: cluster, resolver: resolver, node: node,
      session: session, contexts: contexts)
    if command.name == "siblings" { return try coordinator.listSiblings() }
    if description.name == "scan" { return try coordinator.scan() }
    guard !command.addresses.isEmpty || !command.scannedDatabases.isEmpty else {
      // A write without valid keys is malformed, and must not reach the node's own keys.
      guard description.isWrite else { return try statement.run(in: session) }
      return try node.execute(description, in: session, on: [:]).outcome
    }
    do throws(EngineError) { return try coordinator.execute() } catch {
      if command.isBlindWrite || ["set", "flushdb", "flushall"].contains(command.name) {
        throw error.asWriteFailure
      }
      guard error.code == "OOM" else { throw error }
      throw EngineError(
        error.code, error.category, error.message,
        hint: "The nodes of a quorum cluster do not evict keys, whatever maxmemory-policy says.")
    }
  }

  func finish(_ run: StatementRun) -> Bool { false }

  func close() {
    session.close()
    ring.clientSettings[name] = nil
  }
}
