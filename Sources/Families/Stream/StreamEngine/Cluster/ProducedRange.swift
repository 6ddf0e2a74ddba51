/// The records that a statement has appended to one partition, for finding lost writes.
package struct ProducedRange {
  fileprivate let receipt: AppendReceipt

  /// Identifies the partition and its leader's epoch.
  package var logName: String {
    "\(receipt.name) \(receipt.partitionID.topicNumber) \(receipt.leaderEpoch)"
  }

  package var lastOffset: Int { Int(receipt.offsets.upperBound) - 1 }

  /// Whether the current leader has an offset from the same epoch; nil if that is unknown.
  package func isKept(_ offset: Int, in gateway: ClusterGateway) -> Bool? {
    guard let log = gateway.leaderLog(at: receipt.partitionID), let replica = log.replica,
      replica.isLeader, replica.state.leaderEpoch >= receipt.leaderEpoch, offset >= log.startOffset
    else { return nil }
    guard offset < log.endOffset else { return false }
    return replica.state.leaderEpoch == receipt.leaderEpoch
      || (try? log.leaderEpoch(at: Int64(offset))) == receipt.leaderEpoch
  }
}

extension StatementEffects {
  package var producedRanges: [ProducedRange] {
    receipts.filter { !$0.isInternal }.map { ProducedRange(receipt: $0) }
  }
}
