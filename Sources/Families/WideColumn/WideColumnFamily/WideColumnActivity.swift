import EngineAPI
import Topologies
import Workbench

/// Frequent flushes create SSTables, which size-tiered compaction merges.
let activitySupport = ActivitySupport(
  [
    load(
      "orders and lookups in the shop", "shop", "orders_by_customer", set: "total = :n",
      partition: "customer = :key", row: "day = '2025-01-01' AND id = 0"),
    load(
      "new posts and reads of timelines", "social", "posts_by_author", set: "text = 'Post :n'",
      partition: "author = 'user:{key}'", row: "at = '2025-01-01'"),
    load(
      "new readings and lookups", "sensors", "readings", set: "humidity = :n",
      partition: "room = 'room:{key}' AND day = '2025-01-01'", row: "at = '2025-01-01'"),
    load(
      "new messages and reads of rooms", "chat", "messages_by_room", set: "text = 'Message :n'",
      partition: "room = 'room:{key}'", row: "at = '2025-01-01'"),
  ], pane: "lsm",
  gauges: [
    Gauge("memtable", .bytes, panes: ["lsm", "memtable"], sumOf: "memtable.sizeBytes"),
    Gauge("SSTables", panes: ["lsm"]) { $0(["lsm"])?.values(at: "levels.tables").count },
  ])

private func load(
  _ name: String, _ keyspace: String, _ table: String, set: String, partition: String, row: String
) -> SampleLoad {
  let (path, column) = ("\(keyspace).\(table)", set.prefix { $0 != " " })
  var workload = Workload(
    .registers, name,
    operations: [
      .write(["UPDATE \(path) SET \(set) WHERE \(partition) AND \(row);"]),
      .read(["SELECT \(column) FROM \(path) WHERE \(partition) AND \(row);"]),
      .other(["nodetool flush \(keyspace) \(table)"], every: 120),
    ])
  workload.note =
    "To show compaction, the load runs nodetool flush every 120 requests, long before the "
    + "memtable is full."
  return SampleLoad(workload, ifView: "lsm", path)
}
