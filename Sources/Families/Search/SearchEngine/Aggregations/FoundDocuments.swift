/// The matching documents of one segment, as input to aggregations.
struct FoundDocuments {
  let target: Int
  let reader: SegmentReader
  let index: SearchIndex
  /// Document numbers in ascending order.
  var documents: [UInt32]
}

/// A segment's documents grouped by key. A document occurs at most once per group.
struct DocumentGroups<Key: Hashable> {
  private var slots: [Key: Int] = [:]
  fileprivate var keys: [Key] = []
  fileprivate var lists: [[UInt32]] = []

  var counts: [(key: Key, count: Int)] { zip(keys, lists).map { ($0, $1.count) } }

  /// The index of a key's group. Reusing it avoids hashing the key for each document.
  mutating func slot(for key: Key) -> Int {
    if let slot = slots[key] { return slot }
    slots[key] = keys.count
    keys.append(key)
    lists.append([])
    return keys.count - 1
  }

  /// - Parameter document: must not be less than any document already in the group.
  mutating func add(_ document: UInt32, toSlot slot: Int) {
    if lists[slot].last != document { lists[slot].append(document) }
  }

  mutating func add(_ document: UInt32, to key: Key) { add(document, toSlot: slot(for: key)) }

  mutating func set(_ documents: [UInt32], for key: Key) {
    let slot = slot(for: key)
    lists[slot] = documents
  }
}

extension [FoundDocuments] {
  var documentCount: Int { reduce(0) { $0 + $1.documents.count } }

  /// Groups the documents of all segments by key.
  /// - Parameter sort: assigns the documents of one segment to groups.
  func grouped<Key: Hashable>(
    _ sort: (FoundDocuments, inout DocumentGroups<Key>) throws(SearchError) -> Void
  ) throws(SearchError) -> [Key: [FoundDocuments]] {
    var result: [Key: [FoundDocuments]] = [:]
    for part in self {
      var own = DocumentGroups<Key>()
      try sort(part, &own)
      if result.isEmpty { result.reserveCapacity(own.keys.count) }
      for (key, documents) in zip(own.keys, own.lists) where !documents.isEmpty {
        var group = part
        group.documents = documents
        result[key, default: []].append(group)
      }
    }
    return result
  }
}
