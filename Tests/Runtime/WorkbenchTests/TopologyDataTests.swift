import Foundation
import Samples
import TestKit
import Testing

/// Samples, imports and exports on every topology.
struct TopologyDataTests {
  private static let setups = FamilyScript.all.flatMap { script in
    script.topologies.map { [script.name, $0.hasPrefix("sharded") ? "sharded" : $0] }
  }
  private static let sampleCases: [[String]] = setups.flatMap { setup in
    Sample.allCases.flatMap { [setup + [$0.rawValue, "before"], setup + [$0.rawValue, "after"]] }
  }

  private let run = TimelineTests.Prompt()

  @Test(arguments: Effort.sample(sampleCases, oneIn: 23))
  func `a sample gives one node's result`(words: [String]) throws {
    let family = try #require(FamilyScript.all.first { $0.name == words[0] }).family
    let query = try #require(Sample(rawValue: words[2])?.script(for: family)).exampleQuery
    let (topology, sample) = (#"\topology \#(words[1])"#, #"\sample \#(words[2])"#)
    let steps = words[3] == "before" ? [sample, topology] : [topology, sample]
    let single = TimelineTests.Prompt()
    let results = [single(words[0], sample, query), run(words[0], steps[0], steps[1], query)]
      .map { $0.split(separator: "\n").filter { !$0.hasPrefix("NOTICE: ") }.sorted() }
    #expect(results[0].count == results[1].count)
    // Kafka does not order the records of different partitions.
    if words[0] != "stream" { #expect(results[0] == results[1]) }
  }

  @Test(arguments: Effort.sample(setups, oneIn: 7))
  func `imported rows can be exported`(setup: [String]) {
    let name = ["cql": "imported.parts", "cypher": "Parts"][setup[0]] ?? "parts"
    let report = run(
      setup[0], #"\topology \#(setup[1])"#, #"\import parts.csv"#, #"\export \#(name) to out.csv"#)
    #expect(report.contains("2 rows to out.csv"))
  }

  @Test func `kv exports the keys of all shards`() {
    run("kv", #"\sample shop"#, #"\topology sharded"#)
    #expect(run(#"\export shop:customer to out.csv"#) == "12 rows to out.csv")
  }

  @Test func `search exports more than one page`() {
    run.files.texts["n.csv"] = "n\n" + (1...1001).map { "\($0)\n" }.joined()
    #expect(
      run("search", #"\import n.csv"#, #"\export n to out.csv"#).hasSuffix("1001 rows to out.csv"))
    #expect(run(#"\export missing to out.csv"#).contains("no such index"))
  }

  @Test func `the cql sample has a quorum with one node down`() {
    run("cql", #"\sample shop"#, #"\topology cluster"#, #"\stop n3"#, #"\advance 30s"#)
    #expect(run("CONSISTENCY QUORUM;", "SELECT count(*) FROM customers;").contains("count\n12"))
  }

  @Test(arguments: ["sql", "doc"]) func `a shard key that matches nothing is reported`(name: String)
  {
    #expect(run(name, #"\sample shop"#, #"\topology sharded by=x"#).contains("by=x matches no"))
  }

  @Test func `brokers import into an existing topic, and merge with their offsets`() {
    func count(_ line: String) -> Int { run(line).split(separator: "\n").count - 1 }
    run(#"\topology stream sharded"#, "topic create parts partitions=3", #"\import parts.csv"#)
    run(
      #"\import parts.csv key=none"#, "produce parts partition=1 a", "produce parts partition=0 b")
    #expect(count("consume parts group=g from=beginning") == 6)
    let before = run("consume parts partition=1")
    #expect(run(#"\merge n1 n2"#, #"\advance 5s"#).contains("now owns"))
    #expect(run("consume parts partition=1") == before)
    run("produce parts partition=1 c", #"\restart stream"#)
    #expect(count("consume parts group=g from=beginning") == 1)
    #expect(count("consume parts") == 7)
  }

  @Test func `a broker with one partition is not advised to split`() {
    run(#"\topology stream sharded"#, "topic create t")
    for key in 1...60 { run("produce t key=\(key) v") }
    #expect(!run(#"\nodes"#).contains(#"\split"#))
    #expect(run("consume t from=59").split(separator: "\n").count == 2)
  }
}
