import EngineAPI

@testable import KeyValueEngine

extension Entry {
  /// Checks the invariants of a collection; for tests.
  func checkCollectionInvariants() {
    switch kind {
    case .quickList: QuickList(payload: payload).checkInvariants()
    case .integerSet: IntegerSet(payload: payload).checkInvariants()
    case .packedHash: Listpack(payload: payload).checkInvariants()
    case .tableSet, .tableHash: TableValue(payload: payload).table.pointee.checkInvariants()
    case .expiringHash: ExpiringHash(payload: payload).checkInvariants()
    case .packedSortedSet, .treeSortedSet: checkSortedSetInvariants()
    case .stream: checkStreamInvariants()
    default: break
    }
  }

  /// Checks the invariants of a sorted set; for tests.
  func checkSortedSetInvariants() {
    precondition(sortedSetCount > 0, "a key holds no empty sorted set")
    if kind == .treeSortedSet {
      let set = TreeSortedSet.at(payload: payload)
      set.pointee.members.checkInvariants()
      set.pointee.scores.checkInvariants()
      precondition(
        set.pointee.members.count == set.pointee.scores.count,
        "the table and the tree hold the same members")
      set.pointee.members.forEach { precondition($0.kind == .score, "members have scores") }
    }
    var last: (member: [UInt8], score: Double)?
    forEachScored { member, score in
      precondition(!score.isNaN, "no score is NaN")
      if let last {
        let isBehind = withWord(last.member) { ScoreTree.compare($0, member) < 0 }
        precondition(
          last.score < score || last.score == score && isBehind, "members ascend")
      }
      last = (member.copied, score)
    }
  }

  /// Checks the invariants of a stream; for tests.
  func checkStreamInvariants() { Stream.at(payload: payload).pointee.checkInvariants() }
}

extension Stream {
  /// Checks the invariants; for tests.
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
        liveHere == node.liveCount && deletedHere == node.deletedCount, "a node counts its entries")
      live += liveHere
    }
    precondition(live == length, "the length is the number of entries")
    precondition(firstID == first ?? .zero, "the first ID is that of the first entry")
    precondition(last.map { $0 <= lastID } ?? true, "no ID is above the last")
    for index in 0..<groups.count { groups[index].pointee.checkInvariants() }
  }
}

extension StreamGroup {
  /// Checks the invariants; for tests.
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

extension HashValue {
  /// Checks the invariants; for tests.
  func checkInvariants() {
    if entry.kind != .packedHash {
      table.pointee.checkInvariants()
      return
    }
    let pack = Listpack(payload: entry.payload)
    pack.checkInvariants()
    precondition(pack.count % 2 == 0, "each field has a value")
    precondition(count <= packedCountMax, "big hashes are tables")
    visit { field, value in
      precondition(max(field.count, value.count) <= packedSizeMax, "long words are in tables")
    }
  }
}

extension ExpiringHash {
  /// Checks the invariants; for tests.
  func checkInvariants() {
    fields.table.pointee.checkInvariants()
    queue.checkInvariants()
    let count = fields.table.pointee.entries.count { $0.hasExpiry && queue.entries.contains($0) }
    precondition(count == queue.count, "the queue holds the fields that have an expiry")
    precondition(count > 0, "a hash without TTLs is a plain table")
  }
}

extension QuickList {
  /// Checks the invariants; for tests.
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

extension Listpack {
  /// Checks that forward and backward traversal agree; for tests.
  func checkInvariants() {
    var offset = 0
    var found = 0
    while offset < endOffset {
      let nextOffset = next(offset)
      precondition(previous(nextOffset) == offset, "an element can be decoded backward")
      offset = nextOffset
      found += 1
    }
    precondition(offset == endOffset, "the last element ends where the pack does")
    precondition(found == count, "the count is the number of elements")
  }
}

extension ScoreTree {
  /// Checks the invariants; for tests.
  func checkInvariants() {
    precondition(check(root) == count, "the count is the number of elements")
    var leaf: Node? = root
    while let node = leaf, node.level > 0 { leaf = node.children[0] }
    precondition(leaf?.previous == nil, "nothing is before the first leaf")
    var found = 0
    var last: (score: Double, entry: Entry)?
    while let node = leaf {
      for index in 0..<node.count {
        let (score, entry) = (node.scores[index], node.entries[index])
        if let last {
          precondition(
            Self.precedes(last.score, last.entry, score, entry.key), "elements ascend")
        }
        precondition(entry.payload == score.bitPattern, "entry and node agree on the score")
        last = (score, entry)
        found += 1
      }
      if let next = node.next { precondition(next.previous == node, "leaves are linked both ways") }
      leaf = node.next
    }
    precondition(found == count, "the leaves hold all elements")
  }

  /// - Returns: the number of elements in the subtree.
  private func check(_ node: Node) -> Int {
    precondition(node.count <= Self.capacity, "a node is not overfull")
    precondition(node.count > 0 || node == root, "no node but the root is empty")
    guard node.level > 0 else { return node.count }
    var total = 0
    for index in 0..<node.count {
      let child = node.children[index]
      precondition(child.level == node.level - 1, "leaves are at one depth")
      precondition(
        node.scores[index] == child.scores[0] && node.entries[index] == child.entries[0],
        "a branch holds each child's smallest element")
      let count = check(child)
      precondition(node.counts[index] == count, "a branch stores the size of each subtree")
      total += count
    }
    return total
  }
}
