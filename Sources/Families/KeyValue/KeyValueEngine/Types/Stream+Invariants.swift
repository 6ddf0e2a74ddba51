import EngineAPI

#if DEBUG
  extension Stream {
    /// Checks the invariants.
    func checkInvariants() {
      var live = 0
      var last: StreamID?
      var first: StreamID?
      for index in 0..<nodes.count {
        let node = node(index)
        precondition(nodes[index].firstID == node.firstID, "the index knows the first ID of a node")
        precondition(node.liveCount > 0, "each node has an entry that is not deleted")
        var liveHere = 0
        var deletedHere = 0
        var offset = node.firstOffset
        while offset < node.endOffset {
          let element = node.element(at: offset)
          precondition(last.map { $0 < element.id } ?? true, "IDs ascend")
          last = element.id
          if element.isDeleted { deletedHere += 1 } else { liveHere += 1 }
          if !element.isDeleted, first == nil { first = element.id }
          offset = element.nextOffset
        }
        precondition(last == node.lastID, "a node knows its last ID")
        precondition(
          liveHere == node.liveCount && deletedHere == node.deletedCount,
          "a node counts its entries")
        live += liveHere
      }
      precondition(live == length, "the length is the number of entries")
      precondition(firstID == first ?? .zero, "the first ID is that of the first entry")
      precondition(last.map { $0 <= lastID } ?? true, "no ID is above the last")
      for index in 0..<groups.count { groups[index].pointee.checkInvariants() }
    }
  }

  extension StreamGroup {
    /// Checks the invariants.
    func checkInvariants() {
      pending.checkInvariants()
      var total = 0
      for index in 0..<consumers.count {
        let consumer = consumers[index]
        consumer.pointee.pending.checkInvariants()
        total += consumer.pointee.pending.count
        consumer.pointee.pending.forEach { id, entry in
          precondition(entry.consumer == consumer, "a pending entry names its consumer")
          precondition(pending.find(id) == entry, "a consumer's pending entry is its group's")
        }
        if index > 0 {
          precondition(
            consumers[index - 1].pointee.name.bytes.precedes(consumer.pointee.name.bytes),
            "consumers ascend by name")
        }
      }
      precondition(total == pending.count, "each pending entry has one consumer")
    }
  }
#endif
