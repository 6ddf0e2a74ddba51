/// The documents of a collection by record number, which is the order in which they were inserted.
///
///     record 0 ─┐      ┌─ pages[0]  64 documents
///            ⋮  ├──────┤
///     record 63 ┘      └─ pages[1]  …
///
/// A copy shares all pages with its original until one of them changes a page: so a transaction's
/// snapshot costs nothing, and a write behind its back the copy of one page.
///
/// Invariants:
/// 1. No page is empty: a page without documents is nil, and the last page is not nil.
/// 2. The nil pages before the first document are at most half of all. A queue, which deletes its
///    oldest documents, therefore neither scans nor keeps them.
struct RecordStore {
  private var pages: [RecordPage?] = []
  /// The page number of `pages[0]`.
  private var base = 0
  /// The index of the first page that is not nil.
  private var first = 0
  /// Changes whenever a document does.
  private(set) var version = 0
  private(set) var count = 0
  /// Of all documents.
  private(set) var sizeBytes = 0
  /// What the next document gets. Numbers are not given out again.
  private(set) var nextRecord = 1

  /// The document of a record; nil if there is none.
  @inline(__always)
  func document(_ record: Int) -> UnsafeRawPointer? {
    let index = record >> 6 &- base
    guard index >= 0, index < pages.count, let page = pages[index] else { return nil }
    return page.document(record & 63)
  }

  /// A number for a document that is to be put here, or in a copy.
  mutating func takeRecord() -> Int {
    defer { nextRecord += 1 }
    return nextRecord
  }

  /// What recovery has found.
  mutating func reserve(nextRecord: Int) { self.nextRecord = max(self.nextRecord, nextRecord) }

  /// Makes a page this store's own, so that it may be changed.
  private mutating func ownPage(of record: Int) -> RecordPage {
    version += 1
    if pages.isEmpty { (base, first) = (record >> 6, 0) }
    if record >> 6 < base {
      pages.insert(contentsOf: repeatElement(nil, count: base - record >> 6), at: 0)
      base = record >> 6
    }
    let index = record >> 6 - base
    first = min(first, index)
    if index >= pages.count {
      pages.append(contentsOf: repeatElement(nil, count: index + 1 - pages.count))
    }
    // Asked in its place: a variable would be one more reference.
    if !isKnownUniquelyReferenced(&pages[index]), let shared = pages[index] {
      pages[index] = RecordPage(copying: shared)
    }
    if let page = pages[index] { return page }
    let average = count == 0 ? 256 : sizeBytes / count
    let page = RecordPage(sizeBytes: min(average * 72, 1 << 20))
    pages[index] = page
    return page
  }

  /// Puts a document under a record number, in the place of what is there.
  mutating func put(_ document: UnsafeRawPointer, at record: Int) {
    let page = ownPage(of: record)
    let (countBefore, sizeBefore) = (page.count, page.liveSizeBytes)
    page.put(document, at: record & 63)
    count += page.count - countBefore
    sizeBytes += page.liveSizeBytes - sizeBefore
    if record >= nextRecord { nextRecord = record + 1 }
  }

  /// Takes a document out.
  mutating func remove(_ record: Int) {
    guard document(record) != nil else { return }
    let page = ownPage(of: record)
    let sizeBefore = page.liveSizeBytes
    page.remove(record & 63)
    count -= 1
    sizeBytes -= sizeBefore - page.liveSizeBytes
    guard page.count == 0 else { return }
    pages[record >> 6 - base] = nil
    while let last = pages.last, last == nil { pages.removeLast() }
    first = pages.dropFirst(first).firstIndex { $0 != nil } ?? 0
    guard first * 2 > pages.count else { return }
    pages.removeFirst(first)
    (base, first) = (base + first, 0)
  }

  /// The first record from a number on.
  @inline(__always)
  func next(from record: Int) -> (record: Int, document: UnsafeRawPointer)? {
    var record = max(record, (base &+ first) << 6)
    while record >> 6 &- base < pages.count {
      guard let page = pages[record >> 6 &- base] else {
        record = (record >> 6 + 1) << 6
        continue
      }
      repeat {
        if let document = page.document(record & 63) { return (record, document) }
        record += 1
      } while record & 63 != 0
    }
    return nil
  }

  /// The last record up to a number.
  func previous(from record: Int) -> (record: Int, document: UnsafeRawPointer)? {
    var record = min(record, (base + pages.count) << 6 - 1)
    while record >> 6 >= base + first {
      if let document = document(record) { return (record, document) }
      record = pages[record >> 6 - base] == nil ? record & ~63 - 1 : record - 1
    }
    return nil
  }

  typealias PageState = (firstRecord: Int, count: Int, usedSizeBytes: Int, liveSizeBytes: Int)

  var pageCount: Int { pages.count { $0 != nil } }

  /// The sizes of all pages.
  var pageStates: [PageState] { newestPageStates(.max) }

  /// The sizes of the newest pages, oldest first.
  func newestPageStates(_ countMax: Int) -> [PageState] {
    var states: [PageState] = []
    for index in pages.indices.reversed() {
      guard states.count < countMax else { break }
      guard let page = pages[index] else { continue }
      states.append(((base + index) << 6, page.count, page.usedSizeBytes, page.liveSizeBytes))
    }
    return states.reversed()
  }

  /// What must hold between two calls.
  /// - Returns: what does not, nil if all does.
  func checkInvariants() -> String? {
    var total = (count: 0, sizeBytes: 0)
    for (index, page) in pages.enumerated() {
      guard let page else { continue }
      let sizes = (0..<RecordPage.countMax).compactMap(page.document).map {
        BSONView(.document, $0).sizeBytes
      }
      guard !sizes.isEmpty else { return "page \(index) is empty" }
      guard sizes.count == page.count else {
        return "page \(index) holds \(sizes.count) documents and counts \(page.count)"
      }
      guard sizes.reduce(0, +) == page.liveSizeBytes, page.liveSizeBytes < page.usedSizeBytes else {
        return "page \(index) miscounts its bytes"
      }
      total = (total.count + page.count, total.sizeBytes + page.liveSizeBytes)
    }
    if let last = pages.last, last == nil { return "the last page is empty" }
    guard first == pages.firstIndex(where: { $0 != nil }) ?? 0 else {
      return "page \(first) is not the first page"
    }
    return total == (count, sizeBytes) ? nil : "\(total.count) documents, \(count) counted"
  }
}
