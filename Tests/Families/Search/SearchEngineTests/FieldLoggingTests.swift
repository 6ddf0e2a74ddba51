import EngineAPI
import Testing

@testable import SearchEngine

@Suite struct FieldLoggingTests {
  @Test func `a new field logs only itself, and recovery restores the mapping`() throws {
    let environment = Environment(
      time: VirtualClock(), disk: MemoryDisk(), budget: StatementBudget(interrupt: InterruptFlag()),
      seed: 1)
    func ask(_ engine: SearchEngine, _ request: String) throws -> [UInt8] {
      try engine.respond(RESTRequest(Array(request.utf8))).body
    }
    let engine = try SearchEngine(environment)
    var sizes: [Int] = []
    for number in 10..<50 {
      _ = try ask(engine, #"PUT /a/_doc/\#(number) {"f\#(number)": "x", "o": {"n\#(number)": 1}}"#)
      sizes.append(try environment.disk.image().sizeBytes)
    }
    #expect(sizes[39] - sizes[38] <= sizes[2] - sizes[1] + 8)
    let reopened = try SearchEngine(environment)
    for request in ["GET /a/_mapping", "POST /a/_refresh", "GET /a/_count?q=f49:x%20o.n10:1"] {
      #expect(try ask(reopened, request) == ask(engine, request))
    }
  }
}
