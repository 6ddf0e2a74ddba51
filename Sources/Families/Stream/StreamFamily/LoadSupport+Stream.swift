import StreamEngine
import Topologies

extension LoadSupport {
  static var kafka: LoadSupport {
    var log = Workload.kafka(
      "reads and writes", topic: "load_items",
      operations: [
        .write(["produce load_items key=:key :n"]),
        .read(["consume load_items partition=:partition from=PT1S max=1"]),
      ])
    log.schema = ["topic create load_items partitions=3 if-not-exists"]
    log.partitionCount = 3
    var support = LoadSupport([.queue: log])
    support.settings = streamSettings
    return support
  }
}

extension Workload {
  static func kafka(_ title: String, topic: String, operations: [Operation]) -> Workload {
    var workload = Workload(.log, title, operations: operations, format: .column(4))
    workload.finalRead = .read(["consume \(topic) from=beginning"])
    return workload
  }
}
