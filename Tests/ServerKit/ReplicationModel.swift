import EngineAPI
import EngineHost
import TestKit
import Testing
import Topologies

/// Compares a cluster under faults with a single engine: both must agree with the results that
/// clients received.
package struct ReplicationModel: Sendable {
  var family: Family
  var setup: [String]
  /// Further statements that only the single engine needs.
  var singleSetup: [String]
  /// Queries that together read all data.
  var queries: [String]
  var statements: @Sendable (inout SeededRandom) -> [String]
  var transaction: (begin: String, ends: [String])?
  /// Statements that resolve the outcome of a write that timed out.
  var resolving: [String]

  package init(
    family: Family, setup: [String] = [], singleSetup: [String] = [], queries: [String],
    statements: @escaping @Sendable (inout SeededRandom) -> [String],
    transaction: (begin: String, ends: [String])? = nil, resolving: [String] = []
  ) {
    (self.family, self.setup, self.singleSetup) = (family, setup, singleSetup)
    self.queries = queries
    (self.statements, self.transaction, self.resolving) = (statements, transaction, resolving)
  }

  /// - Parameter topology: the arguments of `\topology`.
  package func check(on topology: String, sourceLocation: SourceLocation = #_sourceLocation) {
    Fuzzing.onLargeStack {
      forAll(
        seeds: 1, sourceLocation: sourceLocation,
        generate: { random in
          (0..<40).map { _ in line(&random, isLeaderless: topology.hasPrefix("quorum")) }
        },
        holds: { lines in
          var comparison = try Comparison(self, on: topology)
          return try comparison.mismatch(after: lines)
        })
    }
  }

  private func line(_ random: inout SeededRandom, isLeaderless: Bool) -> String {
    let node = "n\(1 + random.below(3))"
    let other = "n\(1 + random.below(3))"
    switch random.below(20) {
    case 0: return "\\stop \(node)"
    case 1, 2: return "\\start \(node)"
    case 3: return "\\partition \(node)"
    case 4, 5: return "\\heal"
    case 6: return "\\advance \(Gen.oneOf(&random, ["5ms", "100ms", "1s"]))"
    case 7: return Gen.oneOf(&random, ["\\pause \(node)", "\\partition \(node) > \(other)"])
    case 8: return "\(node): \(Gen.oneOf(&random, queries))"
    case 9: return "undo"
    case 10 where !isLeaderless:
      return transaction.map { Gen.oneOf(&random, [$0.begin] + $0.ends) } ?? "\\heal"
    case 11 where isLeaderless: return "\(node): \(Gen.oneOf(&random, statements(&random)))"
    default: return Gen.oneOf(&random, statements(&random))
    }
  }

}

/// A cluster, and a single engine that has run the statements acknowledged to clients.
private struct Comparison {
  private let family: ReplicationModel
  private let cluster: ClusterBench
  /// The statements that the single engine has run.
  private var log: [String]
  private var model: ClusterBench
  /// For each line, the number of undo steps that it took on the cluster and the length of `log`
  /// before it.
  private var groups: [(stepCount: Int, logCount: Int)] = []
  private var stepCount = 0
  private var isInTransaction = false

  init(_ family: ReplicationModel, on topology: String) throws(EngineError) {
    self.family = family
    cluster = try ClusterBench(family.family, topology)
    model = try ClusterBench(family.family, nil)
    log = family.setup + family.singleSetup
    for line in family.setup { _ = cluster.run(line) }
    for line in log { _ = model.run(line) }
  }

  private mutating func run(_ line: String) -> String {
    stepCount += 1
    return cluster.run(line)
  }

  private func standalone(_ log: [String]) throws(EngineError) -> ClusterBench {
    let bench = try ClusterBench(family.family, nil)
    for line in log { _ = bench.run(line) }
    return bench
  }

  /// Rebuilds the single engine from a different statement log.
  private mutating func replaceLog(_ new: [String]) throws(EngineError) {
    (log, model) = (new, try standalone(new))
  }

  mutating func mismatch(after lines: [String]) throws(EngineError) -> String? {
    for line in lines {
      if line == "undo" {
        guard !isInTransaction, let last = groups.popLast() else { continue }
        try cluster.undo(stepCount: last.stepCount, skipsIdle: false)
        try replaceLog(Array(log.prefix(last.logCount)))
        continue
      }
      let logCount = log.count
      stepCount = 0
      let wasInTransaction = isInTransaction
      if let mismatch = try step(line) { return "\(line): \(mismatch)" }
      groups.append((stepCount, logCount))
      // Do not undo into a transaction, since that would leave it half applied.
      if isInTransaction || wasInTransaction { groups.removeAll() }
    }
    if isInTransaction, let end = family.transaction?.ends.last, let mismatch = try step(end) {
      return mismatch
    }
    recover()
    return difference(cluster, standalone: model)
  }

  private mutating func step(_ line: String) throws(EngineError) -> String? {
    let output = run(line)
    // Skip commands, and reads from a specific node, which may be stale.
    if line.hasPrefix("\\") || family.queries.contains(where: { line.hasSuffix(": \($0)") }) {
      return nil
    }
    let text = line.hasPrefix("n") ? String(line.dropFirst(4)) : line
    if output.contains("connection was lost") { return try rollBack() }
    let hasNotHappened = [
      "no-leader", "unreachable", "57P03", "CLUSTERDOWN", "ReadTimeout", "ReadConcern",
      "FailedToSatisfyReadPreference",
      "Unavailable",
    ]
    if hasNotHappened.contains(where: { output.hasPrefix("error \($0)") }) {
      // The failed EXEC ends a read-only transaction, whether or not the client can detect that.
      let isOver = output.hasPrefix("error CLUSTERDOWN") && isInTransaction && text == "EXEC"
      return isOver ? try rollBack() : nil
    }
    let isOpen = ["40003", "NOREPLICAS", "WriteTimeout", "WriteConcernFailed", "InterruptedDueTo"]
    if isOpen.contains(where: { output.hasPrefix("error \($0)") }) {
      return try resolveInDoubt(text)
    }
    // Without a timeout, MongoDB's write waits for its majority until the cluster recovers.
    if output == "(waits)" { return try resolveInDoubt(text) }
    log.append(text)
    let expected = model.run(text)
    if text == family.transaction?.begin { isInTransaction = true }
    if family.transaction?.ends.contains(text) == true { isInTransaction = false }
    return output == expected ? nil : "answers \(output), and one engine \(expected)"
  }

  /// Rolls back the model's transaction after the cluster has lost it.
  private mutating func rollBack() throws(EngineError) -> String? {
    guard isInTransaction, let end = family.transaction?.ends.last else {
      return "a transaction was lost that nobody began"
    }
    isInTransaction = false
    log.append(end)
    _ = model.run(end)
    return nil
  }

  /// Resolves a write whose outcome is unknown. The cluster must match the model either with or
  /// without it.
  private mutating func resolveInDoubt(_ line: String) throws(EngineError) -> String? {
    var without = log
    if isInTransaction, let end = family.transaction?.ends.last {
      _ = run(end)
      isInTransaction = false
      without.append(end)
    }
    recover()
    let isEnd = family.transaction?.ends.contains(line) == true
    for candidate in [without, isEnd || without.count == log.count ? log + [line] : without] {
      let bench = try standalone(candidate)
      if difference(cluster, standalone: bench) == nil {
        (log, model) = (candidate, bench)
        return nil
      }
    }
    return difference(cluster, standalone: try standalone(without))
  }

  private mutating func recover() {
    _ = run("\\heal")
    for node in 1...3 { _ = run("\\start n\(node)") }
    // Gossip needs a few rounds to mark a node up, and hints follow after that.
    _ = run(cluster.model is RingCluster ? "\\advance 10s" : "\\advance 3s")
    for line in family.resolving { _ = run("serial: \(line)") }
  }

  private mutating func difference(_ cluster: ClusterBench, standalone: ClusterBench) -> String? {
    for question in family.queries {
      let expected = standalone.run("look: \(question)")
      for prefix in ["look", "n1", "n2", "n3"] {
        let found = run("\(prefix): \(question)")
        if found != expected { return "\(prefix): \(question) is \(found), and due is \(expected)" }
      }
    }
    return nil
  }
}
