import EngineAPI
import Topologies
import WideColumnEngine

/// A client of the cql ring. Its session is on its current coordinator, and its settings move with
/// it. A session that names a node, such as `@n2`, follows the settings of the client's own
/// session.
final class CassandraConnection: RingConnection {
  private let name: String
  /// The name without the node.
  private let client: String
  private let database: CassandraRing
  private let cluster: RingCluster
  private var session: NodeSession
  private var settingsVersion = 0
  private var isSettingPossible = false

  init(_ identity: ClientIdentity, _ database: CassandraRing, _ cluster: RingCluster)
    throws(EngineError)
  {
    (name, client) = (identity.name, identity.owner)
    (self.database, self.cluster) = (database, cluster)
    // With all nodes down, the prompt still needs a session to find the end of a statement.
    let running = cluster.members.lazy.compactMap { $0.replica as? CassandraReplica }.first
    let outer = cluster.environment
    let empty = Environment(time: outer.time, disk: MemoryDisk(), budget: outer.budget, seed: 0)
    let node = if let running { running.node } else { try StorageNode(empty) }
    session = node.openSession(named: name)
    followClient()
  }

  var local: any Session { session.session }

  private func followClient() {
    guard name != client, let shared = database.clientSettings[client],
      shared.version != settingsVersion
    else { return }
    (session.settings, settingsVersion) = shared
  }

  func execute(_ statement: ClientStatement, _ run: StatementRun) throws(EngineError) -> Outcome {
    let node = try cluster.members[run.coordinator].cassandra.node
    if session.node !== node {
      let settings = session.settings
      session.session.close()
      session = node.openSession(named: name)
      session.settings = settings
    }
    followClient()
    session.setCoordinator(
      StatementCoordinator(cluster, database, session, run, waiter: run.waiter))
    session.setCluster(Nodetool(cluster: cluster, database: database, statement: run))
    defer { session.setCluster(nil) }
    let outcome = try statement.run(in: session.session)
    if case .tag = outcome { isSettingPossible = run.operations.isEmpty }
    return outcome
  }

  func finish(_ run: StatementRun) -> Bool {
    session.setCoordinator(nil)
    if isSettingPossible, name == client {
      settingsVersion += 1
      database.clientSettings[client] = (session.settings, settingsVersion)
    }
    isSettingPossible = false
    return session.settings.isTracing
  }

  func close() {
    session.session.close()
    if name == client { database.clientSettings[client] = nil }
  }
}
