import DocumentEngine
import EngineAPI

/// A router's record of a client's transaction.
///
/// The first request chooses the shard, which runs and commits the transaction as one node does.
///
/// **Source:** MongoDB 7.0 manual, "Transactions: Production Considerations (Sharded Clusters)".
/// **Differs:** a request to a second shard is refused, and the router aborts the transaction.
final class ShardTransaction {
  let number: Int
  /// The fields that identify the transaction in each of its commands.
  private let fields: [(name: String, value: BSONValue)]
  private let readConcern: BSONValue?
  private(set) var shard: Int?
  private var hasStarted: Bool
  /// Whether the router has aborted the transaction, because it could not route a command.
  var isRefused = false
  /// Whether the shard has been asked to commit or abort.
  var hasEnded = false
  /// The version of the routing table when the shard was chosen.
  var routingVersion = 0

  /// - Parameter shard: the shard of a transaction that has already started.
  init(_ command: BSONDocument, on shard: Int? = nil) {
    number = command["txnNumber"]?.integer ?? 0
    fields = command.filter { ["lsid", "txnNumber", "autocommit"].contains($0.name) }
    (readConcern, self.shard, hasStarted) = (command["readConcern"], shard, shard != nil)
  }

  var abortedError: EngineError {
    .server(.noSuchTransaction, "Transaction with { txnNumber: \(number) } has been aborted.")
  }

  /// Must precede each request.
  /// - Throws: if the transaction would then have more than one shard.
  func join(_ shards: [Int]) throws(EngineError) {
    let chosen = shard ?? shards.first
    guard shards.allSatisfy({ $0 == chosen }) else { throw ShardingErrors.secondShard }
    shard = chosen
  }

  /// Makes a command to the shard part of the transaction. The first one starts it there.
  func including(_ command: BSONDocument) -> BSONDocument {
    var command = command.outsideTransaction
    for (name, value) in fields { command.set(name, value) }
    guard !hasStarted else { return command }
    hasStarted = true
    if let readConcern { command.set("readConcern", readConcern) }
    return command.setting("startTransaction", true)
  }
}

extension BSONDocument {
  /// Whether the command is part of a transaction.
  var isInTransaction: Bool { self["autocommit"] == false }

  /// The command without its transaction, for the work that the router does itself.
  var outsideTransaction: BSONDocument {
    guard isInTransaction else { return self }
    return ["autocommit", "txnNumber", "startTransaction", "readConcern"].reduce(self) {
      $0.removing($1)
    }
  }
}
