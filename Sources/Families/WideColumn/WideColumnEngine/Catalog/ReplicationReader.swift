import EngineAPI

/// Reads `WITH replication = {…} AND durable_writes = …`.
///
/// **Source:** Cassandra 4.0, `AbstractReplicationStrategy` and its subclasses, for the validation
/// rules and error messages.
enum ReplicationReader {
  /// The data center of a standalone engine.
  static let dataCenter = "datacenter1"
  private static let factorName = "replication_factor"

  /// The checks that come before IF EXISTS and IF NOT EXISTS are applied.
  static func checkForm(_ properties: [Property], isNew: Bool) throws(EngineError) {
    for property in properties
    where !["durable_writes", "replication"].contains(property.name.text) {
      throw .syntax("Unknown property '\(property.name.text)'", at: property.name.span)
    }
    let entries = try PropertyValues(properties: properties).map("replication")
    if let entries, isNew || !entries.isEmpty, !entries.contains(where: { $0.key == "class" }) {
      throw .configuration("Missing replication strategy class")
    }
    if isNew, entries == nil { throw .invalidRequest("Missing mandatory option 'replication'") }
  }

  static func apply(
    _ properties: [Property], to schema: inout KeyspaceSchema, dataCenters: [String]
  ) throws(EngineError) {
    let values = PropertyValues(properties: properties)
    if let entries = try values.map("replication"),
      let name = entries.first(where: { $0.key == "class" })?.value
    {
      schema.replication = try replication(name, entries, of: schema, dataCenters)
    }
    guard try values.boolean("durable_writes") != false else {
      throw EngineError(
        "ConfigurationException", .unsupported, "durable_writes = false is not supported",
        hint: "Loupe writes every change to the commit log. Remove the option.")
    }
  }

  private static func replication(
    _ name: String, _ entries: [Property.Entry], of schema: KeyspaceSchema, _ dataCenters: [String]
  ) throws(EngineError) -> Replication {
    let className = name.contains(".") ? name : Replication.package + name
    let strategy = String(className.trimmingPrefix(Replication.package))
    var options = entries.filter { $0.key != "class" }
    switch strategy {
    case "SimpleStrategy":
      guard let index = options.firstIndex(where: { $0.key == factorName }) else {
        throw .configuration("SimpleStrategy requires a replication_factor strategy option.")
      }
      options[index].value = try factor(options[index].value)
      try checkNames(options, [factorName], strategy, schema.name)
    case "NetworkTopologyStrategy":
      options = try topology(options, previous: schema.replication.options, dataCenters)
      try checkNames(options, dataCenters, strategy, schema.name)
    case "LocalStrategy":
      throw .invalidRequest(
        "Unable to use given strategy class: LocalStrategy is reserved for internal use.")
    case "OldNetworkTopologyStrategy":
      throw .configuration(
        "The support for the OldNetworkTopologyStrategy has been removed in C* version 4.0. The"
          + " keyspace strategy should be switch to NetworkTopologyStrategy")
    default: throw .configuration("Unable to find replication strategy class '\(className)'")
    }
    options.sort { $0.key.utf8.lexicographicallyPrecedes($1.key.utf8) }
    return Replication(strategy: strategy, options: options)
  }

  /// The factor of each data center that has replicas. `replication_factor` applies only to data
  /// centers without a factor, so it never changes one in an ALTER KEYSPACE.
  private static func topology(
    _ given: [Property.Entry], previous: [Property.Entry], _ dataCenters: [String]
  ) throws(EngineError) -> [Property.Entry] {
    var candidates = given
    if let common = (given.isEmpty ? previous : given).first(where: { $0.key == factorName }) {
      let value = try factor(common.value)
      candidates += previous + dataCenters.map { .init(key: $0, value: value) }
    }
    var seen: Set = [factorName]
    var options: [Property.Entry] = []
    for option in candidates where seen.insert(option.key).inserted {
      let value = try factor(option.value)
      if value != "0" { options.append(.init(key: option.key, value: value)) }
    }
    guard !options.isEmpty else {
      throw .configuration("Configuration for at least one datacenter must be present")
    }
    return options
  }

  private static func checkNames(
    _ options: [Property.Entry], _ known: [String], _ strategy: String, _ keyspace: String
  ) throws(EngineError) {
    for option in options where !known.contains(option.key) {
      throw .configuration(
        "Unrecognized strategy option {\(option.key)} passed to \(strategy) for keyspace "
          + "\(keyspace)")
    }
  }

  /// Reads `replicas` or `replicas/transient` and returns the number of replicas.
  private static func factor(_ text: String) throws(EngineError) -> String {
    let parts = text.split(separator: "/", omittingEmptySubsequences: false)
    guard parts.count <= 2 else {
      throw .configuration("Replication factor format is <replicas> or <replicas>/<transient>")
    }
    var counts: [Int32] = []
    for part in parts {
      guard let count = Int32(part) else {
        throw .configuration(
          "For input string: \"\(part)\"", hint: "A replication factor is a whole number.")
      }
      counts.append(count)
    }
    guard counts.count == 1 || counts[1] == 0 else {
      throw .configuration("Transient replication is not enabled on this node")
    }
    guard counts[0] >= 0 else {
      throw .configuration("Replication factor must be non-negative, found \(counts[0])")
    }
    return "\(counts[0])"
  }
}
