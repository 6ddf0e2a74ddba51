import EngineAPI
import Simulation

/// A client of a sharded family, connected through the router or to one shard (`kv@n2`).
final class ShardedSession: Session {
  let name: String
  private let cluster: ShardedCluster
  private let client: ShardClient
  /// A session on some shard, possibly a stopped one, used to find statement boundaries and for the
  /// prompt.
  private var reader: any Session
  /// Keeps the engine of `reader` alive after its shard stops, because a session does not own its
  /// engine.
  private var readerEngine: (any Engine)?

  init(_ name: String, of cluster: ShardedCluster) throws(EngineError) {
    (self.name, self.cluster) = (name, cluster)
    let parts = name.split(separator: "@", omittingEmptySubsequences: false)
    let node = parts.count == 2 ? try Fault.node(parts[1], nodeCount: cluster.nodeCount) : nil
    client = ShardClient(name: name, node: node)
    cluster.clients[name] = client
    let home = if let node { node } else { try cluster.homeShard() }
    if node == nil {
      client.routerSession = try cluster.router.openSession(named: name, on: cluster)
    }
    reader =
      if let own = client.routerSession { own } else { try cluster.session(of: client, at: home) }
    readerEngine = cluster.shards[home].running?.engine
  }

  func extent(of text: Span<UInt8>, isAtEnd: Bool) -> StatementExtent {
    reader.extent(of: text, isAtEnd: isAtEnd)
  }

  func execute(_ statement: Span<UInt8>, parameters: Parameters) throws(EngineError) -> Outcome {
    try run(ClientStatement(statement.withUnsafeBufferPointer { Array($0) }, parameters))
  }

  func execute(words: [[UInt8]]) throws(EngineError) -> Outcome {
    try run(ClientStatement(words: words))
  }

  func execute(request: any Request) throws(EngineError) -> Outcome {
    try run(ClientStatement(request: request))
  }

  /// These lookups concern databases and users, which the home shard stores.
  func peek(words: [[UInt8]]) throws(EngineError) -> Outcome? {
    let node = if let node = client.node { node } else { try cluster.homeShard() }
    return try cluster.session(of: client, at: node).peek(words: words)
  }

  func peek(request: any Request) throws(EngineError) -> Outcome? {
    try cluster.router.peek(request, for: client, on: cluster)
  }

  private func run(_ statement: ClientStatement) throws(EngineError) -> Outcome {
    defer { renewReader() }
    return try cluster.execute(statement, for: client)
  }

  private func renewReader() {
    guard let node = client.route.nodes.first ?? cluster.serving.first,
      let session = cluster.shards[node].running?.sessions[name]
    else { return }
    (reader, readerEngine) = (session, cluster.shards[node].running?.engine)
  }

  func cancelWait() { cluster.cancelWaits(of: name) }

  func close() {
    cluster.rollBack(client)
    client.routerSession?.close()
    for shard in cluster.shards {
      guard let session = shard.running?.sessions.removeValue(forKey: name) else { continue }
      shard.running?.waiting.remove(name)
      shard.running?.clients[session.name] = nil
      session.close()
    }
    cluster.clients[name] = nil
  }

  /// Nil during a transaction, which spans shards and cannot be restored by statements.
  var restoreStatements: [String]? { client.transaction == nil ? reader.restoreStatements : nil }
  var savedState: [UInt8] { client.routerSession?.savedState ?? [] }
  func restore(_ state: [UInt8]) throws(EngineError) { try client.routerSession?.restore(state) }
  func why() -> (any ViewModel)? { RouteViewModel(client.route, cluster.family.name) }
  func whyRefused() -> (any ViewModel)? { reader.whyRefused() }
  var promptSupport: (any PromptSupport)? { reader.promptSupport }
  var importExport: (any ImportExportSupport)? { reader.importExport }
  var statementPreparer: (any StatementPreparer)? {
    client.routerState as? any StatementPreparer ?? reader.statementPreparer
  }
}
