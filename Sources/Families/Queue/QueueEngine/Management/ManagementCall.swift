import EngineAPI

/// An authenticated request to the management API, with the named segments of its path.
struct ManagementCall {
  private static let connectionName = "management API"

  let engine: QueueEngine
  let user: User
  let segments: [String: String]
  let query: [String: String]
  /// An empty object if the request has no body.
  let body: JSON

  var broker: Broker { engine.broker }

  /// A segment of the path; empty if the route has none of that name.
  subscript(segment: String) -> String { segments[segment] ?? "" }

  /// The exchange in a segment. In a path, the default exchange is called `amq.default`.
  func exchangeName(_ segment: String = "exchange") -> String {
    self[segment] == "amq.default" ? "" : self[segment]
  }

  // MARK: - Objects

  func found<Object>(_ object: Object?) throws(EngineError) -> Object {
    guard let object else { throw .objectNotFound }
    return object
  }

  func host() throws(EngineError) -> VirtualHost { try found(broker.metadata.hosts[self["vhost"]]) }

  /// The virtual host in which the request creates an object.
  func targetHost() throws(EngineError) -> VirtualHost {
    if let host = broker.metadata.hosts[self["vhost"]] { return host }
    throw EngineError("not_found", .reference, "vhost_not_found")
  }

  func queue() throws(EngineError) -> Queue { try found(try host().queues[self["queue"]]) }

  func exchange() throws(EngineError) -> Exchange {
    try found(try host().exchanges[exchangeName()])
  }

  /// The virtual host in the path, or else all that the user may see.
  func listedHosts() throws(EngineError) -> [VirtualHost] {
    segments["vhost"] != nil ? [try host()] : broker.metadata.sortedHosts.filter(user.canSee)
  }

  /// Runs AMQP methods as the user, so that the user's permissions apply.
  func connected<Result>(_ work: (QueueSession) throws(EngineError) -> Result) throws(EngineError)
    -> Result
  {
    try engine.withConnection(
      named: Self.connectionName, user: user.name, host: try targetHost().name, work)
  }

  func perform(_ request: QueueRequest) throws(EngineError) {
    _ = try connected { (session) throws(EngineError) in try session.perform(request) }
  }

  // MARK: - Fields of the body

  func require(_ names: String...) throws(EngineError) {
    let missing = names.filter { body[$0] == nil }.map { "{key_missing,\($0)}" }
    if !missing.isEmpty { throw .usage("[\(missing.joined(separator: ","))]") }
  }

  /// Refuses a field that RabbitMQ honors and Loupe does not, unless it has one of these values.
  func refuse(_ name: String, unless harmless: JSON...) throws(EngineError) {
    guard let value = body[name], value != .null, !harmless.contains(value) else { return }
    throw .usage("Loupe does not support \"\(name)\": \(value.serialized().prefix(80))")
  }

  func text(_ name: String) throws(EngineError) -> String? {
    guard let value = body[name], value != .null else { return nil }
    guard let text = value.stringValue else { throw .usage("\(name)_not_string") }
    return text
  }

  func routingKey() throws(EngineError) -> String {
    let key = try text("routing_key") ?? ""
    guard key.utf8.count <= 255 else { throw .usage("routing_key is limited to 255 bytes") }
    return key
  }

  /// A number, which may be written as a string.
  func integer(_ name: String, atLeast minimum: Int = 0) throws(EngineError) -> Int? {
    guard let value = body[name], value != .null else { return nil }
    guard let number = Int(value.stringValue ?? value.serialized()), number >= minimum else {
      throw .usage("\(name) must be \(minimum == 0 ? "a non-negative" : "an") integer")
    }
    return number
  }

  /// Those of the flags that the body sets.
  func flags(_ flags: AMQPMethod.Flag...) throws(EngineError) -> [AMQPMethod.Flag] {
    var set: [AMQPMethod.Flag] = []
    for flag in flags {
      switch body[flag.rawValue] {
      case .bool(true), .string("true"): set.append(flag)
      case nil, .bool(false), .string("false"): continue
      default: throw .usage("\(flag.rawValue) must be true or false")
      }
    }
    return set
  }

  /// RabbitMQ also accepts `[]` for an empty table.
  func table(_ name: String) throws(EngineError) -> FieldTable {
    guard let value = body[name], value != .null, value != [] else { return [] }
    guard let fields = FieldValue(value)?.table else { throw .usage("\(name) must be an object") }
    try Self.checkStorable(.table(fields))
    return fields
  }

  private static func checkStorable(_ value: FieldValue) throws(EngineError) {
    switch value {
    case .void: throw .usage("null_not_allowed")
    case .array(let elements): for element in elements { try checkStorable(element) }
    case .table(let fields):
      for field in fields {
        guard field.name.utf8.count <= 255 else { throw .usage("a key is limited to 255 bytes") }
        try checkStorable(field.value)
      }
    default: break
    }
  }
}

/// The management API privileges granted by a user's tags.
extension User {
  var isAdministrator: Bool { tags.contains("administrator") }
  var isMonitor: Bool { isAdministrator || tags.contains("monitoring") }
  var isPolicymaker: Bool { isAdministrator || tags.contains("policymaker") }
  var isManagementUser: Bool { isMonitor || isPolicymaker || tags.contains("management") }

  func canSee(_ host: VirtualHost) -> Bool { isMonitor || permissions[host.name] != nil }
}

extension JSON {
  /// An object with more members, which replace those of the same names.
  func merging(_ other: JSON) -> JSON {
    guard case .object(let members) = self, case .object(let added) = other else { return self }
    return .object(members.filter { other[$0.name] == nil } + added)
  }

  static func optional(_ text: String?) -> JSON { text.map { .string($0) } ?? .null }
}
