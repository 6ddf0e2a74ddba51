/// A collection's documents by record ID. Record IDs follow insertion order.
///
///     record 0 ─┐      ┌─ pages[0]  64 documents
///            ⋮  ├──────┤
///     record 63 ┘      └─ pages[1]  …
///
/// Pages are copy-on-write. A transaction's snapshot therefore copies nothing, and a concurrent
/// write copies only one page.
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
  /// The total size of all documents.
  private(set) var sizeBytes = 0
  /// The next record ID to assign. IDs are never reused.
  private(set) var nextRecord = 1

  /// The document of a record; nil if there is none.
  @inline(__always)
  func document(_ record: Int) -> UnsafeRawPointer? {
    let index = record >> 6 &- base
    guard index >= 0, index < pages.count, let page = pages[index] else { return nil }
    return page.document(record & 63)
  }

  /// Allocates a record ID for a document to be stored in this store or in a copy of it.
  mutating func allocateRecord() -> Int {
    defer { nextRecord += 1 }
    return nextRecord
  }

  /// Advances the next record ID to at least the value that recovery found.
  mutating func reserve(nextRecord: Int) { self.nextRecord = max(self.nextRecord, nextRecord) }

  /// Returns a record's page for writing, copying it first if it is shared.
  private mutating func writablePage(of record: Int) -> RecordPage {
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
    // Check the array element directly, because a local variable would add a reference.
    if !isKnownUniquelyReferenced(&pages[index]), let shared = pages[index] {
      pages[index] = RecordPage(copying: shared)
    }
    if let page = pages[index] { return page }
    let average = count == 0 ? 256 : sizeBytes / count
    let page = RecordPage(sizeBytes: min(average * 72, 1 << 20))
    pages[index] = page
    return page
  }

  /// Stores a document under a record ID, replacing any existing one.
  mutating func put(_ document: UnsafeRawPointer, at record: Int) {
    let page = writablePage(of: record)
    let (countBefore, sizeBefore) = (page.count, page.liveSizeBytes)
    page.put(document, at: record & 63)
    count += page.count - countBefore
    sizeBytes += page.liveSizeBytes - sizeBefore
    if record >= nextRecord { nextRecord = record + 1 }
  }

  /// Removes a record, if it exists.
  mutating func remove(_ record: Int) {
    guard document(record) != nil else { return }
    let page = writablePage(of: record)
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

  /// The first record whose ID is at least `record`.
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

  /// The last record whose ID is at most `record`.
  func previous(from record: Int) -> (record: Int, document: UnsafeRawPointer)? {
    var record = min(record, (base + pages.count) << 6 - 1)
    while record >> 6 >= base + first {
      if let document = document(record) { return (record, document) }
      record = pages[record >> 6 - base] == nil ? record & ~63 - 1 : record - 1
    }
    return nil
  }

  /// The pages that a later state of this store has replaced or removed.
  func pages(missingFrom later: RecordStore) -> [RecordPage] {
    guard version != later.version else { return [] }
    return zip((base - later.base)..., pages).compactMap { index, page in
      later.pages.indices.contains(index) && later.pages[index] === page ? nil : page
    }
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

  /// Checks the store's invariants.
  /// - Returns: a description of the first violation, or nil.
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
