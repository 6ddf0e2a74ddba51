import EngineAPI
import RegularExpressions

/// The FCALL and FUNCTION commands.
enum FunctionCommands {
  static func call(_ call: Call, isReadOnly: Bool) throws(EngineError) -> Reply {
    let engine = call.client.engine
    let name = call[1].text
    guard let function = try engine.function(named: name) else {
      throw .reply(
        "ERR Function not found", .reference,
        hint: NearestName.find(name, among: try engine.functionNames()).map {
          "Did you mean `\($0)`?"
        })
    }
    let (keys, arguments) = try ScriptCommands.input(call, isFunction: true)
    let run = try ScriptCommands.run(function.name, function.flags, call, isReadOnly: isReadOnly)
    return try engine.scriptRuntime.execute(
      function.reference, run, keys: keys, arguments: arguments, isFunction: true, at: call.now)
  }

  static func manage(_ call: Call) throws(EngineError) -> Reply {
    let name = call[1].text.lowercased()
    func check(_ isRight: Bool) throws(EngineError) {
      guard isRight else { throw .wrongArgumentCount("function|\(name)") }
    }
    switch name {
    case "load":
      try call.client.engine.checkMemoryForLibrary()
      try check(call.count >= 3)
      return try load(call)
    case "delete":
      try check(call.count == 3)
      let libraries = call.keyspace.libraries
      guard let index = libraries.firstIndex(where: { $0.name == call[2].text }) else {
        throw .reply("ERR Library not found", .reference)
      }
      call.keyspace.libraries.remove(at: index)
      call.changedQuietly()
      return .ok
    case "flush":
      guard
        call.count == 2 || call.count == 3 && (call.isWord(2, "async") || call.isWord(2, "sync"))
      else { throw .reply("ERR FUNCTION FLUSH only supports SYNC|ASYNC option", .syntax) }
      if !call.keyspace.libraries.isEmpty { call.changedQuietly() }
      call.keyspace.libraries = []
      return .ok
    case "list": return try list(call)
    case "stats":
      try check(call.count == 2)
      let libraries = try call.client.engine.loadedLibraries(call.keyspace.libraries)
      return statistics(of: libraries, running: .null, call.client)
    case "dump":
      try check(call.count == 2)
      return .bulk(FunctionDump.payload(of: call.keyspace.libraries))
    case "restore":
      try call.client.engine.checkMemoryForLibrary()
      try check(call.count == 3 || call.count == 4)
      return try restore(call)
    case "kill":
      try check(call.count == 2)
      throw ScriptCommands.notBusy
    case "help": return .array(helpLines.map(Reply.status))
    default: throw .unknownSubcommand(call[1], of: "function")
    }
  }

  private static func load(_ call: Call) throws(EngineError) -> Reply {
    var replaces = false
    for index in 2..<call.count - 1 {
      guard call.isWord(index, "replace") else {
        throw .reply("ERR Unknown option given: \(call[index].text)", .syntax)
      }
      replaces = true
    }
    let library = try FunctionLibrary(call[call.count - 1].copied)
    try add([library], replaces: replaces, call)
    return .text(library.name)
  }

  /// Adds the libraries atomically: all or none.
  private static func add(
    _ libraries: [FunctionLibrary], replaces: Bool, _ call: Call
  ) throws(EngineError) {
    let (keyspace, engine) = (call.keyspace, call.client.engine)
    func position(of library: FunctionLibrary) -> (index: Int, old: FunctionLibrary?) {
      let present = keyspace.libraries
      let index = present.partitionPoint { $0.name < library.name }
      let exists = index < present.count && present[index].name == library.name
      return (index, exists ? present[index] : nil)
    }
    let replaced = libraries.compactMap { position(of: $0).old }
    if !replaces, let other = replaced.first {
      throw .reply("ERR Library '\(other.name)' already exists", .conflict)
    }
    var taken: Set<String>?
    // Skip validation during replay: recovery runs no Lua, and logged libraries were already
    // validated.
    if !keyspace.isReplaying {
      taken = replaced.isEmpty ? keyspace.cachedFunctionNames.take() : nil
      if taken == nil {
        let names = Set(replaced.map(\.name))
        let kept = try engine.loadedLibraries(
          keyspace.libraries.filter { !names.contains($0.name) })
        taken = Set(kept.flatMap(\.functions).map { $0.name.lowercased() })
      }
      for function in try engine.loadedLibraries(libraries).flatMap(\.functions)
      where taken?.insert(function.name.lowercased()).inserted == false {
        throw .reply("ERR Function \(function.name) already exists", .conflict)
      }
    }
    for library in libraries {
      let (index, old) = position(of: library)
      keyspace.libraries.replaceSubrange(index..<index + (old == nil ? 0 : 1), with: [library])
    }
    keyspace.cachedFunctionNames = taken
    call.changedQuietly()
  }

  private static func list(_ call: Call) throws(EngineError) -> Reply {
    var pattern: Word?
    var hasCode = false
    var index = 2
    while index < call.count {
      if !hasCode, call.isWord(index, "withcode") {
        hasCode = true
      } else if pattern == nil, call.isWord(index, "libraryname") {
        index += 1
        guard index < call.count else {
          throw .reply("ERR library name argument was not given", .syntax)
        }
        pattern = call[index]
      } else {
        throw .reply("ERR Unknown argument \(call[index].text)", .syntax)
      }
      index += 1
    }
    let libraries = call.keyspace.libraries.filter { library in
      guard let pattern else { return true }
      return withWord(Array(library.name.utf8)) { Glob.matches(pattern, $0, ignoringCase: true) }
    }
    return .array(
      try call.client.engine.loadedLibraries(libraries).map {
        describe($0, hasCode: hasCode, call.client)
      })
  }

  private static func describe(
    _ library: FunctionLibrary, hasCode: Bool, _ client: KeyValueSession
  ) -> Reply {
    let functions = library.functions.map { function in
      let flags = function.flags.names.map(Reply.status)
      return client.fields([
        .text("name"), .text(function.name), .text("description"),
        function.description.map(Reply.bulk) ?? .null, .text("flags"),
        client.protocolVersion == 3 ? .set(flags) : .array(flags),
      ])
    }
    var fields: [Reply] = [
      .text("library_name"), .text(library.name), .text("engine"), .text("LUA"),
      .text("functions"), .array(functions),
    ]
    if hasCode { fields += [.text("library_code"), .bulk(library.text)] }
    return client.fields(fields)
  }

  /// The reply of FUNCTION STATS.
  static func statistics(
    of libraries: [FunctionLibrary], running: Reply, _ client: KeyValueSession
  ) -> Reply {
    let counts = client.fields([
      .text("libraries_count"), .integer(Int64(libraries.count)), .text("functions_count"),
      .integer(Int64(libraries.reduce(0) { $0 + $1.functions.count })),
    ])
    return client.fields([
      .text("running_script"), running, .text("engines"), client.fields([.text("LUA"), counts]),
    ])
  }

  private static func restore(_ call: Call) throws(EngineError) -> Reply {
    let policy = call.count == 4 ? call[3].text.lowercased() : "append"
    guard ["append", "replace", "flush"].contains(policy) else {
      throw .reply(
        "ERR Wrong restore policy given, value should be either FLUSH, APPEND or REPLACE.", .syntax)
    }
    let libraries = try FunctionDump.libraries(in: call[2])
    let present = call.keyspace.libraries
    if policy == "flush" { call.keyspace.libraries = [] }
    do throws(EngineError) {
      try add(libraries, replaces: policy == "replace", call)
    } catch {
      call.keyspace.libraries = present
      throw error
    }
    return .ok
  }

  private static let helpLines = [
    "FUNCTION <subcommand> [<arg> [value] [opt] ...]. Subcommands are:",
    "LOAD [REPLACE] <FUNCTION CODE>",
    "    Create a new library with the given library name and code.",
    "DELETE <LIBRARY NAME>",
    "    Delete the given library.",
    "LIST [LIBRARYNAME PATTERN] [WITHCODE]",
    "    Return general information on all the libraries.",
    "STATS",
    "    Return information about the current function running.",
    "KILL",
    "    Kill the current running function.",
    "FLUSH [ASYNC|SYNC]",
    "    Delete all the libraries.",
    "DUMP",
    "    Return a serialized payload representing the current libraries.",
    "RESTORE <PAYLOAD> [FLUSH|APPEND|REPLACE]",
    "    Restore the libraries represented by the given payload.",
    "HELP",
    "    Prints this help.",
  ]
}

extension KeyValueSession {
  /// Alternating names and values, as a map in RESP3 or an array in RESP2.
  func fields(_ fields: [Reply]) -> Reply { protocolVersion == 3 ? .map(fields) : .array(fields) }
}
