import EngineAPI

/// The shards' parts of one of the router's snapshots.
///
/// A statement's snapshot takes them all at once. A transaction's takes each when it first uses the
/// shard, as in Citus, so isolation holds only within a shard.
final class ShardSnapshots: Equatable {
  private struct Part {
    var shard: Int
    weak var database: Database?
    var snapshot: MVCCSnapshot
  }

  private var parts: [Part] = []

  static func == (a: ShardSnapshots, b: ShardSnapshots) -> Bool { a === b }

  func part(in database: Database) -> MVCCSnapshot? {
    parts.first { $0.database === database }?.snapshot
  }

  @discardableResult
  func take(_ shard: Int, _ database: Database) -> MVCCSnapshot {
    if let known = part(in: database) { return known }
    let snapshot = database.transactions.takeSnapshot()
    parts.append(Part(shard: shard, database: database, snapshot: snapshot))
    return snapshot
  }

  func contains(_ shard: Int) -> Bool { parts.contains { $0.shard == shard } }

  func forget(_ shard: Int) { parts.removeAll { $0.shard == shard } }

  func hasLost(_ shard: Int, _ database: Database) -> Bool {
    parts.contains { $0.shard == shard && $0.database !== database }
  }
}
