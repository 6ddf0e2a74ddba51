import EngineAPI

/// A piece of persistent broker metadata, such as a queue, a user or a policy.
///
/// It uses the JSON format of `definitions.json`, so the journal, checkpoints and RabbitMQ's export
/// files share one representation. The journal adds a queue's `number`, and `arguments.typed` for
/// arguments that JSON cannot represent.
struct Definition: Equatable, Sendable {
  /// The kind of object defined. The raw value is stored in the journal.
  enum Kind: UInt8, CaseIterable, Sendable {
    case host = 1
    case user, permission, policy, operatorPolicy, exchange, queue, binding, setting

    /// The `definitions.json` member that lists this kind, or nil if there is none.
    var member: String? {
      switch self {
      case .host: "vhosts"
      case .user: "users"
      case .permission: "permissions"
      case .policy: "policies"
      case .operatorPolicy, .setting: nil
      case .exchange: "exchanges"
      case .queue: "queues"
      case .binding: "bindings"
      }
    }

    /// The kind's name in messages.
    var displayName: String {
      switch self {
      case .host: "vhost"
      case .operatorPolicy: "operator policy"
      default: "\(self)"
      }
    }
  }

  var kind: Kind
  var json: JSON

  /// - Parameter arguments: the argument table of an exchange, a queue or a binding.
  init(_ kind: Kind, _ json: JSON, arguments: FieldTable? = nil) {
    (self.kind, self.json) = (kind, json)
    guard let arguments, case .object(var members) = json else { return }
    members.insert(.init("arguments", arguments.json), at: 0)
    if !arguments.isJSON { members.append(.init("arguments.typed", .string(arguments.typedText))) }
    self.json = .object(members)
  }

  static func host(_ host: VirtualHost) -> Definition {
    var metadata: [JSON.Member] = [
      .init("description", .string(host.description)),
      .init("tags", .array(host.tags.map { .string($0) })),
    ]
    if let kind = host.defaultQueueKind {
      metadata.insert(.init("default_queue_type", .string(kind.rawValue)), at: 0)
    }
    return Definition(
      .host, ["limits": [], "metadata": .object(metadata), "name": .string(host.name)])
  }

  static func user(_ user: User) -> Definition {
    Definition(
      .user,
      [
        "hashing_algorithm": .string(Password.algorithm(of: user.passwordHash)), "limits": [:],
        "name": .string(user.name), "password_hash": .string(Base64.text(of: user.passwordHash)),
        "tags": .array(user.tags.map { .string($0) }),
      ])
  }

  static func permission(_ permissions: Permissions, of user: User, in host: String) -> Definition {
    Definition(
      .permission,
      [
        "configure": .string(permissions.configure.text), "read": .string(permissions.read.text),
        "user": .string(user.name), "vhost": .string(host),
        "write": .string(permissions.write.text),
      ])
  }

  static func policy(_ policy: Policy, in host: VirtualHost, isOperatorPolicy: Bool) -> Definition {
    Definition(
      isOperatorPolicy ? .operatorPolicy : .policy,
      [
        "apply-to": .string(policy.target.rawValue),
        "definition": policy.definition.json, "name": .string(policy.name),
        "pattern": .string(policy.pattern.text), "priority": .int(policy.priority),
        "vhost": .string(host.name),
      ])
  }

  static func exchange(_ exchange: Exchange, in host: VirtualHost) -> Definition {
    var members: [JSON.Member] = [
      .init("auto_delete", .bool(exchange.isAutoDelete)),
      .init("durable", .bool(exchange.isDurable)), .init("name", .string(exchange.name)),
      .init("type", .string(exchange.typeName)), .init("vhost", .string(host.name)),
    ]
    if exchange.isInternal { members.append(.init("internal", true)) }
    return Definition(.exchange, .object(members), arguments: exchange.arguments)
  }

  static func queue(_ queue: Queue) -> Definition {
    Definition(
      .queue,
      [
        "auto_delete": .bool(queue.isAutoDelete), "durable": .bool(queue.isDurable),
        "name": .string(queue.name), "number": .int(queue.number),
        "type": .string(queue.kind.rawValue), "vhost": .string(queue.host.name),
      ], arguments: queue.arguments)
  }

  static func binding(_ binding: Binding, in host: VirtualHost) -> Definition {
    Definition(
      .binding,
      [
        "destination": .string(binding.destination.name),
        "destination_type": .string(binding.destination.kind),
        "routing_key": .string(binding.routingKey), "source": .string(binding.source.name),
        "vhost": .string(host.name),
      ], arguments: binding.arguments)
  }

  static func setting(_ name: String, _ value: String) -> Definition {
    Definition(.setting, ["name": .string(name), "value": .string(value)])
  }
}

/// Typed accessors for a definition's JSON members.
extension Definition {
  /// - Throws: `usage` if the member is missing or is not a string.
  func text(_ name: String) throws(EngineError) -> String {
    guard let text = json[name]?.stringValue else {
      throw .usage("a \(kind.displayName) without '\(name)': \(json.serialized().prefix(200))")
    }
    return text
  }

  func flag(_ name: String) -> Bool { json[name] == true || json[name] == "true" }

  func table(_ name: String) throws(EngineError) -> FieldTable {
    if let text = json[name + ".typed"]?.stringValue {
      return try Self.storable(try FieldTable(typedText: text))
    }
    switch json[name] {
    case nil, .null, .array([]): return []
    case .some(let member):
      guard let fields = FieldValue(member)?.table else {
        throw .usage(
          "'\(name)' of a \(kind.displayName) is not an object: \(member.serialized().prefix(200))")
      }
      return try Self.storable(fields)
    }
  }

  /// - Throws: `usage` if recovery could not parse a definition that has this table as a member.
  @discardableResult
  static func storable(_ table: FieldTable) throws(EngineError) -> FieldTable {
    guard table.isEmpty || (try? JSON(parsing: JSON.array([table.json]).serialized())) != nil else {
      throw .usage("a field table is nested too deeply; use fewer than \(JSON.depthMax - 1) levels")
    }
    return table
  }

  func number(_ name: String) -> Int? {
    json[name].flatMap { Int($0.stringValue ?? $0.serialized()) }
  }

  /// Reads a list of strings, either a JSON array or the comma-separated form of older releases.
  func strings(_ name: String) -> [String] {
    switch json[name] {
    case .array(let elements): elements.compactMap(\.stringValue)
    case .string(let text): text.split(separator: ",").map { String($0).trimmed }
    default: []
    }
  }
}
