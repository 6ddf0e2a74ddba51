import ChangeCapture
import EngineAPI
import EngineHost
import Topologies

/// Gives a flow access to the shards of a family.
struct HostedShards: Shards {
  private final class SingleShard: Databases {
    private let shards: HostedShards
    private let node: Int

    init(_ node: Int, of shards: HostedShards) { (self.node, self.shards) = (node, shards) }

    func run(_ statement: RawStatement, in family: String) throws(EngineError) -> Outcome {
      guard case .text(let text) = statement else {
        throw EngineError("flow", .unsupported, "a flow can send only text to a shard")
      }
      return try shards.run(.run, ["\(node)", String(decoding: text, as: UTF8.self)])
    }
  }

  let cluster: ShardedCluster
  let family: String
  let databases: HostedDatabases

  var nodes: [Int] { cluster.serving }

  func shard(_ node: Int) -> any Databases { SingleShard(node, of: self) }

  func isCopied(_ table: String) throws(EngineError) -> Bool {
    if case .value(.boolean(true)) = try run(.isCopied, [table]) { true } else { false }
  }

  func position(of table: String) throws(EngineError) -> JSON? {
    let text = try cluster.capturePositions().first { $0.name == table }?.value.stringValue
    return text.flatMap { try? JSON(parsing: $0) }
  }

  func save(position: JSON?, of table: String) throws(EngineError) {
    _ = try run(.save, [table] + (position.map { [$0.serialized()] } ?? []))
  }

  func sync() throws(EngineError) { _ = try run(.sync, []) }

  private func run(_ command: CaptureCommand, _ arguments: [String]) throws(EngineError) -> Outcome
  {
    try databases.run(.words(command.words(arguments)), in: family)
  }
}

extension EngineHost {
  var shardedCluster: ShardedCluster? { (engine as? ClusterEngine)?.model as? ShardedCluster }
}
