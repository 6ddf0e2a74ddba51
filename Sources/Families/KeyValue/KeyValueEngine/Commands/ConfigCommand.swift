import EngineAPI
import RegularExpressions

/// CONFIG: the settings that apply to Loupe, under their Redis names.
enum ConfigCommand {
  /// A configuration parameter with a getter and a setter that work on text.
  private struct Parameter: Sendable {
    let name: String
    let get: @Sendable (Settings) -> String
    /// - Returns: an error message; nil on success.
    let set: @Sendable (inout Settings, Word) -> String?

    init(
      _ name: String, get: @escaping @Sendable (Settings) -> String,
      set: @escaping @Sendable (inout Settings, Word) -> String?
    ) {
      self.name = name
      self.get = get
      self.set = set
    }

    /// An integer parameter with bounds.
    static func number(
      _ name: String, _ path: any WritableKeyPath<Settings, Int> & Sendable,
      in range: ClosedRange<Int>
    ) -> Parameter {
      Parameter(
        name, get: { String($0[keyPath: path]) },
        set: { settings, word in
          guard let value = word.integer else {
            return "argument couldn't be parsed into an integer"
          }
          guard range.contains(Int(value)) else {
            return "argument must be between \(range.lowerBound) and \(range.upperBound) inclusive"
          }
          settings[keyPath: path] = Int(value)
          return nil
        })
    }

    /// A memory size parameter, which accepts units.
    static func memory(
      _ name: String, _ path: any WritableKeyPath<Settings, Int> & Sendable
    ) -> Parameter {
      Parameter(
        name, get: { String($0[keyPath: path]) },
        set: { settings, word in
          guard let value = MemorySize.bytes(word) else { return "argument must be a memory value" }
          settings[keyPath: path] = value
          return nil
        })
    }

    /// An enumerated parameter.
    static func choice<Choice: RawRepresentable & CaseIterable & Sendable>(
      _ name: String, _ path: any WritableKeyPath<Settings, Choice> & Sendable
    ) -> Parameter where Choice.RawValue == String {
      Parameter(
        name, get: { $0[keyPath: path].rawValue },
        set: { settings, word in
          guard let choice = Choice(rawValue: word.text.lowercased()) else {
            let all = Choice.allCases.map { $0.rawValue }.joined(separator: ", ")
            return "argument(s) must be one of the following: \(all)"
          }
          settings[keyPath: path] = choice
          return nil
        })
    }

    /// A Redis parameter whose value is fixed in Loupe.
    static func fixed(_ name: String, _ value: String) -> Parameter {
      Parameter(
        name, get: { _ in value },
        set: { _, word in
          word.text == value ? nil : "Loupe keeps this setting at '\(value)'"
        })
    }
  }

  private static let large = 1 << 40

  private static let parameters =
    effective + InertSettings.fixed.map { .fixed($0.name, $0.value) }
    + InertSettings.all.map { setting in
      Parameter(
        setting.name, get: { $0.inert[setting.name] ?? setting.value },
        set: { settings, word in
          if let fault = setting.validationError(in: word) { return fault }
          let text = setting.storedText(of: word)
          settings.inert[setting.name] = text == setting.value ? nil : text
          return nil
        })
    }

  private static let effective: [Parameter] = [
    .fixed("appendonly", "yes"),
    .choice("appendfsync", \.logSync),
    .number("auto-aof-rewrite-percentage", \.logRewritePercentage, in: 0...large),
    .memory("auto-aof-rewrite-min-size", \.logRewriteSizeMin),
    .number("busy-reply-threshold", \.busyThresholdMilliseconds, in: 0...Int.max),
    .fixed("databases", String(Keyspace.databaseCount)),
    .number("hash-max-listpack-entries", \.hashListpackEntriesMax, in: 0...large),
    .number("hash-max-listpack-value", \.hashListpackValueMax, in: 0...large),
    .number("hash-max-ziplist-entries", \.hashListpackEntriesMax, in: 0...large),
    .number("hash-max-ziplist-value", \.hashListpackValueMax, in: 0...large),
    .number("hll-sparse-max-bytes", \.sparseHyperLogLogBytesMax, in: 0...large),
    .number("latency-monitor-threshold", \.latencyThresholdMilliseconds, in: 0...large),
    .number("lfu-decay-time", \.lfuDecayTime, in: 0...large),
    .number("lfu-log-factor", \.lfuLogFactor, in: 0...large),
    .number("list-max-listpack-size", \.listNodeSize, in: -5...large),
    .number("list-max-ziplist-size", \.listNodeSize, in: -5...large),
    .number("lua-time-limit", \.busyThresholdMilliseconds, in: 0...Int.max),
    .number("maxclients", \.clientCountMax, in: 1...Int(UInt32.max)),
    .memory("maxmemory", \.maxMemoryBytes),
    .choice("maxmemory-policy", \.evictionPolicy),
    .number("maxmemory-samples", \.evictionSamples, in: 1...64),
    Parameter(
      "notify-keyspace-events", get: { NotificationLetters.text($0.notifications) },
      set: { settings, word in
        guard let classes = NotificationLetters.classes(word) else {
          return "Invalid event class character. Use 'Ag$lshzxeKEtmdn'."
        }
        settings.notifications = classes
        return nil
      }),
    .fixed("proto-max-bulk-len", String(Blob.sizeMax)),
    .fixed("save", ""),
    .number("set-max-intset-entries", \.setIntegersMax, in: 0...large),
    .number("set-max-listpack-entries", \.setListpackEntriesMax, in: 0...large),
    .number("set-max-listpack-value", \.setListpackValueMax, in: 0...large),
    .number("slowlog-log-slower-than", \.slowlogMicroseconds, in: -1...large),
    .number("slowlog-max-len", \.slowlogLengthMax, in: 0...large),
    .number("stream-node-max-bytes", \.streamNodeBytesMax, in: 0...large),
    .number("stream-node-max-entries", \.streamNodeEntriesMax, in: 0...large),
    .number("timeout", \.idleTimeoutSeconds, in: 0...Int(Int32.max)),
    .number("tracking-table-max-keys", \.trackedKeyCountMax, in: 0...Int.max),
    .number("zset-max-listpack-entries", \.sortedSetListpackEntriesMax, in: 0...large),
    .number("zset-max-listpack-value", \.sortedSetListpackValueMax, in: 0...large),
    .number("zset-max-ziplist-entries", \.sortedSetListpackEntriesMax, in: 0...large),
    .number("zset-max-ziplist-value", \.sortedSetListpackValueMax, in: 0...large),
  ]

  static func run(_ call: Call) throws(EngineError) -> Reply {
    switch call[1].text.lowercased() {
    case "get":
      guard call.count >= 3 else { throw .wrongArgumentCount("config|get") }
      return get(call)
    case "set":
      guard call.count >= 4 else { throw .wrongArgumentCount("config|set") }
      return try set(call)
    case "resetstat":
      call.keyspace.statistics.pointee.reset()
      return .ok
    case "rewrite":
      guard let server = call.client.engine.delegate else {
        throw .reply("ERR The server is running without a config file")
      }
      try server.saveConfiguration()
      return .ok
    case "help":
      return .array(
        [
          "CONFIG <subcommand> [<arg> [value] [opt] ...]. Subcommands are:",
          "GET <pattern>",
          "    Return parameters matching the glob-like <pattern> and their values.",
          "SET <directive> <value>",
          "    Set the configuration <directive> to <value>.",
          "RESETSTAT",
          "    Reset statistics reported by the INFO command.",
          "REWRITE",
          "    Rewrite the configuration file.",
          "HELP",
          "    Print this help.",
        ].map(Reply.status))
    default: throw .unknownSubcommand(call[1], of: "config")
    }
  }

  private static func get(_ call: Call) -> Reply {
    var fields: [Reply] = []
    for parameter in parameters {
      let isWanted = withWord(Array(parameter.name.utf8)) { name in
        call.words(from: 2).contains { Glob.matches($0, name, ignoringCase: true) }
      }
      guard isWanted else { continue }
      fields.append(.text(parameter.name))
      fields.append(.text(value(of: parameter, call)))
    }
    return call.client.protocolVersion == 3 ? .map(fields) : .array(fields)
  }

  private static func value(of parameter: Parameter, _ call: Call) -> String {
    let settings = call.keyspace.settings.pointee
    guard let server = call.client.engine.delegate else {
      return parameter.name == "port" ? String(InfoCommand.port(call)) : parameter.get(settings)
    }
    return server.fixedSetting(parameter.name)
      ?? ReplicationSetting(name: parameter.name)?.text(in: settings) ?? parameter.get(settings)
  }

  /// - Returns: an error message; nil on success.
  private static func set(
    _ parameter: Parameter, to word: Word, in settings: inout Settings, _ call: Call
  ) -> String? {
    if parameter.name == "port", word.text == value(of: parameter, call) { return nil }
    guard call.client.engine.delegate != nil else { return parameter.set(&settings, word) }
    if let replicationSetting = ReplicationSetting(name: parameter.name) {
      return replicationSetting.set(&settings, to: word)
    }
    guard ReplicationSetting.concernsReplication(parameter.name) else {
      return parameter.set(&settings, word)
    }
    let current = value(of: parameter, call)
    return word.text == current ? nil : "Loupe keeps this setting at '\(current)'"
  }

  /// CONFIG SET, which applies all the settings or none.
  private static func set(_ call: Call) throws(EngineError) -> Reply {
    guard call.count % 2 == 0 else { throw .wrongArgumentCount("config|set") }
    var settings = call.keyspace.settings.pointee
    var names: Set<String> = []
    for index in stride(from: 2, to: call.count, by: 2) {
      let name = call[index].text.lowercased()
      guard let parameter = parameters.first(where: { $0.name == name }) else {
        throw .reply(
          "ERR Unknown option or number of arguments for CONFIG SET - '\(call[index].text)'",
          .reference,
          hint: NearestName.hint(name, among: parameters.map(\.name)))
      }
      guard names.insert(name).inserted else {
        throw .reply(
          "ERR CONFIG SET failed (possibly related to argument '\(name)') - duplicate parameter")
      }
      if let fault = set(parameter, to: call[index + 1], in: &settings, call) {
        throw .reply("ERR CONFIG SET failed (possibly related to argument '\(name)') - \(fault)")
      }
    }
    let isReplicated = call.client.engine.delegate != nil
    call.client.notices.names = names.sorted().filter {
      settings.inert[$0] != nil && !(isReplicated && ReplicationSetting(name: $0) != nil)
    }
    call.keyspace.settings.pointee = settings
    call.keyspace.slowlog.lengthMax = settings.slowlogLengthMax
    call.keyspace.slowlog.trim()
    if names.contains("timeout") { call.client.engine.restartIdleTimers() }
    try call.client.engine.delegate?.saveConfiguration()
    try call.client.engine.evict()
    return .ok
  }

  /// The commands that turn the default settings into `settings`.
  static func statements(for settings: Settings) -> [String] {
    let fresh = Settings()
    guard settings != fresh else { return [] }
    return parameters.filter { $0.get(settings) != $0.get(fresh) }.map {
      "CONFIG SET \($0.name) \(QuotedBytes.plain(Array($0.get(settings).utf8)))"
    }
  }

  /// All parameter names, for completion.
  static var parameterNames: [String] { parameters.map(\.name) }
}

/// Parses and formats memory sizes as Redis does.
enum MemorySize {
  /// Parses a size such as `100mb`, `1gb` or `64k`.
  static func bytes(_ word: Word) -> Int? {
    ByteSize.bytes(of: word.text, letters: "kmg", shortBase: 1000)
  }

  /// Formats a size as INFO does: `1.50M`.
  static func text(_ bytes: Int) -> String {
    let units = ["K", "M", "G", "T"]
    guard bytes >= 1024 else { return "\(bytes)B" }
    var value = Double(bytes) / 1024
    var index = 0
    while value >= 1024, index < units.count - 1 {
      value /= 1024
      index += 1
    }
    return Math.format(value, decimals: 2) + units[index]
  }
}

/// Parses and formats the flag letters of `notify-keyspace-events`.
enum NotificationLetters {
  private static let letters: [(Character, EventClass)] = [
    ("g", .generic), ("$", .string), ("l", .list), ("s", .set), ("h", .hash), ("z", .sortedSet),
    ("x", .expired), ("e", .evicted), ("t", .stream), ("d", .module), ("K", .keyspace),
    ("E", .keyevent), ("m", .missed), ("n", .new),
  ]

  static func classes(_ word: Word) -> EventClass? {
    var classes: EventClass = []
    for letter in word.text {
      if letter == "A" {
        classes.formUnion(.all)
      } else if let found = letters.first(where: { $0.0 == letter }) {
        classes.formUnion(found.1)
      } else {
        return nil
      }
    }
    return classes
  }

  static func text(_ classes: EventClass) -> String {
    var text = classes.isSuperset(of: .all) ? "A" : ""
    for (letter, kind) in letters where classes.contains(kind) {
      if text.hasPrefix("A"), EventClass.all.contains(kind) { continue }
      text.append(letter)
    }
    return text
  }
}
