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
  var queries: [String]
  var statements: @Sendable (inout SeededRandom) -> [String]
  var hasTransactions: Bool

  package init(
    family: Family, setup: [String] = [], queries: [String],
    statements: @escaping @Sendable (inout SeededRandom) -> [String], hasTransactions: Bool = false
  ) {
    (self.family, self.setup, self.queries) = (family, setup, queries)
    (self.statements, self.hasTransactions) = (statements, hasTransactions)
  }

  /// - Parameter topology: the arguments of `\topology`.
  package func check(on topology: String, sourceLocation: SourceLocation = #_sourceLocation) {
    Fuzzing.onLargeStack {
      forAll(
        seeds: 1, sourceLocation: sourceLocation,
        generate: { random in (0..<25).map { _ in group(&random) } },
        holds: { groups in
          var comparison = try ShardComparison(self, on: topology)
          return try comparison.mismatch(after: groups)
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
    default: return [Gen.oneOf(&random, statements(&random) + queries)]
    }
  }

}

/// A sharded cluster, and the log of statements acknowledged to clients for replay on a single
/// engine.
private struct ShardComparison {
  /// Errors that an unavailable shard causes. They leave the statement's outcome unknown.
  private static let inDoubtErrors = [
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

  private func standalone(_ log: [String]) throws(EngineError) -> ClusterBench {
    let bench = try ClusterBench(family.family, nil)
    for line in log { _ = bench.run(line) }
    return bench
  }

  /// Removes the trailing shard statistics from the output.
  private static func withoutShardStatistics(_ output: String) -> String {
    guard let start = output.range(of: " (n") ?? output.range(of: " (sent to ") else {
      return output
    }
    return String(output[..<start.lowerBound])
  }

  mutating func mismatch(after groups: [[String]]) throws(EngineError) -> String? {
    for group in groups {
      if group[0].hasPrefix("\\") {
        for line in group { _ = cluster.run(line) }
        continue
      }
      let outputs = group.map { Self.withoutShardStatistics(cluster.run($0)) }
      if outputs.contains(where: { output in Self.inDoubtErrors.contains { output.hasPrefix($0) } })
      {
        if let mismatch = try resolveInDoubt(group) { return "\(group): \(mismatch)" }
        continue
      }
      let model = try standalone(log)
      let expected = group.map { Self.withoutShardStatistics(model.run($0)) }
      if outputs != expected { return "\(group) answers \(outputs), and one engine \(expected)" }
      log += group
    }
    recover()
    return difference(standalone: try standalone(log))
  }

  private func recover() {
    for line in ["ROLLBACK;"] + (1...9).map({ "\\start n\($0)" }) + ["\\advance 2s"]
    where family.hasTransactions || line.hasPrefix("\\") { _ = cluster.run(line) }
  }

  /// Resolves a group whose outcome is unknown. Either all of it or none of it must have been
  /// applied.
  private mutating func resolveInDoubt(_ group: [String]) throws(EngineError) -> String? {
    recover()
    guard let without = difference(standalone: try standalone(log)) else { return nil }
    let all = log + group
    guard difference(standalone: try standalone(all)) != nil else {
      log = all
      return nil
    }
    return without
  }

  private func difference(standalone: ClusterBench) -> String? {
    for question in family.queries {
      let (found, expected) = (
        Self.withoutShardStatistics(cluster.run(question)),
        Self.withoutShardStatistics(standalone.run(question))
      )
      if found != expected { return "\(question) is \(found), and due is \(expected)" }
    }
    return nil
  }
}
