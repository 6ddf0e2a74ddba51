import EngineAPI

/// The names under which views know row versions: the collection `heap:16384` and the key `v7`.
extension Heap {
  static let collectionPrefix = "heap:"

  var collection: String { "\(Self.collectionPrefix)\(id)" }

  static func key(ofVersion index: Int) -> String { "v\(index + 1)" }

  func itemID(_ index: Int) -> ItemID { ItemID(collection, Self.key(ofVersion: index)) }

  /// The version that a key such as `v7` or `7` names. It may have been removed.
  func index(ofKey key: String) -> Int? {
    guard let number = Int(key.drop { $0 == "v" }), number >= 1, number <= versionCount else {
      return nil
    }
    return number - 1
  }

  /// The number of versions that have not been removed.
  var storedCount: Int { pages.reduce(versionCount) { $0 - $1.removedCount } }
}

/// Reports row versions. A version's values never change, so its xmax is its fingerprint. COMMIT
/// and ROLLBACK change no version, and so mark none.
extension ItemRecorder {
  static let indexPrefix = "index:"

  @inline(never)
  func noteInserts(_ versions: Range<Int>, in heap: Heap) {
    for index in versions {
      guard acceptsWrites else { return noteUnrecordedWrites() }
      noteWrite(heap.itemID(index), before: nil, after: 0)
    }
  }

  /// - Precondition: the version's xmax has not been set yet.
  @inline(never)
  func noteDeletion(_ index: Int, by writer: TransactionID, in heap: Heap) {
    guard acceptsWrites else { return noteUnrecordedWrites() }
    noteWrite(heap.itemID(index), before: UInt64(heap.version(index).xmax), after: UInt64(writer))
  }

  /// - Precondition: the new version has not been appended yet.
  @inline(never)
  func noteUpdate(_ old: Int, by writer: TransactionID, in heap: Heap) {
    noteDeletion(old, by: writer, in: heap)
    noteInserts(heap.versionCount..<heap.versionCount + 1, in: heap)
  }

  /// Reports that a heap was freed, as by DROP TABLE or TRUNCATE.
  /// - Parameter successor: the table's new heap, which views then follow.
  @inline(never)
  func noteRelease(of heap: Heap, successor: ObjectID?) {
    defer { if let successor { noteUse(of: "\(Heap.collectionPrefix)\(successor)") } }
    for index in 0..<heap.versionCount where !heap.version(index).isRemoved {
      guard acceptsWrites else { return noteUnrecordedWrites() }
      noteWrite(heap.itemID(index), before: UInt64(heap.version(index).xmax), after: nil)
    }
  }

  /// Makes views follow an index and its table.
  @inline(never)
  func noteSearch(of storage: ObjectID, in heap: Heap) {
    noteUse(of: "\(Self.indexPrefix)\(storage)")
    noteUse(of: heap.collection)
  }

  /// - Parameter rows: the positions in `versions` that passed the scan's filter; nil for all.
  @inline(never)
  func noteReads(_ versions: [Int], at rows: [Int]? = nil, in heap: Heap) {
    for row in 0..<(rows?.count ?? versions.count) {
      guard acceptsReads else { return }
      noteRead(heap.itemID(versions[rows?[row] ?? row]))
    }
  }

  /// - Parameter slots: the page's visible slots; nil for all.
  @inline(never)
  func noteReads(page: Int, slots: [Int]?, at rows: [Int]?, in heap: Heap) {
    // A cursor may still scan pages that the heap no longer has.
    guard acceptsReads, rows?.isEmpty != true, page < heap.pages.count else { return }
    let first = page * HeapPage.rowCountMax
    let visible = slots ?? Array(0..<heap.pages[page].count)
    noteReads(visible.map { first + $0 }, at: rows, in: heap)
  }
}
