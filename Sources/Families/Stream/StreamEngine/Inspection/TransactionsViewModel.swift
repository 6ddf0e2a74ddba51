import EngineAPI

/// `\view stream.transactions`: the open transactions and the readers that they block.
struct TransactionsViewModel: ViewModel {
  static let shownMax = 8

  struct Transaction: Equatable, Sendable {
    var id: String
    var producerID: Int64
    var epoch: Int16
    var state: String
    var partitions: [String]
    var abortedInMilliseconds: Int64?
  }

  /// A partition where an open transaction hides records from `read_committed` consumers.
  struct BlockedPartition: Equatable, Sendable {
    var partition: String
    var stable: Int64
    var end: Int64
  }

  var transactions: [Transaction]
  var held: [BlockedPartition]

  func figure() -> Figure {
    let rows = transactions.prefix(Self.shownMax).map { item in
      FigureTable.Row(
        [
          item.id, "\(item.producerID)", "\(item.epoch)", item.state,
          item.partitions.joined(separator: " "),
          item.abortedInMilliseconds.map(GroupViewModel.duration) ?? "–",
        ], role: item.state == "Ongoing" ? .warning : .plain)
    }
    let table = FigureTable(
      [
        .init("transactional id"), .init("producer", alignsRight: true, isOptional: true),
        .init("epoch", alignsRight: true, isOptional: true), .init("state"), .init("partitions"),
        .init("timeout in", alignsRight: true),
      ], rows: Array(rows), omittedCount: transactions.count - rows.count,
      omittedWhat: "transactional ids")
    let notes = held.prefix(4).map { item -> Figure in
      .text("\(item.partition): last stable offset \(item.stable), log end offset \(item.end)")
    }
    return .panel(
      Figure.Panel(
        title: "transactions", subject: "stream",
        facts: ["\(transactions.count { $0.state == "Ongoing" }) open"],
        body: .stack([.table(table)] + notes), claim: claim))
  }

  var claim: Claim? {
    guard let first = held.first else {
      return Claim(
        "an open transaction holds back only read_committed consumers",
        .rule(source: "KIP-98, last stable offset"))
    }
    return Claim(
      "a read_committed consumer would stop at offset \(first.stable) of "
        + "\(first.partition), even if later records are not part of a transaction",
      shownBy: [
        .run(
          "log last-stable-offset \(first.partition)", due: #"{"offset": \#(first.stable)}"#)
      ])
  }
}

extension TransactionsViewModel {
  init(_ broker: Broker) {
    transactions = broker.transactions.sorted.map { state in
      Transaction(
        id: state.id, producerID: state.producerID, epoch: state.producerEpoch,
        state: state.status.name, partitions: state.partitions.map(\.description),
        abortedInMilliseconds: state.deadline.map { max(0, $0 - broker.now) })
    }
    held = broker.sortedTopics.flatMap(\.partitions).filter {
      $0.lastStableOffset < $0.highWatermark
    }
    .map { log in
      BlockedPartition(
        partition: "\(log.name.topic)/\(log.name.partition)", stable: log.lastStableOffset,
        end: log.endOffset)
    }
  }
}
