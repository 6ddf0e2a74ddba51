/// The number of 8 kB pages that a GIN or BRIN index would take in PostgreSQL.
///
/// **Source:** PostgreSQL 15, the README files of `access/gin` and `access/brin`.
enum IndexMethodSizes {
  private static let usableSizeBytes = 8160
  private static let pointerSizeBytes = 4
  private static let headerSizeBytes = 8
  /// A GIN entry that would be larger keeps its row IDs in a posting tree.
  private static let entrySizeBytesMax = 2712
  /// The block ranges that one page of a BRIN index's range map points to.
  private static let rangesPerMapPage = 1360

  /// - Returns: nil for an index of another method, or of a partitioned table.
  static func pageCount(of index: IndexDefinition, _ session: SQLSession) -> Int? {
    guard let lossy = session.database.indexes[index.storage]?.lossy,
      let table = session.catalog.relation(index.relation), !table.isPartitioned,
      let heap = session.database.heaps[table.heap]
    else { return nil }
    if let inverted = lossy as? InvertedIndex { return pageCount(of: inverted, heap) }
    return (lossy as? BlockRangeIndex).map { pageCount(of: $0, index) }
  }

  /// Counts a metapage, the entry tree and the posting trees.
  private static func pageCount(of index: InvertedIndex, _ heap: Heap) -> Int {
    let lists = index.postingLists
    var (leafSizeBytes, keysSizeBytes, total) = (0, 0, 1)
    for list in lists {
      let keySizeBytes = headerSizeBytes + min(list.keySizeBytes, entrySizeBytesMax)
      let listSizeBytes = postingsSizeBytes(count: list.countMax, blockCount: heap.blockCount)
      var entrySizeBytes = keySizeBytes + listSizeBytes
      if entrySizeBytes > entrySizeBytesMax {
        let leafCount = pages(listSizeBytes)
        total += leafCount > 1 ? leafCount + 1 : 1
        entrySizeBytes = keySizeBytes
      }
      leafSizeBytes += itemSizeBytes(entrySizeBytes)
      keysSizeBytes += itemSizeBytes(keySizeBytes)
    }
    // A build inserts the keys in order, and each split leaves the left page half full.
    var levelSizeBytes = leafSizeBytes
    while levelSizeBytes > usableSizeBytes {
      let count = 2 * levelSizeBytes / usableSizeBytes
      total += count
      levelSizeBytes = count * keysSizeBytes / lists.count
    }
    return total + 1
  }

  /// Each row ID is stored as its distance from the one before, in seven bits a byte. The next
  /// block is 2,048 away.
  private static func postingsSizeBytes(count: Int, blockCount: Int) -> Int {
    guard count > 1 else { return headerSizeBytes }
    guard count < blockCount else { return headerSizeBytes + count + blockCount }
    let gap = blockCount / count
    return headerSizeBytes + (count - 1) * (gap < 8 ? 2 : gap < 1024 ? 3 : 4)
  }

  /// Counts a metapage, the range map and the pages of summaries.
  private static func pageCount(of index: BlockRangeIndex, _ definition: IndexDefinition) -> Int {
    var sizeBytes = 0
    for summaries in index.ranges {
      var tupleSizeBytes = headerSizeBytes
      for (summary, key) in zip(summaries, definition.keys) {
        for value in [summary.lowest, summary.highest] where !value.isNull {
          if case .text(let text) = value {
            tupleSizeBytes += min(text.count + 1, entrySizeBytesMax)
          } else {
            tupleSizeBytes += TableSampler.defaultWidth(of: key.bound.type)
          }
        }
      }
      sizeBytes += itemSizeBytes(tupleSizeBytes)
    }
    return 2 + max(0, index.ranges.count - 1) / rangesPerMapPage + max(1, pages(sizeBytes))
  }

  private static func itemSizeBytes(_ sizeBytes: Int) -> Int {
    (sizeBytes + 7) / 8 * 8 + pointerSizeBytes
  }

  private static func pages(_ sizeBytes: Int) -> Int {
    (sizeBytes + usableSizeBytes - 1) / usableSizeBytes
  }
}
