extension ClusterEngine {
  /// Runs anti-entropy repair on a healed ring, whose replicas can otherwise differ for good. It
  /// bypasses the undo journal, so it is only for a cluster that is then discarded.
  package func repairReplicas() {
    guard let ring = model as? RingCluster else { return }
    for node in ring.present { ring.repairRanges(of: node.id) }
  }
}
