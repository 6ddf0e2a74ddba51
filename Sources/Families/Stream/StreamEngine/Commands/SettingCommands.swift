import EngineAPI

/// Commands that show and change session and broker settings.
enum SettingCommands {
  static let all: [Command] = [
    Command(
      name: "set", syntax: "[SETTING=VALUE | SETTING= …]",
      summary: "Shows or changes the session's producer and consumer settings.",
      group: "settings", settings: ClientKeys.all, wordCount: 0...0,
      run: set),
    Command(
      name: "broker", syntax: "[all | SETTING=VALUE | SETTING= …]",
      summary: "Shows or changes the broker's settings. `all` includes those without an effect.",
      group: "settings", settings: BrokerKeys.all, flags: ["all"], wordCount: 0...0, run: broker),
  ]

  private static func set(_ call: Call) throws(EngineError) -> Outcome {
    let changes = try TopicCommands.changes(call.arguments, ClientKeys.all)
    guard !changes.isEmpty else { return list(ClientKeys.all, call.session.configuration) }
    for change in changes { call.session.configuration.set(change.name, change.value) }
    return call.done("")
  }

  private static func broker(_ call: Call) throws(EngineError) -> Outcome {
    let changes = try TopicCommands.changes(call.arguments, BrokerKeys.all)
    guard changes.isEmpty else {
      try call.session.configureBroker(changes, isDynamicOnly: false)
      return call.done("", notices: TopicCommands.notices(changes, BrokerKeys.all, call.session))
    }
    let (showsAll, own) = (try call.arguments.flag("all"), call.broker.configuration)
    let entries = call.session.brokerEntries(
      of: call.session.node ?? call.session.liveNodes.first ?? 0
    )
    .filter { showsAll || $0.key.support == .honored || own[$0.key.name] != nil }
    return .records(entries.map { record($0.key, $0.value, isDefault: own[$0.key.name] == nil) })
  }

  private static func list(_ keys: [ConfigurationKey], _ configuration: Configuration) -> Outcome {
    .records(
      keys.map { record($0, configuration.text($0), isDefault: configuration[$0.name] == nil) })
  }

  private static func record(_ key: ConfigurationKey, _ value: String?, isDefault: Bool) -> Record {
    [
      "setting": .text(key.name), "value": value.map(Value.text) ?? .null,
      "default": .boolean(isDefault), "meaning": .text(key.summary),
    ]
  }
}

/// An internal command that restores in-memory state when the engine is copied.
enum StateCommand {
  static let name = "restore-groups"
  /// The same command for a state without group members, which only views use. A topology that
  /// cannot restore the state may skip this one.
  static let viewsName = "restore-views"

  static let commands = [name, viewsName].map { name in
    Command(
      name: name, summary: "", group: "", wordCount: 1...1, isHidden: true,
      run: { (call) throws(EngineError) in
        guard let bytes = Hexadecimal.bytes(of: try call.word(0, "a state").bytes) else {
          throw .usage("a state is made of hexadecimal digits")
        }
        try call.engine.restoreGroups(bytes)
        return call.done("")
      })
  }
}
