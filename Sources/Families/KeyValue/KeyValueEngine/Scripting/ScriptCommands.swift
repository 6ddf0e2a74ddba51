import EngineAPI

extension CommandTable {
  static let scripting: [Command] = [
    Command("eval", -3, .executionUnit, .counted(at: 2)) { (call) throws(EngineError) in
      try ScriptCommands.evaluate(call, isReadOnly: false)
    },
    Command("eval_ro", -3, [.executionUnit, .readOnly], .counted(at: 2)) {
      (call) throws(EngineError) in
      try ScriptCommands.evaluate(call, isReadOnly: true)
    },
    Command("evalsha", -3, .executionUnit, .counted(at: 2)) { (call) throws(EngineError) in
      try ScriptCommands.evaluateByDigest(call, isReadOnly: false)
    },
    Command("evalsha_ro", -3, [.executionUnit, .readOnly], .counted(at: 2)) {
      (call) throws(EngineError) in
      try ScriptCommands.evaluateByDigest(call, isReadOnly: true)
    },
    Command("script", -2, [], .none, ScriptCommands.manage),
    Command("fcall", -3, .executionUnit, .counted(at: 2)) { (call) throws(EngineError) in
      try FunctionCommands.call(call, isReadOnly: false)
    },
    Command("fcall_ro", -3, [.executionUnit, .readOnly], .counted(at: 2)) {
      (call) throws(EngineError) in
      try FunctionCommands.call(call, isReadOnly: true)
    },
    Command("function", -2, .write, .none, FunctionCommands.manage),
  ]
}

/// The EVAL, EVALSHA and SCRIPT commands.
enum ScriptCommands {
  static func evaluate(_ call: Call, isReadOnly: Bool) throws(EngineError) -> Reply {
    let (keys, arguments) = try input(call, isFunction: false)
    let engine = call.client.engine
    let name = SHA1.text(of: call[1])
    if let script = engine.scripts[name] {
      return try run(script, call, keys, arguments, isReadOnly: isReadOnly)
    }
    let script = try Script(call[1])
    try engine.scriptRuntime.compile(script)
    if let forgotten = engine.scripts.add(evaluated: script) {
      engine.scriptRuntime.forget(forgotten)
    }
    return try run(script, call, keys, arguments, isReadOnly: isReadOnly)
  }

  static func evaluateByDigest(_ call: Call, isReadOnly: Bool) throws(EngineError) -> Reply {
    let (keys, arguments) = try input(call, isFunction: false)
    let engine = call.client.engine
    guard call[1].count == 40, let script = engine.scripts[call[1].text.lowercased()] else {
      throw .reply(
        "NOSCRIPT No matching script. Please use EVAL.", .reference,
        hint: "SCRIPT LOAD returns the digest of a script.")
    }
    engine.scripts.pin(script)
    return try run(script, call, keys, arguments, isReadOnly: isReadOnly)
  }

  /// Splits the words after `numkeys` into keys and arguments.
  static func input(
    _ call: Call, isFunction: Bool
  ) throws(EngineError) -> (keys: Words, arguments: Words) {
    let bad = isFunction ? EngineError.reply("ERR Bad number of keys provided") : .notInteger
    let count = try call.integer(at: 2, else: bad)
    guard count >= 0 else { throw .reply("ERR Number of keys can't be negative") }
    guard count <= call.count - 3 else {
      throw .reply("ERR Number of keys can't be greater than number of args")
    }
    let end = 3 + Int(count)
    return (Words(rebasing: call.words[3..<end]), call.words(from: end))
  }

  private static func run(
    _ script: Script, _ call: Call, _ keys: Words, _ arguments: Words, isReadOnly: Bool
  ) throws(EngineError) -> Reply {
    let runtime = call.client.engine.scriptRuntime
    let reference = try runtime.compile(script)
    let run = try self.run(script.name, script.flags, call, isReadOnly: isReadOnly)
    return try runtime.execute(
      reference, run, keys: keys, arguments: arguments, isFunction: false, at: call.now)
  }

  /// Creates the execution context, with the permissions that the script's flags imply.
  static func run(
    _ name: String, _ flags: ScriptFlags?, _ call: Call, isReadOnly: Bool
  ) throws(EngineError) -> ScriptRun {
    if flags?.contains(.noCluster) == true {
      try call.refuseInCluster("Can not run script on cluster, 'no-cluster' flag is set.")
    }
    let writes = !(flags?.contains(.noWrites) ?? false)
    if isReadOnly, flags != nil, writes {
      throw .reply("ERR Can not execute a script with write flag using *_ro command.")
    }
    let limit = call.keyspace.settings.pointee.maxMemoryBytes
    let isFull = limit > 0 && call.keyspace.heap.usedBytes > limit
    if isFull, let flags, writes, !flags.contains(.allowsOutOfMemory) {
      throw .reply(
        "OOM allow-oom flag is not set on the script, can not run it when used memory > "
          + "'maxmemory'", .limit)
    }
    return ScriptRun(
      caller: call.client, name: name, words: call.words, isReadOnly: isReadOnly || !writes,
      isOverMemory: isFull && !(flags?.contains(.allowsOutOfMemory) ?? false),
      allowsCrossSlotKeys: flags?.contains(.allowsCrossSlotKeys) ?? true,
      slot: call[2].integer == 0 ? nil : call.client.engine.clusterMode?.localSlot(call[3].copied))
  }

  // MARK: - SCRIPT

  static func manage(_ call: Call) throws(EngineError) -> Reply {
    let engine = call.client.engine
    let name = call[1].text.lowercased()
    func check(_ isRight: Bool) throws(EngineError) {
      guard isRight else { throw .wrongArgumentCount("script|\(name)") }
    }
    switch name {
    case "load":
      try check(call.count == 3)
      let script = try Script(call[2])
      try engine.scriptRuntime.compile(script)
      engine.scripts.pin(script)
      return .text(script.name)
    case "exists":
      try check(call.count >= 3)
      return .array(
        call.words(from: 2).map { .integer(engine.scripts[$0.text.lowercased()] == nil ? 0 : 1) })
    case "flush":
      guard
        call.count == 2 || call.count == 3 && (call.isWord(2, "async") || call.isWord(2, "sync"))
      else { throw .reply("ERR SCRIPT FLUSH only support SYNC|ASYNC option", .syntax) }
      engine.scripts.removeAll()
      engine.scriptRuntime.forgetAll()
      return .ok
    case "kill":
      try check(call.count == 2)
      throw notBusy
    case "debug":
      try check(call.count == 3)
      guard call.isWord(2, "no") else {
        throw .reply(
          "ERR SCRIPT DEBUG is not supported by Loupe", .unsupported,
          hint: "Call redis.log(redis.LOG_NOTICE, …) in the script, and `\\why` shows the output.")
      }
      return .ok
    case "help": return .array(helpLines.map(Reply.status))
    default: throw .unknownSubcommand(call[1], of: "script")
    }
  }

  /// While a script runs, ``KeyValueEngine/admission(of:alongside:)`` replies instead.
  static let notBusy = EngineError.reply(
    "NOTBUSY No scripts in execution right now.", .reference,
    hint: "Ctrl-C stops a script and rolls back its changes.")

  private static let helpLines = [
    "SCRIPT <subcommand> [<arg> [value] [opt] ...]. Subcommands are:",
    "EXISTS <sha1> [<sha1> ...]",
    "    Return information about the existence of the scripts in the script cache.",
    "FLUSH [ASYNC|SYNC]",
    "    Flush the Lua scripts cache.",
    "KILL",
    "    Kill the currently executing Lua script.",
    "LOAD <script>",
    "    Load a script into the scripts cache without executing it.",
    "HELP",
    "    Prints this help.",
  ]
}
