import EngineAPI

/// Implements `rabbitmqctl`, with the syntax used in RabbitMQ's manuals and in scripts.
enum ControlTool {
  static let name = "rabbitmqctl"

  /// A subcommand's definition and implementation.
  struct Subcommand: Sendable {
    var name: String
    var facts: StatementFacts = []
    /// The number of required arguments.
    var wordCount: Int
    var syntax: String
    var summary: String
    /// The maximum number of optional arguments.
    var optionalCount = 0
    /// The options accepted in addition to ``ToolOption/control``.
    var options: [ToolOption] = []
    var run: @Sendable (ToolCall) throws(EngineError) -> Outcome
  }

  static let subcommands: [Subcommand] =
    listSubcommands + userSubcommands + hostSubcommands + policySubcommands + queueSubcommands
    + definitionSubcommands + clusterSubcommands + nodeSubcommands
  private static let knownOptions = ToolOption.control + subcommands.flatMap(\.options)

  static func run(
    _ parts: ArraySlice<[UInt8]>, _ attachment: [UInt8], _ session: QueueSession,
    as tool: String = name
  ) throws(EngineError) -> Outcome {
    let tasks = tool == Self.name ? Self.subcommands : queuesToolSubcommands
    // A missing command is reported before its options, which are unknown too.
    let first = parts.first.map { String(decoding: $0, as: UTF8.self) } ?? ""
    if ["help", "--help", "-h"].contains(first) {
      let lines = tasks.map { "\(tool) \($0.name) \($0.syntax)".trimmed }
      return .tag(lines.joined(separator: "\n"), notices: [])
    }
    if let refusal = MissingFeatures.refusal(ofCommand: first) { throw refusal }
    var arguments = try ToolArguments(parts, of: tool, known: knownOptions)
    arguments.attachment = attachment
    guard let name = arguments.words.first else {
      throw .usage("\(tool) needs a command", hint: "\\help \(tool) lists them")
    }
    guard let task = tasks.first(where: { $0.name == name }) else {
      guard tool != Self.name else {
        throw unknown(name, isCluster: session.engine.broker.cluster != nil)
      }
      throw EngineError(
        "unsupported", .unsupported, "\(tool) \(name) is not supported",
        hint: "\(tool) quorum_status QUEUE")
    }
    try arguments.requireOptions(
      among: ToolOption.control + task.options, for: "\(tool) \(name)")
    // A pasted line may end with a comment.
    let given = arguments.words.dropFirst()
    let words = Array(
      given.prefix(task.wordCount) + given.dropFirst(task.wordCount).prefix { $0 != "#" })
    guard words.count >= task.wordCount else {
      throw .usage(
        "\(tool) \(name) needs more arguments", hint: "\(tool) \(name) \(task.syntax)")
    }
    guard words.count - task.wordCount <= task.optionalCount else {
      throw .usage(
        "\(tool) \(name) has too many arguments", hint: "\(tool) \(name) \(task.syntax)")
    }
    let hostName = arguments.option("--vhost") ?? VirtualHost.defaultName
    let outcome = try task.run(
      ToolCall(session: session, words: words, arguments: arguments, hostName: hostName))
    return try quieted(outcome, by: arguments)
  }

  /// Applies `--quiet`, `--silent` and `--no-table-headers`.
  private static func quieted(_ outcome: Outcome, by arguments: ToolArguments) throws(EngineError)
    -> Outcome
  {
    let isSilent = arguments.isSet("--silent")
    switch outcome {
    case .tag(let text, let notices) where isSilent || arguments.isSet("--quiet"):
      // Progress messages end with an ellipsis.
      let lines = text.split(separator: "\n").filter { !$0.hasSuffix(" ...") }
      return .tag(lines.joined(separator: "\n"), notices: notices)
    case .rows(let rows) where isSilent || arguments.isSet("--no-table-headers"):
      var lines = RowBatch(columnCount: 1)
      while let batch = try rows.nextBatch() {
        for row in 0..<batch.rowCount {
          let cells = (0..<batch.columnCount).map { column in
            batch.cell(row: row, column: column).map { String(decoding: $0, as: UTF8.self) } ?? ""
          }
          lines.append(cells.joined(separator: "\t"))
        }
      }
      return .rows(RowList(columns: [Column("line", type: "text", kind: .line)], batch: lines))
    default: return outcome
    }
  }

  private static func unknown(_ name: String, isCluster: Bool) -> EngineError {
    if let refusal = MissingFeatures.refusal(ofCommand: name) { return refusal }
    let changesNodes = ["stop", "stop_app", "start_app", "shutdown"].contains(name)
    if isCluster, changesNodes || name.contains("cluster") || name.contains("sync_queue") {
      return EngineError(
        "unsupported", .unsupported, "rabbitmqctl \(name) is not supported",
        hint: "\\stop, \\start, \\join and \\leave change the cluster's nodes.")
    }
    let elsewhere = [
      "reset": "\\reset queue", "force_reset": "\\reset queue", "stop": "\\restart queue",
      "stop_app": "\\restart queue", "start_app": "\\restart queue", "shutdown": "\\restart queue",
    ]
    if let command = elsewhere[name] {
      return EngineError(
        "unsupported", .unsupported,
        "\(name) is not supported, because the broker runs inside Loupe",
        hint: command)
    }
    if name.contains("cluster") || name.contains("sync_queue") {
      return EngineError(
        "unsupported", .unsupported, "'\(name)' needs a cluster, but this broker is a single node")
    }
    let harmless = subcommands.filter { !$0.facts.contains(.destroysData) }
    return .usage(
      "rabbitmqctl has no command '\(name)'",
      hint: NearestName.hint(
        name, among: harmless.map(\.name), prefix: "rabbitmqctl "))
  }

  static func refused(_ message: String, hint: String? = nil) -> EngineError {
    EngineError("rabbitmqctl", .reference, message, hint: hint)
  }
}

extension ControlTool {
  /// The subcommands that list broker objects.
  private static let listSubcommands: [Subcommand] = [
    Subcommand(
      name: "list_queues", wordCount: 0, syntax: "[-p VHOST] [COLUMN …]",
      summary: "Lists queues with the requested columns.", optionalCount: .max,
      options: [ToolOption("--online", nil, .flag), ToolOption("--local", nil, .flag)]
    ) { (call) throws(EngineError) in
      let (broker, arguments) = (call.broker, call.arguments)
      let known = queueColumns + (broker.cluster == nil ? [] : clusterQueueColumns)
      let rows = queues(try call.host(), try call.columns(known, ["name", "messages"]), broker) {
        row in
        guard let cluster = broker.cluster else { return true }
        let isLocal = row.contains { $0 == ("node", rabbitName(of: cluster.node)) }
        let isDown = row.contains { $0 == ("state", "down") }
        return (isLocal || !arguments.isSet("--local")) && !(isDown && arguments.isSet("--online"))
      }
      return .rows(rows)
    },
    Subcommand(
      name: "list_exchanges", wordCount: 0, syntax: "[-p VHOST] [COLUMN …]",
      summary: "Lists exchanges.",
      optionalCount: .max
    ) { (call) throws(EngineError) in
      .rows(exchanges(try call.host(), try call.columns(exchangeColumns, ["name", "type"])))
    },
    Subcommand(
      name: "list_bindings", wordCount: 0, syntax: "[-p VHOST] [COLUMN …]",
      summary: "Lists bindings, including the default ones.", optionalCount: .max
    ) { (call) throws(EngineError) in
      .rows(bindings(try call.host(), try call.columns(bindingColumns, bindingColumns)))
    },
    Subcommand(
      name: "list_consumers", wordCount: 0, syntax: "[-p VHOST] [COLUMN …]",
      summary: "Lists consumers.",
      optionalCount: .max
    ) { (call) throws(EngineError) in
      .rows(
        consumers(try call.host(), try call.columns(consumerColumns, consumerColumns), call.broker))
    },
    Subcommand(
      name: "list_connections", wordCount: 0, syntax: "[COLUMN …]", summary: "Lists connections.",
      optionalCount: .max
    ) { (call) throws(EngineError) in
      .rows(
        connections(call.broker, try call.columns(connectionColumns, ["name", "user", "state"])))
    },
    Subcommand(
      name: "list_channels", wordCount: 0, syntax: "[COLUMN …]",
      summary: "Lists channels and their unacknowledged messages.", optionalCount: .max
    ) { (call) throws(EngineError) in
      let shown = ["name", "user", "consumer_count", "messages_unacknowledged"]
      return .rows(channels(call.broker, try call.columns(channelColumns, shown)))
    },
    Subcommand(name: "status", wordCount: 0, syntax: "", summary: "Shows the broker's status.") {
      (call) throws(EngineError) in
      let queues = call.broker.metadata.hosts.values.reduce(0) { $0 + $1.queues.count }
      return .tag(
        "RabbitMQ 3.10 in one process\nqueues: \(queues)\nconnections: "
          + "\(call.broker.connections.clients.count)", notices: [])
    },
    Subcommand(
      name: "await_startup", wordCount: 0, syntax: "",
      summary: "Returns immediately, because the broker is already running."
    ) { (_) throws(EngineError) in .tag("", notices: []) },
    Subcommand(
      name: "ping", wordCount: 0, syntax: "", summary: "Checks that the broker is running."
    ) {
      (_) throws(EngineError) in .tag("Ping succeeded", notices: [])
    },
  ]

  /// The subcommands that manage users.
  private static let userSubcommands: [Subcommand] = [
    Subcommand(
      name: "add_user", facts: .holdsCredential, wordCount: 1, syntax: "USER [PASSWORD]",
      summary: "Creates a user. Permissions are set separately.", optionalCount: 1
    ) { (call) throws(EngineError) in
      let name = call.words[0]
      guard call.broker.metadata.users[name] == nil else {
        throw refused("User \"\(name)\" already exists")
      }
      let password = call.words.count > 1 ? call.words[1] : ""
      try DefinitionEditor(call.broker).add(
        Definition(.user, ["name": .string(name), "password": .string(password), "tags": []]))
      return .tag(
        "Adding user \"\(name)\" ...\n"
          + "Done. Don't forget to grant the user permissions to some virtual hosts! "
          + "See 'rabbitmqctl help set_permissions' to learn more.",
        notices: [])
    },
    Subcommand(name: "delete_user", wordCount: 1, syntax: "USER", summary: "Removes a user.") {
      (call) throws(EngineError) in
      let user = try call.user(call.words[0])
      try DefinitionEditor(call.broker).deleteUser(user.name)
      return .tag("Deleting user \"\(user.name)\" ...", notices: [])
    },
    Subcommand(
      name: "change_password", facts: .holdsCredential, wordCount: 2, syntax: "USER PASSWORD",
      summary: "Changes a user's password."
    ) { (call) throws(EngineError) in
      let user = try call.user(call.words[0])
      user.passwordHash = Password.hash(call.words[1], salt: call.broker.names.makeSalt())
      call.broker.wal.define(.user(user))
      call.broker.changeCount += 1
      return .tag("Changing password for user \"\(user.name)\" ...", notices: [])
    },
    Subcommand(
      name: "clear_password", wordCount: 1, syntax: "USER",
      summary: "Removes a user's password, so that the user cannot log in."
    ) { (call) throws(EngineError) in
      let user = try call.user(call.words[0])
      user.passwordHash = []
      call.broker.wal.define(.user(user))
      call.broker.changeCount += 1
      return .tag("Clearing password for user \"\(user.name)\" ...", notices: [])
    },
    Subcommand(
      name: "authenticate_user", facts: .holdsCredential, wordCount: 2, syntax: "USER PASSWORD",
      summary: "Checks a user's password."
    ) { (call) throws(EngineError) in
      guard let user = call.broker.metadata.users[call.words[0]],
        Password.matches(call.words[1], for: user.passwordHash)
      else { throw refused("failed to authenticate user \"\(call.words[0])\"") }
      return .tag("Authenticating user \"\(user.name)\" ...\nSuccess", notices: [])
    },
    Subcommand(
      name: "set_user_tags", wordCount: 1, syntax: "USER [TAG …]",
      summary: "Sets a user's tags, such as administrator or monitoring.", optionalCount: .max
    ) { (call) throws(EngineError) in
      let user = try call.user(call.words[0])
      user.tags = Array(call.words.dropFirst())
      call.broker.wal.define(.user(user))
      call.broker.changeCount += 1
      let tags = user.tags.joined(separator: ", ")
      return .tag("Setting tags for user \"\(user.name)\" to [\(tags)] ...", notices: [])
    },
    Subcommand(name: "list_users", wordCount: 0, syntax: "", summary: "Lists users and their tags.")
    {
      (call) throws(EngineError) in
      var rows = ListRows()
      for user in call.broker.metadata.sortedUsers {
        rows.add([("user", user.name), ("tags", "[\(user.tags.joined(separator: ", "))]")])
      }
      return .rows(rows.list(["user", "tags"]))
    },
  ]

  /// The subcommands that manage virtual hosts and permissions.
  private static let hostSubcommands: [Subcommand] = [
    Subcommand(
      name: "add_vhost", wordCount: 1,
      syntax: "VHOST [--description TEXT] [--tags TAG,…] [--default-queue-type TYPE]",
      summary: "Creates a virtual host.",
      options: [
        ToolOption("--description"), ToolOption("--tags"), ToolOption("--default-queue-type"),
      ]
    ) { (call) throws(EngineError) in
      let name = call.words[0]
      guard call.broker.metadata.hosts[name] == nil else {
        return .tag(
          "Adding vhost \"\(name)\" ...", notices: ["it exists already, and is unchanged"])
      }
      let metadata: JSON = [
        "description": .string(call.arguments.option("--description") ?? ""),
        "tags": .string(call.arguments.option("--tags") ?? ""),
        "default_queue_type": .optional(call.arguments.option("--default-queue-type")),
      ]
      try DefinitionEditor(call.broker).add(
        Definition(.host, ["name": .string(name), "metadata": metadata]))
      return .tag("Adding vhost \"\(name)\" ...", notices: [])
    },
    Subcommand(
      name: "delete_vhost", facts: .dropsObject, wordCount: 1, syntax: "VHOST",
      summary: "Removes a virtual host and everything in it."
    ) { (call) throws(EngineError) in
      guard let host = call.broker.metadata.hosts[call.words[0]] else {
        throw refused("Virtual host '\(call.words[0])' does not exist")
      }
      try DefinitionEditor(call.broker).delete(host)
      return .tag("Deleting vhost \"\(host.name)\" ...", notices: [])
    },
    Subcommand(
      name: "list_vhosts", wordCount: 0, syntax: "[COLUMN …]", summary: "Lists virtual hosts.",
      optionalCount: .max
    ) { (call) throws(EngineError) in
      var rows = ListRows()
      for host in call.broker.metadata.sortedHosts {
        rows.add([
          ("name", host.name), ("description", host.description), ("tracing", "false"),
          ("tags", "[\(host.tags.joined(separator: ", "))]"),
          ("default_queue_type", host.defaultQueueKind?.rawValue ?? "undefined"),
        ])
      }
      let names = ["name", "description", "tags", "default_queue_type", "tracing"]
      return .rows(rows.list(try call.columns(names, ["name"])))
    },
    Subcommand(
      name: "set_permissions", wordCount: 4, syntax: "[-p VHOST] USER CONFIGURE WRITE READ",
      summary:
        "Sets name patterns for the resources that a user may configure, write to and read from."
    ) { (call) throws(EngineError) in
      let (user, host) = (try call.user(call.words[0]), try call.host())
      try DefinitionEditor(call.broker).add(
        Definition(
          .permission,
          [
            "user": .string(user.name), "vhost": .string(host.name),
            "configure": .string(call.words[1]), "write": .string(call.words[2]),
            "read": .string(call.words[3]),
          ]))
      return .tag(
        "Setting permissions for user \"\(user.name)\" in vhost \"\(host.name)\" ...", notices: [])
    },
    Subcommand(
      name: "clear_permissions", wordCount: 1, syntax: "[-p VHOST] USER",
      summary: "Revokes a user's access to a virtual host."
    ) { (call) throws(EngineError) in
      let (user, host) = (try call.user(call.words[0]), try call.host())
      DefinitionEditor(call.broker).clearPermissions(of: user.name, in: host.name)
      return .tag(
        "Clearing permissions for user \"\(user.name)\" in vhost \"\(host.name)\" ...", notices: [])
    },
    Subcommand(
      name: "list_permissions", wordCount: 0, syntax: "[-p VHOST]",
      summary: "Lists the permissions in a virtual host."
    ) { (call) throws(EngineError) in
      let host = try call.host()
      var rows = ListRows()
      for user in call.broker.metadata.sortedUsers {
        guard let permissions = user.permissions[host.name] else { continue }
        rows.add([
          ("user", user.name), ("configure", permissions.configure.text),
          ("write", permissions.write.text), ("read", permissions.read.text),
        ])
      }
      return .rows(rows.list(["user", "configure", "write", "read"]))
    },
    Subcommand(
      name: "list_user_permissions", wordCount: 1, syntax: "USER",
      summary: "Lists a user's permissions in all virtual hosts."
    ) { (call) throws(EngineError) in
      var rows = ListRows()
      let user = try call.user(call.words[0])
      for (host, permissions) in zip(user.permissions.sortedNames, user.permissions.sortedValues) {
        rows.add([
          ("vhost", host), ("configure", permissions.configure.text),
          ("write", permissions.write.text), ("read", permissions.read.text),
        ])
      }
      return .rows(rows.list(["vhost", "configure", "write", "read"]))
    },
  ]
}
