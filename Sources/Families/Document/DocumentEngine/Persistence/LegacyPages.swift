/// A model of how earlier releases accounted for a collection's record pages, including their
/// counting bug.
///
/// Those releases did not count a document that made its page grow, so they freed the page while it
/// still held that many documents. The journal still has the documents. Replaying it through this
/// model identifies the ones that were lost.
struct LegacyPages {
  private struct Page {
    var sizes = [Int](repeating: 0, count: 64)
    /// The page's byte counts exclude its header.
    var capacityBytes: Int
    var usedSizeBytes = 0
    var liveSizeBytes = 0
    var count = 0
  }

  private static let headerSizeBytes = 256

  private var pages: [Int: Page] = [:]
  private var count = 0
  private var sizeBytes = 0
  /// Records that were freed with their page, and not written since.
  private(set) var lost: Set<Int> = []

  /// Starts with the documents of a checkpoint.
  init(_ records: RecordStore) {
    var next = 0
    while let (record, document) = records.next(from: next) {
      next = record + 1
      put(record, sizeBytes: BSONView(.document, document).sizeBytes)
    }
  }

  mutating func put(_ record: Int, sizeBytes size: Int) {
    lost.remove(record)
    let average = count == 0 ? 256 : sizeBytes / count
    var page =
      pages.removeValue(forKey: record >> 6)
      ?? Page(capacityBytes: max(min(average * 72, 1 << 20), 256))
    let (countBefore, old) = (page.count, page.sizes[record & 63])
    if old == 0 { page.count += 1 }
    page.liveSizeBytes -= old
    page.sizes[record & 63] = 0
    if size > old {
      if page.usedSizeBytes + size > page.capacityBytes { Self.grow(&page, for: size) }
      page.usedSizeBytes += size
    }
    page.sizes[record & 63] = size
    page.liveSizeBytes += size
    count += page.count - countBefore
    sizeBytes += size - old
    pages[record >> 6] = page
  }

  private static func grow(_ page: inout Page, for size: Int) {
    let needed = headerSizeBytes + page.liveSizeBytes + size
    let doubled = (headerSizeBytes + page.capacityBytes) * 2
    page.capacityBytes = max(needed + needed / 4, min(doubled, needed * 2)) - headerSizeBytes
    page.usedSizeBytes = page.liveSizeBytes
    page.count = page.sizes.count { $0 > 0 }
  }

  mutating func remove(_ record: Int) {
    lost.remove(record)
    guard let size = pages[record >> 6]?.sizes[record & 63], size > 0,
      var page = pages.removeValue(forKey: record >> 6)
    else { return }
    page.sizes[record & 63] = 0
    page.liveSizeBytes -= size
    page.count -= 1
    count -= 1
    sizeBytes -= size
    guard page.count == 0 else { return pages[record >> 6] = page }
    for slot in page.sizes.indices where page.sizes[slot] > 0 { lost.insert(record & ~63 | slot) }
  }
}
