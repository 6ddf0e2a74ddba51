/// An in-memory history of Elle-style list-append transactions. For histories in text form, use
/// ``HistoryChecker/check(_:)``.
public struct ListTransactions: Sendable {
  /// How a transaction ended.
  public enum Outcome: Sendable {
    case committed, aborted
  }

  /// One operation in a transaction.
  public enum Step: Equatable, Sendable {
    case append(key: Int, element: Int)
    case read(key: Int, [Int])
  }

  struct Transaction: Sendable {
    var outcome: Outcome
    var client: Int
    var steps: [Step]
    var start: Int
    var end: Int
  }

  private(set) var transactions: [Transaction] = []

  /// Creates an empty history.
  public init() {}

  /// Adds a transaction.
  /// - Parameters:
  ///   - start: the start time, on a clock shared by all transactions.
  public mutating func append(
    _ steps: [Step], _ outcome: Outcome, by client: Int, start: Int, end: Int
  ) {
    transactions.append(
      Transaction(outcome: outcome, client: client, steps: steps, start: start, end: end))
  }

  /// The sorted Elle names of the anomalies found; nil if the search exceeded its limit.
  public var anomalies: [String]? {
    Anomalies.all(in: TransactionHistory(self)).map { $0.sorted().map(\.name) }
  }
}
