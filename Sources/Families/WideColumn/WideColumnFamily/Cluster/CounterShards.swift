import EngineAPI
import Storage
import Topologies
import WideColumnEngine

/// Counters in a cluster. Each replica that leads an increment has its own *shard*: a cell that
/// only it writes, with the sum of the increments that it led. A counter's value is the sum of its
/// shards, so replicas can merge them like any other cells.
///
/// A shard's key is the column's key followed by the node's writer ID. The sum of a standalone
/// engine has no ID, and counts as one more shard.
///
/// **Source:** Cassandra 4.0, `CounterMutation`. **Differs:** Cassandra keeps all shards in one
/// cell.
enum CounterShards {
  /// Turns a coordinator's increments into new values of the leader's shards.
  static func resolve(_ request: PartitionData, on leader: RingMember) throws(EngineError)
    -> PartitionData
  {
    var update = request
    update.cells = []
    var seen: Set<[UInt8]> = []
    for cell in request.cells.reversed() {
      guard let amount = value(of: cell) else {
        // A deletion covers every shard.
        let end = cell.end ?? KeyRange(prefix: cell.key).upper
        update.cells.append(ReplicaCell(key: cell.key, value: cell.value, end: end))
        continue
      }
      assert(seen.insert(cell.key).inserted, "a mutation has one increment per counter")
      var key = cell.key
      key.append(number: UInt32(leader.writerID))
      let stored = try leader.cassandra.page(
        of: request.table, in: [KeyRange(prefix: key)], partition: request.key, limit: .rows(1))
      let old = stored.partitions.first?.cells.first { $0.end == nil }
      let timestamp = max(timestamp(of: cell), old.map { Self.timestamp(of: $0) + 1 } ?? .min)
      let sum = (old.flatMap(value(of:)) ?? 0) &+ amount
      update.cells.append(
        ReplicaCell(key: key, value: bytes(sum, timestamp: timestamp, like: cell)))
    }
    return update
  }

  /// Replaces the shards of each counter with their sum.
  static func summed(_ live: [ReplicaCell], of table: UInt32, _ node: StorageNode) -> [ReplicaCell]
  {
    var counters: [ReplicaCell] = []
    for var cell in live {
      cell.key = Array(cell.key.prefix(node.layout(ofKey: cell.key, in: table)?.column ?? .max))
      if let last = counters.last, last.key == cell.key {
        let sum = (value(of: last) ?? 0) &+ (value(of: cell) ?? 0)
        cell.value = bytes(
          sum, timestamp: max(timestamp(of: last), timestamp(of: cell)), like: cell)
        counters.removeLast()
      }
      counters.append(cell)
    }
    return counters
  }

  /// The count in a counter cell; nil for a tombstone.
  private static func value(of cell: ReplicaCell) -> Int64? {
    guard StoredCell.Header(cell.value)?.kind == .live else { return nil }
    return cell.value.suffix(8).reduce(0) { $0 << 8 | Int64($1) }
  }

  private static func timestamp(of cell: ReplicaCell) -> Int64 {
    StoredCell.Header(cell.value)?.timestamp ?? 0
  }

  /// Copies a live cell with a new timestamp and a new count, which occupies its last eight bytes.
  private static func bytes(_ value: Int64, timestamp: Int64, like cell: ReplicaCell) -> [UInt8] {
    var bytes = Array(cell.value.dropFirst(StoredCell.headerSizeBytes).dropLast(8))
    bytes.append(bigEndian: value)
    let flags = StoredCell.Header(cell.value)?.flags ?? 0
    return StoredCell.bytes(.live, timestamp: timestamp, flags: flags, value: bytes)
  }
}
