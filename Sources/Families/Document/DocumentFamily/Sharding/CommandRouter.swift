import DocumentEngine
import EngineAPI
import Simulation
import Topologies

/// Routes one command.
///
/// | Command | Runs on |
/// | --- | --- |
/// | Reads | The shards that the filter's shard key selects; the router merges several results |
/// | Writes | The shard of each document or filter |
/// | Definitions, statistics | Every shard |
/// | Users, `admin`, `config` | The first shard |
/// | Cursors, listings, all others | The router |
struct CommandRouter {
  let command: InterceptedCommand
  let transport: any ShardTransport
  /// The collection that the command names; its name is empty if there is none.
  let namespace: Namespace

  init(_ command: InterceptedCommand, _ transport: any ShardTransport) {
    var command = command
    command.document = command.document.outsideTransaction
    (self.command, self.transport) = (command, transport)
    let subject = command.name == "explain" ? command["explain"]?.document : command.document
    let collection = subject?.firstName.flatMap { subject?[$0]?.text }
    namespace = Namespace(database: command.database, collection: collection ?? "")
  }

  func run() throws(EngineError) -> BSONDocument {
    try checkSupport()
    switch command.name {
    case "renameCollection": return try rename()
    case "listDatabases": return try listDatabases()
    case "dataSize": return try statistics()
    case "setParameter":
      // The router merges results, so the limits apply there too.
      _ = try runEverywhere()
      return try command.runLocally()
    case "fsync": return try runEverywhere()[0]
    default: if command.isAccessControlCommand { return try runUnsharded() }
    }
    guard let route = routeOfCollectionCommand else { return try command.runLocally() }
    if namespace.database == "local", command.name != "listCollections" {
      throw ShardingErrors.localDatabase
    }
    if let output = OutputStage(endOf: command) { return try aggregate(into: output) }
    guard let key = transport.key(of: namespace) else { return try runUnsharded() }
    return try route(key)
  }

  private var routeOfCollectionCommand: ((ShardKeyPattern) throws(EngineError) -> BSONDocument)? {
    switch command.name {
    case "find", "aggregate", "count", "distinct", "explain", "mapReduce", "mapreduce": read
    case "insert": insert
    case "update", "delete": writeBatch
    case "findAndModify", "findandmodify": findAndModify
    case "listCollections", "listIndexes": { (_) throws(EngineError) in try listDefinitions() }
    case "collStats", "collstats", "dbStats", "dbstats", "validate":
      { (_) throws(EngineError) in try statistics() }
    default: command.document.isDefinitionCommand ? define : nil
    }
  }

  private func checkSupport() throws(EngineError) {
    if namespace.collection.hasPrefix("system.buckets.") {
      throw ShardingErrors.unsupported("access to the buckets of a time series collection")
    }
    if command["readConcern"]?.document?["level"] == "snapshot" {
      throw ShardingErrors.unsupported("the read concern 'snapshot'")
    }
    if command.name == "profile", command["profile"]?.double ?? 0 > 0 {
      throw ShardingErrors.profiling
    }
    if command["tailable"]?.isTrue == true { throw ShardingErrors.unsupported("a tailable cursor") }
    if command.name.lowercased() == "mapreduce", command.document.isWriteCommand {
      throw ShardingErrors.unsupported("mapReduce into a collection")
    }
    guard command.name == "aggregate" || command.name == "explain" else { return }
    if transport.transaction != nil { try command.checkStagesInTransaction() }
    let pipeline = (command["explain"]?.document ?? command.document)["pipeline"]
    let isRouted = OutputStage(endOf: command) != nil
    for (name, _) in (pipeline?.stages ?? []).dropLast(isRouted ? 1 : 0)
    where ["$out", "$merge", "$changeStream"].contains(name) {
      throw ShardingErrors.unsupported(name)
    }
  }

  private func runUnsharded() throws(EngineError) -> BSONDocument {
    explain("unsharded data is on the first shard")
    return try run(on: transport.shards[0])
  }

  // MARK: - Shard requests

  /// Runs the whole command on one shard.
  func run(on node: Int) throws(EngineError) -> BSONDocument {
    guard ["find", "aggregate"].contains(command.name), command["explain"]?.isTrue != true,
      command.name == "find" || command["cursor"] != nil
    else { return try send(command.document, to: [node])[0] }
    let documents = try scatter([node]) { (shard, _) throws(EngineError) in
      try shard.fetch(command.document, in: namespace.database)
    }
    return try command.reply(withCursorOver: documents[0])
  }

  func runEverywhere() throws(EngineError) -> [BSONDocument] {
    explain("the command applies to every shard")
    return try send(command.document, to: transport.shards)
  }

  /// - Returns: the replies, in the order of the shards.
  func send(_ document: BSONDocument, to nodes: [Int]) throws(EngineError) -> [BSONDocument] {
    try scatter(nodes) { (shard, _) throws(EngineError) in
      try shard.run(document, in: namespace.database)
    }
  }

  /// Sends a request to several shards in parallel, over the simulated network.
  /// - Parameter label: describes the request in `\why`; by default the command.
  /// - Throws: the error of the first shard that failed. The other shards have done their work.
  func scatter<Output>(
    _ nodes: [Int], _ label: String? = nil,
    _ work: (any ShardConnection, Int) throws(EngineError) -> Output
  ) throws(EngineError) -> [Output] {
    let subject = namespace.collection.isEmpty ? "" : " \(namespace.collection)"
    return try transport.scatter(nodes, label ?? command.name + subject, work)
  }

  /// Records the reason for the route, for `\why`.
  func explain(_ reason: @autoclosure () -> String) { transport.explain(reason()) }

  // MARK: - Targeting

  /// The shard that owns a value of the key. The request counts toward that value's load.
  func owner(of value: [BSONValue], _ key: ShardKeyPattern) -> Int {
    let node = transport.shard(of: value, in: namespace)
    transport.noteTarget(value, of: key, on: node)
    return node
  }

  /// The shards that can have documents matching a filter; at least one.
  func nodes(for filter: BSONDocument, collation: BSONValue?, _ key: ShardKeyPattern) -> [Int] {
    guard let values = key.values(in: filter, collation: collation), !values.isEmpty,
      transport.normalizesKeys(of: namespace) || values.joined().allSatisfy({ $0.document == nil })
    else {
      let nodes = transport.shards(of: namespace, matching: filter, collation: collation)
      let fields = key.quotedFields
      explain(
        nodes.count < transport.shards.count
          ? "the filter selects a range of \(fields)"
          : "the filter does not select values of \(fields), so the query goes to every shard")
      return nodes
    }
    return NodeSet(values.map { owner(of: $0, key) }).nodes
  }

  /// The requested collation, or else the collection's default.
  func collation(_ requested: BSONValue?) -> BSONValue? {
    requested?.document?.isEmpty == false
      ? requested : definition(of: namespace)?.options["collation"]
  }

  func definition(of namespace: Namespace) -> GatheredCollection? {
    transport.definition(of: namespace)
  }
}
