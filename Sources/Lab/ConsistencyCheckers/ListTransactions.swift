/// Transactions that append to lists and read them, for programs that have them at hand: others
/// read them as text (``Histories/judge(_:)``).
public struct ListTransactions: Sendable {
  /// How a transaction ended.
  public enum Outcome: Sendable {
    case committed, aborted
  }

  /// Something that a transaction did.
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

  /// A history in which nothing has happened.
  public init() {}

  /// Adds a transaction.
  /// - Parameters:
  ///   - start: the moment at which it began, counted as those of all others.
  public mutating func append(
    _ steps: [Step], _ outcome: Outcome, by client: Int, start: Int, end: Int
  ) {
    transactions.append(
      Transaction(outcome: outcome, client: client, steps: steps, start: start, end: end))
  }

  /// What is wrong, by the names that Elle gives it, sorted; nil if the search was given up.
  public var anomalies: [String]? {
    Anomalies.all(in: TransactionHistory(self)).map { $0.sorted().map(\.name) }
  }
}
