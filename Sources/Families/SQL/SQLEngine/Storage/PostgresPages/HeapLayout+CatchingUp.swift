/// Assigns pages after the fact, to versions that recovery or a table rewrite has added.
extension HeapLayout {
  /// Records an update that recovery has replayed, for ``catchUp()``.
  func noteUpdate(_ old: Int, to version: Int) {
    if version >= locations.count { pendingUpdates[version] = old }
  }

  /// Assigns pages to all versions that have none, in the order in which they were written.
  func catchUp() {
    guard let columnCount = shape?.tuples.columns.count, locations.count < heap.versionCount
    else { return }
    while locations.count < heap.versionCount {
      let first = locations.count
      let (number, slot) = first.quotientAndRemainder(dividingBy: HeapPage.rowCountMax)
      let page = heap.pages[number]
      var end = slot
      while end < page.count, !page.versions[end].isRemoved,
        pendingUpdates.isEmpty || pendingUpdates[first + end - slot] == nil
      { end += 1 }
      if end - slot >= 16 {
        let slots = Array(slot..<end)
        let columns = (0..<columnCount).map {
          slots.count == page.count ? page.column($0) : page.column($0, at: slots)
        }
        insert(columns, as: first..<(first + slots.count))
      } else if page.removedCount == HeapPage.rowCountMax {
        locations.skip(to: (number + 1) * HeapPage.rowCountMax)
      } else {
        catchUp(with: first)
      }
      for version in first..<locations.count where heap.deletedCount > 0 {
        let xmax = heap.version(version).xmax
        if xmax != TransactionManager.none { self.end(version, by: xmax) }
      }
    }
    pendingUpdates = [:]
    excessBytes = 0
  }

  private func catchUp(with version: Int) {
    let header = heap.version(version)
    guard !header.isRemoved else { return locations.skip(to: version + 1) }
    guard let old = pendingUpdates[version], !heap.version(old).isRemoved else {
      return insert(heap.row(version), as: version)
    }
    // The old version may have been deleted since this update aborted.
    let isCurrent = heap.version(old).next == version
    _ = update(old, heap.row(old), to: version, heap.row(version), by: header.xmin)
    if !isCurrent { end(old, by: heap.version(old).xmax) }
  }
}
