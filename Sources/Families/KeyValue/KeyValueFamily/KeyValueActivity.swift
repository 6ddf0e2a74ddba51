import EngineAPI
import Topologies
import Workbench

/// A cache outgrows `maxmemory`. Only its keys have a TTL, so the sample is never evicted.
let activitySupport = ActivitySupport(
  [
    load("cached carts and best sellers", "shop:cart", "ZREVRANGE", "shop:sold", "0 2"),
    load("cached feeds and recent posts", "social:feed", "ZREVRANGE", "social:posts", "0 2"),
    load(
      "cached charts and recent readings", "sensors:chart", "XREVRANGE", "sensors:attic",
      "+ - COUNT 1"),
    load(
      "cached drafts and recent messages", "chat:draft", "XREVRANGE", "chat:general",
      "+ - COUNT 3"),
  ], pane: "memory",
  gauges: [
    .replicationLag(.bytes) { $0.integers(at: "servers.lagBytes") },
    Gauge("memory", .bytes, panes: ["memory"], sumOf: "usedBytes"),
    Gauge("evicted", panes: ["memory"]) { views in
      guard let memory = views(["memory"]), memory.integers(at: "maxBytes") != [0] else {
        return nil
      }
      return memory.integers(at: "evictedCount").first
    },
  ])

private func load(
  _ name: String, _ cache: String, _ read: String, _ key: String, _ range: String
) -> SampleLoad {
  let value = String(repeating: "x", count: 400)
  // The cache cannot be checked, because it forgets its keys.
  let latest = "\(cache)-latest::{key}"
  var workload = Workload(
    .registers, name, schema: ["CONFIG SET maxmemory-policy volatile-lru maxmemory 48kb"],
    operations: [
      .other(["SET \(cache)::{key} \(value) EX 3600"]), .other(["GET \(cache)::{key}"]),
      .other(["\(read) \(key) \(range)"]), .write(["SET \(latest) v:{n}"]),
      .read(["GET \(latest)"]),
    ])
  workload.checkedKeyCount = 10
  workload.note =
    "To show eviction, the load sets maxmemory to 48kb with the volatile-lru policy. "
    + "CONFIG SET maxmemory 0 removes the limit."
  return SampleLoad(workload, ifView: "encoding", key)
}
