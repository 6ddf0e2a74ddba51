import EngineAPI

/// A table's row versions (heap tuples) in insertion order, stored in columnar pages.
///
/// Invariants:
/// 1. A version's index never changes and is never reused, even after the version is removed. So
///    every page but the last is full, and the index determines the page and the slot.
/// 2. ``RowVersion/next`` only points forward, so update chains have no cycles.
final class Heap {
  /// The versions from this index on are packed, in their pages and in the WAL. A smaller table
  /// fits in the processor's cache, where unpacking would only add work.
  static let firstPackedVersion = 64 * HeapPage.rowCountMax

  let id: ObjectID
  private(set) var pages: [HeapPage] = []
  private(set) var versionCount = 0
  /// The number of versions ever deleted or superseded by an update, and so candidates for VACUUM.
  private(set) var deletedCount = 0
  /// The heap's counters at the end of the last VACUUM.
  private(set) var vacuumMark = VacuumMark()
  /// A shared placeholder for every page whose versions have all been removed.
  private var vacantPage: HeapPage?

  /// Whether the heap had versions when an image was taken. A copy restored from the image omits
  /// dead versions and rebuilds the indexes, so its index pages may differ.
  private(set) var mayDifferInCopies = false

  /// The pages that PostgreSQL would keep these versions in.
  private(set) lazy var layout = HeapLayout(self)

  /// The table's usage counters. Only sequential scans count as scans here.
  var usage = UsageCounts()

  /// The number of versions that VACUUM has not removed. Those that recovery drops still count, so
  /// that a restart does not change the planner's size estimate.
  var liveCount: Int { versionCount - vacuumMark.removedCount }
  /// Writes changes to the WAL; nil for temporary tables and during WAL replay.
  var changes: HeapLog? { didSet { layout.walModel = changes?.log.model } }
  /// The database's row locks, which PostgreSQL stores in `xmax`.
  var rowLocks: RowLocks?
  /// Receives the versions that statements read and write; nil unless a view is open.
  var recorder: ItemRecorder?

  init(id: ObjectID) { self.id = id }

  /// A copy that is not connected to a WAL, row locks, a recorder or a buffer cache.
  init(copying other: Heap) {
    id = other.id
    versionCount = other.versionCount
    deletedCount = other.deletedCount
    vacuumMark = other.vacuumMark
    mayDifferInCopies = other.mayDifferInCopies
    usage = other.usage
    pages = other.pages.map { $0 === other.vacantPage ? sharedVacantPage() : HeapPage(copying: $0) }
    layout = HeapLayout(copying: other.layout, for: self)
  }

  func noteImage() { mayDifferInCopies = versionCount > 0 }

  /// Appends a new row version.
  /// - Returns: the version's index.
  @discardableResult
  func insert(_ row: [SQLValue], by writer: TransactionID, command: UInt32) -> Int {
    let index = versionCount
    writablePage().append(row, RowVersion(xmin: writer, cmin: command, next: index))
    versionCount += 1
    changes?.insert(row, at: index, of: self, by: writer)
    recorder?.noteInserts(index..<versionCount, in: self)
    return index
  }

  /// Appends a batch of rows given as columns.
  /// - Returns: the indexes of the new versions.
  @discardableResult
  func insert(_ columns: [ColumnVector], count: Int, by writer: TransactionID, command: UInt32)
    -> Range<Int>
  {
    let first = versionCount
    var done = 0
    while done < count {
      let page = writablePage()
      let part = min(count - done, HeapPage.rowCountMax - page.count)
      page.append(columns, rows: done..<(done + part)) { row in
        RowVersion(xmin: writer, cmin: command, next: first + row)
      }
      done += part
      versionCount += part
    }
    changes?.insert(columns, rows: 0..<count, at: first, of: self, by: writer)
    recorder?.noteInserts(first..<versionCount, in: self)
    return first..<versionCount
  }

  /// Pads the heap with removed slots, so that recovery preserves the indexes of the surviving
  /// versions.
  func skip(to count: Int) {
    while versionCount < count {
      if versionCount % HeapPage.rowCountMax == 0, count - versionCount >= HeapPage.rowCountMax {
        add(sharedVacantPage())
        versionCount += HeapPage.rowCountMax
      } else {
        writablePage().appendRemoved(next: versionCount)
        versionCount += 1
      }
    }
  }

  private func sharedVacantPage() -> HeapPage {
    let page = vacantPage ?? HeapPage.vacant()
    vacantPage = page
    return page
  }

  private func writablePage() -> HeapPage {
    if let last = pages.last, last.count < HeapPage.rowCountMax { return last }
    let page = HeapPage()
    add(page)
    return page
  }

  /// Adds a page after a full one.
  private func add(_ page: HeapPage) {
    if versionCount > Self.firstPackedVersion { pages.last?.pack() }
    pages.append(page)
  }

  @inline(__always)
  private func page(of index: Int) -> HeapPage { pages[index / HeapPage.rowCountMax] }

  /// The header of a row version, with its xmin and xmax.
  func version(_ index: Int) -> RowVersion {
    page(of: index).versions[index % HeapPage.rowCountMax]
  }

  /// Whether a row version found through an index is visible to the statement.
  func isVisible(_ index: Int, to visibility: Visibility) -> Bool {
    guard index < versionCount else { return false }
    let page = page(of: index)
    return page.isAllVisible(to: visibility)
      || visibility.sees(page.versions[index % HeapPage.rowCountMax])
  }

  /// The column values of a version. Trailing columns that were added later may be missing,
  /// and those that were rolled back may remain.
  func row(_ index: Int) -> [SQLValue] { page(of: index).row(index % HeapPage.rowCountMax) }

  /// One column value of a version; NULL if the column was added later.
  func value(_ index: Int, _ attribute: Int) -> SQLValue {
    page(of: index).value(index % HeapPage.rowCountMax, attribute)
  }

  /// Prefetches a version's header and some of its values, so that their cache misses overlap.
  func prefetch(_ index: Int, _ attributes: [Int]) {
    if index < versionCount { page(of: index).prefetch(index % HeapPage.rowCountMax, attributes) }
  }

  /// Marks a version as deleted by setting its xmax.
  /// - Parameter next: the version that replaces it, for recovery; nil for a plain deletion.
  func markDeleted(_ index: Int, by writer: TransactionID, command: UInt32, next: Int? = nil) {
    recorder?.noteDeletion(index, by: writer, in: self)
    deletedCount += 1
    page(of: index).markDeleted(
      index % HeapPage.rowCountMax, by: writer, command: command, next: next ?? index)
    changes?.end(index, of: self, by: writer)
    layout.end(index, by: writer)
    if let next { layout.noteUpdate(index, to: next) }
  }

  /// Updates a row: sets the old version's xmax and appends the new version.
  /// - Parameter before: the old version's values.
  /// - Returns: the index of the new version.
  func supersede(
    _ old: Int, _ before: [SQLValue], with row: [SQLValue], by writer: TransactionID,
    command: UInt32
  ) -> Int {
    let index = versionCount
    recorder?.noteUpdate(old, by: writer, in: self)
    deletedCount += 1
    page(of: old).markDeleted(old % HeapPage.rowCountMax, by: writer, command: command, next: index)
    writablePage().append(row, RowVersion(xmin: writer, cmin: command, next: index))
    versionCount += 1
    changes?.update(old, before, to: index, row, of: self, by: writer)
    return index
  }

  /// Marks a version as deleted because its row has moved to another partition.
  func markMoved(_ index: Int, by writer: TransactionID, command: UInt32) {
    markDeleted(index, by: writer, command: command)
    var version = version(index)
    version.next = RowVersion.movedPartitions
    page(of: index).replace(index % HeapPage.rowCountMax, version)
  }

  /// Overwrites a version's header, for recovery and for freezing by VACUUM.
  func replace(_ index: Int, _ version: RowVersion) {
    page(of: index).replace(index % HeapPage.rowCountMax, version)
  }

  /// Overwrites a version's values in place. ALTER TABLE does this under an exclusive lock.
  func rewrite(_ index: Int, _ row: [SQLValue]) {
    changes?.rewrite(index, row, of: self)
    page(of: index).rewrite(index % HeapPage.rowCountMax, row)
  }

  /// Sets a column in all versions: to the constant default for ADD COLUMN.
  func fill(_ attribute: Int, with value: SQLValue) {
    changes?.log.fill(heap: id, attribute: attribute, value: value)
    var shared: ColumnVector?
    for page in pages { page.fill(attribute, with: value, sharing: &shared) }
  }

  /// Physically removes a version. It must not be visible to any snapshot or referenced by any
  /// index.
  func remove(_ index: Int) {
    let page = page(of: index)
    page.remove(index % HeapPage.rowCountMax)
    if page.removedCount == HeapPage.rowCountMax {
      pages[index / HeapPage.rowCountMax] = sharedVacantPage()
      layout.locations.release(page: index / HeapPage.rowCountMax)
    }
  }

  /// Restores the counters that cannot be derived from the remaining versions.
  func restore(deletedCount: Int, _ mark: VacuumMark) {
    self.deletedCount = deletedCount
    vacuumMark = mark
  }

  func removeAll() {
    changes?.log.empty(heap: id)
    pages.removeAll()
    versionCount = 0
    deletedCount = 0
    vacuumMark = VacuumMark()
    layout = HeapLayout(self)
    layout.walModel = changes?.log.model
  }
}
