/// Reads row versions from the heap into column vectors.
struct HeapReader {
  private let heap: Heap
  private let outputs: [TableScan.Output]
  private let relation: ObjectID
  private let oid: ObjectID

  /// - Parameter oid: the value of `tableoid`.
  init(_ heap: Heap, _ outputs: [TableScan.Output], _ relation: ObjectID, oid: ObjectID) {
    self.oid = oid
    self.heap = heap
    self.outputs = outputs
    self.relation = relation
  }

  /// Returns a whole page as a batch that shares the page's columns without copying.
  func batch(ofPage number: Int) -> PageBatch {
    let page = heap.pages[number]
    var packed: [PackedColumn?] = []
    let columns = outputs.enumerated().map { columnIndex, output in
      let attribute = output.attribute
      guard attribute >= 0 else { return systemColumn(attribute, number, 0..<page.count) }
      guard let column = page.packedColumn(attribute) else { return page.column(attribute) }
      if packed.isEmpty { packed = Array(repeating: nil, count: outputs.count) }
      packed[columnIndex] = column
      return ColumnVector(.values([]))
    }
    return PageBatch(Batch(columns: columns, count: page.count), packed: packed)
  }

  /// Returns the rows in the given slots of a page.
  func batch(ofPage number: Int, slots: [Int]) -> Batch {
    let page = heap.pages[number]
    return Batch(
      columns: outputs.map { output in
        output.attribute >= 0
          ? page.column(output.attribute, at: slots)
          : systemColumn(output.attribute, number, slots)
      }, count: slots.count)
  }

  /// Fetches row versions from any pages.
  func batch(of versions: [Int]) -> Batch {
    Batch(columns: outputs.map { column($0.attribute, versions) }, count: versions.count)
  }

  /// Fetches the given output columns for row versions from any pages.
  func columns(at columnIndexes: [Int], of versions: [Int]) -> [ColumnVector] {
    // On a large table with several versions per page, it is faster to read in page order.
    guard heap.pages.count >= 256, versions.count >= heap.pages.count, !columnIndexes.isEmpty else {
      return columnIndexes.map { column(outputs[$0].attribute, versions) }
    }
    var starts = [Int](repeating: 0, count: heap.pages.count + 1)
    for version in versions { starts[version / HeapPage.rowCountMax + 1] += 1 }
    for page in heap.pages.indices { starts[page + 1] += starts[page] }
    var byPage = versions
    let moved = versions.map { version in
      let page = version / HeapPage.rowCountMax
      byPage[starts[page]] = version
      starts[page] += 1
      return starts[page] - 1
    }
    return columnIndexes.map { column(outputs[$0].attribute, byPage).gathering(moved) }
  }

  private func column(_ attribute: Int, _ versions: [Int]) -> ColumnVector {
    guard attribute >= 0 else {
      return ColumnVector(
        versions.map {
          heap.systemValue(attribute, of: $0, in: relation, oid: oid)
        },
        type: .int8)
    }
    if let typed = typedColumn(attribute, versions) { return typed }
    var result: ColumnVector?
    for (position, version) in versions.enumerated() {
      let value = heap.value(version, attribute)
      if result != nil {
        result?.append(value)
      } else if !value.isNull {
        result = ColumnVector(after: position, nullsThen: value)
      }
    }
    return result ?? ColumnVector(nullCount: versions.count)
  }

  /// Gathers a column if all the pages store it in the same format; otherwise returns nil.
  private func typedColumn(_ attribute: Int, _ versions: [Int]) -> ColumnVector? {
    guard versions.count > 4 else { return nil }
    var result = ColumnVector(.values([]))
    var slots: [Int] = []
    var start = 0
    // Consecutive versions usually share a page, so gather each such run in one call.
    while start < versions.count {
      let number = versions[start] / HeapPage.rowCountMax
      let isFirst = start == 0
      slots.removeAll(keepingCapacity: true)
      while start < versions.count, versions[start] / HeapPage.rowCountMax == number {
        slots.append(versions[start] % HeapPage.rowCountMax)
        start += 1
      }
      if !isFirst {
        heap.pages[number].append(attribute, at: slots, to: &result)
      } else if start == 1, versions.count >= 16 {
        return gatherScattered(attribute, versions)
      } else {
        result = heap.pages[number].column(attribute, at: slots)
      }
    }
    return result
  }

  /// Gathers a numeric column one value at a time, for versions scattered over many pages.
  private func gatherScattered(_ attribute: Int, _ versions: [Int]) -> ColumnVector? {
    var integers: [Int64] = []
    var scale: Int16?
    integers.reserveCapacity(versions.count)
    for (index, version) in versions.enumerated() {
      if index + 8 < versions.count {
        let (page, slot) = versions[index + 8].quotientAndRemainder(
          dividingBy: HeapPage.rowCountMax)
        heap.pages[page].prefetchCode(slot, attribute)
      }
      let page = heap.pages[version / HeapPage.rowCountMax]
      guard let number = page.number(version % HeapPage.rowCountMax, attribute),
        number.scale == scale || integers.isEmpty
      else { return nil }
      scale = number.scale
      integers.append(number.value)
    }
    return ColumnVector(.numbers(integers, scale: scale))
  }

  private func systemColumn(
    _ attribute: Int, _ number: Int, _ slots: some Sequence<Int>
  ) -> ColumnVector {
    let first = number * HeapPage.rowCountMax
    if attribute == TableScan.System.version {
      return ColumnVector(.ints(slots.map { Int64(first + $0) }))
    }
    if attribute == TableScan.System.address {
      return ColumnVector(
        .ints(slots.map { Int64(RowAddress.encoded(relation, first + $0)) }))
    }
    return ColumnVector(
      slots.map {
        heap.systemValue(attribute, of: first + $0, in: relation, oid: oid)
      },
      type: .int8)
  }
}

extension Heap {
  /// - Parameter attribute: one of ``TableScan/System``.
  func systemValue(_ attribute: Int, of number: Int, in relation: ObjectID, oid: ObjectID)
    -> SQLValue
  {
    switch attribute {
    case TableScan.System.version: .int(number)
    case TableScan.System.address: .int(RowAddress.encoded(relation, number))
    case TableScan.System.ctid: .int(TupleID.value(of: layout.locations[number]))
    case TableScan.System.xmin: .int(Int64(version(number).xmin))
    case TableScan.System.xmax: .int(Int64(locker(of: number) ?? version(number).xmax))
    case TableScan.System.cmin: .int(Int64(version(number).cmin))
    case TableScan.System.cmax: .int(Int64(version(number).cmax))
    default: .int(Int64(oid))
    }
  }

  /// The transaction that holds an explicit lock on a version that has not been ended.
  private func locker(of number: Int) -> TransactionID? {
    guard let rowLocks, !rowLocks.isEmpty, version(number).xmax == TransactionManager.none
    else { return nil }
    return rowLocks.holders[RowLocks.Row(heap: id, version: number)]?.last?.subtransaction
  }
}
