import DocumentEngine
import EngineAPI
import RemoteClient

/// The options of a MongoDB address.
///
/// **Source:** MongoDB specifications, "URI Options" and "Read and Write Concern".
struct MongoDBSettings: Sendable {
  static let harmlessOptions = [
    "maxpoolsize", "minpoolsize", "maxidletimems", "maxconnecting", "waitqueuetimeoutms",
    "heartbeatfrequencyms", "localthresholdms", "compressors", "zlibcompressionlevel",
    "uuidrepresentation",
  ]

  static let certificateMechanism = "MONGODB-X509"

  private static let reads: Set = ["find", "aggregate", "count", "distinct"]
  private static let listings: Set = ["listcollections", "listdatabases", "listindexes"]
  private static let writes: Set = [
    "insert", "update", "delete", "findandmodify", "create", "drop", "dropdatabase", "collmod",
    "createindexes", "dropindexes", "renamecollection", "converttocapped", "createuser",
    "updateuser", "dropuser", "createrole", "updaterole", "droprole", "grantrolestouser",
    "revokerolesfromuser", "bulkwrite",
  ]

  var authSource: String?
  var replicaSet: String?
  var isDirect = false
  private var retriesReads = true
  private var retriesWrites = true
  private var writeConcern = BSONDocument()
  private var readConcernLevel: String?

  static let read: ConnectionSettings.Reader = { (settings, options) throws(EngineError) in
    var own = MongoDBSettings()
    own.authSource = try options.text("authsource")
    own.replicaSet = try options.text("replicaset")
    own.isDirect = try options.flag("directconnection") ?? false
    guard !own.isDirect || settings.address.endpoints.count == 1 else {
      throw .address("the option 'directconnection' needs an address with one host")
    }
    let mechanism = try options.keyword(
      "authmechanism", among: ["SCRAM-SHA-256", "SCRAM-SHA-1", certificateMechanism, "DEFAULT"])
    if mechanism == certificateMechanism {
      settings.tlsRequest = (true, "authMechanism=" + certificateMechanism)
      guard own.authSource ?? "$external" == "$external" else {
        throw .address("the option 'authsource' must be $external for \(certificateMechanism)")
      }
    } else if mechanism != nil, settings.address.user == nil {
      throw .address("the option 'authmechanism' needs a user name")
    }
    settings.mechanism = mechanism == "DEFAULT" ? nil : mechanism
    // Every mode but `secondary` allows reading from the primary.
    let preference = try options.keyword(
      "readpreference", among: ["primary", "primaryPreferred", "secondaryPreferred", "nearest"])
    if preference?.hasPrefix("primary") == false {
      settings.ignoredOptions.append("readpreference")
    }
    own.retriesReads = try options.flag("retryreads") ?? true
    own.retriesWrites = try options.flag("retrywrites") ?? true
    settings.clientName = try options.text("appname")
    settings.responseTimeoutMilliseconds = try options.timeout(milliseconds: ["sockettimeoutms"])
    settings.retryMilliseconds =
      try options.duration(milliseconds: ["serverselectiontimeoutms"]) ?? settings.retryMilliseconds
    try options.keyword("loadbalanced", among: ["false"])
    own.readConcernLevel = try options.keyword(
      "readconcernlevel", among: ["local", "available", "majority", "linearizable", "snapshot"])
    own.writeConcern = try readWriteConcern(&options)
    settings.mongoDB = own
  }

  private static func readWriteConcern(_ options: inout AddressOptions) throws(EngineError)
    -> BSONDocument
  {
    var fields = BSONDocument()
    if let text = try options.text("w") {
      guard !text.isEmpty, Int32(text) ?? 1 > 0 else {
        throw .address(
          "the option 'w' has an unsupported value", hint: "Use majority, a tag, or 1 or more.")
      }
      let name = text.lowercased() == "majority" ? "majority" : text
      fields.append("w", Int32(text).map(BSONValue.int32) ?? .string(name))
    }
    if let isOn = try options.flag("journal", "j") { fields.append("j", .bool(isOn)) }
    if let milliseconds = try options.number("wtimeoutms", "wtimeout") {
      fields.append("wtimeout", .int64(Int64(milliseconds)))
    }
    return fields
  }

  /// Adds the address's read and write concerns to a BSON command that has none of its own. In a
  /// transaction, the first command takes the read concern and the last one the write concern.
  func addingConcerns(_ command: BSONDocument) -> BSONDocument {
    guard !writeConcern.isEmpty || readConcernLevel != nil else { return command }
    let name = command.firstName?.lowercased() ?? ""
    let isInTransaction = command["autocommit"] != nil
    let isWrite =
      isInTransaction
      ? name == "committransaction" || name == "aborttransaction"
      : Self.writes.contains(name) || Self.writesOutput(command)
    let isRead = isInTransaction ? command["startTransaction"] != nil : Self.reads.contains(name)
    var command = command
    if isWrite, !writeConcern.isEmpty, command["writeConcern"] == nil {
      command.append("writeConcern", .document(writeConcern))
    }
    if isRead, let readConcernLevel, command["readConcern"] == nil {
      command.append("readConcern", ["level": .string(readConcernLevel)])
    }
    return command
  }

  /// NotWritablePrimary, NotPrimaryNoSecondaryOk and NotPrimaryOrSecondary: the member has rejected
  /// the command before running it.
  private static let rejections: Set = [10107, 13435, 13436]
  /// The other codes of the specification "Retryable Reads". The command may have run in part.
  private static let interruptions: Set = [6, 7, 89, 91, 134, 189, 262, 9001, 11600, 11602]

  /// Whether an error code means that the primary may have changed.
  static func suggestsFailover(_ code: Int) -> Bool {
    rejections.contains(code) || interruptions.contains(code)
  }

  /// Whether a command only reads, and is not part of a transaction.
  static func isPlainRead(_ command: BSONDocument) -> Bool {
    let name = command.firstName?.lowercased() ?? ""
    return (reads.contains(name) || listings.contains(name)) && command["autocommit"] == nil
      && !writesOutput(command)
  }

  /// Whether a command that has failed with an error can be sent again.
  func isRetriable(_ command: BSONDocument, code: Int, message: String) -> Bool {
    if Self.isPlainRead(command) { return retriesReads && Self.suggestsFailover(code) }
    // A command that has already started reports a rejection's code as "Not primary while …".
    guard !message.split(separator: " ").contains("while") else { return false }
    // A transaction or a cursor is pinned to one member.
    let isBound = command["autocommit"] != nil && command["startTransaction"] == nil
    return retriesWrites && Self.rejections.contains(code) && !isBound
      && command.firstName != "getMore" && !Self.writesOutput(command)
  }

  /// Whether a command is a `mapReduce` into a collection, or has a `$out` or `$merge` stage.
  private static func writesOutput(_ command: BSONDocument) -> Bool {
    if let output = command["out"] { return output.document?["inline"] == nil }
    return ["$out", "$merge"].contains(command["pipeline"]?.array?.last?.document?.firstName)
  }
}

extension ConnectionSettings {
  var mongoDB: MongoDBSettings {
    get { protocolSettings as? MongoDBSettings ?? MongoDBSettings() }
    set { protocolSettings = newValue }
  }
}
