import DocumentFamily
import EngineAPI
import GraphFamily
import KeyValueFamily
import QueueFamily
import SQLFamily
import SearchFamily
import StreamFamily
import TestKit
import Testing
import WideColumnFamily

@testable import Demos

@Suite struct DecisionTests {
  private static let families = [
    keyValueFamily, sqlFamily, documentFamily, wideColumnFamily, streamFamily, graphFamily,
    queueFamily, searchFamily,
  ]

  /// A decision benchmarks every candidate, so a short run makes only a sample of the decisions.
  private static let measuredLines = Effort.sample(
    matrix.map(\.1) + requirements.map(\.0), oneIn: 8)

  /// Checks the ranking by documented properties, and for `measuredLines` the whole decision.
  private func check(_ line: String, recommends family: String) throws {
    let words = line.split(separator: " ").map(String.init)
    let workload = try #require(Workload.all.first { $0.name == words[0] })
    let needs = try Decision.Requirements(words.dropFirst(), for: workload)
    let ranked = Candidate.Fit.allCases.flatMap { fit in
      workload.candidates.filter {
        fit == ($0.handicap(isSpread: needs.isSpread) == nil ? $0.fit : .poor)
      }
    }
    #expect(ranked.first { needs.objection(to: $0) == nil }?.family == family)
    guard Self.measuredLines.contains(line) else { return }
    #expect(try Decision(words, families: Self.families).recommended?.family == family)
  }

  /// The usual decision matrix, one row for each use case.
  private static let matrix = [
    ("transactional data", "orders", "sql"), ("flexible schema", "catalog", "doc"),
    ("high throughput, simple queries", "counters", "kv"),
    ("time series", "readings machines=many", "cql"), ("relationships", "friends", "cypher"),
    ("full-text search", "texts", "search"), ("event streaming", "events", "stream"),
    ("message queue", "jobs", "queue"), ("caching and sessions", "sessions", "kv"),
  ]

  @Test(arguments: matrix)
  func `advice and the guide follow the decision matrix`(use: String, line: String, family: String)
    throws
  {
    let words = line.split(separator: " ").map(String.init)
    try check(line, recommends: family)
    #expect(Guide.uses.first { $0.decision == words }?.family == family, "\(use)")
  }

  @Test(arguments: [
    ("orders", "orders"), ("top", "counters"), ("friends", "friends"), ("words", "texts"),
    ("latest", "readings"), ("job", "jobs"),
  ])
  func `a comparison lists the recommended family first`(query: String, workload: String) throws {
    let use = try #require(Guide.uses.first { $0.decision.first == workload })
    #expect(ExampleQuery.named(query)?.variants.first?.family == use.family)
  }

  private static let requirements = [
    ("links", "sql"), ("links machines=many", "cql"), ("links machines=many queries=adhoc", "doc"),
    ("readings", "sql"), ("readings machines=many loss=none", "cql"),
    ("events machines=many", "stream"), ("events queries=adhoc", "sql"),
    ("sessions size=disk", "sql"), ("sessions machines=many loss=none", "cql"),
    ("counters loss=none", "kv"), ("texts machines=many reads=latest", "search"),
    ("jobs machines=many", "queue"), ("readings machines=many queries=adhoc", "doc"),
    ("friends machines=many", "sql"), ("orders machines=many", "sql"),
  ]

  @Test(arguments: requirements)
  func `requirements change the advice`(line: String, family: String) throws {
    try check(line, recommends: family)
  }

  @Test(arguments: Effort.sample(Decision.workloads.map(\.name), oneIn: 5))
  func `every candidate completes each workload, and at least one qualifies`(name: String) throws {
    let memo = try Decision([name, "loss=none"], families: Self.families)
    #expect(memo.sides.count >= 3)
    #expect(memo.sides.allSatisfy { $0.bytesPerRecord > 20 }, "\(memo)")
    #expect(memo.sides.contains { $0.lostCount == 0 && $0.objection == nil }, "\(memo)")
  }

  @Test func `replicas serve stale reads unless the latest data is required`() throws {
    let words = ["links", "machines=many"]
    let old = try Decision(words + ["reads=old"], families: Self.families)
    #expect(old.sides.allSatisfy { $0.oldReadCount ?? 0 > 0 }, "\(old)")
    let latest = try Decision(words + ["reads=latest"], families: Self.families)
    #expect(latest.sides.allSatisfy { $0.oldReadCount == 0 }, "\(latest)")
    #expect(
      try Decision(words, families: Self.families).sides.allSatisfy { $0.oldReadCount == nil })
  }

  @Test func `every questionnaire choice produces a valid argument`() throws {
    // Without families, a decision only parses its arguments and measures nothing.
    let families = Effort.size(short: [], long: Self.families)
    for question in DecisionQuestion.all {
      #expect(question.choices.contains { $0.word == question.defaultChoice })
      guard !question.name.isEmpty else { continue }
      for choice in question.choices {
        let words = ["friends", question.word(for: choice.word)]
        #expect(throws: Never.self) { try Decision(words, families: families) }
      }
    }
  }

  @Test func `a decision memo is deterministic`() throws {
    let lines = [["links"], ["links", "loss=none"], ["readings", "loss=none", "machines=many"]]
    for words in Effort.sample(lines, oneIn: 3) {
      let memo = try Decision(words, families: Self.families)
      #expect(try Decision(words, families: Self.families) == memo)
      #expect(memo.sides.count == (words[0] == "links" ? 4 : 5))
      #expect(memo.sides.first?.objection == nil, "\(memo)")
      if words.contains("loss=none") { #expect(memo.sides.first?.lostCount == 0) }
    }
    for word in ["=", "", "seed=", "loss", "reads=x"] {
      #expect(throws: EngineError.self) { try Decision(["links", word], families: Self.families) }
    }
    #expect(throws: EngineError.self) { try Decision(["x"], families: Self.families) }
    #expect(throws: EngineError.self) { try Decision(["links", "y=1"], families: Self.families) }
  }
}
