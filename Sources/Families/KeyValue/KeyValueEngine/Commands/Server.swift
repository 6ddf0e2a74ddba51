import EngineAPI

/// The identity that the server reports to clients.
enum ServerIdentity {
  /// The Redis release whose commands Loupe implements. Clients enable features based on it.
  static let version = "7.4.7"
}

extension CommandTable {
  static let server: [Command] =
    [
      Command("info", -1, [], .none, InfoCommand.run),
      Command("config", -2, .admin, .none, ConfigCommand.run),
      Command("memory", -2, .readOnly, .after("usage"), MemoryCommand.run),
      Command("slowlog", -2, .admin, .none, SlowlogCommand.run),
      Command("latency", -2, .admin, .none, LatencyCommand.run),
      Command("command", -1, [], .none, CommandCommand.run),
      Command("debug", -2, .admin, .none, DebugCommand.run),
      Command("monitor", 1, .admin, .none) { call in
        call.client.isMonitoring = true
        return .ok
      },
      Command("time", 1, .fast, .none) { call in
        .array([.text(String(call.now / 1000)), .text(String(call.now % 1000 * 1000))])
      },
      Command("lastsave", 1, .fast, .none) { call in
        .integer(call.keyspace.statistics.pointee.lastSaveSeconds)
      },
      Command("save", 1, [.admin, .notInTransaction], .none) { (call) throws(EngineError) in
        try call.client.engine.checkpoint()
        return .ok
      },
      Command("bgsave", -1, .admin, .none) { (call) throws(EngineError) in
        .status("Background saving \(try saveInBackground(call))")
      },
      Command("bgrewriteaof", 1, .admin, .none) { (call) throws(EngineError) in
        .status("Background append only file rewriting \(try saveInBackground(call))")
      },
      Command("role", 1, .fast, .none) { (call) throws(EngineError) in
        if let reply = try call.delegatedReply() { return reply }
        return .array([.text("master"), .integer(0), .array([])])
      },
      Command("wait", 3, [], .none) { (call) throws(EngineError) in
        if let reply = try call.delegatedReply() { return reply }
        return .integer(0)
      },
      Command("waitaof", 4, [], .none, waitForLog),
      Command("lolwut", -1, [.readOnly, .fast], .none) { _ in
        .text("Redis ver. \(ServerIdentity.version), as implemented by Loupe\n")
      },
    ] + unsupported

  /// A snapshot must not hold part of a transaction, so inside EXEC it is written afterward.
  /// - Returns: the last word of the reply.
  private static func saveInBackground(_ call: Call) throws(EngineError) -> String {
    let engine = call.client.engine
    guard engine.isInExecutionUnit else {
      try engine.checkpoint()
      return "started"
    }
    // INFO reports a failure.
    engine.deferredWork.append { try? $0.checkpoint() }
    return "scheduled"
  }

  /// WAITAOF numlocal numreplicas timeout. It syncs the log instead of waiting for the next sync.
  private static func waitForLog(_ call: Call) throws(EngineError) -> Reply {
    guard (0...1).contains(try call.integer(at: 1)) else {
      throw .reply("ERR value is out of range, value must between 0 and 1")
    }
    guard try call.integer(at: 2, else: .notPositive) >= 0 else { throw .notPositive }
    guard try call.integer(at: 3, else: .timeoutNotInteger) >= 0 else { throw .timeoutNegative }
    let engine = call.client.engine
    guard engine.delegate == nil, engine.clusterMode == nil else {
      throw .reply(
        "ERR WAITAOF is not supported in a simulated deployment", .unsupported,
        hint: "Use CONFIG SET appendfsync always, and WAIT for replicas.")
    }
    _ = try engine.perform(.flush)
    return .array([.integer(1), .integer(0)])
  }

  /// Redis commands that Loupe does not implement. Each fails with an explanatory error.
  private static let unsupported: [Command] = [
    ("acl", "access control"),
    ("module", "loading modules"), ("replicaof", "replication by command"),
    ("slaveof", "replication by command"), ("psync", "replication by command"),
    ("sync", "replication by command"), ("replconf", "replication by command"),
    ("failover", "replication by command"), ("cluster", "Redis Cluster"),
    ("readonly", "Redis Cluster"), ("readwrite", "Redis Cluster"), ("asking", "Redis Cluster"),
    ("migrate", "MIGRATE"), ("pfselftest", "PFSELFTEST"), ("shutdown", "SHUTDOWN"),
  ].map { name, what in
    let flags: Command.Flags = name == "shutdown" ? [.admin, .notInTransaction] : .admin
    return Command(name, -1, flags, .none) { (call) throws(EngineError) in
      if let reply = try call.delegatedReply() { return reply }
      // Clients send these subcommands when they connect, and Loupe can reply accurately.
      let subcommand = call.count == 2 ? call[1].text.lowercased() : ""
      switch (name, subcommand) {
      case ("acl", "whoami"): return .text("default")
      case ("acl", "users"): return .array([.text("default")])
      case ("acl", "list"): return .array([.text("user default on nopass ~* &* +@all")])
      case ("acl", "cat"): return .array(CommandTraits.allCategories.map(Reply.text))
      case ("module", "list"): return .array([])
      default: throw .unsupportedCommand(name, what)
      }
    }
  }
}

/// SLOWLOG: the log of slow commands.
enum SlowlogCommand {
  static func run(_ call: Call) throws(EngineError) -> Reply {
    switch call[1].text.lowercased() {
    case "get":
      guard call.count <= 3 else { throw .wrongArgumentCount("slowlog|get") }
      var count: Int64 = 10
      if call.count == 3 {
        guard let number = call[2].integer, number >= -1 else {
          throw .reply("ERR count should be greater than or equal to -1")
        }
        count = number
      }
      let items = call.keyspace.slowlog.items
      return .array(items.prefix(count < 0 ? items.count : Int(count)).map(reply))
    case "len": return .integer(Int64(call.keyspace.slowlog.items.count))
    case "reset":
      call.keyspace.slowlog.removeAll()
      return .ok
    case "help":
      return .array(
        [
          "SLOWLOG <subcommand> [<arg> [value] [opt] ...]. Subcommands are:",
          "GET [<count>]",
          "    Return top <count> entries from the slowlog (default: 10, -1 mean all).",
          "LEN",
          "    Return the length of the slowlog.",
          "RESET",
          "    Reset the slowlog.",
        ].map(Reply.status))
    default: throw .unknownSubcommand(call[1], of: "slowlog")
    }
  }

  private static func reply(_ item: Slowlog.Item) -> Reply {
    .array([
      .integer(item.id), .integer(item.time), .integer(item.microseconds),
      .array(item.words.map(Reply.bulk)), .text("session:\(item.session)"),
      .bulk(item.clientName),
    ])
  }
}

/// DEBUG: the few subcommands that apply to Loupe.
enum DebugCommand {
  static func run(_ call: Call) throws(EngineError) -> Reply {
    switch call[1].text.lowercased() {
    case "object":
      guard call.count == 3 else { throw .wrongArgumentCount("debug|object") }
      guard let entry = call.keyspace.peek(call[2], in: call.database, now: call.now) else {
        throw .noSuchKey
      }
      return .status(
        "Value at:0 refcount:1 encoding:\(entry.encodingName) serializedlength:"
          + "\(serializedSize(entry, call)) lru:\(entry.accessClock) lru_seconds_idle:"
          + "\(call.keyspace.idleSeconds(entry, now: call.now))")
    case "populate": return try populate(call)
    case "reload":
      let engine = call.client.engine
      if engine.isInExecutionUnit {
        // A failure leaves the keyspace unchanged.
        engine.deferredWork.append { try? reload($0) }
      } else {
        try reload(engine)
      }
      return .ok
    default:
      throw .reply(
        "ERR DEBUG \(call[1].text.uppercased()) is not supported by Loupe", .unsupported)
    }
  }

  private static func reload(_ engine: KeyValueEngine) throws(EngineError) {
    let previous = engine.keyspace
    try engine.checkpoint()
    try engine.recover()
    // Redis's snapshot has the access clocks only under a policy that uses them.
    let policy = previous.settings.pointee.evictionPolicy
    if policy.usesFrequency || policy == .allKeysLRU || policy == .volatileLRU {
      engine.keyspace.copyAccessClocks(from: previous)
    }
  }

  /// The size limit of DEBUG POPULATE, needed because a write command cannot be interrupted.
  private static let populatedSizeBytesMax: Int64 = 1 << 30

  /// DEBUG POPULATE count [prefix [size]]: creates the string keys `prefix:0`, `prefix:1` and so
  /// on. Existing keys are not changed.
  ///
  /// **Source:** Redis 7.0, debug.c.
  private static func populate(_ call: Call) throws(EngineError) -> Reply {
    guard (3...5).contains(call.count) else { throw .wrongArgumentCount("debug|populate") }
    let count = try call.integer(at: 2)
    let size = call.count > 4 ? try call.integer(at: 4) : 0
    guard count >= 0, size >= 0 else { throw .notPositive }
    guard size <= Blob.sizeMax else { throw .stringTooLong }
    guard count <= populatedSizeBytesMax / max(size, 64) else {
      throw .reply("ERR the requested data is too large for one command", .limit)
    }
    try call.reserveIfLarge(Int(count) * (Int(size) + 32 + (call.count > 3 ? call[3].count : 0)))
    if !call.keyspace.isReplaying { try call.client.engine.prepareLog() }
    let prefix = call.count > 3 ? call[3].copied : Array("key".utf8)
    for number in 0..<count {
      let key = prefix + Array(":\(number)".utf8)
      let name = Array("value:\(number)".utf8)
      let value =
        size == 0
        ? name
        : name.prefix(Int(size)) + [UInt8](repeating: 0, count: max(0, Int(size) - name.count))
      withWord(key) { key in
        guard call.findForWriting(key) == nil else { return }
        withWord(value) { call.setString(key, to: $0, present: nil, expiry: nil) }
        call.keyspace.watches.marker?.noteCreation(
          of: key, databaseIndex: call.client.databaseIndex)
      }
    }
    return .ok
  }

  private static func serializedSize(_ entry: Entry, _ call: Call) -> Int {
    var bytes: [UInt8] = []
    call.keyspace.codec.encode(entry, into: &bytes)
    return bytes.count
  }
}
