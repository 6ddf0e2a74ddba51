import Topologies

extension LoadSupport {
  static var rabbitMQ: LoadSupport {
    var queue = Workload.rabbitMQ(
      "messages through a quorum queue", queue: "load_items",
      publishing: ["basic.publish :n routing_key=load_items persistent"])
    queue.schema = ["queue.declare load_items durable x-queue-type=quorum"]
    var support = LoadSupport([.queue: queue])
    support.sessionSetup = ["confirm.select"]
    support.messageQuery = { "peek \($0) count=10000" }
    support.countField = "messages"
    support.untracked = "some losses of transient messages, and of classic queues in a cluster"
    return support
  }
}

extension Workload {
  /// A message is acknowledged after it has arrived, so that a lost response does not lose it.
  static func rabbitMQ(_ title: String, queue: String, publishing: [String]) -> Workload {
    let get = Operation.read(["basic.get \(queue)", "basic.ack 0 multiple"])
    var workload = Workload(
      .queue, title, operations: publishing.map { .write([$0]) } + [get], format: .field("body"))
    workload.listedCountMax = 10_000
    workload.finalRead = .read(["peek \(queue) count=\(workload.listedCountMax)"])
    return workload
  }
}
