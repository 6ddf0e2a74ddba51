import DocumentEngine
import EngineAPI

/// The client-side state that a driver or a router keeps for one session.
final class DriverSession {
  let name: String
  /// The shell numbers its transactions itself, so they use a different session ID from retryable
  /// writes.
  private let ids: (writes: BSONValue, transactions: BSONValue)
  private var writeCount: Int64 = 0
  private var operationTime: BSONTimestamp?
  private(set) var clusterTime = BSONTimestamp(0)
  /// A router's record of the session's last transaction.
  var transaction: ShardTransaction?
  /// The member that holds each open cursor.
  private var cursors: [Int: Int] = [:]
  /// By cursor ID: returns the reason why a router can no longer continue the cursor.
  var cursorChecks: [Int: () -> EngineError?] = [:]

  init(_ name: String, _ identifiers: inout IdentifierSource) {
    self.name = name
    let writes: BSONValue = ["id": .binary(identifiers.uuid(), subtype: 4)]
    ids = (writes, ["id": .binary(identifiers.uuid(), subtype: 4)])
  }

  /// Adds the fields that mongosh's driver would add to a command of the shell.
  func addingSessionFields(_ original: BSONDocument, isCausal: Bool) -> BSONDocument {
    var command = original
    if let preference = command["readPreference"] {
      let document: BSONValue = preference.text == nil ? preference : ["mode": preference]
      command = command.removing("readPreference").setting("$readPreference", document)
    }
    if let level = command["readConcern"]?.text {
      command = command.setting("readConcern", ["level": .string(level)])
    }
    guard command["lsid"] == nil else { return command }
    if command["autocommit"] != nil {
      command.append("lsid", ids.transactions)
    } else if command["txnNumber"] == nil, command.canBeRetryableWrite {
      writeCount += 1
      command.append("lsid", ids.writes)
      command.append("txnNumber", .int64(writeCount))
    }
    let concern = command["readConcern"]?.document ?? [:]
    let isFirst = command["autocommit"] == nil || command["startTransaction"] != nil
    guard isCausal, let operationTime, isFirst, command.isReadCommand,
      concern["level"] != "linearizable", concern["level"] != "available"
    else { return command }
    return command.setting(
      "readConcern", .document(concern.setting("afterClusterTime", .timestamp(operationTime))))
  }

  func request(_ command: BSONDocument, in database: String) -> MemberRequest {
    var request = MemberRequest(command, in: database, from: .session(name))
    request.clusterTime = max(request.clusterTime, clusterTime)
    return request
  }

  /// The member that holds the cursor of a `getMore` or `killCursors`.
  func cursorNode(for command: BSONDocument) -> Int? {
    Self.cursorIDs(in: command).lazy.compactMap { self.cursors[$0] }.first
  }

  private static func cursorIDs(in command: BSONDocument) -> [Int] {
    switch command.firstName {
    case "getMore": [command["getMore"]?.integer ?? 0]
    case "killCursors": command["cursors"]?.array?.compactMap(\.integer) ?? []
    default: []
    }
  }

  func observe(_ response: MemberResponse, to command: BSONDocument) {
    clusterTime = max(clusterTime, response.clusterTime)
    if response.operationTime > operationTime ?? BSONTimestamp(0) {
      operationTime = response.operationTime
    }
    for id in Self.cursorIDs(in: command) { cursors[id] = nil }
    defer {
      for id in Self.cursorIDs(in: command) where cursors[id] == nil { cursorChecks[id] = nil }
    }
    guard case .success(let reply) = response.result,
      let id = reply.value(at: "cursor.id")?.integer, id != 0
    else { return }
    cursors[id] = response.node
  }
}
