import EngineAPI
import JavaScript
import Simulation

/// One copy of the learner's program, and the `node` object through which it acts.
///
/// The realm has only the standard globals and `print`, so the program cannot reach real files, the
/// network or the user's databases.
final class ScriptNode {
  private final class Clock: TimeSource {
    var nowMilliseconds: Int64 = 0
    var monotonicNanoseconds: UInt64 { 0 }
  }

  let index: Int
  unowned let run: LabRun
  let process: ScriptProcess
  private let clock = Clock()
  private var object: ScriptObject?
  private var saved: [FrozenValue] = []
  /// The names of the timers, in the order of their numbers in the simulator.
  private(set) var timerNames: [FrozenValue] = []
  private var timerNumbers: [String: Int] = [:]
  /// The IDs from `setTimeout` by the numbers of their timers, and the reverse.
  private var timeoutIDs: [Int: Int] = [:]
  private var timeoutNumbers: [Int: Int] = [:]
  private lazy var timeouts = ScriptTimers { [unowned self] id, milliseconds throws(ScriptError) in
    try setTimeout(id, milliseconds: milliseconds)
  }
  private var random: SeededRandom
  /// The number of saved values that have been measured, and their size.
  private var measured = (count: 0, sizeBytes: 0)

  init(_ index: Int, of run: LabRun, _ process: ScriptProcess) {
    (self.index, self.run, self.process) = (index, run, process)
    random = SeededRandom(seed: StableHash.hash(UInt64(index), seed: run.schedule.seed))
  }

  var name: String { run.names[index] }

  var memorySizeBytes: Int { process.heapSizeBytes(including: object.map { [$0] } ?? []) }

  /// The size of the saved values as JSON.
  func savedSizeBytes() -> Int {
    for value in saved[measured.count...] {
      measured.sizeBytes += value.json.serialized().utf8.count
    }
    measured.count = saved.count
    return measured.sizeBytes
  }

  /// Calls the handler for an input, if the program has one.
  func handle(_ input: Mailbox.Input) throws(ScriptProcess.Failure) {
    clock.nowMilliseconds = Int64(run.world.clockReading(of: index) / Ticks.millisecond)
    if case .start = input { try boot() }
    try process.enter { realm throws(ScriptError) in
      let node = if let object { object } else { try makeObject(in: realm) }
      node.define("now", .number(Double(clock.nowMilliseconds)))
      if case .timer(let number) = input, let id = timeoutIDs[number] {
        return try timeouts.fire(id, in: realm)
      }
      let (name, arguments) = try call(for: input, node: .object(node), in: realm)
      guard let handler = try realm.global(name), handler.object?.isCallable == true else {
        if name != "start" || !saved.isEmpty { run.missingHandler = run.missingHandler ?? name }
        return
      }
      _ = try realm.call(handler, this: .undefined, arguments)
    }
  }

  private func boot() throws(ScriptProcess.Failure) {
    let realm = Realm(budget: run.budget, time: clock, stackSizeBytes: run.settings.stackSizeBytes)
    {
      [unowned self] in random.next()
    }
    realm.hostNames = ["print"] + ScriptTimers.names
    realm.makeGlobal = { [unowned self, unowned realm, unowned run] name throws(ScriptError) in
      if let function = timeouts.function(name, in: realm) { return function }
      guard name == "print" else { return nil }
      return .object(
        realm.function(name) { call throws(ScriptError) in
          if run.log != nil { try call.realm.write(line: call.realm.line(of: call.arguments)) }
          return .undefined
        })
    }
    object = nil
    try process.start(in: realm)
  }

  private func call(for input: Mailbox.Input, node: ScriptValue, in realm: Realm)
    throws(ScriptError) -> (String, [ScriptValue])
  {
    switch input {
    case .start:
      let values = try saved.map { value throws(ScriptError) in try value.thawed(in: realm) }
      return ("start", [node, .object(try realm.array(values))])
    case .request(let id):
      let (request, operation) = (run.operations[id - 1].request, try realm.object())
      operation.define("f", .string(request.name))
      for (name, value) in request.arguments {
        let text = value.stringValue.map(ScriptValue.string)
        operation.define(
          name, text ?? value.integer.map { .number(Double($0)) } ?? .boolean(value == true))
      }
      if let session = request.session {
        operation.define("client", .string("c\(session.client + 1)"))
        operation.define("seq", .number(Double(session.number)))
      }
      return ("request", [node, .number(Double(id)), .object(operation)])
    case .message(let index, let sender):
      let message = try run.messages[index].value.thawed(in: realm)
      return ("receive", [node, .string(run.names[sender]), message])
    case .timer(let number): return ("timer", [node, try timerNames[number].thawed(in: realm)])
    }
  }

  // MARK: - The node object

  private func makeObject(in realm: Realm) throws(ScriptError) -> ScriptObject {
    let peers = try realm.array(run.names.filter { $0 != name }.map(ScriptValue.string))
    let node = realm.object(["id": .string(name), "peers": .object(peers), "now": .null])
    realm.addMethods(to: node, ["random": { call in .number(call.realm.nextUnitRandom()) }])
    let actions: KeyValuePairs<String, (ScriptNode) -> (Invocation) throws(ScriptError) -> Void> = [
      "send": ScriptNode.send, "reply": ScriptNode.reply, "fail": ScriptNode.fail,
      "save": ScriptNode.save, "rewrite": ScriptNode.rewrite, "applied": ScriptNode.applied,
      "setTimer": ScriptNode.setTimer, "cancelTimer": ScriptNode.cancelTimer,
      "show": ScriptNode.show,
    ]
    for (name, action) in actions {
      let method = realm.function(name) { [unowned self] call throws(ScriptError) in
        try action(self)(call)
        return .undefined
      }
      node.defineNonEnumerable(name, .object(method))
    }
    if run.workload.hasDisk { node.define("disk", .object(makeDisk(in: realm))) }
    object = node
    return node
  }

  private func send(_ call: Invocation) throws(ScriptError) {
    guard let receiver = call[0].string.flatMap(run.names.firstIndex) else {
      throw call.realm.typeError(
        "send: there is no node \(try call.realm.inspected(call[0]))",
        hint: "The nodes are \(run.names.joined(separator: ", ")).")
    }
    try run.send(try FrozenValue(call[1], in: call.realm), from: index, to: receiver)
  }

  private func reply(_ call: Invocation) throws(ScriptError) {
    run.complete(try operation(of: call), with: .ok(try FrozenValue(call[1], in: call.realm).json))
  }

  private func fail(_ call: Invocation) throws(ScriptError) {
    let reason = call[1].isNullish ? "" : try call.realm.text(of: call[1])
    run.complete(try operation(of: call), with: .failed(reason))
  }

  /// An ID that was used as an object's key has become a string, and is accepted too.
  private func operation(of call: Invocation) throws(ScriptError) -> Int {
    let id = call[0].number.flatMap { Int(exactly: $0) } ?? call[0].string.flatMap { Int($0) }
    guard let id, id > 0, id <= run.operations.count else {
      throw call.realm.typeError(
        "\(try call.realm.inspected(call[0])) is not the ID of an operation",
        hint: "The first argument of reply and fail is the id that request received.")
    }
    return id - 1
  }

  private func save(_ call: Invocation) throws(ScriptError) {
    saved.append(try durableValue(of: call, named: "save"))
  }

  private func rewrite(_ call: Invocation) throws(ScriptError) {
    guard let values = try durableValue(of: call, named: "rewrite").elements else {
      throw call.realm.typeError("rewrite takes an array of the values to keep")
    }
    (saved, measured) = (values, (0, 0))
  }

  private func durableValue(of call: Invocation, named name: String) throws(ScriptError)
    -> FrozenValue
  {
    guard !run.workload.hasDisk else {
      throw call.realm.typeError(
        "\(name) is not available in the \(run.workload.name) workload; use node.disk")
    }
    let value = try FrozenValue(call[0], in: call.realm)
    try run.willSave(value, at: index, with: name)
    return value
  }

  private func applied(_ call: Invocation) throws(ScriptError) {
    guard let position = call[0].number.flatMap({ Int(exactly: $0) }), call.arguments.count > 1
    else { throw call.realm.typeError("applied takes an integer index and the entry") }
    let entry = try FrozenValue(call[1], in: call.realm)
    try run.countAction(sizeBytes: entry.sizeBytes)
    run.noteApplied(entry, at: position, by: index)
  }

  private func setTimer(_ call: Invocation) throws(ScriptError) {
    guard let milliseconds = call[1].number, !milliseconds.isNaN else {
      throw call.realm.typeError("setTimer takes a name and a number of milliseconds")
    }
    try run.countAction()
    // As in Node.js, a timer takes at least 1 ms, so time always advances.
    let (timer, delay) = (try timer(of: call), Ticks.milliseconds(min(max(1, milliseconds), 1e9)))
    run.world.setTimer(timer, of: index, after: delay)
  }

  /// - Parameter milliseconds: nil to cancel it.
  private func setTimeout(_ id: Int, milliseconds: Double?) throws(ScriptError) {
    if milliseconds != nil { try run.countAction() }
    let number = timeoutNumbers[id] ?? timerNames.count
    if number == timerNames.count, let realm = process.realm {
      timerNames.append(try FrozenValue(.string("callback"), in: realm))
      (timeoutNumbers[id], timeoutIDs[number]) = (number, id)
    }
    run.world.setTimer(number, of: index, after: milliseconds.map { Ticks.milliseconds($0) })
  }

  private func cancelTimer(_ call: Invocation) throws(ScriptError) {
    run.world.setTimer(try timer(of: call), of: index, after: nil)
  }

  private func timer(of call: Invocation) throws(ScriptError) -> Int {
    guard let name = call[0].string ?? call[0].number.map(NumberText.text) else {
      throw call.realm.typeError("a timer's name must be a string or a number")
    }
    if let known = timerNumbers[name] { return known }
    timerNames.append(try FrozenValue(call[0], in: call.realm))
    timerNumbers[name] = timerNames.count - 1
    return timerNames.count - 1
  }

  private func show(_ call: Invocation) throws(ScriptError) {
    guard run.log != nil else { return }
    var parts: [String] = []
    func add(_ name: String, _ value: ScriptValue) throws(ScriptError) {
      let text = try call.realm.line(of: [value]).split(whereSeparator: \.isWhitespace).joined(
        separator: " ")
      let label = name == "role" ? "" : name
      parts.append("\(label) \(text.replacing(", ", with: " "))".trimmed.shortened(to: 54))
    }
    if let object = call[0].object, case .plain = object.content {
      try call.realm.forEachProperty(of: object, add)
    } else {
      try add("", call[0])
    }
    run.world.members[index].node.shown = parts.prefix(8).joined(separator: ", ")
  }
}
