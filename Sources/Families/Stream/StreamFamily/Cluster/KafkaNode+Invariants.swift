import StreamEngine

extension KafkaNode {
  /// Checks the partitions that this broker leads. It runs after metadata changes and at
  /// checkpoints of the high watermarks, which visit every partition anyway.
  func assertInvariants() {
    assert(
      ledPartitions.allSatisfy { report in
        let (state, watermark) = (report.state, report.highWatermark ?? 0)
        return state.isr.contains(id)
          && state.isr.allSatisfy {
            // A restarted broker may have lost records. Registering takes it out of the ISR.
            let isCurrent = model.nodes[$0]?.isRegistered == true
            let end = isCurrent ? report.endOffsets[$0] ?? watermark : watermark
            return state.replicas.contains($0) && end >= watermark
          }
      }, "the ISR has the leader, and only replicas that have reached the high watermark")
  }

  /// Empty if the broker's metadata is outdated, because it may have missed an unclean election.
  private var ledPartitions: [PartitionReport] {
    guard isRegistered, appliedIndex == model.gatewayIndex else { return [] }
    let reports = try? model.shared?.gateway.reports(of: nil, on: model.nodes.values.map(\.broker))
    return reports?.filter { $0.state.leader == id } ?? []
  }
}
