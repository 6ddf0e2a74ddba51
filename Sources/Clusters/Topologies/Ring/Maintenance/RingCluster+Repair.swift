import EngineAPI
import Simulation

/// Statistics on the comparisons and streaming of one table's repair.
package struct RepairReport: Equatable, Sendable {
  /// Two replicas whose Merkle trees differed.
  package struct Difference: Equatable, Sendable {
    package var nodes: [Int]
    package var leafCount: Int
    /// The number of partitions streamed in both directions, including those that only share a leaf
    /// with a stale one.
    package var streamedCount: Int
  }

  package var rangeCount = 0
  package var treeCount = 0
  package var hashComparisonCount = 0
  package var differences: [Difference] = []
}

/// Anti-entropy repair. The replicas of each range build Merkle trees, and each pair exchanges the
/// partitions under the leaves that differ.
///
/// **Source:** Cassandra 4.0, `RepairJob`. **Differs:** every repair is a full repair.
extension RingCluster {
  private static let validationTimeout = 10 * Ticks.second
  private static let streamRetryCount = 10

  /// Ranges that have the same replicas.
  typealias RepairGroup = (replicas: [Int], ranges: [ClosedRange<Int64>])

  /// The ranges that a node shares with other replicas.
  func repairGroups(of table: RingTable, on node: Int, isPrimaryOnly: Bool = false) -> [RepairGroup]
  {
    var groups: [RepairGroup] = []
    for range in placement.ranges(of: node, table.strategy) {
      let replicas = placement.replicas(of: range.upperBound, table.strategy)
      guard replicas.count > 1, !isPrimaryOnly || replicas[0] == node else { continue }
      if let index = groups.firstIndex(where: { $0.replicas == replicas.sorted() }) {
        groups[index].ranges.append(range)
      } else {
        groups.append((replicas.sorted(), [range]))
      }
    }
    return groups
  }

  /// Repairs the ranges that the coordinator replicates. All their replicas must be up.
  /// - Parameter isPrimaryOnly: repair only the ranges for which it is the first replica.
  package func repair(
    _ table: RingTable, isPrimaryOnly: Bool = false, _ run: StatementRun,
    done: @escaping Completion<RepairReport>
  ) {
    let groups = repairGroups(of: table, on: run.coordinator, isPrimaryOnly: isPrimaryOnly)
    var report = RepairReport()
    // The part above the highest token belongs to the range that wraps around.
    let highest = placement.ring.entries.last?.token ?? .max
    report.rangeCount = groups.flatMap(\.ranges).count { $0.upperBound <= highest }
    let live = gossip.liveNodes[run.coordinator]
    let down = NodeSet(groups.flatMap(\.replicas)).nodes.filter { !live.contains($0) }
    guard down.isEmpty else { return done(.failure(repairFailure("is down", down))) }
    changes += 1
    repairedDifferences = repairedDifferences.filter {
      $0.key != table.id && database.table($0.key) != nil
    }
    repair(groups[...], of: table, run, report, done)
  }

  private func repairFailure(_ problem: String, _ nodes: [Int]) -> EngineError {
    EngineError(
      "repair-failed", .conflict, "the repair failed: a replica \(problem) (\(names(nodes)))",
      hint: "A repair needs every replica of its ranges. Use \\start or \\heal, and try again.")
  }

  private func repair(
    _ groups: ArraySlice<RepairGroup>, of table: RingTable, _ run: StatementRun,
    _ report: RepairReport,
    _ done: @escaping Completion<RepairReport>
  ) {
    guard let group = groups.first else { return done(.success(report)) }
    var (trees, isOpen) = ([Int: MerkleTree](), true)
    for node in group.replicas {
      network.request(("VALIDATION_REQ", "VALIDATION_RSP"), from: run.coordinator, to: node) {
        [self] in
        attempt(on: node, run) { (process) throws(EngineError) in
          try process.replica.validationTree(of: table.id, in: group.ranges)
        }
      } receive: { [self] (tree: MerkleTree) in
        trees[node] = tree
        guard isOpen, trees.count == group.replicas.count else { return }
        isOpen = false
        synchronize(group, trees, of: table, report) { [self] result in
          guard case .success(let report) = result else { return done(result) }
          repair(groups.dropFirst(), of: table, run, report, done)
        }
      }
    }
    network.after(Self.validationTimeout, on: run.coordinator) { [self] in
      guard isOpen else { return }
      isOpen = false
      let silent = group.replicas.filter { trees[$0] == nil }
      done(.failure(run.replicaFailure ?? repairFailure("sent no Merkle tree", silent)))
    }
  }

  private func synchronize(
    _ group: RepairGroup, _ trees: [Int: MerkleTree], of table: RingTable,
    _ earlier: RepairReport,
    done: @escaping Completion<RepairReport>
  ) {
    var report = earlier
    report.treeCount += trees.count
    var pairs: [(leafCount: Int, streams: [RangeStream])] = []
    for var comparison in MerkleComparison.all(in: group, trees) {
      report.hashComparisonCount += comparison.hashComparisonCount
      guard !comparison.leaves.isEmpty else { continue }
      let (one, other, ranges) = (comparison.nodes[0], comparison.nodes[1], comparison.ranges)
      comparison.streams = [(one, other), (other, one)].map {
        RangeStream(table, ranges, from: $0, to: $1)
      }
      pairs.append((comparison.leaves.count, comparison.streams))
      repairedDifferences[table.id, default: []].append(comparison)
    }
    let each = Self.gathering(2 * pairs.count + 1) { [pairs, report] result in
      var report = report
      for (leafCount, streams) in pairs {
        let (nodes, count) = (streams.map(\.source), streams.reduce(0) { $0 + $1.partitionCount })
        if let index = report.differences.firstIndex(where: { $0.nodes == nodes }) {
          report.differences[index].leafCount += leafCount
          report.differences[index].streamedCount += count
        } else {
          report.differences.append(.init(nodes: nodes, leafCount: leafCount, streamedCount: count))
        }
      }
      done(result.map { report })
    }
    for stream in pairs.flatMap(\.streams) {
      stream.run(in: self, isBulkLoad: false, retryCount: Self.streamRetryCount) {
        [self] isComplete in
        let failure = repairFailure("stopped streaming", [stream.source, stream.target])
        each(isComplete ? .success(()) : .failure(failure))
      }
    }
    each(.success(()))
  }
}
