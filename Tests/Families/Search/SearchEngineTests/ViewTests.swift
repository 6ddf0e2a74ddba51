import EngineAPI
import TestKit
import Testing

@testable import SearchEngine

@Suite struct ViewTests {
  @Test func `a view does not refresh an index`() throws {
    let clock = VirtualClock()
    let engine = try SearchEngine(
      Environment(time: clock, disk: MemoryDisk(), interrupt: InterruptFlag(), seed: 1))
    _ = try engine.respond(RESTRequest(Array("PUT /a/_doc/1 {\"text\": \"one\"}".utf8)))
    clock.advance(byMilliseconds: 5000)
    for topic in engine.topics { _ = try? engine.viewModel(of: topic.name, arguments: []) }
    #expect(engine.catalog.indices["a"]?.refreshCount == 0)
    #expect(RefreshViewModel(engine.catalog, now: engine.now).rows.first?.dueMilliseconds == 0)
  }

  @Test func `a large term dictionary shows the searched terms and notes what is not counted`()
    throws
  {
    let client = try SearchTestClient()
    for id in 0..<2 {
      let words = (0..<700).map { "w\($0 + 350 * id)" }.joined(separator: " ")
      client.send("PUT /a/_doc/\(id)?refresh {\"text\": \"\(words)\"}")
    }
    client.send("GET /a/_search?q=text:w699")
    let view = try #require(
      try client.engine.viewModel(of: "search.index", arguments: []) as? TermsViewModel)
    #expect(view.termCount == 700 && !view.isTermCountExact)
    #expect(view.terms.filter(\.isQueried).map(\.documentCount) == [2])
    #expect(view.query?.hits.map(\.shares.count) == [1, 1])
  }
}
