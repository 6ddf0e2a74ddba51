/// The connection on which a script's objects run commands: the shell's default one, or one created
/// by `startSession()`, which may have an open transaction.
final class Connection {
  let client: ClientSession
  /// The `txnNumber` of the open transaction, or nil if there is none.
  private(set) var transaction: Int?
  private var hasBegun = false
  private var lastTransaction = 0
  /// Default command fields set by `setReadPref`, `setReadConcern` and `setWriteConcern`.
  var defaults: [(field: String, value: BSONValue)] = []
  /// The read concern of the open transaction, as a field of its first command.
  var startingFields: BSONDocument = [:]
  /// The logical session ID (`lsid`) on a remote server, generated for the first relayed command.
  var remoteID: [UInt8]?

  init(_ client: ClientSession) { self.client = client }

  func startTransaction() {
    lastTransaction += 1
    (transaction, hasBegun) = (lastTransaction, false)
  }

  /// - Returns: whether a command has run in the transaction.
  func endTransaction() -> Bool {
    defer { (transaction, hasBegun) = (nil, false) }
    return hasBegun
  }

  private static let readCommands = ["find", "aggregate", "count", "distinct"]
  private static let writeCommands = ["insert", "update", "delete", "findAndModify"]

  private func addDefaults(to command: inout BSONDocument) {
    let name = command.firstName ?? ""
    for (field, value) in defaults {
      let names = field == "writeConcern" ? Self.writeCommands : Self.readCommands
      if names.contains(name), command[field] == nil { command.append(field, value) }
    }
  }

  /// Returns the command with the connection's defaults or its transaction fields added.
  func addingSessionFields(_ command: BSONDocument) -> BSONDocument {
    var command = command
    // Commands in a transaction use the transaction's read and write concerns, not the defaults.
    if !defaults.isEmpty, transaction == nil { addDefaults(to: &command) }
    guard let transaction else { return command }
    command.append("txnNumber", .int64(Int64(transaction)))
    command.append("autocommit", .bool(false))
    if !hasBegun {
      command.append("startTransaction", .bool(true))
      for (name, value) in startingFields where command[name] == nil { command.append(name, value) }
    }
    hasBegun = true
    return command
  }
}
