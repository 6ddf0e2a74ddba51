import EngineAPI

/// The `definitions.json` format of `rabbitmqctl export_definitions` and the management UI.
enum DefinitionsFile {
  /// The exported definitions as a single row of JSON text.
  static func rows(_ broker: Broker) -> RowList {
    var batch = RowBatch(columnCount: 1)
    batch.append(json(broker).serialized())
    return RowList(columns: [Column("definitions", type: "text", kind: .line)], batch: batch)
  }

  static func json(_ broker: Broker) -> JSON {
    let all = broker.metadata.definitions(ofDurableOnly: false)
    var members = Definition.Kind.allCases.compactMap { kind -> JSON.Member? in
      guard let name = kind.member else { return nil }
      let listed = all.filter { $0.kind == kind && !isPrivate($0, broker) }
      return JSON.Member(name, .array(listed.map { exported($0.json) }))
    }
    let parameters = all.filter { $0.kind == .operatorPolicy }.map(parameter)
    members += [
      JSON.Member("global_parameters", []), JSON.Member("parameters", .array(parameters)),
      JSON.Member("topic_permissions", []), JSON.Member("rabbit_version", .string(rabbitMQVersion)),
      JSON.Member("rabbitmq_version", .string(rabbitMQVersion)),
    ]
    return .object(members.sorted { $0.name < $1.name })
  }

  /// Exclusive queues and their bindings are not exported.
  private static func isPrivate(_ definition: Definition, _ broker: Broker) -> Bool {
    let host = broker.metadata.hosts[definition.json["vhost"]?.stringValue ?? ""]
    let isToQueue = definition.json["destination_type"] == "queue"
    guard definition.kind == .queue || isToQueue else { return false }
    let name = definition.json[isToQueue ? "destination" : "name"]?.stringValue ?? ""
    return host?.queues[name]?.isExclusive == true
  }

  private static func exported(_ json: JSON) -> JSON {
    guard case .object(let members) = json else { return json }
    return .object(members.filter { $0.name != "number" && $0.name != "arguments.typed" })
  }

  private static func parameter(_ policy: Definition) -> JSON {
    guard case .object(let members) = policy.json else { return policy.json }
    return [
      "component": "operator_policy", "name": policy.json["name"] ?? .null,
      "value": .object(members.filter { !["name", "vhost"].contains($0.name) }),
      "vhost": policy.json["vhost"] ?? .null,
    ]
  }

  /// Imports a definitions file. Unsupported definitions are skipped with a notice.
  /// - Returns: a summary of the imported definitions.
  static func importDefinitions(_ bytes: [UInt8], _ broker: Broker) throws(EngineError) -> Outcome {
    let file: JSON
    do throws(JSON.SyntaxError) { file = try JSON(parsing: bytes) } catch {
      throw .usage("the definitions are not valid JSON: \(error.message) at byte \(error.offset)")
    }
    guard case .object(let members) = file else {
      throw .usage("the definitions are not a JSON object")
    }
    // An export of a single virtual host has no `vhosts` member, so accept any known member.
    let known = Set(Definition.Kind.allCases.compactMap(\.member) + ["parameters"])
    guard members.contains(where: { known.contains($0.name) }) else {
      throw .usage("the file contains no queues, exchanges or other known definitions")
    }
    let (said, notices) = try add(file, to: broker)
    return .tag(
      said.isEmpty ? "the file defines nothing" : "imported: " + said.joined(separator: ", "),
      notices: notices.map { Notice($0) })
  }

  /// - Returns: a summary of the counts added for each kind, and notices about skipped definitions.
  static func add(_ file: JSON, to broker: Broker) throws(EngineError)
    -> (counts: [String], notices: [String])
  {
    var said: [String] = []
    var notices: [String] = []
    let order: [Definition.Kind] = [
      .user, .host, .permission, .exchange, .policy, .queue, .binding,
    ]
    for kind in order {
      guard let name = kind.member, case .array(let listed)? = file[name] else { continue }
      let count = try importDefinitions(listed, kind, broker, &notices)
      if count > 0 { said.append("\(count) \(count == 1 ? kind.displayName : name)") }
    }
    try importParameters(file, broker, &notices)
    if case .array(let permissions)? = file["topic_permissions"], !permissions.isEmpty {
      notices.append("skipped: permissions for routing keys, which this broker does not check")
    }
    return (said, notices)
  }

  /// - Returns: the number of definitions imported.
  private static func importDefinitions(
    _ listed: [JSON], _ kind: Definition.Kind, _ broker: Broker, _ notices: inout [String]
  ) throws(EngineError) -> Int {
    var count = 0
    for json in listed {
      do throws(EngineError) {
        try DefinitionEditor(broker).add(Definition(kind, json))
        count += 1
      } catch {
        // A binding may refer to a queue that was skipped.
        let isDangling = kind == .binding && error.category == .usage && !notices.isEmpty
        guard error.category == .unsupported || isDangling else { throw error }
        let name = json["name"]?.stringValue ?? json["destination"]?.stringValue ?? ""
        notices.append("skipped: \(kind.displayName) \(name): \(error.message)")
      }
    }
    return count
  }

  private static func importParameters(
    _ file: JSON, _ broker: Broker, _ notices: inout [String]
  ) throws(EngineError) {
    guard case .array(let parameters)? = file["parameters"] else { return }
    for parameter in parameters {
      let component = parameter["component"]?.stringValue ?? ""
      guard component == "operator_policy", case .object(let members)? = parameter["value"] else {
        let name = parameter["name"]?.stringValue ?? ""
        notices.append("skipped: \(component) \(name): this broker has no such plugin")
        continue
      }
      let names = ["name", "vhost"].map { JSON.Member($0, parameter[$0] ?? .null) }
      try DefinitionEditor(broker).add(Definition(.operatorPolicy, .object(members + names)))
    }
  }
}
