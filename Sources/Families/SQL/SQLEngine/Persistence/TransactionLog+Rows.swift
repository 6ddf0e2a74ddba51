import EngineAPI

/// Records of rows: on the path of every INSERT, so nothing here allocates but the buffer.
extension TransactionLog {
  /// Packing fewer rows saves too little.
  private static let packedRowCountMin = 64

  func insert(heap: ObjectID, index: Int, row: [SQLValue], by writer: LogRecord.Writer) {
    begin(.insert, writer)
    appendPlace(heap, index)
    scratch.append(1)
    scratch.append(count: row.count)
    for value in row { ValueCodec.append(value, to: &scratch) }
    end()
  }

  /// Rows that were written together.
  func insert(
    heap: ObjectID, first: Int, columns: [ColumnVector], rows: Range<Int>,
    by writer: LogRecord.Writer
  ) {
    // A record has a bound, and so has what a view reads of it.
    var start = rows.lowerBound
    while start < rows.upperBound {
      let end = min(start + 512, rows.upperBound)
      begin(.insert, writer)
      let index = first + start - rows.lowerBound
      appendPlace(heap, index)
      scratch.append(count: end - start)
      scratch.append(count: columns.count)
      if index >= Heap.firstPackedVersion, end - start >= Self.packedRowCountMin, !columns.isEmpty {
        scratch[0] = LogRecord.packedInsertHead
        InsertedRows.appendPacked(start..<end, of: columns, to: &scratch)
      } else {
        ValueCodec.append(rows: start..<end, of: columns, to: &scratch)
      }
      loadedSizeBytes[heap, default: 0] += scratch.count
      self.end()
      start = end
    }
  }

  func update(
    heap: ObjectID, old: Int, new: Int, before: [SQLValue], after: [SQLValue],
    by writer: LogRecord.Writer
  ) {
    begin(.update, writer)
    scratch.append(atMost: 5 * Varint.sizeBytesMax) { head in
      head.put(varint: UInt64(heap))
      head.put(varint: UInt64(old))
      head.put(varint: UInt64(new))
      head.put(varint: UInt64(after.count))
      // The count is known when the columns are written; it needs two bytes at most.
      head.put(littleEndian: UInt16(0))
    }
    let place = scratch.count - 2
    var changedCount = 0
    for attribute in after.indices {
      if !hasFollowers, attribute < before.count, Self.areSame(before[attribute], after[attribute])
      {
        continue
      }
      let earlier = attribute < before.count ? before[attribute] : .null
      if appendChange(attribute, earlier, after[attribute]) { changedCount += 1 }
    }
    scratch[place] = UInt8(changedCount & 0x7F) | 0x80
    scratch[place + 1] = UInt8(changedCount >> 7)
    end()
  }

  /// Whether two values are equal, as far as that is quickly told.
  @inline(__always)
  private static func areSame(_ before: SQLValue, _ after: SQLValue) -> Bool {
    if case .int(let old) = before, case .int(let new) = after { return old == new }
    if case .text(let old) = before, case .text(let new) = after { return old == new }
    return false
  }

  /// - Returns: false if nothing was written, as the two are equal and nobody follows the log.
  private func appendChange(_ attribute: Int, _ before: SQLValue, _ after: SQLValue) -> Bool {
    let start = scratch.count
    scratch.append(count: attribute)
    let first = scratch.count
    ValueCodec.append(before, to: &scratch)
    let second = scratch.count
    ValueCodec.append(after, to: &scratch)
    let isEqual =
      second - first == scratch.count - second
      && scratch.withUnsafeBytes { bytes in
        bytes[first..<second].elementsEqual(bytes[second...])
      }
    if isEqual, !hasFollowers {
      scratch.removeSubrange(start...)
      return false
    }
    return true
  }

  func delete(heap: ObjectID, index: Int, row: [SQLValue], by writer: LogRecord.Writer) {
    begin(.delete, writer)
    appendPlace(heap, index)
    appendRow(row)
    end()
  }

  /// A version gets other values, in place.
  func rewrite(heap: ObjectID, index: Int, before: [SQLValue], after: [SQLValue]) {
    begin(.rewrite)
    appendPlace(heap, index)
    for row in [before, after] {
      var bytes: [UInt8] = []
      bytes.append(list: row) { ValueCodec.append($1, to: &$0) }
      scratch.append(sized: bytes)
    }
    end()
  }

  /// All versions get a value in a column.
  func fill(heap: ObjectID, attribute: Int, value: SQLValue) {
    begin(.fill)
    appendPlace(heap, attribute)
    ValueCodec.append(value, to: &scratch)
    end()
  }

  /// Versions are gone for good.
  /// - Parameter mark: if VACUUM has gone over all of the heap.
  func vacuum(heap: ObjectID, removed: [Range<Int>], mark: VacuumMark?) {
    begin(.vacuum)
    scratch.append(number: heap)
    append(stretches: removed)
    scratch.append(optional: mark) { $0.append($1) }
    end(isChange: false)
  }

  /// What ANALYZE found.
  func statistics(_ found: TableStatistics) {
    begin(.statistics)
    scratch.append(number: found.heap)
    StatisticsCodec.append(found, to: &scratch)
    end(isChange: false)
    hasStatistics = true
  }

  func empty(heap: ObjectID) {
    begin(.empty)
    scratch.append(number: heap)
    end()
  }

  @inline(__always)
  private func appendPlace(_ heap: ObjectID, _ index: Int) {
    scratch.append(atMost: 2 * Varint.sizeBytesMax) { place in
      place.put(varint: UInt64(heap))
      place.put(varint: UInt64(index))
    }
  }

  private func appendRow(_ row: [SQLValue]) {
    scratch.append(count: row.count)
    for value in row { ValueCodec.append(value, to: &scratch) }
  }
}

extension [UInt8] {
  mutating func append(_ mark: VacuumMark) {
    append(count: mark.endedCount)
    append(count: mark.versionCount)
    append(count: mark.removedCount)
  }
}
