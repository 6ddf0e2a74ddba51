import EngineAPI
import JavaScript

/// What a session types to: a script's world with `db` in it, over the engine's commands.
///
///     db.users.find({age: 5}).limit(1)
///        └─ CollectionObject ─► CursorObject ─► {find: "users", filter: {age: 5}, limit: 1}
///                                                     │  engine.run
///                               documents ◄── {cursor: {firstBatch: […]}, ok: 1}
///
/// **Source:** MongoDB Shell 2, "Methods".
final class Shell {
  /// Documents that are shown at once, and fetched at once for showing.
  static let batchCount = 20

  let engine: DocumentEngine
  /// The connection behind `db`.
  let connection: Connection
  let realm: Realm
  /// The statement that is asked for, or runs.
  let statement = StatementReader()
  private(set) lazy var calls = DirectCalls(self)
  /// Databases whose object there is, so that `db.getSiblingDB("a")` is the same each time.
  private var databases: [String: ScriptObject] = [:]
  private var prototypes: [ShellType: ScriptObject] = [:]
  var classes: [BSONClass: ScriptObject] = [:]
  /// What `it` goes on with.
  var lastCursor: CursorObject?
  /// The files that the running statement reads, by their names.
  var files: [String: [UInt8]] = [:]
  /// The `\import` that is in progress.
  var activeImport: CollectionImport?
  /// How deep the value that is being turned into a document has been gone down.
  var nesting = 0
  /// The size of that value so far.
  var encodedSizeBytes = 0
  /// How many sessions `startSession()` has made, and those that are open.
  var sessionCount = 0
  var sessions: [Connection] = []
  /// Gets the commands in place of the engine, while the shell is connected to one.
  weak var server: (any RemoteServer)?
  /// The numbers of the errors that the real server has named; it knows more than ``ErrorCode``.
  var relayedCodes: [String: Int] = [:]

  /// - Parameter stackShare: the part of the stack that scripts may use is one of so many.
  init(_ engine: DocumentEngine, _ client: ClientSession, stackShare: Int = 1) {
    self.engine = engine
    connection = Connection(client)
    let environment = engine.environment
    realm = Realm(
      budget: environment.budget, time: environment.time,
      stackSizeBytes: environment.stackSizeBytes / stackShare,
      makeSeed: { [unowned engine] in engine.takeRandom() })
    realm.showsDatesAsCalls = true
    realm.noteElapsed = { [unowned engine] in engine.elapsedMilliseconds = $0 }
    realm.literalReader = DataReader(self)
    realm.hostNames = ShellGlobals.names
    realm.makeGlobal = { [unowned self] name throws(ScriptFault) in try makeGlobal(name) }
    realm.setGlobal("db", .object(database("test", connection)))
  }

  // Databases.

  /// The database that `db` stands for.
  var current: DatabaseObject? {
    guard let value = try? realm.global("db"), case .object(let object) = value else { return nil }
    return object.host as? DatabaseObject
  }

  func database(_ name: String, _ connection: Connection) -> ScriptObject {
    if connection === self.connection, let known = databases[name] { return known }
    let object = realm.object(
      of: DatabaseObject(self, name: name, connection), prototype: prototype(.database))
    if connection === self.connection { databases[name] = object }
    return object
  }

  /// `use NAME`
  func use(_ name: String) throws(EngineError) {
    try Namespace.check(database: name)
    calls.forget()
    realm.setGlobal("db", .object(database(name, connection)))
  }

  /// The prototype of a type: its methods, made when the first object of it is.
  func prototype(_ type: ShellType) -> ScriptObject {
    if let known = prototypes[type] { return known }
    let made = ScriptObject(in: realm)
    prototypes[type] = made
    for methods in type.methods { realm.addMethods(to: made, methods) }
    if type == .collection { calls.note(methodsOf: made) }
    realm.addClass(type.rawValue, 0, to: made) { call throws(ScriptFault) in
      throw call.realm.typeError("\(type.rawValue) cannot be constructed in a script")
    }
    return made
  }

  // Commands.

  /// Runs a command; what it refuses, a script can catch.
  func run(_ command: BSONDocument, in database: String, _ connection: Connection? = nil)
    throws(ScriptFault) -> BSONDocument
  {
    do throws(EngineError) {
      return try send(command, in: database, connection ?? self.connection)
    } catch {
      throw refusal(error)
    }
  }

  /// Hands a command to the engine, or to the real server.
  func send(_ command: BSONDocument, in database: String, _ connection: Connection)
    throws(EngineError) -> BSONDocument
  {
    let command = connection.completing(command)
    if let server { return try relay(command, in: database, connection, to: server) }
    let reply = try engine.run(command, in: database, session: connection.client)
    // As in the drivers, the error of a single write comes first.
    guard var error = engine.unmetWriteConcern(of: command, connection.client),
      reply["writeErrors"] == nil
    else { return reply }
    error.detail = "The write concern was not satisfied. The write has still been applied."
    throw error
  }

  /// An error of the server as scripts catch it.
  func refusal(_ error: EngineError, named name: String = "MongoServerError") -> ScriptFault {
    let fault = realm.throwing(error, named: name)
    guard case .thrown = fault, case .object(let object) = realm.thrown else { return fault }
    let number = relayedCodes[error.code] ?? ErrorCode.number(of: error.code)
    object.define("code", .number(Double(number)))
    object.define("codeName", .string(error.code))
    object.defineHidden("errmsg", .string(error.message))
    define(Writing.Errors.details(of: error), on: object)
    return fault
  }

  /// An element of `writeErrors` as scripts catch it, with `errInfo` or `keyValue`.
  func refusal(writeError entry: BSONDocument, named name: String = "MongoServerError")
    -> ScriptFault
  {
    let fault = refusal(EngineError(writeError: entry), named: name)
    guard case .thrown = fault, case .object(let object) = realm.thrown else { return fault }
    define(entry.filter { ["errInfo", "keyPattern", "keyValue"].contains($0.name) }, on: object)
    return fault
  }

  private func define(_ fields: [(name: String, value: BSONValue)], on object: ScriptObject) {
    for (name, value) in fields {
      if let converted = try? script(value) { object.define(name, converted) }
    }
  }

  /// A mistake that mongosh itself finds.
  func invalid(_ message: String) -> ScriptFault {
    let error = EngineError("MongoshInvalidInputError", .usage, message)
    return realm.throwing(error, named: "MongoshInvalidInputError")
  }
}

/// The objects that scripts get from the shell.
enum ShellType: String, CaseIterable {
  case database = "Database"
  case collection = "Collection"
  case cursor = "Cursor"
  case bulk = "Bulk"
  case session = "Session"
  case connection = "Mongo"
  case explainable = "Explainable"
  case planCache = "PlanCache"
  case replicaSet = "ReplicaSet"
  case sharding = "Shard"
  case bucket = "GridFSBucket"

  var methods: [KeyValuePairs<String, NativeFunction>] {
    switch self {
    case .database: [DatabaseObject.methods, DatabaseObject.accessing, DatabaseObject.refusing]
    case .collection: CollectionObject.methods
    case .cursor: [CursorObject.methods]
    case .bulk: [BulkObject.methods]
    case .session: [SessionObject.methods]
    case .connection: [ConnectionObject.methods]
    case .explainable: [ExplainableObject.methods]
    case .planCache: [PlanCacheObject.methods]
    case .replicaSet: [ReplicaSetObject.methods, ReplicaSetObject.refusing]
    case .sharding: [ShardingObject.methods]
    case .bucket: [BucketObject.methods]
    }
  }
}

extension Shell {
  /// For functions that queries bring along: without `db`, and with the stack that is left.
  convenience init(serverOf engine: DocumentEngine) {
    self.init(engine, engine.openClient(named: "server"), stackShare: 4)
    realm.setGlobal("db", .undefined)
  }
}
