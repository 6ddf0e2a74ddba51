import EngineAPI

extension ControlTool {
  /// The subcommands that purge and delete queues, and close a connection.
  static let queueSubcommands: [Subcommand] = [
    Subcommand(
      name: "purge_queue", facts: .destroysData, wordCount: 1, syntax: "[-p VHOST] QUEUE",
      summary: "Deletes a queue's ready messages; unacknowledged messages are kept."
    ) { (call) throws(EngineError) in
      let host = try call.host()
      _ = try call.broker.purge(try host.queue(call.words[0]))
      return .tag("Purging queue '\(call.words[0])' in vhost '\(host.name)' ...", notices: [])
    },
    Subcommand(
      name: "delete_queue", facts: .dropsObject, wordCount: 1,
      syntax: "[-p VHOST] QUEUE [--if-empty] [--if-unused]",
      summary: "Deletes a queue and its messages.",
      options: [ToolOption("--if-empty", "-e", .flag), ToolOption("--if-unused", "-u", .flag)]
    ) { (call) throws(EngineError) in
      let host = try call.host()
      let queue = try host.queue(call.words[0])
      let (count, consumerCount) = try call.broker.counts(of: queue, isForDeletion: true)
      if call.arguments.isSet("--if-empty"), count > 0 {
        throw refused("Queue is not empty")
      }
      if call.arguments.isSet("--if-unused"), consumerCount > 0 {
        throw refused("Queue is in use")
      }
      call.broker.delete(queue)
      return .tag(
        "Deleting queue '\(queue.name)' on vhost '\(host.name)' ...\n"
          + "Queue was successfully deleted with \(count) ready messages", notices: [])
    },
    Subcommand(
      name: "close_connection", wordCount: 1, syntax: "NAME [REASON]",
      summary: "Closes a session's connection, as a network failure would.",
      optionalCount: 1
    ) { (call) throws(EngineError) in
      let other = ClusterLookup(call.broker).listedBrokers.first {
        $0 !== call.broker && $0.connections[call.words[0]] != nil
      }
      if call.broker.connections[call.words[0]] == nil, let node = other?.cluster?.node {
        throw refused(
          "the connection '\(call.words[0])' is on another node",
          hint: "Put queue@n\(node + 1) before the command.")
      }
      guard let connection = call.broker.connections[call.words[0]] else {
        throw refused(
          "there is no connection '\(call.words[0])'", hint: "rabbitmqctl list_connections")
      }
      try call.broker.forceClose(
        connection, reason: call.words.dropFirst().first ?? "closed by rabbitmqctl")
      return .tag("Closing connection \(connection.name) ...", notices: [])
    },
  ]
}
