import EngineAPI
import SQLSyntax

/// A B-tree page must hold three tuples, so PostgreSQL limits their size after compression.
///
/// **Source:** PostgreSQL 15, `index_form_tuple` and `_bt_check_third_page`.
extension IndexPages {
  /// `TOAST_INDEX_TARGET`: longer values are compressed.
  private static let plainSizeBytesMax = 510

  /// A quick test that rules out most entries.
  @inline(__always)
  func mayOverflow(_ entry: TreeKey) -> Bool {
    tuples.fixedSizeBytes == nil
      && (tuples.hasIncludedColumns || entry.overflow.count > Self.plainSizeBytesMax)
      && tuples.sizeBytes(of: entry, in: heap) > IndexTupleLayout.tupleSizeBytesMax - 16
  }

  /// PostgreSQL's error for a row's entry; nil if it fits.
  func overflow(_ key: [SQLValue], _ version: Int, _ index: IndexDefinition, of table: Relation)
    -> EngineError?
  {
    let values = key + index.included.map { heap.value(version, $0) }
    var end = values.contains(where: \.isNull) ? 16 : 8
    for (value, (_, layout)) in zip(values, tuples.columns) where !value.isNull {
      let data = layout.dataSizeBytes(of: value)
      if data > Self.plainSizeBytesMax, let size = value.compressedSizeBytes(of: data) {
        end = end.aligned(to: layout.alignmentBytes) + size
      } else {
        end = layout.end(after: end, data: data)
      }
    }
    let (size, limit) = (end.aligned(to: 8), IndexTupleLayout.tupleSizeBytesMax)
    guard size > limit else { return nil }
    guard size < HeapBlock.sizeBytes else {
      return .sql(.programLimitExceeded, "index row requires \(size) bytes, maximum size is 8191")
    }
    return .sql(
      .programLimitExceeded,
      "index row size \(size) exceeds btree version 4 maximum \(limit) for index \"\(index.name)\"",
      hint: "Values larger than 1/3 of a buffer page cannot be indexed.\nConsider a function index "
        + "of an MD5 hash of the value, or use full text indexing.",
      detail: heap.layout.locations[version].map {
        "Index row references tuple (\($0.block),\($0.offset)) in relation \"\(table.name)\"."
      })
  }
}
