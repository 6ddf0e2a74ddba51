import EngineAPI
import Topologies
import Workbench

/// A worker takes messages more slowly than they are published.
let activitySupport = ActivitySupport(
  [
    load("orders", exchange: "shop", key: "order.new", queue: "audit"),
    load("posts", exchange: "social", key: "post.new", queue: "notifications"),
    load("readings", exchange: "sensors", key: "room.hall", queue: "rooms"),
    load("messages", exchange: "chat", key: "random", queue: "archive"),
  ], pane: "queue",
  gauges: [
    .replicationLag(.entries) { $0.values(at: "queues").map { $0.spread(at: "copies.lastIndex") } },
    Gauge("queue depth", panes: ["queue"], sumOf: "readyCount"),
  ])

private func load(_ subject: String, exchange: String, key: String, queue: String) -> SampleLoad {
  let publish =
    #"basic.publish '{"id": :n}' exchange=\#(exchange) routing_key=\#(key) delivery_mode=2"#
  var workload = Workload.rabbitMQ(
    "new \(subject) and a slow worker", queue: queue, publishing: [publish, publish])
  workload.note =
    "To show a backlog, a worker takes one message from \(queue) after every two new ones."
  return SampleLoad(workload, ifView: "broker", mentions: "\(exchange) \(queue)")
}
