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
      workload.candidates(for: needs).filter {
        fit == ($0.handicap(for: needs) == nil ? $0.fit : .poor)
      }
    }
    #expect(ranked.first { needs.objection(to: $0) == nil }?.family == family)
    guard Self.measuredLines.contains(line) else { return }
    #expect(try Decision(words, families: Self.families).recommended?.family == family)
  }

  /// The usual decision matrix, one row for each use case.
  private static let matrix = [
    ("transactional data", "orders", "sql"), ("flexible schema", "catalog", "sql"),
    ("sharded documents", "catalog machines=many", "doc"),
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
    ("counters loss=none", "kv"), ("texts machines=many reads=latest", "sql"),
    ("jobs machines=many", "queue"), ("readings machines=many queries=adhoc", "cql"),
    ("friends machines=many", "sql"), ("orders machines=many", "sql"),
    ("events machines=many queries=adhoc", "stream"),
    ("counters machines=many reads=latest", "cql"),
    ("chat data=50GB", "sql"), ("chat data=400TB", "cql"), ("ledger write_rate=50k", "sql"),
    ("leaderboard", "kv"), ("vectors", "sql"), ("vectors machines=many", "search"),
    ("analytics", ""), ("analytics data=5GB", "sql"), ("links read_rate=1M", "sql"),
  ]

  @Test(arguments: requirements)
  func `requirements change the advice`(line: String, family: String) throws {
    try check(line, recommends: family)
  }

  @Test(arguments: Effort.sample(Decision.workloads.map(\.name), oneIn: 5))
  func `every candidate completes each workload, and at least one qualifies`(name: String) throws {
    let memo = try Decision([name, "loss=none"], families: Self.families)
    #expect(memo.sides.count >= 2)
    #expect(memo.sides.allSatisfy { $0.family.isEmpty || $0.bytesPerRecord ?? 0 > 20 }, "\(memo)")
    #expect(memo.sides.contains { $0.lostCount == 0 && $0.objection == nil }, "\(memo)")
  }

  private func unmeasured(_ line: String) throws -> Decision {
    try Decision(line.split(separator: " ").map(String.init), families: [])
  }

  @Test(arguments: [
    ("ledger", "sql"), ("ledger machines=many", "sql spanner"), ("offline", "doc multileader"),
    ("offline reads=latest", nil),
  ])
  func `advice can be a topology`(line: String, design: String?) throws {
    #expect(try unmeasured(line).recommended?.design == design)
  }

  /// The first three rows are the services of the lesson `estimates`.
  @Test(arguments: [
    ("chat write_rate=60k read_rate=300k data=400TB", 200, 0, true),
    ("sessions write_rate=250k data=1TB", 25, 0, false),
    ("catalog read_rate=4k data=3TB", 2, 0, false),
    ("links write_rate=10k data=2TB", 1, 0, false), ("links write_rate=10001", 2, 0, false),
    ("links write_rate=120 read_rate=40k", 1, 0, true),
    ("links read_rate=40k hit_rate=50%", 1, 1, true),
    ("links read_rate=40k reads=latest", 4, 0, false),
    ("orders write_rate=5k read_rate=20k", 1, 3, false),
    ("events read_rate=20k", 2, 0, false), ("sessions data=0.2tb", 4, 0, false),
    ("orders write_rate=30k node_rate=50k", 1, 0, false),
  ])
  func `rates and sizes determine the layout`(line: String, shards: Int, replicas: Int, cache: Bool)
    throws
  {
    let estimate = try #require(try unmeasured(line).needs.estimate)
    #expect(estimate.shardCount == shards)
    #expect(estimate.replicaCount == replicas)
    #expect(estimate.usesCache == cache)
  }

  @Test(arguments: [
    "data", "data=5", "data=0B", "data=1001PB", "node_rate=0", "read_rate=-1", "read_rate=nan",
    "write_rate=1.2.3", "hit_rate=101", "data=9TB machines=one",
  ])
  func `invalid figures are rejected`(options: String) {
    #expect(throws: EngineError.self) { try unmeasured("links \(options)") }
  }

  @Test(arguments: [
    ("catalog machines=many reads=latest", "linearizable"),
    ("orders machines=many reads=latest", "fence"),
    ("jobs loss=none", "quorum queues"), ("links read_rate=40k", "Redis as a cache"),
    ("texts", "source of truth"),
    ("events data=90TB queries=adhoc", "column store"), ("chat", "pub/sub"),
  ])
  func `advice includes the settings and systems that the course teaches`(
    line: String, text: String
  ) throws {
    let best = try #require(try unmeasured(line).recommended)
    #expect((best.conditions + best.companions).joined().contains(text))
  }

  @Test func `the guide links every system to its own cluster, and to no generic demo`() {
    for system in Guide.systems {
      let links = system.cells.compactMap(\.link?.text)
      #expect(links.contains("\\topology \(system.family) cluster"))
      #expect(!links.contains { $0.hasPrefix("\\demo") })
    }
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
