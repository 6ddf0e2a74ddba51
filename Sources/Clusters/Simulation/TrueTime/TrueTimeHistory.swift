import ConsistencyCheckers

/// The transactions that clients ran, with their timestamps and their start and end in true time.
struct TrueTimeHistory: Sendable {
  struct Transaction: Equatable, Sendable {
    var number: Int
    var client: Int
    /// The shard that it writes to; nil for a read-only transaction.
    var shard: Int?
    var start: Tick
    var end: Tick?
    var timestamp: Tick?
    var steps: [ListTransactions.Step] = []
  }

  /// In the order of their starts, numbered from 1.
  var transactions: [Transaction] = []

  /// The violations of external consistency: each transaction that has a lower timestamp than a
  /// write that was acknowledged before it started, with that write.
  var inversions: [(earlier: Transaction, later: Transaction)] {
    var writes = transactions.filter { $0.shard != nil && $0.end != nil }
      .sorted { ($0.end ?? 0, $0.number) < ($1.end ?? 0, $1.number) }[...]
    var highest: Transaction?
    return transactions.compactMap { later in
      while let write = writes.first, write.end ?? 0 <= later.start {
        if write.timestamp ?? 0 > highest?.timestamp ?? 0 { highest = write }
        writes.removeFirst()
      }
      guard let highest, let timestamp = later.timestamp, timestamp < highest.timestamp ?? 0
      else { return nil }
      return (highest, later)
    }
  }

  /// The anomalies that the checker of strict serializability finds in the values that were read.
  /// It does not see timestamps. Nil if its search reached the limit.
  var anomalies: [String]? {
    var history = ListTransactions()
    for transaction in transactions {
      guard let end = transaction.end else { continue }
      history.append(
        transaction.steps, .committed, by: transaction.client, start: transaction.start, end: end)
    }
    return history.anomalies
  }

  /// The mean time that a client waited for a write.
  var writeLatency: Tick {
    let times = transactions.filter { $0.shard != nil }.map { ($0.end ?? $0.start) - $0.start }
    return times.reduce(0, +) / max(1, times.count)
  }
}
