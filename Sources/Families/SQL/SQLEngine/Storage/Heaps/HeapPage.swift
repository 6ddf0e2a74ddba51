/// A heap page: up to ``rowCountMax`` row versions, stored as columns, with their MVCC headers.
///
///     versions   xmin 3 3 5 …   xmax 0 5 0 …   next 0 2 2 …
///     columns    0: ints [1, 2, 2 …]   1: texts "ab", "cd", "ce" …   2: nil, all NULL so far
///
/// A column's storage is chosen by its values, not by its declared type. A value that does not fit
/// converts the column to ``ColumnVector/Storage/values(_:)``. A page may have fewer columns than
/// its table; columns that were added later read as NULL.
///
/// A full page can be packed: see ``PackedColumn`` and ``PageVersions``. A column is then in
/// ``columns`` or in ``packed``, never in both.
final class HeapPage {
  static let rowCountMax = ColumnVector.batchRowCountMax

  /// The ``ColumnVector/TextArena/ends`` that all packed pages share for texts of one byte.
  private static let singleByteEnds = Array(1...Int32(rowCountMax))

  private(set) var versions: PageVersions
  private var columns: [ColumnVector?] = []
  /// Empty unless the page has been packed.
  private var packed: [PackedColumn?] = []
  /// A cached all-visible hint: every version is visible to any snapshot that sees all transactions
  /// below this ID. Scans compute it, and any change resets it to 0 (unknown or not all-visible).
  private var allVisibleBelow: TransactionID = 0
  /// The number of versions that have been physically removed.
  private(set) var removedCount = 0

  init() { versions = PageVersions() }

  init(copying other: HeapPage) {
    versions = other.versions
    columns = other.columns
    packed = other.packed
    allVisibleBelow = other.allVisibleBelow
    removedCount = other.removedCount
  }

  var count: Int { versions.endIndex }

  /// A full page whose versions have all been removed.
  static func vacant() -> HeapPage {
    let page = HeapPage()
    for _ in 0..<rowCountMax { page.appendRemoved(next: RowVersion.movedPartitions) }
    return page
  }

  /// The number of columns that the page stores.
  var width: Int { columns.count }

  func append(_ row: [SQLValue], _ version: RowVersion) {
    let slot = count
    while columns.count < row.count { columns.append(nil) }
    versions.append(version)
    for index in columns.indices {
      let value = index < row.count ? row[index] : .null
      if columns[index] != nil {
        columns[index]?.append(value)
      } else if !value.isNull {
        columns[index] = ColumnVector(after: slot, nullsThen: value)
      }
    }
    allVisibleBelow = 0
  }

  /// Appends an empty slot for a removed version.
  func appendRemoved(next: Int) {
    for index in columns.indices where columns[index] != nil { columns[index]?.append(.null) }
    versions.append(RowVersion(xmin: TransactionManager.none, cmin: 0, next: next))
    removedCount += 1
    allVisibleBelow = 0
  }

  /// Appends a columnar batch of rows written by one statement.
  /// - Parameter rows: the range of the batch's rows to append.
  func append(_ batch: [ColumnVector], rows: Range<Int>, _ make: (Int) -> RowVersion) {
    let slot = count
    while columns.count < batch.count { columns.append(nil) }
    for index in rows { versions.append(make(index)) }
    for (index, source) in batch.enumerated() {
      let part = source.slice(rows)
      if slot == 0, !part.isMixed {
        columns[index] = part.hasNulls && !part.nulls.contains(false) ? nil : part
      } else if columns[index] != nil, !part.isMixed {
        columns[index]?.append(part)
      } else {
        appendEach(part, to: index, at: slot)
      }
    }
    for index in batch.count..<max(columns.count, batch.count) {
      for _ in rows { columns[index]?.append(.null) }
    }
    allVisibleBelow = 0
  }

  private func appendEach(_ part: ColumnVector, to index: Int, at slot: Int) {
    for offset in 0..<part.count {
      let value = part[offset]
      if columns[index] != nil {
        columns[index]?.append(value)
      } else if !value.isNull {
        columns[index] = ColumnVector(after: slot + offset, nullsThen: value)
      }
    }
  }

  /// Stores the page in less memory.
  /// - Precondition: it is full.
  func pack() {
    guard packed.isEmpty, removedCount < count else { return }
    versions.pack()
    packed = Array(repeating: nil, count: columns.count)
    for case (let index, var column?) in columns.enumerated() {
      if case .texts(var arena) = column.storage, arena.ends == Self.singleByteEnds {
        // One byte per row is as small as a dictionary, and needs no unpacking.
        arena.ends = Self.singleByteEnds
        column.storage = .texts(arena)
      } else {
        packed[index] = PackedColumn(column)
      }
      columns[index] = packed[index] == nil ? column.withoutSpareCapacity : nil
    }
  }

  @inline(__always)
  func packedColumn(_ attribute: Int) -> PackedColumn? {
    attribute < packed.count ? packed[attribute] : nil
  }

  private func clear(_ attribute: Int) {
    columns[attribute] = nil
    if attribute < packed.count { packed[attribute] = nil }
  }

  func markDeleted(_ slot: Int, by writer: TransactionID, command: UInt32, next: Int) {
    var version = versions[slot]
    if version.isRemoved { return }
    (version.xmax, version.cmax, version.next) = (writer, command, next)
    versions[slot] = version
    allVisibleBelow = 0
  }

  /// Overwrites a version's header, for recovery and for freezing by VACUUM.
  func replace(_ slot: Int, _ version: RowVersion) {
    versions[slot] = version
    allVisibleBelow = 0
  }

  func value(_ slot: Int, _ attribute: Int) -> SQLValue {
    if attribute < packed.count, let value = packed[attribute]?[slot] { return value }
    return attribute < columns.count ? columns[attribute]?[slot] ?? .null : .null
  }

  func row(_ slot: Int) -> [SQLValue] {
    columns.indices.map { value(slot, $0) }
  }

  func prefetch(_ slot: Int, _ attributes: [Int]) {
    versions.prefetch(slot)
    for attribute in attributes where attribute < columns.count {
      columns[attribute]?.prefetch(slot)
      if attribute < packed.count { packed[attribute]?.prefetch(slot) }
    }
  }

  /// Prefetches what ``number(_:_:)`` reads of a packed column: its header and one code.
  @inline(__always)
  func prefetchCode(_ slot: Int, _ attribute: Int) {
    guard let column = packedColumn(attribute) else { return }
    column.prefetch(0)
    column.prefetch(slot)
  }

  /// An integer, or the coefficient and scale of a numeric.
  /// - Returns: nil if the column has NULLs or another storage.
  @inline(__always)
  func number(_ slot: Int, _ attribute: Int) -> (value: Int64, scale: Int16?)? {
    if let column = packedColumn(attribute) {
      guard column.nulls.isEmpty, case .offsets(let base, let scale) = column.encoding else {
        return nil
      }
      return (base &+ column.code(at: slot), scale)
    }
    guard attribute < columns.count, let column = columns[attribute], !column.hasNulls else {
      return nil
    }
    switch column.storage {
    case .ints(let values): return (values[slot], nil)
    case .decimals(let values, let scale): return (values[slot], scale)
    default: return nil
    }
  }

  /// An entire column; all NULLs if the page does not store it.
  func column(_ attribute: Int) -> ColumnVector {
    guard attribute < columns.count, let column = columns[attribute] else {
      return packedColumn(attribute)?.unpacked ?? ColumnVector(nullCount: count)
    }
    return column
  }

  /// The values of a column in the given slots.
  func column(_ attribute: Int, at slots: [Int]) -> ColumnVector {
    packedColumn(attribute)?.gathering(slots) ?? column(attribute).gathering(slots)
  }

  /// Appends the values of a column in the given slots to a vector.
  func append(_ attribute: Int, at slots: [Int], to target: inout ColumnVector) {
    if let column = packedColumn(attribute) { return column.append(slots, to: &target) }
    target.append(column(attribute), at: slots)
  }

  func rewrite(_ slot: Int, _ row: [SQLValue]) {
    for index in 0..<max(row.count, columns.count) {
      let value = index < row.count ? row[index] : .null
      guard index < columns.count, columns[index] != nil || value.isNull else {
        while columns.count <= index { columns.append(nil) }
        rebuild(index, replacing: slot, with: value)
        continue
      }
      rebuild(index, replacing: slot, with: value)
    }
    allVisibleBelow = 0
  }

  private func rebuild(_ attribute: Int, replacing slot: Int, with value: SQLValue) {
    map(attribute) { $0 == slot ? value : $1 }
  }

  /// Replaces each value of a column.
  func map(_ attribute: Int, _ change: (_ slot: Int, SQLValue) -> SQLValue) {
    guard attribute < columns.count else { return }
    let before = column(attribute)
    clear(attribute)
    for index in 0..<count {
      let value = change(index, before[index])
      if columns[attribute] != nil {
        columns[attribute]?.append(value)
      } else if !value.isNull {
        columns[attribute] = ColumnVector(after: index, nullsThen: value)
      }
    }
  }

  /// Sets a column to the same value in every version.
  /// - Parameter shared: the vector that the previous page got.
  func fill(_ attribute: Int, with value: SQLValue, sharing shared: inout ColumnVector?) {
    // Removed versions are never read, and the vacant page is shared.
    guard removedCount < count, attribute < columns.count || !value.isNull else { return }
    while columns.count <= attribute { columns.append(nil) }
    clear(attribute)
    guard !value.isNull, count > 0 else { return }
    if shared?.count != count {
      shared = ColumnVector(after: 0, nullsThen: value)
      for _ in 1..<count { shared?.append(value) }
    }
    columns[attribute] = shared
  }

  /// Physically removes a version.
  func remove(_ slot: Int) {
    guard !versions[slot].isRemoved else { return }
    versions[slot] = versions[slot].removed
    removedCount += 1
    allVisibleBelow = 0
    if removedCount == count { (columns, packed) = ([], []) }
  }

  /// The slots of the versions visible to a statement; nil if all are visible.
  func visibleSlots(_ visibility: Visibility) -> [Int]? {
    if removedCount == count { return [] }
    if allVisibleBelow == 0 { updateAllVisibleHint(visibility.manager) }
    if isAllVisible(to: visibility) { return nil }
    var found: [Int] = []
    found.reserveCapacity(count)
    visibility.collect(versions, into: &found)
    return found.count == count ? nil : found
  }

  /// An immutable copy of a page as one statement sees it.
  struct Content: Sendable {
    fileprivate let columns: [ColumnVector?]
    fileprivate let packed: [PackedColumn?]
    fileprivate let count: Int
    /// Nil if all slots are visible.
    let visibleSlots: [Int]?

    /// The given columns of the visible rows.
    func batch(of attributes: [Int]) -> PageBatch {
      let chosen: [PackedColumn?] =
        packed.isEmpty ? [] : attributes.map { $0 < packed.count ? packed[$0] : nil }
      let plain = attributes.enumerated().map { index, attribute in
        if !chosen.isEmpty, chosen[index] != nil { return ColumnVector(.values([])) }
        return (attribute < columns.count ? columns[attribute] : nil)
          ?? ColumnVector(nullCount: count)
      }
      let whole = PageBatch(Batch(columns: plain, count: count), packed: chosen)
      guard let visibleSlots else { return whole }
      return PageBatch(whole.gathering(visibleSlots, firstColumns: attributes.count))
    }
  }

  func content(for visibility: Visibility) -> Content {
    Content(
      columns: columns, packed: packed, count: count, visibleSlots: visibleSlots(visibility))
  }

  /// Whether the cached all-visible hint applies to the statement's snapshot.
  func isAllVisible(to visibility: Visibility) -> Bool {
    allVisibleBelow != 0 && allVisibleBelow <= visibility.snapshotXmin
  }

  /// Whether every version has a committed xmin and no xmax.
  func isAllLive(_ manager: TransactionManager) -> Bool {
    if allVisibleBelow == 0 { updateAllVisibleHint(manager) }
    return allVisibleBelow != 0
  }

  /// The newest transaction that has inserted a version; nil unless ``isAllLive(_:)``.
  func newestInserter(_ manager: TransactionManager) -> TransactionID? {
    isAllLive(manager) ? allVisibleBelow - 1 : nil
  }

  private func updateAllVisibleHint(_ manager: TransactionManager) {
    var newest: TransactionID = 0
    var last: TransactionID = 0
    for version in versions {
      if version.xmax != 0 || version.isRemoved { return }
      if version.xmin == last { continue }
      last = version.xmin
      guard manager.status(of: last) == .committed else { return }
      newest = max(newest, manager.topLevelID(of: last))
    }
    allVisibleBelow = newest + 1
  }

  /// Checks the page's invariants for tests, and returns the first violation.
  func checkInvariants(firstIndex: Int) -> String? {
    for (index, plain) in columns.enumerated() {
      if plain != nil, packedColumn(index) != nil { return "column \(index) is stored twice" }
      guard let column = plain ?? packedColumn(index)?.unpacked else { continue }
      if column.count != count, removedCount != count {
        return "column \(index) has \(column.count) places for \(count) versions"
      }
      if column.hasNulls, column.nulls.count != column.count {
        return "column \(index) has \(column.nulls.count) null marks for \(column.count) places"
      }
    }
    for (slot, version) in versions.enumerated() where version.next < firstIndex + slot {
      return "version \(firstIndex + slot) is replaced by \(version.next), which is older"
    }
    let removed = versions.count(where: \.isRemoved)
    return removed == removedCount ? nil : "\(removed) removed versions, \(removedCount) counted"
  }
}

extension ColumnVector {
  /// An arena that grew by appending can have twice the memory that it needs.
  fileprivate var withoutSpareCapacity: ColumnVector {
    guard case .texts(var arena) = storage,
      arena.bytes.capacity > arena.bytes.count + arena.bytes.count / 8
    else { return self }
    arena.bytes = arena.bytes.withUnsafeBufferPointer { Array($0) }
    return ColumnVector(.texts(arena), nulls: nulls)
  }
}
