import EngineAPI

#if DEBUG
  extension QuickList {
    /// Checks the invariants.
    /// - Parameter limit: the largest limit in effect since the list was created.
    func checkInvariants(limit: NodeLimit = NodeLimit(setting: -5)) {
      var elementCount = 0
      var nodeCount = 0
      var previous: Node?
      var node = header.pointee.first
      while let present = node {
        precondition(present.previous == previous, "links are symmetric")
        precondition(present.pack.count > 0, "no node is empty")
        precondition(
          present.pack.count == 1
            || present.pack.count <= limit.countMax && present.pack.sizeBytes <= limit.sizeBytesMax,
          "a node keeps within the limit")
        present.pack.checkInvariants()
        elementCount += present.pack.count
        nodeCount += 1
        previous = present
        node = present.next
      }
      precondition(header.pointee.last == previous, "the last node is the end of the chain")
      precondition(elementCount == count && nodeCount == self.nodeCount, "the counts are the sums")
    }
  }
#endif
