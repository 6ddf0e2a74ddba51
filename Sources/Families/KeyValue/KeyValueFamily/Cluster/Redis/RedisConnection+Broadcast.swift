import EngineAPI
import KeyValueEngine
import Simulation
import Topologies

/// The commands that a client without a node sends to several nodes, as cluster drivers do.
extension RedisConnection {
  /// - Returns: nil if the command still has to run on one node.
  func replyFromAllNodes(to description: CommandDescription, from position: ClientPosition)
    throws(EngineError) -> Reply?
  {
    guard let name = description.name, let session, session.queuedCommands == nil,
      !session.isSubscriber
    else { return nil }
    let command = RedisCommand(description.words)
    if name == "config", command[1] == "set" {
      for server in deployment.responding(to: position) { try server.node.run(command.words) }
      return nil
    }
    guard server.bus != nil else { return nil }
    func replies() throws(EngineError) -> [Reply] {
      var replies: [Reply] = []
      for primary in try deployment.shardPrimaries(for: position) {
        replies.append(try primary.node.run(command.words))
      }
      return replies
    }
    switch name {
    case "dbsize": return .integer(try replies().reduce(0) { $0 + ($1.count ?? 0) })
    case "keys": return .array(try replies().flatMap(\.elements))
    case "randomkey":
      let keys = try replies().filter { $0.stringValue != nil }
      return keys.isEmpty ? .null : keys[deployment.network.random.below(keys.count)]
    case "scan": return try scan(command, from: position)
    case "flushall", "flushdb": return try replies().first
    case "script", "function":
      guard ["load", "delete", "flush", "restore"].contains(command[1]) else { return nil }
      return try replies().first
    default: return nil
    }
  }

  /// Scans one primary after another. The last two digits of the cursor are the primary's index.
  private func scan(_ command: RedisCommand, from position: ClientPosition) throws(EngineError)
    -> Reply
  {
    let primaries = try deployment.shardPrimaries(for: position)
    guard let cursor = UInt64(command[1]), cursor % 100 < primaries.count else {
      throw .redis("ERR invalid cursor")
    }
    var words = command.words
    words[1] = Array("\(cursor / 100)".utf8)
    let index = cursor % 100
    let parts = try primaries[Int(index)].node.run(words).elements
    guard parts.count == 2, let next = parts[0].stringValue.flatMap({ UInt64($0) }) else {
      throw .redis("ERR invalid cursor")
    }
    let new = next == 0 ? (index + 1) % UInt64(primaries.count) : next &* 100 &+ index
    return .array([.text("\(new)"), parts[1]])
  }
}
