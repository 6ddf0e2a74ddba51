import EngineAPI

/// A script whose functions a host calls, and which can restart with empty memory.
///
/// The text is compiled once, and each start runs it in a new realm. No value of an earlier realm
/// may be used after a restart; ``FrozenValue`` carries data across.
package final class ScriptProcess {
  /// An uncaught exception or an exceeded limit.
  package struct Failure: Error {
    package var error: EngineError
    /// The active functions, innermost first, and their lines. Complete only if calls are traced.
    package var stack: [(function: String, line: Int)]
  }

  /// The ``Realm/stepCount`` that one entry from the host may take.
  package static let stepCountMax = 2_000_000

  private let text: [UInt8]
  private let tracesCalls: Bool
  private var compiled: CompiledScript?
  private var declarations: [String: Realm.Variable] = [:]
  package private(set) var realm: Realm?

  package init(_ text: [UInt8], tracesCalls: Bool) {
    (self.text, self.tracesCalls) = (text, tracesCalls)
  }

  deinit { stop() }

  /// Frees the script's memory. Suspended functions end without running their `finally` blocks.
  package func stop() {
    guard let realm = realm.take() else { return }
    realm.releaseObjects(including: [])
    for variable in realm.globals.values { (variable.value, variable.isRetired) = (.absent, true) }
    realm.globals = [:]
  }

  /// Runs the top-level statements in a new realm.
  package func start(in realm: Realm) throws(Failure) {
    stop()
    (self.realm, realm.tracesCalls) = (realm, tracesCalls)
    try enter { realm throws(ScriptError) in
      let script = if let compiled { compiled } else { try compile(in: realm) }
      realm.globals = declarations.mapValues(Self.copy)
      realm.textCount = 1
      _ = try script.run(Scope(count: script.slotCount, parent: nil, realm: realm))
    }
  }

  /// Runs host code that calls the script, and then the promise jobs that it has queued.
  package func enter(_ work: (Realm) throws(ScriptError) -> Void) throws(Failure) {
    guard let realm else { return }
    realm.begin()
    realm.position = .unknown
    realm.stepCountMax = realm.stepCount + Self.stepCountMax
    if tracesCalls { realm.unwoundCalls = [] }
    do throws(ScriptError) {
      try work(realm)
      try realm.finishJobs()
    } catch {
      let calls = realm.unwoundCalls + [("the top level", realm.position)]
      let stack = calls.filter { $0.position != .unknown }.prefix(20).map { name, position in
        (name, 1 + text.prefix(Int(position.offset)).count { $0 == UInt8(ascii: "\n") })
      }
      throw Failure(error: realm.uncaught(error), stack: stack)
    }
  }

  private func compile(in realm: Realm) throws(ScriptError) -> CompiledScript {
    let result = text.withUnsafeBufferPointer { text in
      Result { () throws(ScriptParser.ParseError) in try realm.compile(text, 0) }
    }
    let script = try result.mapError { realm.throwing($0, in: 0) }.get()
    (compiled, declarations) = (script, realm.globals)
    return script
  }

  private static func copy(_ variable: Realm.Variable) -> Realm.Variable {
    let copy = Realm.Variable(variable.value)
    (copy.isConstant, copy.textNumber) = (variable.isConstant, variable.textNumber)
    return copy
  }
}
