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
  var mix = LoadMix(
    name,
    requests: [
      "SET \(cache)::{key} \(value) EX 3600", "GET \(cache)::{key}", "\(read) \(key) \(range)",
    ])
  mix.setup = ["CONFIG SET maxmemory-policy volatile-lru maxmemory 48kb"]
  mix.note =
    "To show eviction, the load sets maxmemory to 48kb with the volatile-lru policy. "
    + "CONFIG SET maxmemory 0 removes the limit."
  return SampleLoad(mix, ifView: "encoding", key)
}
