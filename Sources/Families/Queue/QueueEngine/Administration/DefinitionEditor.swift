import EngineAPI

/// Adds and removes definitions, for the journal's replay, a cluster's catalog, imports and the
/// administration tools. Unlike a client's request, a change is not checked against permissions.
struct DefinitionEditor {
  private let broker: Broker

  init(_ broker: Broker) { self.broker = broker }

  /// Creates the object that a definition describes, unless it exists.
  /// - Throws: if the definition is invalid.
  func add(_ definition: Definition) throws(EngineError) {
    broker.changeCount += 1
    switch definition.kind {
    case .host: try addHost(definition)
    case .user: try addUser(definition)
    case .permission: try addPermission(definition)
    case .policy, .operatorPolicy: try addPolicy(definition)
    case .exchange: try addExchange(definition)
    case .queue: try addQueue(definition)
    case .binding: try addBinding(definition)
    case .setting:
      broker.wal.syncPolicy =
        BrokerWAL.SyncPolicy(rawValue: try definition.text("value")) ?? .confirm
      broker.wal.define(definition)
    }
  }

  /// False while the journal or a cluster's catalog is applied. These can hold definitions that an
  /// earlier release accepted.
  private var isAddingNewDefinition: Bool {
    !broker.wal.isReplaying && broker.cluster?.applied == nil
  }

  private func addHost(_ definition: Definition) throws(EngineError) {
    let name = try definition.text("name")
    let host = broker.metadata.hosts[name] ?? VirtualHost(name: name)
    let details = Definition(.host, definition.json["metadata"] ?? definition.json)
    let kind = try Self.queueKind(
      details.json["default_queue_type"] ?? definition.json["default_queue_type"])
    // A stored definition is complete, but a client's may leave the type as it is.
    if kind != nil || !isAddingNewDefinition { host.defaultQueueKind = kind }
    host.description = details.json["description"]?.stringValue ?? host.description
    host.tags = details.strings("tags")
    broker.metadata.add(host)
    broker.wal.define(.host(host))
  }

  /// Reads a `default_queue_type`. RabbitMQ exports a missing one as "undefined".
  private static func queueKind(_ type: JSON?) throws(EngineError) -> Queue.Kind? {
    guard let type, type != .null, type != "undefined", type != "" else { return nil }
    guard let kind = type.stringValue.flatMap(Queue.Kind.init) else {
      throw .usage("invalid_queue_type", hint: "The queue types are classic, quorum and stream.")
    }
    return kind
  }

  private func addUser(_ definition: Definition) throws(EngineError) {
    let name = try definition.text("name")
    let hash: [UInt8]
    if let text = definition.json["password_hash"]?.stringValue {
      guard let bytes = Base64.bytes(of: text) else {
        throw .usage("password_hash is not valid base64")
      }
      if isAddingNewDefinition, !bytes.isEmpty,
        let algorithm = definition.json["hashing_algorithm"]?.stringValue, !algorithm.isEmpty,
        algorithm != Password.algorithm(of: bytes)
      {
        throw .usage("the password_hash of user '\(name)' was not made by \(algorithm)")
      }
      hash = bytes
    } else {
      hash = Password.hash(
        definition.json["password"]?.stringValue ?? "", salt: broker.names.makeSalt())
    }
    let user = broker.metadata.users[name] ?? User(name: name, passwordHash: hash)
    user.passwordHash = hash
    user.tags = definition.strings("tags")
    broker.metadata.add(user)
    broker.wal.define(.user(user))
  }

  private func addPermission(_ definition: Definition) throws(EngineError) {
    let name = try definition.text("user")
    let host = try definition.text("vhost")
    guard let user = broker.metadata.users[name], broker.metadata.hosts[host] != nil else {
      throw .usage(
        "a permission refers to user '\(name)' and vhost '\(host)', but one of them does not exist")
    }
    let permissions = Permissions(
      configure: try NamePattern(try definition.text("configure")),
      write: try NamePattern(try definition.text("write")),
      read: try NamePattern(try definition.text("read")))
    user.permissions[host] = permissions
    broker.wal.define(.permission(permissions, of: user, in: host))
  }

  private func addPolicy(_ definition: Definition) throws(EngineError) {
    let host = try existingHost(definition)
    let isOperators = definition.kind == .operatorPolicy
    let target = definition.json["apply-to"]?.stringValue ?? "all"
    guard let target = Policy.Target(rawValue: target) else {
      throw .usage(
        "Validation failed: apply-to '\(target)' unrecognised; should be 'queues', 'exchanges' or "
          + "'all'")
    }
    let policy = Policy(
      name: try definition.text("name"), pattern: try NamePattern(try definition.text("pattern")),
      target: target, priority: definition.number("priority") ?? 0,
      definition: try definition.table("definition"))
    try Policy.check(policy.definition, isOperatorPolicy: isOperators)
    if isAddingNewDefinition { try Policy.checkEnumValues(policy.definition) }
    if broker.cluster != nil { try ClusterContext.check(policy.definition) }
    broker.inertSettings.formUnion(InertSettings.names(inPolicy: policy.definition))
    if isOperators {
      host.operatorPolicies.removeAll { $0.isNamed(policy.name) }
      host.operatorPolicies.append(policy)
    } else {
      host.policies.removeAll { $0.isNamed(policy.name) }
      host.policies.append(policy)
    }
    broker.wal.define(.policy(policy, in: host, isOperatorPolicy: isOperators))
    try broker.applyPolicies(in: host)
  }

  private func existingHost(_ definition: Definition) throws(EngineError) -> VirtualHost {
    let name = definition.json["vhost"]?.stringValue ?? VirtualHost.defaultName
    guard let host = broker.metadata.hosts[name] else {
      throw .usage(
        "Please create virtual host \"\(name)\" prior to importing definitions.",
        hint: "rabbitmqctl add_vhost \(name)")
    }
    return host
  }

  private func addExchange(_ definition: Definition) throws(EngineError) {
    let host = try existingHost(definition)
    let name = try definition.text("name")
    if name.isEmpty || name.hasPrefix("amq.") || host.exchanges[name] != nil { return }
    let type = try definition.text("type")
    let arguments = try definition.table("arguments")
    let isDelayed = type == Exchange.delayedType
    let kindName = isDelayed ? arguments[field: "x-delayed-type"]?.string ?? "" : type
    guard let kind = Exchange.Kind(rawValue: kindName) else {
      throw .usage(
        "unknown exchange type '\(type)' of exchange '\(name)'",
        hint: MissingFeatures.hint(exchangeType: type))
    }
    let exchange = Exchange(
      name: name, kind: kind, isDelayed: isDelayed, isDurable: definition.flag("durable"),
      isAutoDelete: definition.flag("auto_delete"), isInternal: definition.flag("internal"),
      arguments: arguments)
    broker.add(exchange, to: host)
    if exchange.isDurable { broker.wal.define(.exchange(exchange, in: host)) }
  }

  private func addQueue(_ definition: Definition) throws(EngineError) {
    let host = try existingHost(definition)
    let name = try definition.text("name")
    if host.queues[name] != nil || name.isEmpty && isAddingNewDefinition { return }
    var plan = QueueSpec(
      name: name, isDurable: definition.flag("durable"),
      isAutoDelete: definition.flag("auto_delete"), arguments: try definition.table("arguments"))
    if let type = definition.json["type"]?.stringValue, type != "classic" {
      plan.arguments.set("x-queue-type", .text(type))
    }
    let resource = host.resource("queue", name)
    plan.kind = try QueueArguments.kind(plan.arguments, resource)
    try QueueArguments.check(plan.arguments, plan.kind, resource)
    if isAddingNewDefinition, plan.kind != .classic {
      try QueueArguments.checkReplicated(plan, resource)
    }
    try broker.cluster?.check(plan, resource)
    plan.isExclusive = broker.cluster?.applied?.isExclusive == true
    // Queue numbers are internal to the journal, so they are ignored in imported files.
    let number =
      broker.wal.isReplaying ? definition.number("number").map { UInt64($0.magnitude) } : nil
    let queue = broker.makeQueue(plan, number: number, in: host)
    if isAddingNewDefinition {
      broker.inertSettings.formUnion(InertSettings.names(inArguments: plan.arguments))
    }
    if queue.isDurable { broker.wal.define(.queue(queue)) }
  }

  private func addBinding(_ definition: Definition) throws(EngineError) {
    let host = try existingHost(definition)
    guard let (source, destination) = try endpoints(of: definition, in: host) else {
      let ends = [try definition.text("source"), try definition.text("destination")]
      throw .usage(
        "a binding connects '\(ends[0])' to '\(ends[1])', but one of them does not exist")
    }
    let arguments = try definition.table("arguments")
    let key = definition.json["routing_key"]?.stringValue ?? ""
    if isAddingNewDefinition {
      if destination.name.isEmpty { return }
      if source.kind == .headers { try HeaderMatch.check(arguments) }
    }
    guard !source.name.isEmpty, source.bindings[Binding.id(destination, key, arguments)] == nil
    else { return }
    let binding = Binding(
      source: source, destination: destination, routingKey: key, arguments: arguments)
    broker.add(binding, in: host)
  }

  private func endpoints(of definition: Definition, in host: VirtualHost) throws(EngineError)
    -> (Exchange, Destination)?
  {
    let name = try definition.text("destination")
    let destination: Destination? =
      definition.json["destination_type"]?.stringValue == "exchange"
      ? host.exchanges[name].map { .exchange($0) } : host.queues[name].map { .queue($0) }
    guard let source = host.exchanges[try definition.text("source")], let destination else {
      return nil
    }
    return (source, destination)
  }

  /// Removes the object that a definition names, if it exists.
  func drop(_ definition: Definition) throws(EngineError) {
    broker.changeCount += 1
    let name = definition.json["name"]?.stringValue ?? ""
    let host = broker.metadata.hosts[
      definition.json["vhost"]?.stringValue ?? VirtualHost.defaultName]
    switch definition.kind {
    case .host: if let host = broker.metadata.hosts[name] { try delete(host) }
    case .user: try deleteUser(name)
    case .permission: clearPermissions(of: try definition.text("user"), in: host?.name ?? "")
    case .policy, .operatorPolicy:
      if let host { try deletePolicy(name, of: host, isOperatorPolicy: definition.kind != .policy) }
    case .exchange:
      if let host, let exchange = host.exchanges[name] { broker.delete(exchange, of: host) }
    case .queue: if let queue = host?.queues[name] { broker.delete(queue) }
    case .binding:
      guard let host, let (source, destination) = try endpoints(of: definition, in: host) else {
        return
      }
      let id = Binding.id(
        destination, definition.json["routing_key"]?.stringValue ?? "",
        try definition.table("arguments"))
      if let binding = source.bindings[id] {
        broker.remove(binding, of: host, deletesSource: false)
      }
    case .setting: broker.wal.syncPolicy = .confirm
    }
  }

  // MARK: - Deletion

  func delete(_ host: VirtualHost) throws(EngineError) {
    for connection in broker.connections.sorted where connection.host === host {
      try broker.forceClose(connection, reason: "vhost '\(host.name)' is deleted")
    }
    for queue in host.sortedQueues { broker.delete(queue) }
    for exchange in host.sortedExchanges { broker.delete(exchange, of: host) }
    broker.metadata.remove(host)
    broker.wal.drop(.host(host))
    broker.changeCount += 1
  }

  func deleteUser(_ name: String) throws(EngineError) {
    guard let user = broker.metadata.removeUser(named: name) else { return }
    broker.wal.drop(.user(user))
    broker.changeCount += 1
    for connection in broker.connections.sorted where connection.user === user {
      try broker.forceClose(connection, reason: "user '\(name)' is deleted")
    }
  }

  func clearPermissions(of name: String, in host: String) {
    guard let user = broker.metadata.users[name],
      let old = user.permissions.removeValue(forKey: host)
    else {
      return
    }
    broker.wal.drop(.permission(old, of: user, in: host))
    broker.changeCount += 1
  }

  func deletePolicy(_ name: String, of host: VirtualHost, isOperatorPolicy: Bool)
    throws(EngineError)
  {
    let policies = isOperatorPolicy ? host.operatorPolicies : host.policies
    guard let policy = policies.first(where: { $0.isNamed(name) }) else { return }
    if isOperatorPolicy {
      host.operatorPolicies.removeAll { $0.isNamed(name) }
    } else {
      host.policies.removeAll { $0.isNamed(name) }
    }
    broker.wal.drop(.policy(policy, in: host, isOperatorPolicy: isOperatorPolicy))
    try broker.applyPolicies(in: host)
  }
}
