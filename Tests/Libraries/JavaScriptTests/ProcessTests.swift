import EngineAPI
import Testing

@testable import JavaScript

@Suite struct ProcessTests {
  private func start(
    _ text: String, global: @escaping (String, Realm) -> ScriptValue? = { _, _ in nil }
  )
    throws(ScriptProcess.Failure) -> ScriptProcess
  {
    let realm = Realm(
      budget: StatementBudget(interrupt: InterruptFlag()), time: VirtualClock(),
      stackSizeBytes: 384 << 10, makeSeed: { 1 })
    realm.makeGlobal = { [unowned realm] in global($0, realm) }
    let process = ScriptProcess(Array(text.utf8), tracesCalls: true)
    try process.start(in: realm)
    return process
  }

  @Test(arguments: [
    "const p = new Promise(() => {}); await p",
    "for (const p of [new Promise(() => {})]) await Promise.race([p.then(() => p)])",
    "const p = new Promise(() => {}); for await (const x of (async function* () { yield p })());",
    "const o = { f: () => o }",
  ])
  func `stopping frees a call that only refers to itself`(body: String) throws {
    weak var marker: ScriptSymbol?
    let process = try start("void (async held => { \(body) })(make())") { name, realm in
      guard name == "make" else { return nil }
      let make = realm.function(name) { _ in
        let symbol = ScriptSymbol("marker")
        marker = symbol
        return .symbol(symbol)
      }
      return .object(make)
    }
    #expect(marker != nil)
    process.stop()
    #expect(marker == nil)
  }

  @Test(arguments: [
    "kept = new Uint32Array(2500)", "kept = new Map([[1, 'x'.repeat(10000)]])",
    "kept = (text => () => text)('x'.repeat(10000))",
    "(async text => await new Promise(r => kept = r))('x'.repeat(10000))",
  ])
  func `the heap size counts data wherever it is held`(text: String) throws {
    #expect((10_000..<10_500).contains(try start(text).heapSizeBytes(including: [])))
  }

  @Test func `an unhandled rejection names the calls that awaited it`() {
    let failure = #expect(throws: ScriptProcess.Failure.self) {
      _ = try start("async function f() { await 0\nnull.x }\nasync function g() { await f() }\ng()")
    }
    #expect(failure?.stack.map { "\($0.function):\($0.line)" } == ["f:2", "g:3"])
  }

  @Test func `timers resume functions, repeat and can be cleared`() throws {
    var requests: [String] = []
    let timers = ScriptTimers { requests.append("\($0):\(Int($1 ?? -1))") }
    let process = try start(
      "(async t => clearInterval(await new Promise(r => setTimeout(r, 0, t))))"
        + "(setInterval(() => 0, 50))", global: timers.function)
    for id in [1, 2, 1] {
      try process.enter { realm throws(ScriptError) in try timers.fire(id, in: realm) }
    }
    #expect(requests == ["1:50", "2:1", "1:50", "1:-1"])
  }
}
