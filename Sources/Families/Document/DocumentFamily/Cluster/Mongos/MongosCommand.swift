import DocumentEngine
import EngineAPI
import Simulation
import Topologies

/// One command in the `mongos` router of a node.
///
/// A command that involves no sharded collection goes unchanged to the primary shard, which is
/// `rs0` for every database. ``CommandRouter`` routes the others.
///
/// **Source:** MongoDB 7.0 manual, "Routing with mongos".
final class MongosCommand {
  typealias Reply = Result<BSONDocument, EngineError>

  let command: InterceptedCommand
  let node: Int
  unowned let model: DocumentCluster
  let session: DriverSession
  private let preference: ReadPreference
  let statement: ShellStatement
  /// The transaction that the command is part of.
  var transaction: ShardTransaction?
  /// The times and the write concern error of the shards' responses.
  private var merged = MemberResponse(.success([:]))
  private var route: ShardRouteViewModel
  private let startTime: Tick

  init(
    _ command: InterceptedCommand, _ session: DriverSession, on node: Int,
    _ preference: ReadPreference, of statement: ShellStatement, in model: DocumentCluster
  ) {
    (self.command, self.session, self.node) = (command, session, node)
    (self.preference, self.statement) = (preference, statement)
    (self.model, startTime) = (model, model.cluster.network.now)
    route = ShardRouteViewModel(command: command.name, router: node, shardCount: model.shards.count)
  }

  func start(done: @escaping (MemberResponse) -> Void) {
    do throws(EngineError) {
      if let reply = try localReply() { return done(MemberResponse(.success(reply))) }
    } catch { return done(MemberResponse(.failure(error))) }
    if command.document.isInTransaction { return runInTransaction(done: done) }
    lockAndRun(done: done)
  }

  func lockAndRun(done: @escaping (MemberResponse) -> Void) {
    let (changed, addsShard) = (changedNamespace, command.name == "addShard")
    let database = changed?.database ?? command.database
    let isExclusive =
      addsShard || changed != nil
      || model.catalog.layouts.contains { $0.isUnfinished && $0.namespace.database == database }
    model.catalog.lock(addsShard ? nil : database, isExclusive: isExclusive, on: node) {
      [self] lock in
      guard let lock else {
        let message = "Unable to acquire the lock on '\(database)' for a chunk migration"
        return done(MemberResponse(.failure(.server(.lockTimeout, message))))
      }
      let unlocking: (MemberResponse) -> Void = { [self] response in
        model.catalog.unlock(lock)
        done(response)
      }
      guard changed == nil, !addsShard else {
        return changeLayout(of: changed) { [self] in unlocking(response($0)) }
      }
      run(
        isExclusive: isExclusive, done: unlocking,
        restart: { [self] in
          model.catalog.unlock(lock)
          lockAndRun(done: done)
        })
    }
  }

  private func run(
    isExclusive: Bool, done: @escaping (MemberResponse) -> Void, restart: @escaping () -> Void
  ) {
    let involved = involvedLayouts
    do throws(EngineError) { try checkTransaction(reaching: involved) } catch {
      return done(MemberResponse(.failure(error)))
    }
    guard !involved.isEmpty || command.name == "setParameter" else {
      let document = transaction?.including(command.document) ?? command.document
      return send(request(document, in: command.database), to: 0) { [self] in
        guardCursor(of: $0)
        done(addingSnapshotTime(to: $0))
      }
    }
    if let error = unsupportedError ?? retryError(on: involved) {
      return done(MemberResponse(.failure(error)))
    }
    let unfinished = involved.filter {
      $0.isUnfinished && $0.namespace.database == command.database
    }
    if unfinished.isEmpty { return routeCommand { [self] in done(response($0)) } }
    // A migration failed while this command was waiting for its lock.
    guard isExclusive else { return restart() }
    ShardExchange(self).run({ [self] (exchange) throws(EngineError) in
      for layout in unfinished { try repair(layout, exchange) }
      return [:]
    }) { [self] result in
      guard case .success = result else { return done(response(result)) }
      restart()
    }
  }

  private func response(_ result: Reply) -> MemberResponse {
    var response = MemberResponse(result)
    response.merge(merged)
    statement.connection.explanation = .route(route)
    return response
  }

  /// A driver's snapshot session sends the time of its first read with all later reads.
  private func addingSnapshotTime(to response: MemberResponse) -> MemberResponse {
    guard statement.isFromDriver, command["autocommit"] == nil,
      let concern = command["readConcern"]?.document, concern["level"] == "snapshot"
    else { return response }
    let time = concern["atClusterTime"] ?? .timestamp(response.operationTime)
    var response = response
    response.result = response.result.map { reply in
      guard let cursor = reply["cursor"]?.document else {
        return reply.setting("atClusterTime", time)
      }
      return reply.setting("cursor", .document(cursor.setting("atClusterTime", time)))
    }
    return response
  }

  // MARK: - Requests to shards

  func request(_ document: BSONDocument, in database: String) -> MemberRequest {
    var request = session.request(document, in: database)
    let own = command.document.value(at: "$clusterTime.clusterTime")?.asTimestamp
    request.clusterTime = max(request.clusterTime, own ?? BSONTimestamp(0), merged.clusterTime)
    request.pending = statement.pending
    request.startTimer(at: startTime)
    return request
  }

  func send(_ request: MemberRequest, to shard: Int, done: @escaping (MemberResponse) -> Void) {
    // A migration must read from primaries.
    let isLinearizable = request.command.value(at: "readConcern.level") == "linearizable"
    let isOwn = !isLinearizable || command.document.value(at: "readConcern.level") == "linearizable"
    let mode = isOwn && !request.command.isWriteCommand ? preference : .primary
    ServerSelection(
      model: model, router: node, isAbandoned: { [statement] in statement.isAbandoned }
    )
    .send(request, to: shard, mode) { [self] response in
      merged.merge(response)
      route.note(shard: shard, node: response.node, documentCount: response.documents.count)
      done(response)
    }
  }

  // MARK: - Choosing the route

  private var subject: BSONDocument { command["explain"]?.document ?? command.document }

  /// The sharded collections that the command reads or changes.
  private var involvedLayouts: [ShardLayout] {
    let layouts = model.catalog.layouts
    guard !layouts.isEmpty else { return [] }
    let isInvolved = scope
    return layouts.filter { isInvolved($0.namespace) || $0.formerNamespace.map(isInvolved) == true }
  }

  /// Tests whether the command reads or changes a collection.
  private var scope: (Namespace) -> Bool {
    guard !["listCollections", "listIndexes"].contains(command.name),
      !command.isAccessControlCommand
    else { return { _ in false } }
    let stages = subject["pipeline"]?.stages ?? []
    let watch = stages.first { $0.name == "$changeStream" }?.value.document
    if ["listDatabases", "fsync"].contains(command.name) || watch?["allChangesForCluster"] == true {
      return { _ in true }
    }
    let database = command.database
    if ["dropDatabase", "dbStats", "dbstats"].contains(command.name)
      || watch != nil && command[command.name]?.text == nil
    {
      return { $0.database == database }
    }
    let router = CommandRouter(command, ShardExchange(self))
    var names = [router.namespace.text]
    if ["renameCollection", "dataSize"].contains(command.name) {
      names = [command[command.name], command["to"]].compactMap { $0?.text }
    }
    let isMapReduce = command.name.lowercased() == "mapreduce"
    if isMapReduce, let out = command["out"] {
      let options = out.document ?? ["replace": out]
      let target = (options["replace"] ?? options["merge"] ?? options["reduce"])?.text ?? ""
      names.append("\(options["db"]?.text ?? database).\(target)")
    }
    if command.document.isReadCommand || command.name == "aggregate" || isMapReduce {
      names += router.otherCollections(readBy: subject).map(\.text)
    }
    if let output = OutputStage(endOf: command) { names.append(output.target.text) }
    return { names.contains($0.text) }
  }

  /// A cursor on the primary shard must end when one of its collections is sharded. It would skip
  /// the documents that moved, and a change stream would report them as deleted.
  private func guardCursor(of response: MemberResponse) {
    guard transaction == nil, case .success(let reply) = response.result,
      let id = reply.value(at: "cursor.id")?.integer, id != 0
    else { return }
    let (isInvolved, version) = (scope, model.catalog.version)
    session.cursorChecks[id] = { [weak catalog = model.catalog] in
      catalog?.versions.filter { $0.value > version && isInvolved($0.key) }.keys.min().map {
        .server(
          .queryPlanKilled, "collection \($0.text) was sharded while the cursor was open",
          hint: "Run the query again.")
      }
    }
  }

  private func retryError(on layouts: [ShardLayout]) -> EngineError? {
    guard transaction == nil, let number = command["txnNumber"]?.integer,
      let id = command.document.sessionID,
      layouts.contains(where: {
        number <= model.catalog.writesBeforeMigration[$0.namespace]?[id] ?? -1
      })
    else { return nil }
    return .server(
      .incompleteTransactionHistory, "a write cannot be retried after a chunk migration",
      hint: "The first attempt has changed documents. Read them to find its result.")
  }

  /// Why the command cannot run on a sharded collection.
  private var unsupportedError: EngineError? {
    let stages = (subject["pipeline"]?.stages ?? []).map(\.name)
    var feature = stages.first { $0 == "$changeStream" }
    if let output = OutputStage(endOf: command), model.catalog.layout(of: output.target) != nil {
      guard output.isMerge else { return .server(28769, "\(output.target.text) cannot be sharded") }
      if output.target.database != command.database { feature = "$merge into another database" }
    }
    if command.name == "renameCollection" { feature = "replacing the target of renameCollection" }
    if transaction == nil, command["readConcern"]?.document?["level"] == "snapshot" {
      feature = "the read concern 'snapshot'"
    }
    return feature.map {
      .server(
        .commandNotSupported, "\($0) is not supported with a sharded collection",
        hint: "Loupe supports it only for collections that are not sharded.")
    }
  }

  // MARK: - Routing

  private func routeCommand(done: @escaping (Reply) -> Void) {
    if ["insert", "update", "delete"].contains(command.name), let parts = batchParts {
      statement.pending.timeout += parts.count * 10 * Ticks.millisecond
      if transaction == nil { return write(parts[...], WriteReply(), done: done) }
    }
    ShardExchange(self, in: transaction).run(
      { [self] (exchange) throws(EngineError) in
        let router = CommandRouter(command, exchange)
        if let plan = try explain(router) { return plan }
        exchange.allowsPartialResults =
          transaction == nil && command.name == "find"
          && command["allowPartialResults"]?.isTrue == true
        let reply = try router.run()
        if exchange.isPartial, let cursor = reply["cursor"]?.document {
          return reply.setting("cursor", .document(cursor.setting("partialResultsReturned", true)))
        }
        guard command.name == "drop" || command.name == "dropDatabase" else { return reply }
        try model.catalog.remove {
          command.name == "drop" ? $0 == router.namespace : $0.database == command.database
        }
        return reply
      }, done: done)
  }

  /// The plans of the shards that a query targets.
  private func explain(_ router: CommandRouter) throws(EngineError) -> BSONDocument? {
    guard command.name == "explain",
      ["find", "count", "distinct"].contains(subject.firstName ?? ""),
      let key = model.catalog.layout(of: router.namespace)?.key
    else { return nil }
    let filter = (subject["filter"] ?? subject["query"])?.document ?? [:]
    let shards = router.nodes(for: filter, collation: subject["collation"], key)
    let replies = try router.send(command.document, to: shards)
    func entries(_ field: String) -> BSONValue {
      .array(
        zip(shards, replies).map { shard, reply in
          let name = BSONValue.string(ReplicaSetConfiguration.name(ofShard: shard))
          let fields = (reply[field]?.document ?? [:]).map { ($0.name, $0.value) }
          return .document(BSONDocument([("shardName", name)] + fields))
        })
    }
    let stage: BSONValue = shards.count == 1 ? "SINGLE_SHARD" : "SHARD_MERGE"
    var reply: BSONDocument = [
      "queryPlanner": ["winningPlan": ["stage": stage, "shards": entries("queryPlanner")]]
    ]
    let statistics = replies.compactMap { $0["executionStats"]?.document }
    if !statistics.isEmpty {
      var total = BSONDocument(
        ["nReturned", "totalKeysExamined", "totalDocsExamined"].map {
          ($0, BSONValue.integer(statistics.sum(of: $0)))
        })
      total.append("executionStages", ["stage": stage, "shards": entries("executionStats")])
      reply.append("executionStats", .document(total))
    }
    return reply.setting("ok", 1.0)
  }

  // MARK: - Batches

  /// Splits a batch into parts that each need only a few rounds, because ``ShardExchange`` replays
  /// a part's earlier rounds. Nil for a batch that a shard should reject.
  private var batchParts: [(indexes: Range<Int>, command: BSONDocument)]? {
    let field = command.name == "insert" ? "documents" : command.name + "s"
    let namespace = Namespace(
      database: command.database, collection: command[command.name]?.text ?? "")
    guard var list = command[field]?.array, (1...100_000).contains(list.count),
      let layout = model.catalog.layout(of: namespace)
    else { return nil }
    var groups = Array(list.indices)
    if command.name == "insert" {
      list = list.map { value in
        value.document.map { .document(command.withGeneratedID($0)) } ?? value
      }
      let isOrdered = command["ordered"] != false
      groups = list.map { isOrdered ? layout.shard(ofDocument: $0.document ?? [:]) : 0 }
    } else if (try? command.statements()) == nil {
      return nil
    }
    let header = command.document.removing(field)
    var parts: [(indexes: Range<Int>, command: BSONDocument)] = []
    var start = 0
    while start < list.count {
      let end = groups[start...].firstIndex { $0 != groups[start] } ?? list.count
      let part = header.setting("stmtId", .integer(start))
      parts.append((start..<end, part.setting(field, .array(Array(list[start..<end])))))
      start = end
    }
    return parts
  }

  private func write(
    _ parts: ArraySlice<(indexes: Range<Int>, command: BSONDocument)>, _ earlier: WriteReply,
    done: @escaping (Reply) -> Void
  ) {
    guard let part = parts.first, earlier.errors.isEmpty || command["ordered"] == false else {
      return done(.success(earlier.document(for: command.name)))
    }
    var routed = command
    routed.document = part.command
    ShardExchange(self).run({ [routed] (exchange) throws(EngineError) in
      try CommandRouter(routed, exchange).run()
    }) { [self] result in
      guard case .success(let reply) = result else { return done(result) }
      var total = earlier
      total.add(reply, indexes: Array(part.indexes))
      model.cluster.network.after(0, on: node) { [self, total] in
        write(parts.dropFirst(), total, done: done)
      }
    }
  }
}
