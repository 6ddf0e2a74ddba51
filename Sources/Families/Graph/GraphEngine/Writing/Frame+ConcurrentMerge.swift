extension Frame {
  /// Warns if MERGE matched a node only because it waited for the transaction that created it.
  /// Neo4j waits only for the lock of a uniqueness constraint, and otherwise creates a duplicate.
  func warnOfConcurrentMerge(of pattern: PathPattern, into newSlots: [Int]) {
    guard let first = context.session?.last?.firstConcurrentNode, pattern.hops.isEmpty else {
      return
    }
    let end = context.transaction.firstNew?.node ?? .max
    let isConcurrent = newSlots.contains {
      if case .node(let id) = slots[$0] { id.number >= first && id.number < end } else { false }
    }
    guard isConcurrent else { return }
    var keys: [String] = []
    if case .map(let items)? = pattern.start.properties?.kind { keys = items.map(\.name) }
    let labels = pattern.start.labels?.names ?? []
    let isLocked = context.store.constraints.contains {
      $0.kind.needsIndex && !$0.isForRelationships && labels.contains($0.label)
        && $0.keys.allSatisfy(keys.contains)
    }
    guard !isLocked else { return }
    context.warn(
      "MERGE matched a node from a concurrent transaction, because Loupe runs one writer at a "
        + "time. Neo4j would create a duplicate. Add a uniqueness constraint to prevent that.")
  }
}
