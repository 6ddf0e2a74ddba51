import EngineAPI

/// The requests that describe and alter topic and broker settings.
enum ConfigurationMessages {
  /// A configuration resource type. The raw values are Kafka's.
  enum Scope: Int64 {
    case topic = 2
    case broker = 4

    var keys: [ConfigurationKey] { self == .topic ? TopicKeys.all : BrokerKeys.all }
  }

  private enum Operation {
    static let set: Int64 = 0
    static let delete: Int64 = 1
    static let append: Int64 = 2
    static let subtract: Int64 = 3
  }

  private static let altered = WireSchema(
    "throttle:i4 resources:[error:i2 message:s? type:i1 name:s]")

  static let all = [
    DriverMessage(
      number: 32, name: "DescribeConfigs", versions: 0...4, flexibleVersion: 4,
      isUsuallyReadOnly: true,
      request: WireSchema("resources:[type:i1 name:s keys:[s]?] synonyms:b@1 documentation:b@3"),
      response: WireSchema(
        """
        throttle:i4 resources:[error:i2 message:s? type:i1 name:s settings:[name:s value:s?
          read_only:b is_default:b@0-0 source:i1@1 sensitive:b
          synonyms:[name:s value:s? source:i1]@1 kind:i1@3 documentation:s?@3]]
        """), run: describe),
    DriverMessage(
      number: 33, name: "AlterConfigs", versions: 0...2, flexibleVersion: 2,
      request: WireSchema("resources:[type:i1 name:s settings:[name:s value:s?]] is_trial:b"),
      response: altered,
      run: { (call) throws(EngineError) in alter(call, replacesAll: true) }),
    DriverMessage(
      number: 44, name: "IncrementalAlterConfigs", versions: 0...1, flexibleVersion: 1,
      request: WireSchema(
        "resources:[type:i1 name:s settings:[name:s operation:i1 value:s?]] is_trial:b"),
      response: altered,
      run: { (call) throws(EngineError) in alter(call, replacesAll: false) }),
  ]

  private static func scope(of resource: MessageFields) throws(EngineError) -> Scope {
    let type = resource.integer("type")
    if let scope = Scope(rawValue: type) { return scope }
    throw .kafka("InvalidRequestException", .unsupported, "Unsupported resource type: \(type)")
  }

  /// A setting in the response to DescribeConfigs or CreateTopics.
  static func value(of entry: ConfigurationEntry, _ call: DriverCall) -> Value {
    let synonyms = (call.request.flag("synonyms") ? entry.synonyms : []).map { synonym -> Value in
      [
        "name": .text(synonym.name), "value": .text(synonym.value),
        "source": .number(synonym.source.rawValue),
      ]
    }
    return [
      "name": .text(entry.key.name), "value": entry.value.map(Value.text) ?? .null,
      "read_only": .boolean(!entry.key.isDynamic),
      "is_default": .boolean(entry.source == .standard),
      "source": .number(entry.source.rawValue), "sensitive": .boolean(entry.key.kind == .password),
      "synonyms": .array(synonyms), "kind": .number(entry.key.kind.number),
      "documentation": call.request.flag("documentation") ? .text(entry.key.summary) : .null,
    ]
  }

  private static func describe(_ call: DriverCall) throws(EngineError) -> DriverResponse {
    [
      "resources": call.forEach("resources") { (resource) throws(EngineError) in
        let (name, wanted) = (resource.text("name"), Set(resource.texts("keys")))
        let entries =
          try scope(of: resource) == .topic
          ? call.broker.entries(of: try call.session.describedBroker.topic(name))
          : call.session.brokerEntries(of: try call.session.node(named: name), address: call.server)
        let chosen = entries.filter { wanted.isEmpty || wanted.contains($0.key.name) }
        return ["settings": .array(chosen.map { value(of: $0, call) })]
      }
    ]
  }

  /// Validates new values. A null value restores the default.
  static func changes(
    _ settings: [MessageFields], of scope: Scope
  ) throws(EngineError) -> [ConfigurationChange] {
    try settings.map { (setting) throws(EngineError) in
      let name = setting.text("name")
      guard let key = scope.keys.first(where: { $0.name == name }) else {
        throw .kafka(
          "InvalidConfigurationException", .constraint, "Unknown \(scope) config name: \(name)")
      }
      let value = setting.optionalText("value")
      if let value { try key.check(value) }
      return ConfigurationChange(name: name, value: value)
    }
  }

  /// - Parameter replacesAll: whether dynamic settings that are not listed return to their
  ///   defaults.
  private static func alter(_ call: DriverCall, replacesAll: Bool) -> DriverResponse {
    [
      "resources": call.forEach("resources") { (resource) throws(EngineError) in
        try alter(resource, call, replacesAll: replacesAll)
        return [:]
      }
    ]
  }

  private static func alter(_ resource: MessageFields, _ call: DriverCall, replacesAll: Bool)
    throws(EngineError)
  {
    let (scope, name) = (try scope(of: resource), resource.text("name"))
    let topic = scope == .topic ? try call.broker.topic(name) : nil
    if topic == nil { _ = try call.session.node(named: name) }
    var settings = resource.list("settings")
    let names = Set(settings.compactMap(\.name))
    guard names.count == settings.count else {
      throw .invalidRequest("Error due to duplicate config keys")
    }
    if !replacesAll {
      let present = topic?.settings.effective ?? call.broker.configuration
      settings = try settings.map { (item) throws(EngineError) in try merged(item, present, scope) }
    }
    var changes = try changes(settings, of: scope)
    if replacesAll {
      let own = topic?.settings.configuration ?? call.broker.configuration
      changes += scope.keys.filter {
        $0.isDynamic && own[$0.name] != nil && !names.contains($0.name)
      }
      .map { ConfigurationChange(name: $0.name, value: nil) }
    }
    let isTrial = call.request.flag("is_trial")
    guard let topic else {
      return try call.session.configureBroker(changes, isDynamicOnly: true, validateOnly: isTrial)
    }
    var set = ChangeSet()
    set.add(try call.broker.change(of: topic, changes))
    if !isTrial, !changes.isEmpty { try call.broker.commit(set) }
  }

  /// Returns the setting that results from an incremental operation (set, delete, append or
  /// subtract).
  private static func merged(
    _ setting: MessageFields, _ present: Configuration, _ scope: Scope
  ) throws(EngineError) -> MessageFields {
    let (name, value) = (setting.text("name"), setting.text("value"))
    func result(_ value: Value) -> MessageFields {
      MessageFields(["name": .text(name), "value": value])
    }
    let key = scope.keys.first { $0.name == name }
    func items(_ text: String) -> [String] {
      text.split(separator: ",").map { $0.filter { $0 != " " } }
    }
    var (words, others) = (items(key.map(present.text) ?? ""), items(value))
    others.removeAll(where: \.isEmpty)
    switch setting.integer("operation") {
    case Operation.set: return setting
    case Operation.delete: return result(.null)
    case Operation.append: words += others.filter { !words.contains($0) }
    case Operation.subtract: words.removeAll(where: others.contains)
    default: throw .kafka("InvalidRequestException", .usage, "There is no such operation")
    }
    guard key?.kind.number == ConfigurationKey.Kind.texts.number else {
      throw .kafka("InvalidConfigurationException", .constraint, "Config \(name) is not a list")
    }
    return result(.text(words.joined(separator: ",")))
  }
}

extension ConfigurationKey.Kind {
  /// Kafka's `ConfigType` ID for this kind of setting.
  fileprivate var number: Int {
    switch self {
    case .boolean: 1
    case .text, .word: 2
    case .number(_, let most): most == Int64(Int16.max) ? 4 : most <= Int64(Int32.max) ? 3 : 5
    case .ratio, .decimal: 6
    case .list, .texts: 7
    case .className: 8
    case .password: 9
    }
  }
}
