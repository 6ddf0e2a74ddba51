import EngineAPI

/// `/api/bindings`, and the bindings of one queue or exchange.
extension ManagementAPI {
  static let bindingRoutes: [Route] =
    [
      .get("bindings", .member, listBindings), .get("bindings/:vhost", .member, listBindings),
      .get("queues/:vhost/:queue/bindings", .member, bindingsOfQueue),
      .get("exchanges/:vhost/:exchange/bindings/source", .member, bindingsFromExchange),
      .get("exchanges/:vhost/:exchange/bindings/destination", .member, bindingsToExchange),
    ]
    + ["q/:queue", "e/:destination"].flatMap { destination -> [Route] in
      let path = "bindings/:vhost/e/:exchange/" + destination
      return [
        .get(path, .member, listBindingsBetween), .on("POST", path, .member, bind),
        .get(path + "/:key", .member, showBinding), .on("DELETE", path + "/:key", .member, unbind),
      ]
    }

  /// A binding, which may be the implicit one of a queue to the default exchange.
  private struct Entry {
    var plan: BindingSpec

    init(_ plan: BindingSpec) { self.plan = plan }

    init(_ binding: Binding) {
      plan = BindingSpec(
        source: binding.source.name, destination: binding.destination.name,
        isQueue: binding.destination.kind == "queue", routingKey: binding.routingKey,
        arguments: binding.arguments)
    }

    init(implicit queue: Queue) {
      plan = BindingSpec(source: "", destination: queue.name, routingKey: queue.name)
    }

    /// A hash of the arguments, or empty if there are none. The hash function differs from
    /// RabbitMQ's.
    var argumentsHash: String {
      var sorted = plan.arguments
      sorted.sortByName()
      return sorted.isEmpty ? "" : String(StableHash.hash(sorted.typedText), radix: 36)
    }

    /// Identifies the binding among those between the same source and destination.
    var propertiesKey: String {
      let (key, hash) = (URLText.encoded(plan.routingKey, isForm: true), argumentsHash)
      return key.isEmpty || !hash.isEmpty ? key + "~" + hash : key
    }

    func json(in host: VirtualHost) -> JSON {
      [
        "source": .string(plan.source), "vhost": .string(host.name),
        "destination": .string(plan.destination),
        "destination_type": plan.isQueue ? "queue" : "exchange",
        "routing_key": .string(plan.routingKey), "arguments": plan.arguments.json,
        "properties_key": .string(propertiesKey),
      ]
    }

    func request(isBinding: Bool) -> QueueRequest {
      var request =
        plan.isQueue
        ? QueueRequest(
          isBinding ? .queueBind : .queueUnbind, [.queue: plan.destination, .exchange: plan.source])
        : QueueRequest(
          isBinding ? .exchangeBind : .exchangeUnbind,
          [.destination: plan.destination, .source: plan.source])
      (request[.routingKey], request.arguments) = (plan.routingKey, plan.arguments)
      return request
    }
  }

  private static func entries(from exchange: Exchange, in host: VirtualHost) -> [Entry] {
    exchange.name.isEmpty
      ? host.sortedQueues.map(Entry.init(implicit:)) : exchange.sortedBindings.map { Entry($0) }
  }

  private static func entries(sorting bindings: some Sequence<Binding>) -> [Entry] {
    bindings.map { (key: ($0.source.name, $0.id), entry: Entry($0)) }
      .sorted { $0.key < $1.key }.map(\.entry)
  }

  private static func list(_ entries: [Entry], _ call: ManagementCall) throws(EngineError) -> JSON {
    let host = try call.host()
    return .array(entries.map { $0.json(in: host) })
  }

  private static func listBindings(_ call: ManagementCall) throws(EngineError) -> JSON {
    .array(
      try call.listedHosts().flatMap { host in
        host.sortedExchanges.flatMap { entries(from: $0, in: host) }.map { $0.json(in: host) }
      })
  }

  private static func bindingsOfQueue(_ call: ManagementCall) throws(EngineError) -> JSON {
    let queue = try call.queue()
    return try list([Entry(implicit: queue)] + entries(sorting: queue.sources), call)
  }

  private static func bindingsFromExchange(_ call: ManagementCall) throws(EngineError) -> JSON {
    try list(entries(from: try call.exchange(), in: try call.host()), call)
  }

  private static func bindingsToExchange(_ call: ManagementCall) throws(EngineError) -> JSON {
    try list(entries(sorting: try call.exchange().sources), call)
  }

  /// The source and the destination in the path.
  private static func endpoints(_ call: ManagementCall) -> BindingSpec {
    BindingSpec(
      source: call.exchangeName(),
      destination: call.segments["queue"] ?? call.exchangeName("destination"),
      isQueue: call.segments["queue"] != nil)
  }

  private static func entriesBetween(_ call: ManagementCall) throws(EngineError) -> [Entry] {
    let (host, ends) = (try call.host(), endpoints(call))
    let queue = ends.isQueue ? host.queues[ends.destination] : nil
    if ends.source.isEmpty { return queue.map { [Entry(implicit: $0)] } ?? [] }
    let bindings = ends.isQueue ? queue?.sources : host.exchanges[ends.destination]?.sources
    return entries(sorting: bindings?.filter { $0.source.name == ends.source } ?? [])
  }

  private static func listBindingsBetween(_ call: ManagementCall) throws(EngineError) -> JSON {
    try list(try entriesBetween(call), call)
  }

  private static func namedEntry(_ call: ManagementCall) throws(EngineError) -> Entry {
    let key = URLText.decoded(call["key"].prefix { $0 != "~" }, isForm: true)
    let hash = call["key"].drop { $0 != "~" }.dropFirst()
    return try call.found(
      try entriesBetween(call).first { $0.plan.routingKey == key && $0.argumentsHash == hash })
  }

  private static func showBinding(_ call: ManagementCall) throws(EngineError) -> JSON {
    try namedEntry(call).json(in: try call.host())
  }

  private static func bind(_ call: ManagementCall) throws(EngineError) -> ManagementResponse {
    var entry = Entry(endpoints(call))
    entry.plan.routingKey = try call.routingKey()
    entry.plan.arguments = try call.table("arguments")
    try call.perform(entry.request(isBinding: true))
    let location = [entry.plan.destination, entry.propertiesKey]
      .map { URLText.encoded($0, isForm: false) }.joined(separator: "/")
    return ManagementResponse(201, headers: [("location", location)])
  }

  private static func unbind(_ call: ManagementCall) throws(EngineError) -> ManagementResponse {
    try call.perform(try namedEntry(call).request(isBinding: false))
    return .noContent
  }
}
