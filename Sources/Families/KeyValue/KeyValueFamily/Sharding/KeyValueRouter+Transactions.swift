import EngineAPI
import KeyValueEngine
import Topologies

/// MULTI and WATCH. A transaction runs on one shard.
///
/// The commands are queued at the shard with the watched keys, or else at the home shard, which
/// validates them. EXEC moves the queue to the shard that owns its keys.
extension KeyValueRouter {
  private final class QueuedCommands {
    var statements: [ClientStatement] = []
    var keys: [[UInt8]] = []
    var isWatching = false
  }

  /// - Returns: nil for a command that is not part of a transaction.
  func transact(
    _ command: CommandDescription, _ statement: ClientStatement, _ client: ShardClient,
    _ cluster: ShardedCluster
  ) throws(EngineError) -> Outcome? {
    if command.name == "reset" { client.queue = nil }
    let isOpen = client.queue?.isOpen == true
    guard isOpen || ["multi", "watch", "unwatch"].contains(command.name) else { return nil }
    let queued = client.queue.flatMap { _ in client.routerState as? QueuedCommands } ?? .init()
    client.routerState = queued
    var node = if let bound = client.queue?.node { bound } else { try cluster.homeShard() }
    client.route.reason = "a transaction runs on one shard, which its keys determine"
    switch command.name {
    case "multi" where !isOpen: client.queue = .init(node: node, isOpen: true)
    case "watch" where !isOpen:
      let owner = try self.node(of: command.keys, client, cluster) ?? node
      guard owner == node || !queued.isWatching else { throw Self.crossSlot() }
      (node, queued.isWatching) = (owner, true)
      client.queue = .init(node: node, isOpen: false)
    case "unwatch" where !isOpen, "discard": client.queue = nil
    case "exec": return try commit(queued, statement, at: node, client, cluster)
    case _ where command.isQueuedInTransaction:
      return try enqueue(command, statement, in: queued, at: node, client, cluster)
    default: break
    }
    return try run(statement, at: node, client, cluster)
  }

  private func enqueue(
    _ command: CommandDescription, _ statement: ClientStatement, in queued: QueuedCommands,
    at node: Int, _ client: ShardClient, _ cluster: ShardedCluster
  ) throws(EngineError) -> Outcome {
    do throws(EngineError) {
      if let name = command.name, Self.broadcast.contains(name) || Self.gathered.contains(name) {
        throw EngineError(
          "ERR", .unsupported,
          "ERR \(name.uppercased()) runs on all shards, so it is not allowed inside a transaction")
      }
      _ = try self.node(of: command.keys, client, cluster)
      let outcome = try run(statement, at: node, client, cluster)
      queued.statements.append(statement)
      queued.keys += command.keys
      return outcome
    } catch {
      client.queue?.hasFailed = true
      throw error
    }
  }

  private func commit(
    _ queued: QueuedCommands, _ statement: ClientStatement, at node: Int, _ client: ShardClient,
    _ cluster: ShardedCluster
  ) throws(EngineError) -> Outcome {
    let hasFailed = client.queue?.hasFailed == true
    client.queue = nil
    let discard = ClientStatement(words: [Array("DISCARD".utf8)])
    let owner: Int
    do throws(EngineError) {
      guard !hasFailed else {
        throw EngineError(
          "EXECABORT", .conflict, "EXECABORT Transaction discarded because of previous errors.")
      }
      owner = try self.node(of: queued.keys, client, cluster) ?? node
      guard owner == node || !queued.isWatching else { throw Self.crossSlot() }
    } catch {
      _ = try run(discard, at: node, client, cluster)
      throw error
    }
    if owner != node {
      _ = try run(discard, at: node, client, cluster)
      _ = try run(ClientStatement(words: [Array("MULTI".utf8)]), at: owner, client, cluster)
      for statement in queued.statements {
        // A command that this shard refuses to queue makes EXEC fail.
        _ = try? run(statement, at: owner, client, cluster)
      }
    }
    return try run(statement, at: owner, client, cluster)
  }
}
