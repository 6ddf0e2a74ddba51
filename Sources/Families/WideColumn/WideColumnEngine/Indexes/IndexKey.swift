import EngineAPI

/// Keys of secondary index entries, which share the table's LSM tree. Each has the indexed value
/// followed by the row's key. See ``StorageKey``.
enum IndexKey {
  /// An indexed term: a value, or the key and value of a map entry.
  typealias Term = [[UInt8]]

  /// The key prefix of all entries for a term; nil if the term is too long to be indexed.
  static func prefix(_ index: IndexSchema, on column: CQLType, term: Term) -> [UInt8]? {
    guard term.sizeBytes < Int(UInt16.max) else { return nil }
    var bytes = StorageKey.index(index.id)
    guard index.storageAttached != nil || index.hasOrderedTerms else {
      for part in term { OrderedEncoding.append(part, to: &bytes) }
      return bytes
    }
    for (part, type) in zip(term, index.target.termTypes(of: column)) {
      var ordered: [UInt8] = []
      let value = index.storageAttached?.analyzed(part) ?? part
      type.appendOrdered(value, isDescending: false, to: &ordered)
      OrderedEncoding.append(ordered, to: &bytes)
    }
    return bytes
  }

  /// The key of an entry for a row, or for a partition if the column is static.
  /// - Parameter rowKey: the stored key of the row or partition, without a column.
  static func entry(_ prefix: [UInt8], rowKey: ArraySlice<UInt8>) -> [UInt8] {
    prefix + rowKey.dropFirst()
  }

  /// The token of the partition that an entry points to.
  static func token(ofEntry key: [UInt8], in index: IndexSchema) -> Int64? {
    guard var offset = termEnd(ofEntry: key, in: index) else { return nil }
    return OrderedEncoding.readSigned(key[...], at: &offset)
  }

  /// The inverse of ``entry(_:rowKey:)``.
  static func rowKey(ofEntry key: [UInt8], in index: IndexSchema) -> [UInt8]? {
    termEnd(ofEntry: key, in: index).map { [StorageKey.dataSection] + key[$0...] }
  }

  private static func termEnd(ofEntry key: [UInt8], in index: IndexSchema) -> Int? {
    var offset = StorageKey.index(index.id).count
    for _ in 0..<(index.target == .entries ? 2 : 1) {
      guard OrderedEncoding.readBytes(key[...], at: &offset) != nil else { return nil }
    }
    return offset
  }
}
