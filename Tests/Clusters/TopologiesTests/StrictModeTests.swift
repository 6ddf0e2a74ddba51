import EngineAPI
import EngineHost
import KeyValueFamily
import ServerKit
import Testing

/// The shared half of strict mode, on an engine whose real system would refuse `INCR`.
struct StrictModeTests {
  private static var refusal: EngineError { EngineError("limit", .limit, "refused") }

  private final class PickyEngine: Engine {
    let inner: any Engine
    let strictness: Strictness
    var events = EventQueue()
    var hasDueTimer = false
    var recovery: any ViewModel { inner.recovery }
    var changeCount: Int? { inner.changeCount }

    init(_ environment: Environment) throws(EngineError) {
      (inner, strictness) = (try keyValueFamily.open(environment), environment.strictness)
      try strictness.refuse(StrictModeTests.refusal)
    }

    func flushBuffers() throws(EngineError) { try inner.flushBuffers() }
    func close() throws(EngineError) { try inner.close() }

    func advance() {
      if exchange(&hasDueTimer, with: false) { strictness.warn(of: StrictModeTests.refusal) }
    }

    func openSession(named name: String) throws(EngineError) -> any Session {
      PickySession(try inner.openSession(named: name), strictness)
    }
  }

  private final class PickySession: Session {
    let inner: any Session
    let strictness: Strictness
    var name: String { inner.name }

    init(_ inner: any Session, _ strictness: Strictness) {
      (self.inner, self.strictness) = (inner, strictness)
    }

    func extent(of text: Span<UInt8>, isAtEnd: Bool) -> StatementExtent { .line(of: text, isAtEnd) }

    func execute(_ text: Span<UInt8>, parameters: Parameters) throws(EngineError) -> Outcome {
      if text[0] == UInt8(ascii: "I") { try strictness.refuse(StrictModeTests.refusal) }
      return try inner.execute(text, parameters: parameters)
    }
  }

  private static let family = Family(
    FamilyNames("picky"), system: "Picky 1.0", summary: "", manual: keyValueFamily.manual
  ) { (environment) throws(EngineError) in try PickyEngine(environment) }

  @Test(arguments: [nil, "raft"] as [String?], ["on", "off"])
  func `a replay runs each statement in its own mode`(_ topology: String?, _ last: String) throws {
    let bench = try ClusterBench(Self.family, topology)
    for line in ["INCRBY a 7", "\\set STRICT on"] { _ = bench.run(line) }
    #expect(bench.host.takeWarnings(beside: nil).count == 1)
    #expect(bench.run("INCR a") == "error limit: refused")
    for line in ["\\set STRICT \(last)", "SET a 0"] { _ = bench.run(line) }
    #expect(bench.run("\\undo") == "done")
    #expect(bench.run("GET a").contains("7"))
    try bench.host.restart()
    #expect(bench.run("GET a").contains("7"))
    #expect(!bench.host.hasWarnings)
    #expect(bench.run("INCR a").hasPrefix("error") == (last == "on"))
  }

  @Test func `a warning names its source`() throws {
    let bench = try ClusterBench(Self.family, nil)
    _ = bench.run("B: INCR a")
    (bench.host.engine as? PickyEngine)?.hasDueTimer = true
    _ = bench.run("INCR a")
    let warnings = bench.host.takeWarnings(beside: bench.host.existingSession(named: "main"))
    let details: [String?] = [
      "This concerns the session picky/B.", "This happened in the background.", nil,
    ]
    #expect(warnings.map(\.detail) == details)
    #expect(warnings.last?.message == "Picky fails here with limit: refused")
  }

  @Test func `the log gets a driver's warning once`() throws {
    let host = try ClusterBench(Self.family, nil).host
    var logged: [String?] = []
    host.strictMode.log = { logged.append($0.detail) }
    let driver = try host.hostedSession(for: ClientIdentity("client1", kind: .driver(1)))
    let text = Array("INCR a".utf8)
    for _ in 0..<2 { _ = try host.execute(text.span, in: driver) }
    #expect(logged == ["This concerns the session picky/client1."])
    #expect(!host.hasWarnings)
  }
}
