/// Documents of a segment, for aggregations.
struct FoundDocuments {
  let target: Int
  let reader: SegmentReader
  let index: SearchIndex
  var documents: [UInt32]
}

/// Documents of a segment by what they have in common, each once in a group.
struct DocumentGroups<Key: Hashable> {
  fileprivate var groups: [Key: [UInt32]] = [:]

  /// - Parameter document: not before those that are there.
  mutating func add(_ document: UInt32, to key: Key) {
    if groups[key]?.last != document { groups[key, default: []].append(document) }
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
      for (key, documents) in own.groups {
        var group = part
        group.documents = documents
        result[key, default: []].append(group)
      }
    }
    return result
  }
}
