import EngineAPI

/// A setting with its current value, as DescribeConfigs and `kafka-configs.sh` report it.
///
/// **Source:** Kafka's `ConfigHelper`.
struct ConfigurationEntry {
  /// The source of a value. The raw values are Kafka's `ConfigSource` IDs.
  enum Source: Int {
    case topic = 1
    case broker, brokerDefault, staticBroker, standard

    var name: String {
      switch self {
      case .topic: "DYNAMIC_TOPIC_CONFIG"
      case .broker: "DYNAMIC_BROKER_CONFIG"
      case .brokerDefault: "DYNAMIC_DEFAULT_BROKER_CONFIG"
      case .staticBroker: "STATIC_BROKER_CONFIG"
      case .standard: "DEFAULT_CONFIG"
      }
    }
  }

  typealias Synonym = (name: String, value: String, source: Source)

  var key: ConfigurationKey
  var value: String?
  /// Each setting that could supply the value, in order of precedence.
  var synonyms: [Synonym]

  var source: Source { synonyms.first?.source ?? .standard }

  /// Returns the explicit values of some broker settings, followed by their defaults. The `broker`
  /// command plays the role of `server.properties`, so a read-only setting is reported as static.
  fileprivate static func synonyms(
    _ keys: [ConfigurationKey], in configuration: Configuration, source: Source = .broker
  ) -> [Synonym] {
    let given = keys.compactMap { key -> Synonym? in
      configuration[key.name].map { (key.name, $0, key.isDynamic ? source : .staticBroker) }
    }
    return given + keys.filter(\.hasDefault).map { ($0.name, $0.defaultValue, .standard) }
  }
}

extension Broker {
  func entries(of topic: StreamTopic) -> [ConfigurationEntry] {
    TopicKeys.all.map { key in
      let keys = BrokerKeys.topicDefaults.filter { $0.topicName == key.name }.map(\.key)
      // Kafka lists minutes and hours only after the setting in milliseconds.
      var synonyms = Array(
        ConfigurationEntry.synonyms(keys, in: configuration).drop { $0.name != keys.first?.name })
      if let own = topic.settings.configuration[key.name] {
        synonyms.insert((key.name, own, .topic), at: 0)
      }
      return ConfigurationEntry(
        key: key, value: topic.settings.effective.text(key), synonyms: synonyms)
    }
  }

  /// Returns the change that alters a topic's settings.
  /// - Throws: if the settings would contradict each other.
  func change(of topic: StreamTopic, _ changes: [ConfigurationChange]) throws(EngineError) -> Change
  {
    try TopicSettings(topic.settings.configuration.applying(changes), defaults: topicDefaults)
      .checkConsistency()
    return .topicConfigured(number: topic.number, changes)
  }
}

/// All brokers share one set of settings, whichever broker ID a client names.
extension StreamSession {
  /// Returns the node for a broker ID; nil for the empty name, which means the cluster-wide
  /// defaults.
  func node(named name: String) throws(EngineError) -> Int? {
    if name.isEmpty { return nil }
    guard let id = Int32(name) else {
      throw .invalidRequest("Broker id must be an integer, but it is: \(name.prefix(60))")
    }
    let nodes = metadata.brokers.keys.sorted()
    guard nodes.contains(Int(id) - 1) else {
      throw .invalidRequest(
        "Unexpected broker id, expected \(nodes.brokerList) or empty string, but received \(id)")
    }
    return Int(id) - 1
  }

  /// - Parameters:
  ///   - node: nil lists only the dynamic settings that have been set.
  ///   - address: the broker's address when there is no cluster.
  func brokerEntries(of node: Int?, address: (host: String, port: Int) = ("localhost", 9092))
    -> [ConfigurationEntry]
  {
    var configuration = engine.broker.configuration
    let keys = BrokerKeys.all.filter {
      node != nil || $0.isDynamic && configuration[$0.name] != nil
    }
    let facts = node.map { self.derivedSettings(of: $0, address) } ?? [:]
    for (name, value) in facts { configuration.set(name, value) }
    return keys.map { key in
      let source: ConfigurationEntry.Source =
        node == nil ? .brokerDefault : facts[key.name] == nil ? .broker : .staticBroker
      let synonyms = ConfigurationEntry.synonyms([key], in: configuration, source: source)
      return ConfigurationEntry(key: key, value: synonyms.first?.value, synonyms: synonyms)
    }
  }

  /// Returns the settings that are derived from the topology.
  private func derivedSettings(of node: Int, _ single: (host: String, port: Int)) -> [String:
    String]
  {
    let (metadata, address) = (metadata, engine.broker.gateway?.address(node) ?? single)
    var facts = [
      "broker.id": "\(node + 1)", "node.id": "\(node + 1)",
      "listeners": "PLAINTEXT://\(address.host):\(address.port)",
    ]
    for (number, name) in ["offsets.topic", "transaction.state.log"].enumerated() {
      let state = metadata[PartitionID(topicNumber: number, partition: 0)]
      facts[name + ".replication.factor"] = "\(state?.replicationFactor ?? 1)"
    }
    if metadata.brokers.count > 1 {
      let factor = engine.broker.gateway == nil ? metadata.brokers.count : metadata.defaultFactor
      facts[BrokerKeys.replicationFactor.name] = "\(factor)"
    }
    return facts
  }

  /// Changes the broker's settings. The values must already have been validated individually.
  /// - Parameter isDynamicOnly: refuses the settings for which Kafka needs a restart.
  func configureBroker(
    _ changes: [ConfigurationChange], isDynamicOnly: Bool, validateOnly: Bool = false
  )
    throws(EngineError)
  {
    let keys = BrokerKeys.all.filter { key in changes.contains { $0.name == key.name } }
    let readOnly = keys.filter { !$0.isDynamic }.map(\.name)
    if isDynamicOnly, let name = readOnly.first {
      throw .invalidRequest(
        "Cannot update these configs dynamically: \(readOnly.joined(separator: ", "))",
        hint: "`broker \(name)=VALUE` stands for editing server.properties.")
    }
    let changed = engine.broker.configuration.applying(changes)
    try TopicSettings(Configuration(), defaults: BrokerKeys.topicDefaults(in: changed))
      .checkConsistency()
    if changes.contains(where: { $0.name == BrokerKeys.replicationFactor.name }) {
      let factor = Int(changed.number(BrokerKeys.replicationFactor))
      try check(ReplicaPlacement(factor: factor), partitionCount: 0)
    }
    // Validation accepts only the current value of a fixed setting, so it need not be stored.
    let stored = changes.filter { change in
      keys.contains { $0.name == change.name && $0.support != .fixed }
    }
    guard !validateOnly, !stored.isEmpty else { return }
    var set = ChangeSet()
    set.add(.brokerConfigured(stored))
    try engine.broker.commit(set)
  }
}
