import EngineAPI
import Topologies
import Workbench

/// Updates leave dead rows, and a periodic VACUUM removes them.
let activitySupport = ActivitySupport(
  [
    load(
      "stock updates and lookups in the shop", "products", "name category price stock", keys: 10,
      set: "stock", to: ":n"),
    load(
      "edits and reads of posts", "posts", "author at text likes", keys: 20,
      set: "text", to: "'Edit :n'"),
    load(
      "corrections and lookups of readings", "readings", "sensor_id at temperature humidity",
      keys: 5, set: "humidity", to: ":n",
      where: "sensor_id = :key AND at = '2024-03-01'"),
    load(
      "edits and reads of messages", "messages", "room author at text", keys: 60,
      set: "text", to: "'Edit :n'"),
  ], pane: "page",
  gauges: [
    .replicationLag(.bytes) { $0.integers(at: "rows.lagBytes") },
    Gauge("dead rows", panes: ["page", "pages", "mvcc"]) { views in
      guard let table = views(["page"])?["reach"]?["name"]?.stringValue else { return nil }
      return views(["pages", table]).map {
        ($0.integers(at: "removableCount") + $0.integers(at: "pages.retainedCount")).reduce(0, +)
      }
    },
  ])

private func load(
  _ name: String, _ table: String, _ columns: String, keys: Int, set column: String,
  to value: String, where filter: String = "id = :key"
) -> SampleLoad {
  var workload = Workload(
    .registers, name,
    operations: [
      .write(["UPDATE \(table) SET \(column) = \(value) WHERE \(filter);"]),
      .read(["SELECT \(column), * FROM \(table) WHERE \(filter);"]),
      .other(["VACUUM \(table);"], every: 250),
    ], format: .column(0))
  // The index prevents HOT updates, whose dead rows are pruned without VACUUM.
  workload.schema = [
    "ALTER TABLE \(table) SET (autovacuum_enabled = off);",
    "CREATE INDEX IF NOT EXISTS \(table)_\(column)_idx ON \(table) (\(column));",
  ]
  workload.useExistingRows(count: keys)
  workload.note =
    "To show bloat, the load indexes \(table).\(column), turns autovacuum off for the table, "
    + "and runs VACUUM every 250 requests."
  return SampleLoad(workload, ifView: "pages", table, mentions: columns)
}
