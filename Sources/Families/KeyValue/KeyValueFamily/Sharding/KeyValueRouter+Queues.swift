import Cluster
import Core

// Transactions, which are one shard's.
extension KeyValueRouter {
  /// Does what belongs to a queue of commands.
  /// - Returns: nil if none is open, and the command begins none.
  func queue(
    _ name: String, _ statement: ClientStatement, _ client: ShardClient, _ cluster: ShardedEngine
  ) throws(EngineError) -> Outcome? {
    switch name {
    case "MULTI" where client.queue?.isOpen != true:
      client.queue = ShardClient.Queue(node: client.queue?.node, isOpen: true)
      client.route.reason = "the first key says which shard it is for"
      guard let node = client.queue?.node else { return .reply(.ok) }
      return try run(statement, at: node, client, cluster)
    case "EXEC", "DISCARD", "UNWATCH": return try end(name, statement, client, cluster)
    case "WATCH": break
    default: if client.queue?.isOpen != true { return nil }
    }
    do throws(EngineError) {
      let keys = try keys(of: statement, cluster)
      let home = if let bound = client.queue?.node { bound } else { try cluster.home() }
      let node = try node(of: keys, client, cluster) ?? home
      if let bound = client.queue?.node, bound != node { throw Self.crossSlot() }
      if client.queue?.node == nil, client.queue?.isOpen == true {
        _ = try run(ClientStatement(words: [Array("MULTI".utf8)]), at: node, client, cluster)
      }
      client.queue = client.queue ?? ShardClient.Queue(node: node, isOpen: false)
      client.queue?.node = node
      return try run(statement, at: node, client, cluster)
    } catch {
      client.queue?.hasFailed = true
      throw error
    }
  }

  private func end(
    _ name: String, _ statement: ClientStatement, _ client: ShardClient, _ cluster: ShardedEngine
  ) throws(EngineError) -> Outcome {
    let queue = client.queue
    if name == "UNWATCH", queue?.isOpen == true { return .reply(.status("QUEUED")) }
    client.queue = nil
    client.route.reason = "it ends what one shard has queued"
    let node = if let bound = queue?.node { bound } else { try cluster.home() }
    if let queue, queue.isOpen, queue.node == nil {
      _ = try run(ClientStatement(words: [Array("MULTI".utf8)]), at: node, client, cluster)
    }
    guard name == "EXEC", queue?.hasFailed == true else {
      return try run(statement, at: node, client, cluster)
    }
    _ = try run(ClientStatement(words: [Array("DISCARD".utf8)]), at: node, client, cluster)
    throw EngineError(
      "EXECABORT", .conflict, "Transaction discarded because of previous errors.")
  }
}
