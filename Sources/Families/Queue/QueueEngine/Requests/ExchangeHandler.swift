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

/// The parameters of a bind or unbind request.
struct BindingSpec {
  var source: String
  var destination: String
  var isQueue = true
  var routingKey = ""
  var arguments: FieldTable = []
}

/// Validates and runs a channel's requests to declare, delete, bind and unbind exchanges, and to
/// bind and unbind queues.
struct ExchangeHandler {
  let broker: Broker
  let channel: Channel

  private var connection: Connection { channel.connection }

  func declare(_ request: QueueRequest) throws(EngineError) {
    guard !request.has(.passive) else {
      try Self.refuseDefault(request[.exchange])
      _ = try connection.host.exchange(request[.exchange])
      return
    }
    let plan = ExchangeSpec(
      name: request[.exchange], type: request[.type], isDurable: request.has(.durable),
      isAutoDelete: request.has(.autoDelete), isInternal: request.has(.internal),
      arguments: request.arguments)
    try declare(plan)
  }

  /// Creates an exchange, or checks that the existing one is equivalent.
  private func declare(_ plan: ExchangeSpec) throws(EngineError) {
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
    if plan.name.hasPrefix("amq.") { throw .reservedName("exchange", plan.name) }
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
    broker.add(exchange, to: host)
    if exchange.isDurable { broker.wal.define(.exchange(exchange, in: host)) }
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
        hint: MissingFeatures.hint(exchangeType: plan.type) ?? NearestName.hint(
          plan.type, among: known)
          ?? "types are \(known.joined(separator: ", "))")
    }
    return (kind, false)
  }

  private static func refuseDefault(_ name: String) throws(EngineError) {
    guard name.isEmpty else { return }
    throw .amqp(
      .accessRefused, "operation not permitted on the default exchange",
      hint: "Every queue is permanently bound to the default exchange by its own name.")
  }

  func delete(_ name: String, ifUnused: Bool) throws(EngineError) {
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
    broker.delete(exchange, of: host)
  }

  private func binding(_ request: QueueRequest) throws(EngineError) -> BindingSpec {
    let key = request[.routingKey]
    guard request.method == .queueBind || request.method == .queueUnbind else {
      return BindingSpec(
        source: request[.source], destination: request[.destination], isQueue: false,
        routingKey: key, arguments: request.arguments)
    }
    // An empty queue name means the last declared queue. An empty routing key then defaults to its
    // name.
    let name = try channel.resolvedQueueName(request[.queue])
    return BindingSpec(
      source: request[.exchange], destination: name,
      routingKey: key.isEmpty && request[.queue].isEmpty ? name : key, arguments: request.arguments)
  }

  /// Binds a destination to an exchange. An existing identical binding is left unchanged.
  func bind(_ request: QueueRequest) throws(EngineError) {
    let plan = try binding(request)
    let (source, destination) = try endpoints(of: plan)
    if source.kind == .headers { try HeaderMatch.check(plan.arguments) }
    if case .queue(let queue) = destination {
      try broker.cluster?.expectUp(queue)
      try connection.checkOwnership(of: queue)
    }
    guard source.bindings[Binding.id(destination, plan.routingKey, plan.arguments)] == nil else {
      return
    }
    let binding = Binding(
      source: source, destination: destination, routingKey: plan.routingKey,
      arguments: plan.arguments)
    broker.add(binding, in: connection.host)
  }

  func unbind(_ request: QueueRequest) throws(EngineError) {
    let plan = try binding(request)
    let host = connection.host
    // Unbinding a missing exchange or queue is a no-op.
    if host.exchanges[plan.source] == nil, !plan.source.isEmpty { return }
    if plan.isQueue ? host.queues[plan.destination] == nil : host.exchanges[plan.destination] == nil
    {
      return
    }
    let (source, destination) = try endpoints(of: plan)
    let id = Binding.id(destination, plan.routingKey, plan.arguments)
    // Earlier releases stored a client's arguments with JSON's types only.
    let asJSON = FieldValue(plan.arguments.json)?.table ?? plan.arguments
    let storedID = Binding.id(destination, plan.routingKey, asJSON)
    guard let binding = source.bindings[id] ?? source.bindings[storedID] else { return }
    if case .queue(let queue) = destination { try connection.checkOwnership(of: queue) }
    broker.remove(binding, of: host)
  }

  /// Resolves a binding's source and destination, and checks the user's permissions on both.
  private func endpoints(of plan: BindingSpec) throws(EngineError) -> (Exchange, Destination) {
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
}
