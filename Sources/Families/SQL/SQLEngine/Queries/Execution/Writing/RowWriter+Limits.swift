import EngineAPI
import SQLSyntax

/// The sizes that PostgreSQL's pages allow. They are checked once the page model has the row, and
/// a failure aborts the statement like any other.
extension RowWriter {
  @inline(__always)
  func checkRowSize() throws(EngineError) {
    guard heap.layout.excessBytes > 0 else { return }
    let limit = TupleLayout.tupleSizeBytesMax
    let size = limit + heap.layout.excessBytes
    heap.layout.excessBytes = 0
    try statement.session.typeCatalog.refuse(
      .sql(.programLimitExceeded, "row is too big: size \(size), maximum size \(limit)"))
  }

  @inline(__always)
  func checkSize(of key: TreeKey, in index: WritePlan.Index, for version: Int) throws(EngineError) {
    guard let pages = index.tree.pages, pages.tuples.fixedSizeBytes == nil else { return }
    var entry = key
    entry.version = version
    guard pages.mayOverflow(entry), let values = try index.key(stored(version), context) else {
      return
    }
    try statement.session.typeCatalog.refuse(
      pages.overflow(values, version, index.definition, of: relation))
  }
}
