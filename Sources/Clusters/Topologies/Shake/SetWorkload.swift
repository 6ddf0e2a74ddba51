import EngineAPI
import Simulation

/// The statements with which `\shake` tests a ``Cluster``: clients add unique numbers to a
/// set, and read the whole set.
///
/// **Source:** Jepsen's set workload.
package struct SetWorkload {
  /// The configuration in one line, such as `3 nodes, w: 1`.
  package var summary: String
  /// Statements that run once in each new cluster.
  package var schema: [String] = []
  /// Statements that run in each new session.
  package var sessionSetup: [String] = []
  /// Whether a write to the set was acknowledged, given the result of its last statement.
  package var isAcknowledged: (Outcome) throws(EngineError) -> Bool = { _ in true }
  /// Why this configuration can lose an acknowledged write; nil if it must not.
  package var lossReason: String?
  /// Why a read can miss a write that was acknowledged earlier; nil if it must not.
  package var staleReason: String?
  /// Where the real system guarantees less than the report says.
  package var caveat: String?
  /// Whether reading removes the numbers, as from a queue. The set is then read only at the end.
  package var isReadDestructive = false
  /// Whether each node can serve the final read, so that the nodes' results can be compared.
  package var isReadableOnEveryNode = false
  /// Whether all requests go through a router, and none to a random node.
  var isRouted = false
  /// The statements of the final read, if they differ from the others.
  package var finalRead: [String]?
  /// How long the cluster takes to replace a failed leader. Faults can last several times as long.
  var failoverTime: Tick
  /// The statements that add a number. They run in order, and the first error ends the addition.
  let add: (Int) -> [String]
  let read: [String]
  /// The numbers in the result of the last statement of a read.
  let values: (Outcome) throws(EngineError) -> [Int]

  package init(
    summary: String = "", failoverTime: Tick = 0, add: @escaping (Int) -> [String], read: [String],
    values: @escaping (Outcome) throws(EngineError) -> [Int]
  ) {
    (self.summary, self.failoverTime) = (summary, failoverTime)
    (self.add, self.read, self.values) = (add, read, values)
  }
}

extension Outcome {
  /// The integers in the first column of a result; empty if it has no rows.
  package func numbers() throws(EngineError) -> [Int] {
    guard case .rows(let rows) = self else { return [] }
    return try rows.cellTexts().flatMap { row in
      (row[0] ?? "").split { !$0.isNumber && $0 != "-" }.compactMap { Int($0) }
    }
  }
}
