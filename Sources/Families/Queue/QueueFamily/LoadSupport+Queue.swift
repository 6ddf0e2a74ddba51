import Topologies

extension LoadSupport {
  static var rabbitMQ: LoadSupport {
    var support = LoadSupport(
      setup: ["queue.declare load_items durable x-queue-type=quorum"],
      write: "basic.publish :n routing_key=load_items persistent",
      read: "basic.get load_items no_ack")
    support.sessionSetup = ["confirm.select"]
    support.untracked = "losses of transient messages, and of classic queues in a cluster"
    return support
  }
}
