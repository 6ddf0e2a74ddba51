/// What a script's objects run their commands with: the shell's own connection, or one that
/// `startSession()` has made, which may have a transaction open.
final class Connection {
  let client: ClientSession
  /// The number of the transaction that is open; nil if there is none.
  private(set) var transaction: Int?
  private var hasBegun = false
  private var lastTransaction = 0
  /// What `setReadPref`, `setReadConcern` and `setWriteConcern` have said for all commands.
  var defaults: [(field: String, value: BSONValue)] = []
  /// The read concern of the open transaction, as a field of its first command.
  var startingFields: BSONDocument = [:]
  /// What a real server knows the session by; made with the first command that it gets.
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

  private static let reading = ["find", "aggregate", "count", "distinct"]
  private static let writing = ["insert", "update", "delete", "findAndModify"]

  private func addDefaults(to command: inout BSONDocument) {
    let name = command.firstName ?? ""
    for (field, value) in defaults {
      let names = field == "writeConcern" ? Self.writing : Self.reading
      if names.contains(name), command[field] == nil { command.append(field, value) }
    }
  }

  /// Adds what holds for all commands, and what one within a transaction says.
  func completing(_ command: BSONDocument) -> BSONDocument {
    var command = command
    // A transaction has concerns of its own.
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
