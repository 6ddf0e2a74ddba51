/// Documents of a segment, for aggregations.
struct FoundDocuments {
  let target: Int
  let reader: SegmentReader
  let index: SearchIndex
  /// In ascending order.
  var documents: [UInt32]
}

/// Documents of a segment by what they have in common, each once in a group.
struct DocumentGroups<Key: Hashable> {
  private var slots: [Key: Int] = [:]
  fileprivate var keys: [Key] = []
  fileprivate var lists: [[UInt32]] = []

  var counts: [(key: Key, count: Int)] { zip(keys, lists).map { ($0, $1.count) } }

  /// The number of a key's group, which saves hashing the key for each document.
  mutating func slot(for key: Key) -> Int {
    if let slot = slots[key] { return slot }
    slots[key] = keys.count
    keys.append(key)
    lists.append([])
    return keys.count - 1
  }

  /// - Parameter document: not before those that are there.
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

  /// Documents of all segments by their keys.
  /// - Parameter sort: puts the documents of a segment into groups.
  func grouped<Key: Hashable>(
    _ sort: (FoundDocuments, inout DocumentGroups<Key>) throws(SearchFault) -> Void
  ) throws(SearchFault) -> [Key: [FoundDocuments]] {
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
