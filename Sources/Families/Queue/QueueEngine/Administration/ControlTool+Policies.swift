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
      try DefinitionEditor(call.broker).add(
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
      guard policies.contains(where: { $0.isNamed(call.words[0]) }) else {
        throw refused("Parameter does not exist", hint: "rabbitmqctl list_policies")
      }
      try DefinitionEditor(call.broker).deletePolicy(
        call.words[0], of: host, isOperatorPolicy: isOperatorPolicy)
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
}
