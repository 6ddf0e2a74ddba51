import EngineAPI
import Storage

extension KeyValueEngine {
  // MARK: - Commands called from scripts

  /// Runs a command called by a script. Its changes are added to the script's log record.
  func runScripted(_ words: Words, in runtime: ScriptRuntime) throws(EngineError) -> Reply {
    let table = CommandTable.shared
    guard let run = runtime.run, let index = table.index(of: words[0]) else {
      throw .reply("ERR Unknown Redis command called from script", .reference)
    }
    let command = table.commands[index]
    guard command.accepts(wordCount: words.count) else {
      throw .reply("ERR Wrong number of args calling Redis command from script")
    }
    guard !command.isRefusedInScripts else {
      throw .reply("ERR This Redis command is not allowed from script")
    }
    if run.isReadOnly, command.flags.contains(.write) || command.isReplicated {
      throw .reply("ERR Write commands are not allowed from read-only scripts.")
    }
    if command.flags.contains(.write), let logWriteError { throw logWriteError }
    if command.flags.contains(.write), !run.hasWritten, run.caller.needsAdmission {
      try delegate?.admitWrite()
    }
    if run.isOverMemory, !run.hasWritten, command.flags.contains(.denyOutOfMemory) {
      throw .outOfMemory
    }
    if let clusterMode {
      runtime.run?.slot = try clusterMode.slot(
        of: command.keyIndexes(in: words).map { words[$0].copied }, usedBy: run)
    }
    if command.flags.contains(.write) { runtime.run?.hasCalledWrite = true }
    let changeCount = keyspace.changeCount
    defer { if keyspace.changeCount != changeCount { runtime.run?.hasWritten = true } }
    run.caller.lastTrace.note(scriptedCommand: index)
    return try perform(command, index, words, for: runtime.session)
  }

  /// Rolls back the running script. Its changes are not logged yet, so reloading from disk restores
  /// the previous state.
  func rollBackScript(since changeCount: Int) throws(EngineError) {
    let isUntouched = keyspace.changeCount == changeCount && (transactionRecord ?? []).isEmpty
    transactionRecord = nil
    guard !isUntouched else { return }
    do throws(StorageError) {
      try repairLog()
      try store.write()
      try reload()
      keyspace.watches.marker?.noteRollback()
    } catch {
      throw .notLogged(error)
    }
  }

  // MARK: - Libraries

  /// Runs a library's source, unless the current Lua VM has already loaded it.
  func load(_ library: FunctionLibrary) throws(EngineError) {
    if scriptRuntime.machine != nil, library.generation == scriptRuntime.generation { return }
    library.functions = try scriptRuntime.load(library)
    library.generation = scriptRuntime.generation
    library.runtime = scriptRuntime
  }

  func loadedLibraries(_ libraries: [FunctionLibrary]) throws(EngineError) -> [FunctionLibrary] {
    for library in libraries { try load(library) }
    return libraries
  }

  func function(named name: String) throws(EngineError) -> ScriptFunction? {
    for library in try loadedLibraries(keyspace.libraries) {
      if let function = library.functions.first(where: { $0.isNamed(name) }) { return function }
    }
    return nil
  }

  func functionNames() throws(EngineError) -> [String] {
    try loadedLibraries(keyspace.libraries).flatMap { $0.functions.map(\.name) }
  }
}
