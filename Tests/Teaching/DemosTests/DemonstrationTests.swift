import ChangeCapture
import DocumentFamily
import EngineAPI
import GraphFamily
import KeyValueFamily
import QueueFamily
import SQLFamily
import SearchFamily
import Simulation
import StreamFamily
import TestKit
import Testing
import WideColumnFamily

@testable import Demos

@Suite struct DemonstrationTests {
  private static let families = [
    keyValueFamily, sqlFamily, documentFamily, wideColumnFamily, streamFamily, graphFamily,
    queueFamily, searchFamily,
  ]

  @Test(arguments: Demonstration.ofPatterns.map(\.name) + ["isr"])
  func `each demonstration produces its expected results`(name: String) throws {
    let report = try Demonstration.named(name, among: Demonstration.all).play(
      seed: 1, isQuick: true, families: Self.families)
    #expect(report.isAsExpected, "\(report)")
  }

  @Test(arguments: [
    ("cap", "reads 1, which is stale"), ("cap nodes=3 r=2 w=2 duration=4s", "unavailable here too"),
    ("raft nodes=3", "Bob reads 5"), ("ring", "n5's arc move"),
    ("gossip nodes=10", "marks n1 down"),
    ("2pc", "Bob has to wait"), ("isr", "the acknowledged record is lost"),
    ("isr min_insync=3", "too small for acks=all"),
  ])
  func `a story has a few moving scenes that report its run`(line: String, words: String) throws {
    let parts = line.split(separator: " ").map(String.init)
    let report = try Demonstration.named(parts[0], among: Demonstration.all)
      .configured(with: Array(parts.dropFirst())).play(
        seed: 1, isQuick: true, families: Self.families)
    let scenes = try #require(report.playback).frames.dropLast()
    #expect(report.isAsExpected && (4...7).contains(scenes.count))
    #expect(scenes.contains { $0.caption.contains(words) }, "\(scenes.map(\.caption))")
    #expect(scenes.allSatisfy { !$0.label.isEmpty && $0.caption.count < 110 })
    #expect(scenes.count { $0.motion.isEmpty } <= 1)
  }

  private static let variants = [
    "cache clients=1", "delivery loss=0 ack_loss=50", "outbox crashes=0 races=0",
    "shadow nicknames=0", "pool rate=20 time=50ms",
  ]

  @Test(arguments: Effort.sample(variants, oneIn: 3))
  func `expectations follow from the parameters`(line: String) throws {
    let words = line.split(separator: " ").map(String.init)
    let report = try Demonstration.named(words[0], among: Demonstration.all)
      .configured(with: Array(words.dropFirst()))
      .play(seed: 2, isQuick: true, families: Self.families)
    #expect(report.isAsExpected, "\(report)")
  }

  @Test(arguments: CacheStrategy.allCases)
  func `a cache counts each read once`(strategy: CacheStrategy) throws {
    let databases = MemoryDatabases(families: Self.families, seed: 1)
    var run = try CacheRun(strategy, databases, SeededRandom(seed: 1))
    let outcome = try run.play(100, clientCount: 4, writePercent: 0)
    #expect(outcome.readCount == 104)
    #expect(outcome.hitCount + outcome.storeReadCount == 104)
  }

  @Test func `an interrupt stops a demonstration at its next statement`() throws {
    let interrupt = InterruptFlag()
    var resultCount = 0
    #expect(throws: EngineError.interrupted()) {
      try SimulationControl.run(until: interrupt) { () throws(EngineError) in
        let databases = MemoryDatabases(families: Self.families, seed: 1)
        for number in 1...5 {
          _ = try databases.run("PING", in: "kv")
          resultCount = number
          if number == 2 { interrupt.set() }
        }
      }
    }
    #expect(resultCount == 2)
  }

  @Test func `dual writes diverge on every mishap, but an outbox never does`() throws {
    for seed in Effort.seeds(1) {
      let experiment = OutboxExperiment(
        Demonstration.Settings(seed: seed, isQuick: true, families: Self.families))
      let twice = try experiment.runDualWrites(seed: seed)
      #expect(twice.differentCount == twice.faultCount, "seed \(seed)")
      let flow = try experiment.runChangeCapture(seed: seed)
      #expect(flow.differentCount == 0, "seed \(seed)")
    }
  }
}
