import EngineAPI

/// The branches of one of the router's sessions.
final class ShardBranches {
  unowned let router: RouterEngine
  unowned let session: SQLSession
  private(set) var all: [ShardBranch] = []
  var traffic = ShardTraffic()
  /// The shards that the current command has a request to. Its later work there is part of that.
  private var asked: (command: UInt32?, shards: [Int]) = (nil, [])
  /// What the transaction's ``DefinitionShipment``s have sent, oldest first.
  var shipments: [(liveCount: Int, changeCount: Int, heaps: [ObjectID])] = []
  var work = ShardWork()
  /// The isolation level that the transaction has been warned about.
  private var warnedLevel: IsolationLevel?

  init(_ router: RouterEngine, _ session: SQLSession) {
    (self.router, self.session) = (router, session)
  }

  /// The branches that take part in the transaction.
  var enlisted: [ShardBranch] { all.filter { $0.transaction != nil } }
  var waiting: ShardBranch? { all.first { $0.session.run?.wait != nil } }

  /// Whether the session's catalog has changes that the shards have yet to get.
  var hasUnshippedChanges: Bool {
    session.transaction?.catalogChanges.count ?? 0 > shipments.last?.changeCount ?? 0
  }

  // MARK: - Requests

  /// Enters a shard for work that the command does not have to wait for, such as a write.
  func request(_ shard: Int, _ words: @autoclosure () -> String, locking tables: [ObjectID])
    throws(EngineError) -> ShardBranch
  {
    if asked.command != session.transaction?.commandID { noteAsked([]) }
    if !asked.shards.contains(shard) {
      asked.shards.append(shard)
      traffic.add(shard, words())
    }
    return try enter(shard, locking: tables)
  }

  func noteAsked(_ shards: [Int]) { asked = (session.transaction?.commandID, shards) }

  func enter(_ shard: Int, locking tables: [ObjectID]) throws(EngineError) -> ShardBranch {
    try router.host.requireReachable(shard)
    let branch = try branch(on: shard)
    try branch.enter()
    for table in tables { try branch.lock(table) }
    return branch
  }

  private func branch(on shard: Int) throws(EngineError) -> ShardBranch {
    if let known = all.first(where: { $0.shard == shard }) { return known }
    guard let engine = router.host.engine(of: shard) as? SQLEngine else {
      throw .internalError("a shard without an engine")
    }
    let branch = ShardBranch(shard, engine, of: session)
    all = (all + [branch]).sorted { $0.shard < $1.shard }
    return branch
  }

  /// Recovery takes a sequence's furthest state, so every shard must learn that it was set.
  func willSetSequence() throws(EngineError) {
    for shard in router.host.shards { try router.host.requireReachable(shard) }
    work.hasSetSequence = true
  }

  /// Forgets the branch on a shard that has stopped.
  /// - Returns: whether it took part in the transaction.
  func drop(_ shard: Int) -> Bool {
    guard let index = all.firstIndex(where: { $0.shard == shard }) else { return false }
    let branch = all.remove(at: index)
    branch.engine.detachFromDisk()
    // A suspended statement still has the branch's session on its stack.
    session.run?.lostBranches.append(branch)
    return branch.transaction != nil
  }

  // MARK: - Following the session

  /// The shards' parts for a statement's new snapshot.
  func takeSnapshots() -> ShardSnapshots {
    let snapshots = ShardSnapshots()
    router.complete(snapshots)
    return snapshots
  }

  func rollBack(toLiveCount liveCount: Int) {
    if liveCount == 0, session.transaction?.isExplicit == true, !enlisted.isEmpty {
      traffic.add(.init(words: "ROLLBACK", shards: enlisted.map(\.shard)))
    }
    for branch in enlisted { branch.rollBack(toLiveCount: liveCount) }
    while let last = shipments.last, last.liveCount > liveCount {
      for heap in shipments.removeLast().heaps { router.placements[heap] = nil }
    }
    if liveCount == 0 { endTransaction() }
  }

  func endTransaction() {
    for branch in enlisted { branch.leave() }
    (shipments, work, warnedLevel, asked) = ([], ShardWork(), nil, (nil, []))
  }

  func endStatement() {
    router.shipSequences()
    asked = (nil, [])
    for branch in enlisted { branch.endStatement() }
    guard let transaction = session.transaction, transaction.isExplicit, !transaction.isFailed,
      case let level = transaction.isolation, level.usesTransactionSnapshot, level != warnedLevel,
      router.host.shards.count > 1
    else { return }
    warnedLevel = level
    traffic.notices.append(
      .warning(
        "\(level.rawValue.uppercased()) holds only within each shard: a shard takes its "
          + "own snapshot when the transaction first uses it"
          + (level == .serializable
            ? ", and a transaction that writes and uses several shards cannot commit" : "")))
  }

  // MARK: - Waiting

  var isWaitOver: Bool {
    guard let branch = waiting, let wait = branch.session.run?.wait else { return true }
    return branch.engine.isOver(wait, of: branch.session)
  }

  /// The wait on a shard as edges between the router's sessions, which makes the router's graph
  /// that of the whole cluster.
  var waitEdges: [WaitGraph.Edge] {
    guard let branch = waiting else { return [] }
    return WaitGraph(engine: branch.engine).edges(from: branch.session.number).compactMap { edge in
      let holder = branch.engine.holders.first { $0.number == edge.blocker }
      let prepared = router.sql.prepared.first { $0.holder.name == holder?.name }
      guard let blocker = holder?.branch?.origin ?? prepared?.holder else { return nil }
      return WaitGraph.Edge(
        waiter: session.number, blocker: blocker.number, wait: .shard(branch.shard), isSoft: false)
    }
  }
}

extension ShardBranches: ShardMap, ShardConnections {
  var host: any ShardHost { router.host }

  func connection(to shard: Int, locking tables: [ObjectID]) throws(EngineError)
    -> any ShardConnection
  {
    try enter(shard, locking: tables)
  }

  func connection(to shard: Int, _ words: @autoclosure () -> String, locking tables: [ObjectID])
    throws(EngineError) -> any ShardConnection
  {
    try request(shard, words(), locking: tables)
  }
}
