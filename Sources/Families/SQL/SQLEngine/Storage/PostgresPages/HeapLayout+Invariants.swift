import EngineAPI

#if DEBUG
  extension HeapLayout {
    /// Checks the layout's invariants.
    /// - Returns: the first violation; nil if there is none.
    func checkInvariants(_ transactions: TransactionManager) -> String? {
      for (number, block) in blocks.enumerated() {
        if let broken = block.checkInvariants() { return "page \(number): \(broken)" }
        if block.isAllVisible, block.lines.contains(where: { $0.isEnded || $0.state == .dead }) {
          return "page \(number) is all-visible, but has dead tuples"
        }
      }
      guard hintedCount == blocks.count(where: { $0.pruneHint != TransactionManager.none }) else {
        return "the count of prune hints is wrong"
      }
      let lost = (0..<heap.versionCount).first {
        !heap.version($0).isDead(transactions) && line(of: $0)?.line.state != .normal
      }
      return lost.map { "version \($0) has no tuple" }
    }
  }
#endif
