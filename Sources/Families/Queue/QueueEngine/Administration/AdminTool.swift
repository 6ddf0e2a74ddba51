import EngineAPI

/// Implements `rabbitmqadmin`. An invocation runs the equivalent command on a temporary
/// connection, or the equivalent command of `rabbitmqctl`.
enum AdminTool {
  static let name = "rabbitmqadmin"
  /// What each `ackmode` does with the fetched messages.
  static let dispositions: [String: Transaction.Disposition] = [
    "ack_requeue_true": .requeue, "ack_requeue_false": .acknowledge,
    "reject_requeue_true": .requeue, "reject_requeue_false": .discard,
  ]

  static func run(_ parts: ArraySlice<[UInt8]>, _ session: QueueSession) throws(EngineError)
    -> Outcome
  {
    if ["help", "--help", "-h"].contains(parts.first.map { String(decoding: $0, as: UTF8.self) }) {
      return .tag(AdminCommandLine.usage, notices: [])
    }
    let line = try AdminCommandLine(parts)
    let broker = session.engine.broker
    let host = line.named("vhost") ?? VirtualHost.defaultName
    let user = line.userName
    do throws(EngineError) {
      if let password = line.loginPassword,
        !Password.matches(password, for: broker.metadata.users[user]?.passwordHash ?? [])
      {
        throw .loginRefused
      }
      guard let account = broker.metadata.users[user] else { throw .loginRefused }
      try checkTags(of: account, line)
      let outcome =
        needsPermissions(account, line)
        ? try session.engine.withConnection(named: name, user: user, host: host) {
          (session) throws(EngineError) in try run(line, session)
        } : try run(line, session)
      if line.arguments.isSet("--quiet"), case .tag(_, let notices) = outcome {
        return .tag("", notices: notices)
      }
      return outcome
    } catch {
      // Clear the scope, because the error closes only the tool's temporary connection.
      var error = error
      error.scope = nil
      throw error
    }
  }

  /// The real tool calls the management API, so the user needs the tag that the API requires.
  private static func checkTags(of user: User, _ line: AdminCommandLine) throws(EngineError) {
    let (tag, hasTag) =
      switch (line.verb, line.kind) {
      case (_, "vhost"), (_, "user"), (_, "users"), (_, "permission"), (_, "permissions"),
        ("close", _):
        ("administrator", user.isAdministrator)
      case (_, "policy"): ("policymaker", user.isPolicymaker)
      default: ("management", user.isManagementUser)
      }
    guard !hasTag else { return }
    throw .amqp(
      .accessRefused, "user '\(user.name)' does not have the \(tag) tag",
      hint: "rabbitmqctl set_user_tags \(user.name) \(tag)")
  }

  /// Whether the user needs permissions in the virtual host. As in the management API, a tag is
  /// enough for administration and monitoring.
  private static func needsPermissions(_ user: User, _ line: AdminCommandLine) -> Bool {
    switch (line.verb, line.kind) {
    case ("list", _), ("show", _): !user.isMonitor
    case (_, "vhost"), (_, "user"), (_, "permission"), (_, "policy"), ("close", _):
      !user.isAdministrator
    default: true
    }
  }

  private static func run(_ line: AdminCommandLine, _ session: QueueSession)
    throws(EngineError) -> Outcome
  {
    let kind = line.kind
    switch line.verb {
    case "declare": return try declare(kind, line, session)
    case "delete": return try delete(kind, line, session)
    case "publish": return try publish(line, session)
    case "get": return try get(line, session)
    case "purge":
      try session.perform(QueueRequest(.queuePurge, [.queue: try requiredArgument("name", line)]))
      return .tag("queue purged", notices: [])
    case "close":
      return try control(["close_connection", try requiredArgument("name", line)], line, session)
    default: return try control(["list_\(kind)"] + line.columns, line, session)
    }
  }

  private static func requiredArgument(_ name: String, _ line: AdminCommandLine) throws(EngineError)
    -> String
  {
    if let value = line.named(name) { return value }
    throw .usage("mandatory argument \"\(name)\" required", hint: "\(name)=…")
  }

  /// Forwards the named arguments that are present, as `name=value` words.
  private static func forwardedArguments(_ names: [String], _ line: AdminCommandLine) -> [String] {
    names.compactMap { name in line.named(name).map { "\(name)=\($0)" } }
  }

  private static func control(
    _ words: [String], options: [String] = [], _ line: AdminCommandLine, _ session: QueueSession
  ) throws(EngineError) -> Outcome {
    let host = line.named("vhost").map { ["-p", $0] } ?? []
    let parts = (options + host + ["--"] + words).map { Array($0.utf8) }
    return try ControlTool.run(parts[...], [], session)
  }

  private static func declare(_ kind: String, _ line: AdminCommandLine, _ session: QueueSession)
    throws(EngineError) -> Outcome
  {
    // Objects declared with this tool are durable by default.
    let durable = "durable=\(line.named("durable") ?? "true")"
    switch kind {
    case "exchange":
      _ = try session.perform(
        ["exchange.declare", try requiredArgument("name", line), durable]
          + forwardedArguments(["type", "auto_delete", "internal", "arguments"], line))
    case "queue":
      _ = try session.perform(
        ["queue.declare", "", "name=\(try requiredArgument("name", line))", durable]
          + forwardedArguments(["auto_delete", "arguments"], line)
          + (line.named("queue_type").map { ["x-queue-type=\($0)"] } ?? []))
    case "binding":
      let isExchange = line.named("destination_type") == "exchange"
      _ = try session.perform(
        [
          isExchange ? "exchange.bind" : "queue.bind", try requiredArgument("destination", line),
          try requiredArgument("source", line),
        ] + forwardedArguments(["routing_key", "arguments"], line))
    case "vhost": try addHost(try requiredArgument("name", line), line, session)
    case "user":
      let name = try requiredArgument("name", line)
      _ = try control(["add_user", name, try requiredArgument("password", line)], line, session)
      let tags = (line.named("tags") ?? "").split(separator: ",").map(String.init)
      _ = try control(["set_user_tags", name] + tags, line, session)
    case "permission":
      _ = try control(
        [
          "set_permissions", try requiredArgument("user", line),
          try requiredArgument("configure", line),
          try requiredArgument("write", line), try requiredArgument("read", line),
        ], line, session)
    default:
      _ = try control(
        [
          "set_policy", try requiredArgument("name", line), try requiredArgument("pattern", line),
          try requiredArgument("definition", line),
        ],
        options: [
          "--priority", line.named("priority") ?? "0", "--apply-to",
          line.named("apply-to") ?? "all",
        ], line, session)
    }
    return .tag("\(kind) declared", notices: [])
  }

  /// The user who creates a virtual host gets all permissions in it.
  private static func addHost(_ host: String, _ line: AdminCommandLine, _ session: QueueSession)
    throws(EngineError)
  {
    let broker = session.engine.broker
    guard broker.metadata.hosts[host] == nil else { return }
    _ = try control(["add_vhost", host], line, session)
    let words = ["-p", host, "--", "set_permissions", line.userName, ".*", ".*", ".*"]
    _ = try ControlTool.run(words.map { Array($0.utf8) }[...], [], session)
  }

  private static func delete(_ kind: String, _ line: AdminCommandLine, _ session: QueueSession)
    throws(EngineError) -> Outcome
  {
    switch kind {
    case "exchange", "queue":
      _ = try session.perform(["\(kind).delete", try requiredArgument("name", line)])
    case "binding":
      let isExchange = line.named("destination_type") == "exchange"
      let key = line.named("properties_key") ?? line.named("routing_key") ?? ""
      _ = try session.perform([
        isExchange ? "exchange.unbind" : "queue.unbind", try requiredArgument("destination", line),
        try requiredArgument("source", line), "routing_key=\(key == "~" ? "" : key)",
      ])
    case "vhost", "user":
      _ = try control(["delete_\(kind)", try requiredArgument("name", line)], line, session)
    case "permission":
      _ = try control(["clear_permissions", try requiredArgument("user", line)], line, session)
    default: _ = try control(["clear_policy", try requiredArgument("name", line)], line, session)
    }
    return .tag("\(kind) deleted", notices: [])
  }

  private static func publish(_ line: AdminCommandLine, _ session: QueueSession) throws(EngineError)
    -> Outcome
  {
    let exchange = line.named("exchange") ?? "amq.default"
    let words =
      [
        "basic.publish", line.named("payload") ?? "",
        "exchange=\(exchange == "amq.default" ? "" : exchange)",
        "routing_key=\(try requiredArgument("routing_key", line))",
      ] + forwardedArguments(["properties"], line)
    let request = try QueueRequest(words: words.map { Array($0.utf8) })
    guard let isRouted = try session.publishConfirmed(request) else {
      throw .precondition("Unable to publish message. Check queue limits.")
    }
    return .tag(isRouted ? "Message published" : "Message published but NOT routed", notices: [])
  }

  /// Fetches messages, and requeues them unless `ackmode` specifies otherwise.
  private static func get(_ line: AdminCommandLine, _ session: QueueSession) throws(EngineError)
    -> Outcome
  {
    let queue = try requiredArgument("queue", line)
    let disposition = dispositions[line.named("ackmode") ?? ""] ?? .requeue
    guard let count = Int(line.named("count") ?? "1"), count >= 0 else {
      throw .usage("count must be a number of messages")
    }
    let records = try session.fetch(count, from: queue, settlingAs: disposition)
    return records.isEmpty ? .tag("No items", notices: []) : .records(records)
  }
}

extension QueueSession {
  /// Runs the prompt command equivalent to a `rabbitmqadmin` line. Both take values as text.
  fileprivate func perform(_ words: [String]) throws(EngineError) -> Outcome {
    try perform(try QueueRequest(words: words.map { Array($0.utf8) }))
  }
}
