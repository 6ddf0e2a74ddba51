import EngineAPI

/// The health checks of `rabbitmq-diagnostics`, and other commands about the node itself.
extension ControlTool {
  static let nodeSubcommands: [Subcommand] = [
    report("version", "Shows the RabbitMQ version that Loupe emulates.") { _ in
      rabbitMQVersion
    },
    report("check_running", "Checks that the node is running.") {
      "RabbitMQ on node \($0) is fully booted and running"
    },
    report("check_local_alarms", "Checks for resource alarms, which Loupe never raises.") {
      "Node \($0) reported no local alarms"
    },
    report("check_alarms", "Checks for resource alarms on any node, which Loupe never raises.") {
      "Node \($0) reported no alarms, local or clusterwide"
    },
    report("check_virtual_hosts", "Checks that all virtual hosts are running.") {
      "Node \($0) reported all vhosts as running"
    },
    Subcommand(
      name: "eval", wordCount: 1, syntax: "'application:set_env(rabbit, NAME, VALUE).'",
      summary: "Sets this node's consumer_timeout or max_message_size until it restarts."
    ) { (call) throws(EngineError) in
      let broker = call.broker
      let timeout = broker.limits.consumerTimeoutMilliseconds
      let result = try broker.limits.evaluate(call.words[0])
      if broker.limits.consumerTimeoutMilliseconds < timeout { broker.rescheduleConsumerTimeouts() }
      return .tag(result, notices: [])
    },
    Subcommand(
      name: "close_all_connections", wordCount: 1, syntax: "[-p VHOST] [--global] REASON",
      summary: "Closes this node's connections to a virtual host, or to all of them.",
      options: [ToolOption("--global", nil, .flag)]
    ) { (call) throws(EngineError) in
      let host = call.arguments.isSet("--global") ? nil : try call.host()
      let connections = call.broker.connections.clients.filter { host == nil || $0.host === host }
      for connection in connections {
        try call.broker.forceClose(connection, reason: call.words[0])
      }
      return .tag("Closed \(connections.count) connections", notices: [])
    },
  ]

  /// - Parameter text: the output, given the node's name.
  private static func report(
    _ name: String, _ summary: String, text: @escaping @Sendable (String) -> String
  ) -> Subcommand {
    Subcommand(name: name, wordCount: 0, syntax: "", summary: summary) {
      (call) throws(EngineError) in
      .tag(text(ClusterLookup(call.broker).nodeName), notices: [])
    }
  }

  /// `rabbitmq-plugins`. It only accepts enabling plugins that are built in.
  static func runPluginsTool(_ parts: ArraySlice<[UInt8]>) throws(EngineError) -> Outcome {
    let builtIn = ["rabbitmq_management", "rabbitmq_delayed_message_exchange"]
    let words = parts.map { String(decoding: $0, as: UTF8.self) }
    guard words.first == "enable", words.count > 1, words.dropFirst().allSatisfy(builtIn.contains)
    else {
      throw EngineError(
        "unsupported", .unsupported, "Loupe's broker does not support plugins",
        hint: "The management API and delayed messages are built in.")
    }
    return .tag("Plugin configuration unchanged.", notices: [])
  }
}
