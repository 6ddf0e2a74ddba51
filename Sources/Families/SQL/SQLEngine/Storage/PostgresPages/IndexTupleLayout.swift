/// The size of a PostgreSQL B-tree's tuples, and how full it keeps its leaves.
///
/// A tuple has a header of eight bytes with the row's `ctid`, and then the key. Deduplication
/// merges the tuples of one key into a posting list, which takes six bytes for each row.
///
/// **Source:** PostgreSQL 15, `nbtsort.c` and `nbtdedup.c`.
struct IndexTupleLayout {
  /// Consecutive entries that share one tuple.
  struct Tuple {
    var entries: Range<Int>
    /// Includes the line pointer.
    var sizeBytes: Int
  }

  /// A page without its header and its special space.
  static let capacityBytes = 8152
  /// The longest posting lists that a build and an insert create.
  static let builtPostingSizeBytesMax = 812
  static let postingSizeBytesMax = 1352
  static let tupleSizeBytesMax = 2704
  /// Equal values of these types can look different, so their entries cannot be merged.
  private static let unmergeable: Set<TypeID> = [.numeric, .float4, .float8, .jsonb]

  /// The key and INCLUDE columns. An expression has no attribute.
  let columns: [(attribute: Int?, layout: ColumnLayout)]
  let isUnique: Bool
  let isPartial: Bool
  let hasIncludedColumns: Bool
  let deduplicates: Bool
  let fillFactor: Int
  /// The size of every tuple; nil if it depends on the values.
  let fixedSizeBytes: Int?

  init(_ index: IndexDefinition, of relation: Relation, _ session: any StorageContext) {
    let types = index.keys.map(\.bound.type)
    columns =
      zip(index.keys, types).map { ($0.attribute, ColumnLayout($1, session)) }
      + index.included.map { ($0, ColumnLayout(relation.columns[$0].type, session)) }
    isUnique = index.isUnique
    isPartial = index.predicate != nil
    hasIncludedColumns = !index.included.isEmpty
    deduplicates =
      index.included.isEmpty && !StorageOptions.isOff("deduplicate_items", in: index.options)
      && types.allSatisfy { type in
        let info = session.typeCatalog.typeInfo(session.typeCatalog.baseType(of: type).id)
        return info.map { !Self.unmergeable.contains($0.id) && !$0.isArray && !$0.isComposite }
          ?? false
      }
    fillFactor = Int(StorageOptions.number("fillfactor", in: index.options) ?? 90)
    fixedSizeBytes =
      columns.contains { $0.layout.isVariable }
      ? nil : columns.reduce(8) { $1.layout.end(after: $0, data: $1.layout.fixedSizeBytes) }
  }

  /// How many bytes of tuples a leaf gets when it is filled in key order.
  var fillSizeBytes: Int {
    min(Self.capacityBytes - 8 - HeapBlock.sizeBytes * (100 - fillFactor) / 100, 8128)
  }

  /// The size of an entry's tuple, without the line pointer.
  @inline(__always)
  func sizeBytes(of entry: TreeKey, in heap: Heap) -> Int {
    (fixedSizeBytes ?? variableSizeBytes(of: entry, in: heap)).aligned(to: 8)
  }

  private func variableSizeBytes(of entry: TreeKey, in heap: Heap) -> Int {
    var (end, hasNulls) = (0, false)
    for (attribute, layout) in columns {
      // The result of an expression is stored only in the engine's key, which is about as long.
      guard let attribute, entry.version < heap.versionCount else {
        return min(8 + max(1, entry.significantLength), Self.tupleSizeBytesMax)
      }
      let value = heap.value(entry.version, attribute)
      hasNulls = hasNulls || value.isNull
      if !value.isNull { end = layout.end(after: end, data: layout.dataSizeBytes(of: value)) }
    }
    return min((hasNulls ? 16 : 8) + end, Self.tupleSizeBytesMax)
  }

  /// Groups sorted entries into tuples.
  /// - Parameter postingSizeBytesMax: 0 to leave duplicates apart.
  @inline(__always)
  func forEachTuple(
    of entries: [TreeKey], in heap: Heap, postingSizeBytesMax: Int, _ body: (Tuple) -> Void
  ) {
    entries.withUnsafeBufferPointer { entries in
      var start = 0
      while start < entries.count {
        let key = sizeBytes(of: entries[start], in: heap)
        let limit = min(entries.count, start + (postingSizeBytesMax & ~7 - key) / 6)
        var end = start + 1
        while deduplicates, end < limit, entries[end].hasKey(of: entries[start]) { end += 1 }
        let size = end - start == 1 ? key : (key + 6 * (end - start)).aligned(to: 8)
        body(Tuple(entries: start..<end, sizeBytes: size + HeapBlock.linePointerSizeBytes))
        start = end
      }
    }
  }
}

extension TreeKey {
  /// The length of the encoded key without trailing zeros.
  fileprivate var significantLength: Int {
    if !overflow.isEmpty { return Self.wordsLength + overflow.count }
    if low != 0 { return 24 - low.trailingZeroBitCount / 8 }
    return middle != 0 ? 16 - middle.trailingZeroBitCount / 8 : 8 - high.trailingZeroBitCount / 8
  }
}
