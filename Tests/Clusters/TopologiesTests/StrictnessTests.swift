import EngineAPI
import EngineHost
import KeyValueFamily
import ServerKit
import Testing

/// An engine that refuses `INCR`, and whose recovery would be refused too if it were not exempt.
struct StrictnessTests {
  private static var refusal: EngineError { EngineError("limit", .limit, "refused") }

  private final class PickyEngine: Engine {
    let inner: any Engine
    let strictness: Strictness
    var events = EventQueue()
    var recovery: any ViewModel { inner.recovery }
    var changeCount: Int? { inner.changeCount }

    init(_ environment: Environment) throws(EngineError) {
      (inner, strictness) = (try keyValueFamily.open(environment), environment.strictness)
      try strictness.refuse(StrictnessTests.refusal)
    }

    func flushBuffers() throws(EngineError) { try inner.flushBuffers() }
    func close() throws(EngineError) { try inner.close() }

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
      if text[0] == UInt8(ascii: "I") { try strictness.refuse(StrictnessTests.refusal) }
      return try inner.execute(text, parameters: parameters)
    }
  }

  private static let family = Family(
    FamilyNames("picky"), system: "Picky 1.0", summary: "", manual: keyValueFamily.manual
  ) { (environment) throws(EngineError) in try PickyEngine(environment) }

  @Test(arguments: [nil, "raft"] as [String?])
  func `clients are refused, and recovery is not`(_ topology: String?) throws {
    let bench = try ClusterBench(Self.family, topology)
    for line in ["SET a 7", "SET a 0"] { _ = bench.run(line) }
    #expect(bench.run("INCR a") == "error limit: refused")
    #expect(bench.run("\\undo") == "done")
    #expect(bench.run("INCR a") == "error limit: refused")
    try bench.host.restart()
    #expect(bench.run("GET a").contains("7"))
    #expect(bench.run("INCR a") == "error limit: refused")
  }
}
