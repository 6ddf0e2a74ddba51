import EngineAPI

/// The help pages of the queue family.
enum QueueManual {
  static let manual = Manual(
    pages: exchangePages + queuePages + messagePages + channelPages + listingPages + toolPages)

  /// What may follow a command's name, made from its definition.
  static func syntax(of command: Command) -> String {
    var parts = command.words.enumerated().map { index, word in
      let name = word.rawValue.uppercased()
      return index < command.words.count - command.optionalCount ? name : "[\(name)]"
    }
    for option in command.options where option.name != "nowait" {
      switch option.kind {
      case .flag: parts.append("[\(option.name)]")
      case .number: parts.append("[\(option.name)=N]")
      case .table: parts.append("[\(option.name)={…}]")
      case .text, .queue, .exchange: parts.append("[\(option.name)=…]")
      }
    }
    return parts.joined(separator: " ")
  }

  /// A page of a command in ``CommandTable``.
  static func page(
    _ name: String, _ group: String, _ summary: String, _ examples: (String, String)...
  ) -> ManualPage {
    let syntax = CommandTable.command(name).map(syntax) ?? ""
    return ManualPage(
      name, group: group, syntax: syntax, summary: summary,
      examples: examples.map { ManualPage.Example($0.0, $0.1) })
  }

  static func unknown(_ name: String) -> EngineError {
    let names = CommandTable.commands.map(\.name)
    // Many know a method by its second part.
    let short = ["queue.", "basic.", "exchange."].map { $0 + name.lowercased() }
      .first(where: names.contains)
    return EngineError(
      "usage", .usage, "there is no command '\(name.prefix(60))'",
      hint: short.map { "Did you mean `\($0)`?" }
        ?? NearestName.hint(name, among: NearestName.harmless(names))
        ?? "queue.declare, basic.publish, basic.get: \\help queue lists all")
  }

  private static let listingPages: [ManualPage] = [
    page(
      "queues", "listings", "Lists the queues of this virtual host.",
      (
        "queue.declare tasks",
        lines(
          " queue | messages | consumers", "-------+----------+-----------",
          " tasks |        0 |         0", "(1 row)")
      ),
      ("publish tasks one", "to tasks"),
      (
        "queues",
        lines(
          " name  | messages_ready | messages_unacknowledged | consumers",
          "-------+----------------+-------------------------+-----------",
          " tasks |              1 |                       0 |         0", "(1 row)")
      )),
    page(
      "exchanges", "listings", "Lists the exchanges of this virtual host.",
      (
        "exchanges",
        lines(
          "        name        |  type   | durable", "--------------------+---------+---------",
          " ''                 | direct  | true", " amq.direct         | direct  | true",
          " amq.fanout         | fanout  | true", " amq.headers        | headers | true",
          " amq.match          | headers | true", " amq.rabbitmq.trace | topic   | true",
          " amq.topic          | topic   | true", "(7 rows)")
      )),
    page(
      "bindings", "listings", "Lists the bindings of this virtual host.",
      (
        "queue.declare errors",
        lines(
          " queue  | messages | consumers", "--------+----------+-----------",
          " errors |        0 |         0", "(1 row)")
      ),
      ("queue.bind errors amq.topic routing_key=*.error", "queue.bind-ok"),
      (
        "bindings",
        lines(
          " source_name | routing_key | destination_name | destination_kind",
          "-------------+-------------+------------------+------------------",
          " ''          | errors      | errors           | queue",
          " amq.topic   | *.error     | errors           | queue", "(2 rows)")
      )),
    page(
      "consumers", "listings", "Lists the consumers and their queues.",
      (
        "queue.declare tasks",
        lines(
          " queue | messages | consumers", "-------+----------+-----------",
          " tasks |        0 |         0", "(1 row)")
      ),
      (
        "consume tasks prefetch=1 consumer_tag=worker",
        lines(" consumer_tag", "--------------", " worker", "(1 row)")
      ),
      (
        "consumers",
        lines(
          " queue_name | consumer_tag | prefetch_count | ack_required | active",
          "------------+--------------+----------------+--------------+--------",
          " tasks      | worker       |              1 | true         | true", "(1 row)")
      )),
  ]

  private static let toolPages: [ManualPage] =
    ControlTool.tasks.map { task in
      ManualPage(
        "\(ControlTool.name) \(task.name)", group: "rabbitmqctl", syntax: task.syntax,
        summary: task.summary, examples: toolExamples[task.name] ?? [])
    } + queuesToolPages + [
      ManualPage(
        AdminTool.name, group: "rabbitmqadmin",
        syntax: "declare|delete|list|publish|get|purge|close …",
        summary: "Runs rabbitmqadmin commands. Queues and exchanges are durable by default."
      )
    ]

  private static let queuesToolPages: [ManualPage] = ControlTool.queuesToolTasks.map { task in
    ManualPage(
      "\(ControlTool.queuesToolName) \(task.name)", group: ControlTool.queuesToolName,
      syntax: task.syntax, summary: task.summary)
  }

  private static let toolExamples: [String: [ManualPage.Example]] = [
    "add_user": [
      .init(
        "rabbitmqctl add_user alice secret",
        lines(
          #"Adding user "alice" ..."#,
          "Done. Don't forget to grant the user permissions to some virtual hosts! "
            + "See 'rabbitmqctl help set_permissions' to learn more."
        ))
    ],
    "set_policy": [
      .init(
        #"rabbitmqctl set_policy short ^logs '{"max-length": 1000}' --apply-to queues"#,
        #"Setting policy "short" for pattern "^logs" to "{"max-length": 1000}" with "#
          + #"priority "0" for vhost "/" ..."#
      )
    ],
    "list_queues": [
      .init(
        "queue.declare tasks durable",
        lines(
          " queue | messages | consumers", "-------+----------+-----------",
          " tasks |        0 |         0", "(1 row)")),
      .init(
        "rabbitmqctl list_queues name durable messages",
        lines(
          " name  | durable | messages", "-------+---------+----------",
          " tasks | true    |        0", "(1 row)")),
    ],
  ]

  static func lines(_ lines: String...) -> String { lines.joined(separator: "\n") }
}
