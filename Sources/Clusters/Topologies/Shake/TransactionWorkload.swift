import EngineAPI

/// The transactions with which `\shake` tests a cluster. Each of a few accounts has a balance,
/// which starts at 0, and a list of numbers.
///
/// **Source:** Jepsen's bank workload; K. Kingsbury, P. Alvaro, "Elle: Inferring Isolation
/// Anomalies from Experimental Observations", 2020.
package struct TransactionWorkload {
  package enum Operation: Equatable {
    case add(key: Int, amount: Int)
    case readBalance(key: Int)
    case append(key: Int, element: Int)
    case readList(key: Int)
  }

  /// What the real system guarantees for these transactions, from the weakest to the strongest.
  package enum Isolation: String {
    case perShard = "isolation only within a shard"
    case readCommitted = "read committed"
    case snapshot = "snapshot isolation"
    case serializable

    /// - Parameter anomaly: a name from Elle. No level orders transactions by real time.
    func forbids(_ anomaly: String) -> Bool {
      guard !anomaly.hasSuffix("-realtime"), !anomaly.hasSuffix("-process") else { return false }
      let isWriteSkew = anomaly.hasPrefix("G2")
      let isReadSkew = ["G-", "lost-update", "internal"].contains(where: anomaly.hasPrefix)
      return self == .serializable || !isWriteSkew && (self == .snapshot || !isReadSkew)
    }
  }

  /// The table whose ranges a schedule splits.
  static let table = "accounts"
  static let keyStride = 5
  package static let keys = (0..<5).map { $0 * keyStride }

  package var isolation: Isolation
  /// The statements of a read-only transaction that must see every acknowledged commit.
  package var snapshotRead: (([Operation]) -> [String])?
  /// Statements that run once among the transactions, and must not change their results.
  package var schemaChanges: [String] = []
  let schema: [String]
  /// The statements of one transaction, which has a unique, increasing number.
  let statements: ([Operation], _ number: Int, Isolation) -> [String]
  /// The result of each read that a statement's outcome reports. A balance is a list of one.
  let reads: (Outcome) throws(EngineError) -> [[Int]]

  package init(
    _ isolation: Isolation, schema: [String],
    statements: @escaping ([Operation], Int, Isolation) -> [String],
    reads: @escaping (Outcome) throws(EngineError) -> [[Int]] = readsInRows
  ) {
    (self.isolation, self.schema, self.statements) = (isolation, schema, statements)
    self.reads = reads
  }

  package static func readsInRows(_ outcome: Outcome) throws(EngineError) -> [[Int]] {
    guard case .rows(let rows) = outcome, !rows.columns.isEmpty else { return [] }
    return [try outcome.numbers()]
  }
}
