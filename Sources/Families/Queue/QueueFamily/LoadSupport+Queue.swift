import Experiments
import Topologies

extension LoadSupport {
  static var rabbitMQ: LoadSupport {
    var check = LoadCheck(.queue, field: "body", listing: "peek load_items count=10000")
    check.listedCountMax = 10_000
    // A message is acknowledged after it has arrived, so that a lost response does not lose it.
    var support = LoadSupport(
      setup: ["queue.declare load_items durable x-queue-type=quorum"],
      write: "basic.publish :n routing_key=load_items persistent",
      read: "basic.get load_items\nbasic.ack 0 multiple", check: check)
    support.sessionSetup = ["confirm.select"]
    support.untracked = "some losses of transient messages, and of classic queues in a cluster"
    return support
  }
}
