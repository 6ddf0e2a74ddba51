import Core

/// The shell runs here, and a real MongoDB gets each of its commands as one word: BSON, with `$db`
/// and the id of a session. It answers with BSON.
extension DocumentSession: Relaying {
  func relay(_ statement: Span<UInt8>, parameters: Parameters, to server: any RemoteServer)
    throws(EngineError) -> Outcome
  {
    // Cursors ask for more after their statement has ended.
    shell.server = server
    return try execute(statement, parameters: parameters)
  }
}

extension Shell {
  /// - Throws: what the reply says with `ok: 0`, as the engine does.
  func relay(
    _ command: BSONDocument, in database: String, _ connection: Connection,
    to server: any RemoteServer
  ) throws(EngineError) -> BSONDocument {
    let id = connection.remoteID ?? engine.makeUUID()
    connection.remoteID = id
    var command = command
    if command["lsid"] == nil { command.append("lsid", ["id": .binary(id, subtype: 4)]) }
    if command["$db"] == nil { command.append("$db", .string(database)) }
    let reply = try BSONDocument(checking: try server.askForBytes([command.bytes]))
    guard reply["ok"]?.integer == 0 else { return reply }
    let number = reply["code"]?.integer ?? ErrorCode.internalError.rawValue
    let message = reply["errmsg"]?.text ?? "the server refused the command"
    let error =
      ErrorCode(rawValue: number).map { EngineError.server($0, message) }
      ?? EngineError(reply["codeName"]?.text ?? "Location\(number)", .usage, message)
    relayedCodes[error.code] = number
    throw error
  }
}
