import Core
import RemoteClient

/// The options of a MongoDB address.
///
/// **Source:** MongoDB specifications, "URI Options" and "Read and Write Concern".
struct MongoDBSettings: Sendable {
  static let harmlessOptions = [
    "appname", "retrywrites", "retryreads", "maxpoolsize", "minpoolsize", "maxidletimems",
    "maxconnecting", "waitqueuetimeoutms", "serverselectiontimeoutms", "sockettimeoutms",
    "heartbeatfrequencyms", "localthresholdms", "compressors", "zlibcompressionlevel",
    "uuidrepresentation",
  ]

  private static let reads: Set = ["find", "aggregate", "count", "distinct"]
  private static let writes: Set = [
    "insert", "update", "delete", "findandmodify", "create", "drop", "dropdatabase", "collmod",
    "createindexes", "dropindexes", "renamecollection", "converttocapped", "createuser",
    "updateuser", "dropuser", "createrole", "updaterole", "droprole", "grantrolestouser",
    "revokerolesfromuser", "bulkwrite",
  ]

  var authSource: String?
  var replicaSet: String?
  var isDirect = false
  private var writeConcern: [Value.Field] = []
  private var readConcernLevel: String?

  static let read: ConnectionSettings.Reader = { (settings, options) throws(EngineError) in
    var own = MongoDBSettings()
    own.authSource = try options.text("authsource")
    own.replicaSet = try options.text("replicaset")
    own.isDirect = try options.flag("directconnection") ?? false
    guard !own.isDirect || settings.address.places.count == 1 else {
      throw .address("the option 'directconnection' needs an address with one host")
    }
    let mechanism = try options.keyword(
      "authmechanism", among: ["SCRAM-SHA-256", "SCRAM-SHA-1", "DEFAULT"])
    guard mechanism == nil || settings.address.user != nil else {
      throw .address("the option 'authmechanism' needs a user name")
    }
    settings.mechanism = mechanism == "DEFAULT" ? nil : mechanism
    // Every mode but `secondary` allows reading from the primary.
    try options.keyword(
      "readpreference", among: ["primary", "primaryPreferred", "secondaryPreferred", "nearest"])
    try options.keyword("loadbalanced", among: ["false"])
    own.readConcernLevel = try options.keyword(
      "readconcernlevel", among: ["local", "available", "majority", "linearizable", "snapshot"])
    own.writeConcern = try readWriteConcern(&options)
    settings.mongoDB = own
  }

  private static func readWriteConcern(_ options: inout AddressOptions) throws(EngineError)
    -> [Value.Field]
  {
    var fields: [Value.Field] = []
    if let text = try options.text("w") {
      guard !text.isEmpty, Int32(text) ?? 1 > 0 else {
        throw .address(
          "the option 'w' has an unsupported value", hint: "Use majority, a tag, or 1 or more.")
      }
      let name = text.lowercased() == "majority" ? "majority" : text
      fields.append(.init("w", Int32(text).map(Value.int32) ?? .text(name)))
    }
    if let isOn = try options.flag("journal", "j") { fields.append(.init("j", .boolean(isOn))) }
    if let milliseconds = try options.number("wtimeoutms", "wtimeout") {
      fields.append(.init("wtimeout", .int64(Int64(milliseconds))))
    }
    return fields
  }

  /// Adds the address's read and write concerns to a BSON command that has none of its own. In a
  /// transaction, the first command takes the read concern and the last one the write concern.
  func completing(_ command: [UInt8]) -> [UInt8] {
    guard !writeConcern.isEmpty || readConcernLevel != nil else { return command }
    let fields = BSONFields(command)
    let name = fields.first?.name.lowercased() ?? ""
    let isInTransaction = fields["autocommit"] != nil
    let isWrite =
      isInTransaction
      ? name == "committransaction" || name == "aborttransaction"
      : Self.writes.contains(name) || Self.writesOutput(fields)
    let isRead = isInTransaction ? fields["startTransaction"] != nil : Self.reads.contains(name)
    var added: [Value.Field] = []
    if isWrite, !writeConcern.isEmpty, fields["writeConcern"] == nil {
      added.append(.init("writeConcern", .document(writeConcern)))
    }
    if isRead, let readConcernLevel, fields["readConcern"] == nil {
      added.append(.init("readConcern", ["level": .text(readConcernLevel)]))
    }
    let elements = command.dropFirst(4).dropLast() + Value.document(added).bson.dropFirst(4)
    var completed: [UInt8] = []
    completed.append(littleEndian: Int32(truncatingIfNeeded: elements.count + 4))
    return completed + elements
  }

  /// Whether a command is a `mapReduce` into a collection, or has a `$out` or `$merge` stage.
  private static func writesOutput(_ command: BSONFields) -> Bool {
    if let output = command["out"] { return output.fields?["inline"] == nil }
    var index = 0
    while let stage = command["pipeline"]?.fields?["\(index)"]?.fields?.first?.name {
      if stage == "$out" || stage == "$merge" { return true }
      index += 1
    }
    return false
  }
}

extension ConnectionSettings {
  var mongoDB: MongoDBSettings {
    get { protocolSettings as? MongoDBSettings ?? MongoDBSettings() }
    set { protocolSettings = newValue }
  }
}
