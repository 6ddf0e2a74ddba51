import Labs
import EngineAPI
import JavaScript
import Rendering
import Workbench

/// Judges a learner's application with the faults of `loupe serve --shake`.
///
/// The lab's harness defines `setup()`, `main()` and `check()`, which returns a problem or nothing.
/// Each family is a function that runs a statement, and reconnects after a lost connection.
final class ApplicationJudge {
  private static let runCount = 100
  private static let timerCountMax: Int = 5000
  /// The global that keeps an entry point's promise alive. Scripts cannot spell it.
  private static let resultName: String = " result"

  private let workbench: Workbench
  private let program: NodeProgram
  private let process: ScriptProcess
  /// The harness's entry points are renamed, so that the program can use their names.
  private let entryNames: [String: String]
  private var requestCount = 0
  /// The lines that the program has printed in the current run.
  private var output: String = ""

  init(_ program: NodeProgram, harness: NodeProgram, on workbench: Workbench)
    throws(EngineError)
  {
    self.workbench = try workbench.copied()
    self.program = program
    var (lines, names) = (harness.lines, [String: String]())
    for name in ["setup", "main", "check"] {
      let unique = "\(name)_\(StableHash.hash(program.text, seed: 0))"
      for index in lines.indices where Self.declares(name, in: lines[index]) {
        lines[index].replace(name, with: unique, maxReplacements: 1)
        names[name] = unique
      }
    }
    entryNames = names
    let text = program.text + "\n;" + lines.joined(separator: "\n")
    process = ScriptProcess(Array(text.utf8), tracesCalls: true)
  }

  private static func declares(_ name: String, in line: String) -> Bool {
    ["function", "async function", "const", "let", "var"].contains { keyword in
      ["(", " (", "=", " ="].contains { line.hasPrefix("\(keyword) \(name)\($0)") }
    }
  }

  func report(isBrief: Bool) throws(EngineError) -> LabReport {
    if let problem = try call("setup") {
      return LabReport(application: program, [], problem, runCount: 0, isTested: false)
    }
    let shake = try ApplicationShake(
      workbench, .init(runCount: isBrief ? 8 : Self.runCount, failsOnlyWrites: true))
    var (violation, latest) = (LabViolation?.none, LabViolation?.none)
    var verdict: ApplicationShake.Verdict?
    repeat {
      output = ""
      violation = try call("main")
      shake.endFaults()
      if violation == nil { violation = try call("check") }
      violation?.stack += output.split(separator: "\n").suffix(10).map {
        "printed: " + $0.prefix(200)
      }
      latest = violation ?? latest
      verdict = try shake.finishRun(hasPassed: violation == nil)
    } while verdict == nil
    return LabReport(
      application: program, shake.report, latest, runCount: shake.runCount,
      isTested: verdict != .untested)
  }

  /// Calls a function of the harness in a new process.
  private func call(_ name: String) throws(EngineError) -> LabViolation? {
    requestCount = 0
    var random = SeededRandom(seed: 1)
    let clock = VirtualClock()
    var dueTimes: [Int: Int64] = [:]
    let timers = ScriptTimers { id, delay in
      dueTimes[id] = delay.map { clock.nowMilliseconds + Int64($0) }
    }
    let realm = Realm(
      budget: workbench.budget, time: clock,
      stackSizeBytes: min(8 << 20, workbench.callDepthMax * Environment.callSizeBytes / 4)
    ) {
      random.next()
    }
    realm.hostNames = workbench.familyNames + ["print"] + ScriptTimers.names
    realm.makeGlobal = { [unowned realm, unowned self] name in
      timers.function(name, in: realm) ?? function(named: name, in: realm).map(ScriptValue.object)
    }
    defer {
      output += realm.takeOutput()
      process.stop()
      for client in workbench.hub.clients { client.leave() }
    }
    let entry = entryNames[name] ?? name
    var problem: String?
    do throws(ScriptProcess.Failure) {
      try process.start(in: realm)
      try process.enter { realm throws(ScriptError) in
        let result = try realm.call(try realm.global(entry) ?? .undefined, this: .undefined, [])
        realm.setGlobal(Self.resultName, result)
      }
      // As in Node.js, the process runs until it has no timer left.
      var timerCount: Int = 0
      while let (id, time) = dueTimes.min(by: { ($0.value, $0.key) < ($1.value, $1.key) }) {
        dueTimes[id] = nil
        timerCount += 1
        clock.advance(byMilliseconds: time - clock.nowMilliseconds)
        guard timerCount <= Self.timerCountMax else {
          return LabViolation("limit", "the program's timers never end", stack: [])
        }
        try process.enter { realm throws(ScriptError) in try timers.fire(id, in: realm) }
      }
      try process.enter { realm throws(ScriptError) in
        problem = try realm.settled(try realm.global(Self.resultName) ?? .undefined).string
      }
    } catch {
      if workbench.interrupt.isSet { throw .interrupted() }
      let stack = error.stack.filter { $0.line <= program.lines.count }.prefix(3).map {
        "at \(program.path):\($0.line)"
      }
      return LabViolation(error.error.code, error.error.message, stack: stack)
    }
    return problem.map { LabViolation("wrong data", $0, stack: []) }
  }

  private func function(named name: String, in realm: Realm) -> ScriptObject? {
    // The original name still leads to an entry point, unless the program defines it.
    if let entry = entryNames[name] {
      return realm.function(name) { call throws(ScriptError) in
        try call.realm.call(
          try call.realm.global(entry) ?? .undefined, this: .undefined, call.arguments)
      }
    }
    if name == "print" {
      return realm.function(name) { call throws(ScriptError) in
        try call.realm.write(line: call.realm.line(of: call.arguments))
        return .undefined
      }
    }
    return workbench.familyNames.firstIndex(of: name).map { family in
      realm.function(name) { [unowned self] call throws(ScriptError) in try run(call, in: family) }
    }
  }

  private static func text(of value: Value) -> String? {
    switch value {
    case .text(let text): text
    case .int32(let number): "\(number)"
    case .int64(let number): "\(number)"
    case .boolean(let flag): flag ? "true" : nil
    default: nil
    }
  }

  /// Runs a statement, and returns its rows as objects whose values are text. A result of kv, doc
  /// or search is returned as its JSON value.
  private func run(_ call: Invocation, in family: Int) throws(ScriptError) -> ScriptValue {
    let (realm, text) = (call.realm, Array(try call.realm.text(of: call[0]).utf8))
    requestCount += 1
    let client =
      workbench.hub.clients.first { $0.familyIndex == family }
      ?? Client(number: requestCount, address: "lab", familyIndex: family, of: workbench.hub)
    var rows: [[(String, String?)]] = []
    var value: JSON?
    do throws(EngineError) {
      guard requestCount < 1000 else {
        throw EngineError("limit", .interrupted, "the program sends requests without end")
      }
      var result: ClientSession.StatementResult?
      try client.session().run(text.span) { result = $0 }
      guard let result, !client.losesResponse else {
        client.leave()
        throw EngineError("ConnectionError", .conflict, "the connection was closed")
      }
      switch try result.get() {
      case .rows(let source):
        rows = try source.cellTexts().map { Array(zip(source.columns.map(\.name), $0)) }
      case .records(let records):
        rows = records.map { $0.fields.map { ($0.name, Self.text(of: $0.value)) } }
      case .reply(.error(let message)): throw EngineError("ERR", .usage, message)
      case let outcome:
        let json: JSON = try PipeResponse.json(of: outcome)
        value =
          json["reply"] ?? json["body"]
          ?? (json["documents"] ?? json["value"]).map(ExtendedJSON.relaxed)
      }
    } catch {
      if error.scope == .connection { client.leave() }
      throw realm.throwing(error, named: "DatabaseError")
    }
    if let value {
      let parse: ScriptValue = try realm.get(try realm.global("JSON") ?? .undefined, "parse")
      return try realm.call(parse, this: .undefined, [.string(value.serialized())])
    }
    let objects = try rows.map { row throws(ScriptError) -> ScriptValue in
      let object = try realm.object()
      for (name, value) in row { object.define(name, value.map(ScriptValue.string) ?? .null) }
      return .object(object)
    }
    return .object(try realm.array(objects))
  }
}
