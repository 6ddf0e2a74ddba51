import EngineAPI

extension ControlTool {
  /// The subcommands that manage policies and operator policies.
  static let policySubcommands: [Subcommand] = [
    setPolicySubcommand("set_policy", isOperatorPolicy: false),
    setPolicySubcommand("set_operator_policy", isOperatorPolicy: true),
    clearPolicySubcommand("clear_policy", isOperatorPolicy: false),
    clearPolicySubcommand("clear_operator_policy", isOperatorPolicy: true),
    listPoliciesSubcommand("list_policies", isOperatorPolicy: false),
    listPoliciesSubcommand("list_operator_policies", isOperatorPolicy: true),
  ]

  private static func setPolicySubcommand(_ name: String, isOperatorPolicy: Bool) -> Subcommand {
    Subcommand(
      name: name, wordCount: 3,
      syntax: "[-p VHOST] [--priority N] [--apply-to queues|exchanges|all] NAME PATTERN DEFINITION",
      summary: isOperatorPolicy
        ? "Sets an operator policy, which limits queues regardless of their arguments and policies."
        : "Sets a policy for all queues and exchanges whose names match a pattern.",
      options: [ToolOption("--priority"), ToolOption("--apply-to")]
    ) { (call) throws(EngineError) in
      let host = try call.host()
      guard let definition = try? JSON(parsing: call.words[2]), case .object = definition else {
        throw .usage("JSON decoding error: '\(call.words[2])' is not an object")
      }
      let priority = call.arguments.option("--priority") ?? "0"
      guard let number = Int(priority) else {
        throw .usage("\"\(priority)\" priority must be a number")
      }
      try call.broker.add(
        Definition(
          isOperatorPolicy ? .operatorPolicy : .policy,
          [
            "name": .string(call.words[0]), "pattern": .string(call.words[1]),
            "definition": definition, "priority": .int(number), "vhost": .string(host.name),
            "apply-to": .string(
              call.arguments.option("--apply-to") ?? (isOperatorPolicy ? "queues" : "all")),
          ]))
      return .tag(
        "Setting \(isOperatorPolicy ? "operator " : "")policy \"\(call.words[0])\" for pattern "
          + "\"\(call.words[1])\" to \"\(call.words[2])\" with priority \"\(number)\" for vhost "
          + "\"\(host.name)\" ...", notices: [])
    }
  }

  private static func clearPolicySubcommand(_ name: String, isOperatorPolicy: Bool) -> Subcommand {
    Subcommand(
      name: name, wordCount: 1, syntax: "[-p VHOST] NAME",
      summary: isOperatorPolicy ? "Removes an operator policy." : "Removes a policy."
    ) {
      (call) throws(EngineError) in
      let host = try call.host()
      let policies = isOperatorPolicy ? host.operatorPolicies : host.policies
      guard policies.contains(where: { $0.name == call.words[0] }) else {
        throw refused("Parameter does not exist", hint: "rabbitmqctl list_policies")
      }
      try call.broker.deletePolicy(call.words[0], of: host, isOperatorPolicy: isOperatorPolicy)
      return .tag("Clearing policy \"\(call.words[0])\" on vhost \"\(host.name)\" ...", notices: [])
    }
  }

  private static func listPoliciesSubcommand(_ name: String, isOperatorPolicy: Bool) -> Subcommand {
    Subcommand(
      name: name, wordCount: 0, syntax: "[-p VHOST]",
      summary: "Lists the \(isOperatorPolicy ? "operator " : "")policies in a virtual host."
    ) { (call) throws(EngineError) in
      let host = try call.host()
      var rows = ListRows()
      for policy in isOperatorPolicy ? host.operatorPolicies : host.policies {
        rows.add([
          ("vhost", host.name), ("name", policy.name), ("pattern", policy.pattern.text),
          ("apply-to", policy.target.rawValue),
          ("definition", policy.definition.json.serialized()),
          ("priority", "\(policy.priority)"),
        ])
      }
      return .rows(
        rows.list(["vhost", "name", "pattern", "apply-to", "definition", "priority"]))
    }
  }

  private static let definitionsFormat = ToolOption(
    "--format", nil, .oneOf(["json"], hint: "Definitions are read and written as JSON."))

  /// The subcommands that purge and delete queues, close connections, and import and export
  /// definitions.
  static let queueSubcommands: [Subcommand] = [
    Subcommand(
      name: "purge_queue", wordCount: 1, syntax: "[-p VHOST] QUEUE",
      summary: "Deletes a queue's ready messages; unacknowledged messages are kept."
    ) { (call) throws(EngineError) in
      let host = try call.host()
      _ = try call.broker.purge(try host.queue(call.words[0]))
      return .tag("Purging queue '\(call.words[0])' in vhost '\(host.name)' ...", notices: [])
    },
    Subcommand(
      name: "delete_queue", wordCount: 1, syntax: "[-p VHOST] QUEUE [--if-empty] [--if-unused]",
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
      let other = call.broker.listedBrokers.first {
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
    Subcommand(
      name: "export_definitions", wordCount: 0, syntax: "[-]",
      summary: "Exports all definitions in the format of definitions.json.", optionalCount: 1,
      options: [definitionsFormat]
    ) { (call) throws(EngineError) in
      if let file = call.words.first, file != "-" {
        throw .usage(
          "this command cannot open files at the prompt", hint: "\\copy definitions to \(file)")
      }
      return .rows(DefinitionsFile.rows(call.broker))
    },
    Subcommand(
      name: "import_definitions", wordCount: 0, syntax: "[JSON]",
      summary: "Imports a definitions.json file. Existing objects are kept.",
      optionalCount: 1, options: [definitionsFormat]
    ) { (call) throws(EngineError) in
      let bytes =
        call.arguments.attachment.isEmpty
        ? Array((call.words.first ?? "").utf8) : call.arguments.attachment
      if bytes.isEmpty || call.arguments.attachment.isEmpty && bytes.first != UInt8(ascii: "{") {
        let file = call.words.first ?? "definitions.json"
        throw .usage(
          "this command cannot open files at the prompt", hint: "\\copy definitions from \(file)")
      }
      return try DefinitionsFile.importDefinitions(bytes, call.broker)
    },
  ]
}
