import EngineAPI

/// The parameters of `exchange.declare`.
struct ExchangeSpec {
  var name: String
  var type = "direct"
  var isDurable = false
  var isAutoDelete = false
  var isInternal = false
  var arguments: FieldTable = []
}

/// Exchanges and their bindings.
extension Broker {
  /// Creates an exchange, or checks that the existing one is equivalent.
  func declare(_ plan: ExchangeSpec, by connection: Connection) throws(EngineError) {
    let host = connection.host
    let (kind, isDelayed) = try Self.kind(of: plan)
    try Self.refuseDefault(plan.name)
    try connection.checkAccess(.configure, "exchange", plan.name)
    let resource = host.resource("exchange", plan.name)
    if let existing = host.exchanges[plan.name] {
      try Equivalence.check("type", resource, current: existing.typeName, plan.type)
      try Equivalence.check("durable", resource, current: existing.isDurable, plan.isDurable)
      try Equivalence.check(
        "auto_delete", resource, current: existing.isAutoDelete, plan.isAutoDelete)
      try Equivalence.check("internal", resource, current: existing.isInternal, plan.isInternal)
      return try Equivalence.check(
        ["alternate-exchange"], resource, current: existing.arguments, plan.arguments)
    }
    try Self.refuseReserved("exchange", plan.name)
    if let alternate = plan.arguments[field: "alternate-exchange"] {
      guard let name = alternate.string else {
        throw .precondition(
          "invalid type '\(alternate.typeName)' for arg 'alternate-exchange' in \(resource)")
      }
      try connection.checkAccess(.read, "exchange", plan.name)
      try connection.checkAccess(.write, "exchange", name)
    }
    let exchange = Exchange(
      name: plan.name, kind: kind, isDelayed: isDelayed, isDurable: plan.isDurable,
      isAutoDelete: plan.isAutoDelete, isInternal: plan.isInternal, arguments: plan.arguments)
    add(exchange, to: host)
    if exchange.isDurable { wal.define(.exchange(exchange, in: host)) }
  }

  private static func kind(of plan: ExchangeSpec) throws(EngineError) -> (Exchange.Kind, Bool) {
    if plan.type == Exchange.delayedType {
      guard let name = plan.arguments[field: "x-delayed-type"]?.string,
        let kind = Exchange.Kind(rawValue: name)
      else {
        throw .precondition(
          "Invalid argument, 'x-delayed-type' must be an existing exchange type",
          hint: "arguments={\"x-delayed-type\": \"direct\"}")
      }
      return (kind, true)
    }
    guard let kind = Exchange.Kind(rawValue: plan.type) else {
      let known = Exchange.Kind.allCases.map(\.rawValue) + [Exchange.delayedType]
      throw .amqp(
        .commandInvalid, "unknown exchange type '\(plan.type)'",
        hint: NearestName.hint(plan.type, among: known)
          ?? "types are \(known.joined(separator: ", "))")
    }
    return (kind, false)
  }

  static func refuseDefault(_ name: String) throws(EngineError) {
    guard name.isEmpty else { return }
    throw .amqp(
      .accessRefused, "operation not permitted on the default exchange",
      hint: "Every queue is permanently bound to the default exchange by its own name.")
  }

  static func refuseReserved(_ kind: String, _ name: String) throws(EngineError) {
    guard name.hasPrefix("amq.") else { return }
    throw .amqp(.accessRefused, "\(kind) name '\(name)' contains reserved prefix 'amq.*'")
  }

  func add(_ exchange: Exchange, to host: VirtualHost) {
    host.add(exchange)
    host.applyPolicies(to: exchange)
    cluster?.noteAdded(.exchange(exchange, in: host), isDurable: exchange.isDurable, at: clock.now)
    changeCount += 1
  }

  func deleteExchange(_ name: String, ifUnused: Bool, by connection: Connection)
    throws(EngineError)
  {
    let host = connection.host
    try Self.refuseDefault(name)
    if name.hasPrefix("amq.") {
      throw .amqp(
        .accessRefused, "deletion of system \(host.resource("exchange", name)) not allowed")
    }
    try connection.checkAccess(.configure, "exchange", name)
    guard let exchange = host.exchanges[name] else { return }
    if ifUnused, !exchange.bindings.isEmpty {
      throw .precondition("\(host.resource("exchange", name)) in use")
    }
    delete(exchange, of: host)
  }

  func delete(_ exchange: Exchange, of host: VirtualHost) {
    guard host.exchanges[exchange.name] === exchange else { return }
    host.removeExchange(exchange.name)
    cluster?.noteDeleted(.exchange(exchange, in: host))
    changeCount += 1
    if exchange.isDurable { wal.drop(.exchange(exchange, in: host)) }
    for binding in exchange.sortedBindings { remove(binding, of: host, deletesSource: false) }
    for binding in exchange.sources { remove(binding, of: host) }
    if exchange.isDelayed { delayed.removeAll(heldBy: exchange, in: host) }
  }

  /// Binds a destination to an exchange. An existing identical binding is left unchanged.
  func bind(_ plan: BindingSpec, by connection: Connection) throws(EngineError) {
    let (source, destination) = try endpoints(of: plan, by: connection)
    if source.kind == .headers { try HeaderMatch.check(plan.arguments) }
    if case .queue(let queue) = destination {
      try cluster?.expectUp(queue)
      try connection.checkOwnership(of: queue)
    }
    guard source.bindings[Binding.id(destination, plan.routingKey, plan.arguments)] == nil else {
      return
    }
    let binding = Binding(
      source: source, destination: destination, routingKey: plan.routingKey,
      arguments: plan.arguments)
    add(binding, in: connection.host)
  }

  func add(_ binding: Binding, in host: VirtualHost) {
    if binding.isDurable { wal.define(.binding(binding, in: host)) }
    cluster?.noteAdded(.binding(binding, in: host), isDurable: binding.isDurable, at: clock.now)
    binding.source.add(binding)
    switch binding.destination {
    case .queue(let queue): queue.sources.append(binding)
    case .exchange(let exchange): exchange.sources.append(binding)
    }
    changeCount += 1
  }

  func unbind(_ plan: BindingSpec, by connection: Connection) throws(EngineError) {
    let host = connection.host
    // Unbinding a missing exchange or queue is a no-op.
    if host.exchanges[plan.source] == nil, !plan.source.isEmpty { return }
    if plan.isQueue ? host.queues[plan.destination] == nil : host.exchanges[plan.destination] == nil
    {
      return
    }
    let (source, destination) = try endpoints(of: plan, by: connection)
    let id = Binding.id(destination, plan.routingKey, plan.arguments)
    // Earlier releases stored a client's arguments with JSON's types only.
    let asJSON = FieldValue(plan.arguments.json)?.table ?? plan.arguments
    let storedID = Binding.id(destination, plan.routingKey, asJSON)
    guard let binding = source.bindings[id] ?? source.bindings[storedID] else { return }
    if case .queue(let queue) = destination { try connection.checkOwnership(of: queue) }
    remove(binding, of: host)
  }

  /// Resolves a binding's source and destination, and checks the user's permissions on both.
  private func endpoints(of plan: BindingSpec, by connection: Connection) throws(EngineError)
    -> (Exchange, Destination)
  {
    let host = connection.host
    let kind = plan.isQueue ? "queue" : "exchange"
    try connection.checkAccess(.write, kind, plan.destination)
    if !plan.isQueue { try Self.refuseDefault(plan.destination) }
    try Self.refuseDefault(plan.source)
    try connection.checkAccess(.read, "exchange", plan.source)
    let source = try host.exchange(plan.source)
    guard plan.isQueue else { return (source, .exchange(try host.exchange(plan.destination))) }
    return (source, .queue(try host.queue(plan.destination)))
  }

  /// - Parameter deletesSource: whether to delete an auto-delete exchange along with its last
  ///   binding.
  func remove(_ binding: Binding, of host: VirtualHost, deletesSource: Bool = true) {
    let source = binding.source
    source.remove(binding)
    switch binding.destination {
    case .queue(let queue): queue.sources.remove(binding)
    case .exchange(let exchange): exchange.sources.remove(binding)
    }
    changeCount += 1
    if binding.isDurable { wal.drop(.binding(binding, in: host)) }
    cluster?.noteDeleted(.binding(binding, in: host))
    if deletesSource, source.isAutoDelete, source.bindings.isEmpty { delete(source, of: host) }
  }
}

/// The parameters of a bind or unbind request.
struct BindingSpec {
  var source: String
  var destination: String
  var isQueue = true
  var routingKey = ""
  var arguments: FieldTable = []
}
