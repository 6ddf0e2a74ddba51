import EngineAPI

/// The help pages of the queue family.
///
/// `Manual.md` has the summaries and examples of the commands, and the examples of the tools. The
/// rest comes from their definitions.
enum QueueManual {
  static let manual = Manual(pages: commandPages + markdown.addingExamples(to: toolPages))

  private static let markdown = Manual(markdown: EmbeddedText.files)

  /// A command's argument syntax, generated from its definition.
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

  static func unknown(_ name: String) -> EngineError {
    let names = CommandTable.commands.map(\.name)
    let harmless = CommandTable.commands.filter { !$0.facts.contains(.destroysData) }
    // Users often type a method name without its class prefix.
    let short = ["queue.", "basic.", "exchange."].map { $0 + name.lowercased() }
      .first(where: names.contains)
    return EngineError(
      "usage", .usage, "there is no command '\(name.prefix(60))'",
      hint: short.map { "Did you mean `\($0)`?" }
        ?? NearestName.hint(name, among: harmless.map(\.name))
        ?? "queue.declare, basic.publish, basic.get: \\help queue lists all")
  }

  private static let commandPages: [ManualPage] =
    markdown.writtenPages.map {
      var page = $0
      page.syntax = CommandTable.command(page.name).map(syntax) ?? ""
      return page
    }

  private static let toolPages: [ManualPage] =
    ControlTool.subcommands.map { task in
      ManualPage(
        "\(ControlTool.name) \(task.name)", group: ControlTool.name, syntax: task.syntax,
        summary: task.summary)
    } + queuesToolPages + [
      ManualPage(
        AdminTool.name, group: "rabbitmqadmin",
        syntax: "declare|delete|list|publish|get|purge|close …",
        summary: "Runs rabbitmqadmin commands. Queues and exchanges are durable by default."
      )
    ]

  private static let queuesToolPages: [ManualPage] = ControlTool.queuesToolSubcommands.map { task in
    ManualPage(
      "\(ControlTool.queuesToolName) \(task.name)", group: ControlTool.queuesToolName,
      syntax: task.syntax, summary: task.summary)
  }
}
