import Core

extension CommandTable {
  /// What there is, in short; `rabbitmqctl list_…` tells more.
  static let listingCommands: [Command] = [
    Command(name: "queues", words: []) { (call) throws(EngineError) in
      .rows(
        ControlTool.queues(
          call.host, ["name", "messages_ready", "messages_unacknowledged", "consumers"], call.broker
        ))
    },
    Command(name: "exchanges", words: []) { (call) throws(EngineError) in
      .rows(ControlTool.exchanges(call.host, ["name", "type", "durable"]))
    },
    Command(name: "bindings", words: []) { (call) throws(EngineError) in
      .rows(
        ControlTool.bindings(
          call.host, ["source_name", "routing_key", "destination_name", "destination_kind"]))
    },
    Command(name: "consumers", words: []) { (call) throws(EngineError) in
      .rows(
        ControlTool.consumers(
          call.host, ["queue_name", "consumer_tag", "prefetch_count", "ack_required", "active"]))
    },
  ]
}
