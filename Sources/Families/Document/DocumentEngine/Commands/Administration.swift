import EngineAPI

/// Commands for server administration, client sessions and transactions.
enum Administration {
  static let version = "7.0.0"

  static let serverInfo: BSONDocument = [
    "host": "loupe", "port": 27017, "version": .string(version), "gitVersion": "loupe",
  ]

  static let table: [String: CommandTable.Handler] = [
    "hello": hello, "isMaster": hello, "ismaster": hello, "buildInfo": buildInfo,
    "buildinfo": buildInfo, "profile": Profiler.configure, "currentOp": currentOperation,
    "killOp": killOperation, "replSetGetStatus": replicaStatus,
    "replSetGetConfig": replicaConfiguration, "connectionStatus": connectionStatus,
    "getParameter": parameter, "listCommands": listCommands,
    "fsync": synchronize, "setParameter": setParameter, "killAllSessions": killAllSessions,
    "setFeatureCompatibilityVersion": setVersion,
  ]

  /// The replies to commands whose result is constant. Most of these commands are no-ops here.
  static let constantReplies: [String: BSONDocument] = {
    var constantReplies: [String: BSONDocument] = [
      "whatsmyuri": ["you": "127.0.0.1:27017"],
      "getLog": ["totalLinesWritten": 0, "log": []],
      "getCmdLineOpts": ["argv": ["loupe"], "parsed": [:]],
      "hostInfo": ["system": ["hostname": "loupe"], "os": [:], "extra": [:]],
    ]
    for name in [
      "ping", "endSessions", "refreshSessions", "killSessions", "replSetInitiate", "planCacheClear",
      "logRotate",
      "authenticate", "logout", "compact", "enableSharding",
    ] { constantReplies[name] = [:] }
    return constantReplies
  }()

  @Sendable
  static func constantReply(_ command: Command) throws(EngineError) -> BSONDocument {
    try command.read { (options) throws(EngineError) in
      for name in noOpOptions[command.name] ?? [] { try options.ignoreHint(name, .any) }
    }
    return constantReplies[command.name] ?? [:]
  }

  /// The options accepted by the no-op commands.
  private static let noOpOptions = [
    "planCacheClear": ["query", "sort", "projection", "collation"], "compact": ["force"],
    "authenticate": ["mechanism", "user"], "enableSharding": ["primaryShard"],
  ]

  static let ignoredParameters = [
    "logLevel", "logComponentVerbosity", "quiet", "maxTransactionLockRequestTimeoutMillis",
  ]

  @Sendable
  private static func setParameter(_ command: Command) throws(EngineError) -> BSONDocument {
    try command.requireAdminDatabase()
    let given = try command.readData { (options) throws(EngineError) in
      for name in ignoredParameters { try options.ignoreHint(name, .any) }
    }
    var (parameters, reply) = (command.engine.parameters, BSONDocument())
    for (name, value) in given {
      guard let parameter = ServerParameter(rawValue: name) else {
        throw .server(
          .invalidOptions, "attempted to set unrecognized parameter [\(name)]",
          hint: NearestName.hint(name, among: ServerParameter.allCases.map(\.rawValue)))
      }
      if reply.isEmpty { reply.append("was", parameters.value(of: parameter)) }
      try parameters.set(parameter, to: value)
    }
    command.engine.parameters = parameters
    return reply
  }

  @Sendable
  private static func setVersion(_ command: Command) throws(EngineError) -> BSONDocument {
    try command.read { (options) throws(EngineError) in
      try options.refuse(command.name, unless: "7.0", hint: "The only version is 7.0.")
      try options.ignoreHint("confirm", .flag)
    }
    return [:]
  }

  @Sendable
  private static func killAllSessions(_ command: Command) throws(EngineError) -> BSONDocument {
    try command.read { (options) throws(EngineError) in
      try options.refuse(command.name, unless: [], hint: "Sessions have no users; pass [].")
    }
    for client in command.engine.clients { client.abortTransaction() }
    for cursor in command.engine.cursors.all { cursor.hasLostSession = true }
    return [:]
  }

  @Sendable
  private static func listCommands(_ command: Command) throws(EngineError) -> BSONDocument {
    try command.readNoOptions()
    let names = CommandTable.entries.keys.sorted()
    return ["commands": .document(BSONDocument(names.map { ($0, [:]) }))]
  }

  @Sendable
  private static func synchronize(_ command: Command) throws(EngineError) -> BSONDocument {
    try command.read { (options) throws(EngineError) in
      try options.ignoreHint("async", .flag)
      if try options.flag("lock") == true { try options.refuse("lock") }
    }
    try command.engine.checkpoint()
    return ["numFiles": 1]
  }

  @Sendable
  private static func hello(_ command: Command) throws(EngineError) -> BSONDocument {
    _ = try HelloRequest(command.document)
    return [
      "isWritablePrimary": true, "ismaster": true, "setName": "rs0", "hosts": ["loupe:27017"],
      "primary": "loupe:27017", "me": "loupe:27017", "secondary": false,
      "maxBsonObjectSize": .integer(BSONDocument.sizeBytesMax), "maxMessageSizeBytes": 48_000_000,
      "maxWriteBatchSize": 100_000, "localTime": .date(command.context.nowMilliseconds),
      "logicalSessionTimeoutMinutes": 30, "connectionId": .integer(command.client.id),
      "minWireVersion": 0, "maxWireVersion": 21, "readOnly": false,
    ]
  }

  @Sendable
  private static func buildInfo(_ command: Command) throws(EngineError) -> BSONDocument {
    try command.readNoOptions()
    return [
      "version": .string(version), "gitVersion": "loupe", "modules": [],
      "versionArray": [7, 0, 0, 0],
      "bits": 64, "debug": false, "maxBsonObjectSize": .integer(BSONDocument.sizeBytesMax),
      "storageEngines": ["loupe"],
    ]
  }

  @Sendable
  private static func currentOperation(_ command: Command) throws(EngineError) -> BSONDocument {
    let filter = try command.readData { (options) throws(EngineError) in
      for name in ["$all", "$ownOps"] { try options.ignoreHint(name, .flag) }
    }
    let test = FilterCompiler(command.context).compile(
      try FilterParser(command.context).parse(filter))
    let found = (command.engine.activeOperations + command.engine.idleSessions).filter {
      $0.withView { (try? test($0.start)) == true }
    }
    return ["inprog": .array(found.map { .document($0) })]
  }

  @Sendable
  private static func killOperation(_ command: Command) throws(EngineError) -> BSONDocument {
    let number = try command.read { (options) throws(EngineError) in
      try options.requiredInteger("op", missing: 4)
    }
    command.engine.killOperation(number)
    return ["info": "attempting to kill op"]
  }

  @Sendable
  private static func replicaStatus(_ command: Command) throws(EngineError) -> BSONDocument {
    try command.read { (options) throws(EngineError) in try options.ignoreHint("initialSync", .flag)
    }
    let last = command.engine.operations.last
    let optime: BSONValue = ["ts": .timestamp(last), "t": .int64(1)]
    return [
      "set": "rs0", "date": .date(command.context.nowMilliseconds), "myState": 1, "term": .int64(1),
      "heartbeatIntervalMillis": .int64(2000), "majorityVoteCount": 1,
      "optimes": ["lastCommittedOpTime": optime, "appliedOpTime": optime, "durableOpTime": optime],
      "members": [
        [
          "_id": 0, "name": "loupe:27017", "health": 1, "state": 1, "stateStr": "PRIMARY",
          "uptime": .integer(
            Int((command.context.nowMilliseconds - command.engine.openedMilliseconds) / 1000)),
          "optime": optime, "self": true,
        ]
      ],
    ]
  }

  @Sendable
  private static func replicaConfiguration(_ command: Command) throws(EngineError) -> BSONDocument {
    try command.readNoOptions()
    return [
      "config": [
        "_id": "rs0", "version": 1, "term": 1,
        "members": [["_id": 0, "host": "loupe:27017", "priority": 1, "votes": 1]],
      ]
    ]
  }

  @Sendable
  private static func connectionStatus(_ command: Command) throws(EngineError) -> BSONDocument {
    try command.read { (options) throws(EngineError) in
      try options.ignoreHint("showPrivileges", .flag)
    }
    return ["authInfo": ["authenticatedUsers": [], "authenticatedUserRoles": []]]
  }

  @Sendable
  private static func parameter(_ command: Command) throws(EngineError) -> BSONDocument {
    var all: [(name: String, value: BSONValue)] = [
      ("enableTestCommands", false), ("featureCompatibilityVersion", ["version": "7.0"]),
    ]
    all += ServerParameter.allCases.map { ($0.rawValue, command.engine.parameters.value(of: $0)) }
    let names = try command.readData { _ in }
    let isAll =
      command[command.name] == "*" || command[command.name]?.document?["allParameters"] == true
    let asked = all.filter { isAll || names[$0.name] != nil }
    guard !asked.isEmpty else { throw .server(.invalidOptions, "no option found to get") }
    return BSONDocument(asked)
  }

  // MARK: - Transactions

  @Sendable
  static func commitTransaction(_ command: Command) throws(EngineError) -> BSONDocument {
    try command.read { (options) throws(EngineError) in
      try options.ignoreHint("recoveryToken", .document)
    }
    let client = command.client
    guard let transaction = client.transaction else {
      // A client may retry a commit that has already succeeded.
      if client.committedNumber != nil { return [:] }
      throw client.abortedError
    }
    client.transaction = nil
    let context = command.engine.context(for: command.database, command.engine.catalog)
    let writer = DocumentWriter(command.engine, nil, context)
    do throws(EngineError) {
      try writer.commit(transaction, of: client, sessionID: command.document.sessionID)
      writer.noteReply([:], to: command.document)
      try writer.finish(isDurable: command.isDurable)
    } catch {
      client.abortedNumber = transaction.number
      throw error
    }
    client.committedNumber = transaction.number
    return [:]
  }

  @Sendable
  static func abortTransaction(_ command: Command) throws(EngineError) -> BSONDocument {
    try command.read { (options) throws(EngineError) in
      try options.ignoreHint("recoveryToken", .document)
    }
    guard let transaction = command.client.transaction else {
      guard let number = command.client.committedNumber else { throw command.client.abortedError }
      throw .server(
        .transactionCommitted, "Transaction with { txnNumber: \(number) } has been committed.")
    }
    command.client.abortedNumber = transaction.number
    command.client.transaction = nil
    return [:]
  }
}

extension DocumentEngine {
  /// Returns the documents of a virtual collection, which are generated on read, or nil for an
  /// ordinary collection.
  func virtualDocuments(_ namespace: Namespace) throws(EngineError) -> [BSONDocument]? {
    switch (namespace.database, namespace.collection) {
    case ("local", "oplog.rs"): operations.documents
    case (let database, "system.profile"): profiler.entries[database] ?? []
    default: TimeSeriesBuckets(namespace, catalog)?.documents
    }
  }
}
