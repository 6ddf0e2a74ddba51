import EngineAPI
import Topologies
import Workbench

/// A consumer group reads more slowly than the producers write.
let activitySupport = ActivitySupport(
  [
    load("orders", group: "billing", #"{"order": :n, "total": 25.00}"#),
    load("posts", group: "feeds", #"{"post": :n, "text": "Hello", "likes": 0}"#),
    load("readings", group: "alerts", #"{"reading": :n, "temperature": 21.5}"#),
    load("messages", group: "archive", #"{"author": "Ada", "text": "Message :n"}"#),
  ], pane: "group",
  gauges: [
    .replicationLag(.entries) { $0.values(at: "rows").map { $0.spread(at: "endOffsets") } },
    Gauge("consumer lag", panes: ["group", "topic"], sumOf: "partitions.lag"),
  ])

private func load(_ topic: String, group: String, _ value: String) -> SampleLoad {
  let produce = Workload.Operation.write(["produce \(topic) key=:{key} \(value)"])
  // The group's poll also commits its offset, so it is no pure read.
  var workload = Workload.kafka(
    "new \(topic) and a slow consumer group", topic: topic,
    operations: [
      produce, produce, .other(["consume \(topic) group=\(group) from=beginning max=1"]),
    ])
  workload.note = "To show lag, the group \(group) polls for one record after every two new ones."
  return SampleLoad(workload, ifView: "topic", topic)
}
