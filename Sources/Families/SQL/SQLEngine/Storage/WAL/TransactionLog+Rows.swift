import EngineAPI

/// WAL records for row changes. This is the hot path of INSERT, so only the buffer allocates.
extension TransactionLog {
  /// The minimum row count for a packed insert record; packing fewer rows saves too little.
  private static let packedRowCountMin = 64

  func insert(heap: ObjectID, index: Int, row: [SQLValue], by writer: LogRecord.Writer) {
    noteWrite(RowDigest.of(row))
    begin(.insert, writer)
    appendLocation(heap, index)
    scratch.append(1)
    scratch.append(count: row.count)
    for value in row { ValueCodec.append(value, to: &scratch) }
    end()
  }

  /// Logs a batch of inserted rows.
  func insert(
    heap: ObjectID, first: Int, columns: [ColumnVector], rows: Range<Int>,
    by writer: LogRecord.Writer
  ) {
    noteWrite(RowDigest.of(columns, rows: rows))
    // Split the batch to limit the record size, and with it the amount that a view must decode.
    var start = rows.lowerBound
    while start < rows.upperBound {
      let end = min(start + 512, rows.upperBound)
      begin(.insert, writer)
      let index = first + start - rows.lowerBound
      appendLocation(heap, index)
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
    noteWrite(RowDigest.of(after))
    begin(.update, writer)
    scratch.append(atMost: 5 * Varint.sizeBytesMax) { head in
      head.put(varint: UInt64(heap))
      head.put(varint: UInt64(old))
      head.put(varint: UInt64(new))
      head.put(varint: UInt64(after.count))
      // Reserve two bytes for the count, which is known only after the columns are written.
      head.put(littleEndian: UInt16(0))
    }
    let countOffset = scratch.count - 2
    var changedCount = 0
    for attribute in after.indices {
      if !hasLogicalConsumers, attribute < before.count,
        Self.areSame(before[attribute], after[attribute])
      {
        continue
      }
      let earlier = attribute < before.count ? before[attribute] : .null
      if appendChange(attribute, earlier, after[attribute]) { changedCount += 1 }
    }
    scratch[countOffset] = UInt8(changedCount & 0x7F) | 0x80
    scratch[countOffset + 1] = UInt8(changedCount >> 7)
    end()
  }

  /// A fast, conservative equality test. It may return false for equal values.
  @inline(__always)
  private static func areSame(_ before: SQLValue, _ after: SQLValue) -> Bool {
    if case .int(let old) = before, case .int(let new) = after { return old == new }
    if case .text(let old) = before, case .text(let new) = after { return old == new }
    return false
  }

  /// - Returns: false if the column was skipped: it is unchanged, and there are no logical
  ///   consumers.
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
    if isEqual, !hasLogicalConsumers {
      scratch.removeSubrange(start...)
      return false
    }
    return true
  }

  func delete(heap: ObjectID, index: Int, row: [SQLValue], by writer: LogRecord.Writer) {
    // Subtract, so that the dead versions that a table rewrite copies and deletes cancel out. An
    // engine that was opened from a checkpoint does not have them.
    noteWrite(0 &- RowDigest.of(row))
    begin(.delete, writer)
    appendLocation(heap, index)
    appendRow(row)
    end()
  }

  /// Logs an in-place rewrite of a row version.
  func rewrite(heap: ObjectID, index: Int, before: [SQLValue], after: [SQLValue]) {
    begin(.rewrite)
    appendLocation(heap, index)
    for row in [before, after] {
      var bytes: [UInt8] = []
      bytes.append(list: row) { ValueCodec.append($1, to: &$0) }
      scratch.append(sized: bytes)
    }
    end()
  }

  /// Logs that a column is set to one value in all row versions.
  func fill(heap: ObjectID, attribute: Int, value: SQLValue) {
    begin(.fill)
    appendLocation(heap, attribute)
    ValueCodec.append(value, to: &scratch)
    end()
  }

  /// Logs the permanent removal of row versions.
  /// - Parameter mark: non-nil if VACUUM has finished the whole heap.
  func vacuum(heap: ObjectID, removed: [Range<Int>], mark: VacuumMark?) {
    begin(.vacuum)
    scratch.append(number: heap)
    scratch.append(ranges: removed)
    scratch.append(optional: mark) { $0.append($1) }
    end(isChange: false)
  }

  /// Logs the statistics collected by ANALYZE.
  func statistics(_ found: TableStatistics) {
    begin(.statistics)
    scratch.append(number: found.heap)
    StatisticsCodec.append(found, to: &scratch)
    end(isChange: false)
    hasMaintenance = true
  }

  func empty(heap: ObjectID) {
    begin(.empty)
    scratch.append(number: heap)
    end()
  }

  @inline(__always)
  private func appendLocation(_ heap: ObjectID, _ index: Int) {
    scratch.append(atMost: 2 * Varint.sizeBytesMax) { bytes in
      bytes.put(varint: UInt64(heap))
      bytes.put(varint: UInt64(index))
    }
  }

  private func appendRow(_ row: [SQLValue]) {
    scratch.append(count: row.count)
    for value in row { ValueCodec.append(value, to: &scratch) }
  }
}

extension [UInt8] {
  /// Appends ascending ranges, each as a gap and a length.
  mutating func append<Number: FixedWidthInteger>(ranges: [Range<Number>]) {
    append(count: ranges.count)
    var last: Number = 0
    for stretch in ranges {
      append(count: Int(stretch.lowerBound - last))
      append(count: stretch.count)
      last = stretch.upperBound
    }
  }

  mutating func append(_ mark: VacuumMark) {
    append(count: mark.endedCount)
    append(count: mark.versionCount)
    append(count: mark.removedCount)
  }
}
