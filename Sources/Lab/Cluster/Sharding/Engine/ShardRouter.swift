import Core

/// What a family's statements ask of shards: the one part of sharding that each family has for
/// itself.
protocol ShardRouter: AnyObject {
  /// Shards draw the same: what all of them do alike comes out alike.
  var hasEqualSeeds: Bool { get }
  /// A client may have a transaction over several shards.
  var hasTransactions: Bool { get }

  /// Looks at what there is when it is spread for the first time, on every shard all of it.
  /// - Throws: `unsupported` for what can't be spread.
  func prepare(_ cluster: ShardedEngine) throws(EngineError)
  func execute(_ statement: ClientStatement, for client: ShardClient, on cluster: ShardedEngine)
    throws(EngineError) -> Outcome
  /// Whether a statement may be typed to one shard, past the router.
  /// - Throws: what the family's system says if not.
  func checkDirect(_ statement: ClientStatement, at node: Int, of cluster: ShardedEngine)
    throws(EngineError)
  /// The keys of a shard's rows, one for each row.
  func keys(at node: Int, of cluster: ShardedEngine) throws(EngineError) -> [ShardKey]
  func rowCount(at node: Int, of cluster: ShardedEngine) throws(EngineError) -> Int
  /// Deletes what another shard has by the map.
  /// - Returns: whether there was something.
  @discardableResult
  func removeForeignRows(at node: Int, of cluster: ShardedEngine) throws(EngineError) -> Bool

  /// - Throws: `unsupported` if no shard can take over rows of another one.
  func checkMerge() throws(EngineError)
  /// Has a shard take all rows of another one, beside its own.
  func addRows(of source: Int, to target: Int, of cluster: ShardedEngine) throws(EngineError)

  // Of a family whose clients have transactions over several shards.

  func words(for outcome: CommitNode.Outcome) -> String
  /// Has a session draw what any other would that gets the same seed.
  func seed(_ session: any Session, with seed: UInt64)
  /// Sees to it that a shard can commit whatever comes: once it has said yes it can't say no.
  func prepareCommit(in session: any Session) throws(EngineError)
  /// What tables there are may have changed.
  func forgetTables()
  /// A new shard has taken over rows of another one.
  func welcome(_ node: Int, of cluster: ShardedEngine) throws(EngineError)
}

extension ShardRouter {
  var hasEqualSeeds: Bool { false }
  var hasTransactions: Bool { false }
  func prepare(_ cluster: ShardedEngine) throws(EngineError) {}
  func rowCount(at node: Int, of cluster: ShardedEngine) throws(EngineError) -> Int {
    try keys(at: node, of: cluster).count
  }
  func checkMerge() throws(EngineError) {}
  func words(for outcome: CommitNode.Outcome) -> String {
    outcome == .committed ? "COMMIT;" : "ROLLBACK;"
  }
  func seed(_ session: any Session, with seed: UInt64) {}
  func prepareCommit(in session: any Session) throws(EngineError) {}
  func forgetTables() {}
  func welcome(_ node: Int, of cluster: ShardedEngine) throws(EngineError) {}
}

extension ShardedEngine {
  private static let keeperName = "(router)"

  /// The session that looks after a shard's rows.
  func keeper(at node: Int) throws(EngineError) -> any Session {
    try session(of: ShardClient(name: Self.keeperName, node: node), at: node)
  }
}
