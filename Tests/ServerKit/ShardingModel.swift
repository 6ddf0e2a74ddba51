import EngineAPI
import Foundation
import TestKit
import Testing

/// Compares shards with a single engine, while shards fail, are split, and crash in the middle of
/// transactions.
package struct ShardingModel: Sendable {
  var family: Family
  var setup: [String]
  /// Queries that together read all data.
  var questions: [String]
  var statements: @Sendable (inout SeededRandom) -> [String]
  var hasTransactions: Bool

  package init(
    family: Family, setup: [String] = [], questions: [String],
    statements: @escaping @Sendable (inout SeededRandom) -> [String], hasTransactions: Bool = false
  ) {
    (self.family, self.setup, self.questions) = (family, setup, questions)
    (self.statements, self.hasTransactions) = (statements, hasTransactions)
  }

  /// - Parameter topology: the arguments of `\topology`.
  package func check(on topology: String, sourceLocation: SourceLocation = #_sourceLocation) {
    Fuzzing.onLargeStack {
      forAll(
        seeds: 1, sourceLocation: sourceLocation,
        generate: { random in (0..<25).map { _ in group(&random) } },
        holds: { groups in
          var comparison = try SpreadComparison(self, on: topology)
          return try comparison.complaint(about: groups)
        })
    }
  }

  /// Generates a group of related statements, or a cluster event.
  private func group(_ random: inout SeededRandom) -> [String] {
    let node = "n\(1 + random.below(4))"
    switch random.below(13) {
    // An engine may sync its log only once a second, and a crash loses the later writes.
    case 0: return ["\\advance 2s", "\\stop \(node)"]
    case 12: return ["\\advance 2s", "\\crash"]
    case 1, 2: return ["\\start \(node)"]
    case 3: return ["\\split \(node)"]
    case 4: return ["\\advance \(Gen.oneOf(&random, ["1ms", "20ms", "1s"]))"]
    case 5 where hasTransactions:
      return ["\\stop \(node) when \(Gen.oneOf(&random, ["prepared", "decided"]))"]
    case 6, 7, 8:
      guard hasTransactions else { fallthrough }
      let some = (0..<1 + random.below(3)).map { _ in Gen.oneOf(&random, statements(&random)) }
      return ["BEGIN;"] + some + [random.below(5) == 0 ? "ROLLBACK;" : "COMMIT;"]
    default: return [Gen.oneOf(&random, statements(&random) + questions)]
    }
  }

}

/// A sharded cluster, and the log of statements acknowledged to clients for replay on a single
/// engine.
private struct SpreadComparison {
  /// Errors that an unavailable shard causes. They leave the statement's outcome unknown.
  private static let open = [
    "error unreachable", "error 40001", "error 40003", "error 08006", "error connection",
    "error 55P03",
  ]

  private let family: ShardingModel
  private let cluster: ClusterBench
  private var log: [String]

  init(_ family: ShardingModel, on topology: String) throws(EngineError) {
    self.family = family
    cluster = try ClusterBench(family.family, topology)
    log = family.setup
    for line in log { _ = cluster.run(line) }
  }

  private func alone(_ log: [String]) throws(EngineError) -> ClusterBench {
    let bench = try ClusterBench(family.family, nil)
    for line in log { _ = bench.run(line) }
    return bench
  }

  /// Removes the trailing shard statistics from the output.
  private static func bare(_ answer: String) -> String {
    guard let start = answer.range(of: " (n") ?? answer.range(of: " (sent to ") else {
      return answer
    }
    return String(answer[..<start.lowerBound])
  }

  mutating func complaint(about groups: [[String]]) throws(EngineError) -> String? {
    for group in groups {
      if group[0].hasPrefix("\\") {
        for line in group { _ = cluster.run(line) }
        continue
      }
      let answers = group.map { Self.bare(cluster.run($0)) }
      if answers.contains(where: { answer in Self.open.contains { answer.hasPrefix($0) } }) {
        if let complaint = try decide(group) { return "\(group): \(complaint)" }
        continue
      }
      let model = try alone(log)
      let due = group.map { Self.bare(model.run($0)) }
      if answers != due { return "\(group) answers \(answers), and one engine \(due)" }
      log += group
    }
    recover()
    return difference(alone: try alone(log))
  }

  private func recover() {
    for line in ["ROLLBACK;"] + (1...9).map({ "\\start n\($0)" }) + ["\\advance 2s"]
    where family.hasTransactions || line.hasPrefix("\\") { _ = cluster.run(line) }
  }

  /// Resolves a group whose outcome is unknown. Either all of it or none of it must have been
  /// applied.
  private mutating func decide(_ group: [String]) throws(EngineError) -> String? {
    recover()
    guard let without = difference(alone: try alone(log)) else { return nil }
    let all = log + group
    guard difference(alone: try alone(all)) != nil else {
      log = all
      return nil
    }
    return without
  }

  private func difference(alone: ClusterBench) -> String? {
    for question in family.questions {
      let (found, due) = (Self.bare(cluster.run(question)), Self.bare(alone.run(question)))
      if found != due { return "\(question) is \(found), and due is \(due)" }
    }
    return nil
  }
}
