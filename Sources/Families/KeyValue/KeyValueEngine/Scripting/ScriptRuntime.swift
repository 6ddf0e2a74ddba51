import CLua
import EngineAPI

/// Runs an engine's scripts in a Lua VM that is created on first use.
///
///     EVAL ─► run ─► script_run (C) ─► Lua ─► redis.call ─► dispatch ─► KeyValueEngine.runScripted
///
/// **Invariants**
/// 1. A script leaves no state except its changes to keys and a library's private variables.
/// 2. A script's changes are logged as one record. If it is aborted, none of them are.
final class ScriptRuntime {
  unowned let engine: KeyValueEngine
  private(set) var machine: UnsafeMutablePointer<ScriptMachine>?
  /// References to compiled scripts, keyed by digest.
  private var references: [String: Int32] = [:]
  /// Incremented for each new Lua VM. Compiled code is valid only in its own VM.
  private(set) var generation = 0
  /// A separate session for commands called by scripts, so that their SELECT does not affect the
  /// caller.
  let session: KeyValueSession
  var run: ScriptRun?
  var json: ScriptJSON
  /// The functions registered so far by the library being loaded.
  var registered: [ScriptFunction] = []
  /// A reusable buffer for the arguments of `redis.call`.
  var words = ScriptWords()

  init(_ engine: KeyValueEngine) {
    self.engine = engine
    json = ScriptJSON(engine.environment.budget)
    session = KeyValueSession(name: "script", id: 0, engine: engine)
    session.isScripted = true
    session.isExecutingTransaction = true
  }

  deinit {
    close()
    words.destroy()
  }

  /// Closes the Lua VM. The next script creates a new one.
  func close() {
    if let machine { script_close(machine) }
    machine = nil
    references = [:]
  }

  private func open() throws(EngineError) -> UnsafeMutablePointer<ScriptMachine> {
    if let machine { return machine }
    guard script_is_available() else { throw .noScripting }
    let host = ScriptHost(
      context: Unmanaged.passUnretained(self).toOpaque(),
      call: { context, function in
        guard let context else { return Int32(ScriptResultValues) }
        let runtime = Unmanaged<ScriptRuntime>.fromOpaque(context).takeUnretainedValue()
        return Int32(runtime.dispatch(Int(function)))
      },
      checkLimits: { context, sizeBytes in
        guard let context else { return true }
        let runtime = Unmanaged<ScriptRuntime>.fromOpaque(context).takeUnretainedValue()
        return runtime.checkLimits(taking: sizeBytes)
      })
    guard let machine = script_open(host) else {
      throw .reply("OOM there is no memory for scripts", .limit)
    }
    self.machine = machine
    generation += 1
    return machine
  }

  private func checkLimits(taking sizeBytes: Int) -> Bool {
    guard let stop = engine.environment.budget.poll(taking: sizeBytes) else { return true }
    run?.stop = stop
    return false
  }

  // MARK: - Compiling

  /// Compiles a script unless it is already compiled, and returns its reference.
  @discardableResult
  func compile(_ script: Script) throws(EngineError) -> Int32 {
    let machine = try open()
    if let reference = references[script.name] { return reference }
    let reference = compile(script.text[script.start...], ScriptKindEvaluated, machine)
    guard reference != 0 else {
      throw .reply("ERR Error compiling script (new function): \(resultText(machine))", .syntax)
    }
    references[script.name] = reference
    return reference
  }

  private func compile(
    _ text: ArraySlice<UInt8>, _ kind: Int, _ machine: UnsafeMutablePointer<ScriptMachine>
  ) -> Int32 {
    text.withUnsafeBytes { script_compile(machine, $0.baseAddress, $0.count, Int32(kind)) }
  }

  private func resultText(_ machine: UnsafeMutablePointer<ScriptMachine>) -> String {
    var reader = ScriptReader(machine.pointee.results)
    return String(decoding: reader.text() ?? [], as: UTF8.self)
  }

  func forget(_ name: String) {
    guard let reference = references.removeValue(forKey: name), let machine else { return }
    script_release(machine, reference)
  }

  /// Releases the functions of a removed library.
  func forget(_ library: FunctionLibrary) {
    guard let machine, library.generation == generation else { return }
    library.functions.forEach { script_release(machine, $0.reference) }
  }

  func forgetAll() { for name in references.keys.sorted() { forget(name) } }

  /// Runs a library's source.
  /// - Returns: the functions that it registered.
  func load(_ library: FunctionLibrary) throws(EngineError) -> [ScriptFunction] {
    let machine = try open()
    let reference = compile(library.text[library.start...], ScriptKindLibrary, machine)
    guard reference != 0 else {
      throw .reply("ERR Error compiling function: \(resultText(machine))", .syntax)
    }
    defer { script_release(machine, reference) }
    registered = []
    let previous = run
    defer { run = previous }
    run = ScriptRun(caller: session, name: library.name, isReadOnly: true, isOverMemory: false)
    let succeeded = script_run(machine, reference, Int32(ScriptInputNone), 0)
    guard succeeded, run?.stop == nil else {
      registered.forEach { script_release(machine, $0.reference) }
      if let stop = run?.stop { throw stop.scriptError }
      throw .reply("ERR Error registering functions: \(resultText(machine))")
    }
    guard !registered.isEmpty else { throw .reply("ERR No functions registered") }
    return registered
  }

  // MARK: - Running

  /// Runs a compiled script or function atomically with the given keys and arguments.
  func execute(
    _ reference: Int32, _ run: ScriptRun, keys: Words, arguments: Words, isFunction: Bool,
    at now: Int64
  ) throws(EngineError) -> Reply {
    let machine = try open()
    machine.pointee.arguments.count = 0
    for words in [keys, arguments] {
      machine.pointee.arguments.beginList(count: words.count)
      for word in words { machine.pointee.arguments.append(string: word) }
    }
    json = ScriptJSON(engine.environment.budget)
    session.databaseIndex = run.caller.databaseIndex
    session.protocolVersion = 2
    self.run = run
    self.run?.isFunction = isFunction
    defer { self.run = nil }
    let changeCount = engine.keyspace.changeCount
    let isOwnStep = engine.transactionRecord == nil
    if isOwnStep {
      engine.transactionRecord = []
      engine.executionUnitMilliseconds = now
    }
    defer { if isOwnStep { engine.executionUnitMilliseconds = nil } }
    let succeeded = script_run(
      machine, reference, Int32(isFunction ? ScriptInputArguments : ScriptInputGlobals),
      UInt32(truncatingIfNeeded: engine.keyspace.scriptRandom.next()))
    var reader = ScriptReader(machine.pointee.results)
    if let stop = self.run?.stop {
      var error = stop.scriptError
      if self.run?.isKilled == true {
        let location = succeeded ? "script: \(run.name)" : readError(&reader, of: run.name).location
        error = .reply("ERR Script killed by user with SCRIPT KILL... \(location)", .interrupted)
      }
      try engine.rollBackScript(since: changeCount)
      throw error
    }
    let replies = ScriptReplyConverter(
      clientProtocol: run.caller.protocolVersion, scriptProtocol: session.protocolVersion)
    let failure = succeeded ? nil : readError(&reader, of: run.name)
    let reply = failure.map { Reply.error("\($0.text) \($0.location)") } ?? replies.reply(&reader)
    if isOwnStep { try engine.logTransaction(of: run.caller, at: now) }
    if case .error(let text) = reply {
      // A script that was stopped by a generic error may have misspelled a command or a variable.
      throw EngineError.reply(text, !succeeded && text.hasPrefix("ERR ") ? .syntax : .usage)
        .because(succeeded ? nil : .failedInScript)
    }
    return reply
  }

  /// Reads an error's message and its location in the script.
  private func readError(_ reader: inout ScriptReader, of name: String) -> (
    text: String, location: String
  ) {
    let bytes = reader.text() ?? Array("ERR unknown error".utf8)
    let text = ReplyLine.text(of: ReplyLine.beforeNUL(bytes))
    guard case .string(let source) = reader.next(), case .number(let line) = reader.next() else {
      return (text, "script: \(name)")
    }
    return (text, "script: \(name), on \(source.text):\(Int(line)).")
  }
}
