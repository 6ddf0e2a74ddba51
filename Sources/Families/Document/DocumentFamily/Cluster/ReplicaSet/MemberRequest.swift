import DocumentEngine
import EngineAPI
import Simulation
import Topologies

/// A client's command to one member of a replica set.
struct MemberRequest {
  enum Mode {
    case command
    /// For a router: reads the command's cursor to its end.
    case fetch
    /// For a router: runs an update and aborts it.
    case dryRun
  }

  var command: BSONDocument
  var database: String
  var caller: ReplicaStore.Caller
  var allowsSecondary = false
  /// The highest cluster time that the client has seen.
  var clusterTime: BSONTimestamp
  var mode = Mode.command
  var check: DocumentShard.UpdateCheck?
  /// The client's statement, which is blocked while the command waits for a transaction.
  weak var pending: PendingStatement?
  /// When `maxTimeMS` runs out. All waits of the command count toward it.
  private(set) var deadline: Tick?

  init(_ command: BSONDocument, in database: String, from caller: ReplicaStore.Caller) {
    (self.command, self.database, self.caller) = (command, database, caller)
    clusterTime = command.value(at: "$clusterTime.clusterTime")?.asTimestamp ?? BSONTimestamp(0)
  }

  var name: String { command.firstName ?? "" }

  /// Sets the deadline, unless a router already has.
  mutating func startTimer(at now: Tick) {
    guard deadline == nil, let limit = command["maxTimeMS"]?.integer, limit > 0 else { return }
    deadline = now + min(limit, Int(Int32.max)) * Ticks.millisecond
  }
}

/// The response of a member, or of a router that has merged several.
struct MemberResponse {
  var result: Result<BSONDocument, EngineError>
  /// The result of ``MemberRequest/Mode/fetch``.
  var documents: [BSONDocument] = []
  /// Set if the command has run, but its write concern was not satisfied.
  var concernError: EngineError?
  var operationTime = BSONTimestamp(0)
  var clusterTime = BSONTimestamp(0)
  /// The member that holds the reply's cursor.
  var node: Int?
  /// Lets a driver determine whether an error is newer than its last `hello`.
  var topologyVersion: BSONValue?

  init(_ result: Result<BSONDocument, EngineError>) { self.result = result }

  var error: EngineError? { if case .failure(let error) = result { error } else { nil } }

  /// Merges in the cluster times and the write concern error of a shard's response.
  mutating func merge(_ other: MemberResponse) {
    concernError = concernError ?? other.concernError
    operationTime = max(operationTime, other.operationTime)
    clusterTime = max(clusterTime, other.clusterTime)
  }

  /// The response for the shell. As in mongosh, a write concern error is a failure.
  var shellReply: Result<BSONDocument, EngineError> {
    guard var error = concernError, case .success(let reply) = result, reply["writeErrors"] == nil
    else { return result }
    error.detail = "The write was applied on the primary, but its write concern was not satisfied."
    return .failure(error)
  }

  /// The response for a driver. Errors become replies, except for interrupts and disk errors.
  func wireReply(to command: BSONDocument) -> Result<BSONDocument, EngineError> {
    var reply: BSONDocument
    switch result {
    case .success(let document): reply = document
    case .failure(let error):
      if concernError == nil, [.interrupted, .device].contains(error.category) { return result }
      reply = BSONDocument(refusing: command, for: error)
      if let topologyVersion, error.isRetryable { reply.append("topologyVersion", topologyVersion) }
    }
    if let concernError,
      error == nil || error?.code == concernError.code && !concernError.isRetryable
    {
      var fault: BSONDocument = [
        "code": .integer(ErrorCode.number(of: concernError.code)),
        "codeName": .string(concernError.code), "errmsg": .string(concernError.message),
      ]
      if concernError.code == ErrorCode.writeConcernFailed.name {
        fault.append("errInfo", ["wtimeout": true])
      }
      if let topologyVersion, concernError.isRetryable {
        fault.append("topologyVersion", topologyVersion)
        reply.append("topologyVersion", topologyVersion)
      }
      reply.append("writeConcernError", .document(fault))
      if concernError.isRetryable, command.isRetryableWrite {
        reply.append("errorLabels", ["RetryableWriteError"])
      }
    }
    guard clusterTime.word > 0 else { return .success(reply) }
    // A server without access control sends this empty signature too.
    let hash = BSONValue.binary([UInt8](repeating: 0, count: 20), subtype: 0)
    let signature: BSONValue = ["hash": hash, "keyId": .int64(0)]
    reply.append("$clusterTime", ["clusterTime": .timestamp(clusterTime), "signature": signature])
    reply.append("operationTime", .timestamp(operationTime))
    return .success(reply)
  }
}

extension BSONValue {
  var asTimestamp: BSONTimestamp? { if case .timestamp(let time) = self { time } else { nil } }
}
