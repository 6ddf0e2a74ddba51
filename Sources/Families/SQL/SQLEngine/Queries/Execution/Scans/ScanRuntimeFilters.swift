/// The runtime filters that joins have pushed down to one scan, most selective first; see
/// ``JoinRuntimeFilter``.
struct ScanRuntimeFilters: Sendable {
  /// The number of pages for which a filter is skipped after it passes nearly all rows.
  private static let suspensionPageCount = 16

  private struct ColumnFilter {
    /// The index of the filtered column among the scanned columns.
    let columnIndex: Int
    let bits: IntegerBitmap
    var suspendedUntil = 0

    /// - Returns: nil if the column does not hold integers.
    func rows(of page: inout PageBatch, among rows: [Int]?) -> [Int]? {
      if let packed = page.packedColumn(columnIndex) { return bits.rows(in: packed, among: rows) }
      guard case .ints(let values) = page.column(columnIndex).storage else { return nil }
      return bits.rows(in: values, among: rows)
    }
  }

  private var filters: [ColumnFilter]
  private var pageCount = 0

  init(_ offered: [JoinRuntimeFilter], for outputs: [TableScan.Output]) {
    filters = offered.compactMap { sieve in
      outputs.firstIndex { $0.id == sieve.column }.map {
        ColumnFilter(columnIndex: $0, bits: sieve.bits)
      }
    }
    if filters.count > 1 { filters.sort { $0.bits.density < $1.bits.density } }
  }

  var isEmpty: Bool { filters.isEmpty }

  /// A copy in which every suspended filter is active again for the next page.
  var reactivated: ScanRuntimeFilters {
    var result = self
    result.pageCount += Self.suspensionPageCount
    return result
  }

  /// Returns the rows whose keys may match in the joins, or nil for all rows.
  mutating func rows(of page: inout PageBatch, _ work: inout WorkCounts) -> [Int]? {
    pageCount += 1
    var rows: [Int]?
    for index in filters.indices where filters[index].suspendedUntil <= pageCount {
      guard let kept = filters[index].rows(of: &page, among: rows) else { continue }
      let before = rows?.count ?? page.count
      if kept.count * 8 > before * 7, before >= 64 {
        filters[index].suspendedUntil = pageCount + Self.suspensionPageCount
      } else {
        rows = kept
      }
    }
    work.sieved += page.count - (rows?.count ?? page.count)
    return rows
  }
}
