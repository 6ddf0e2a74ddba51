/// Turns row versions into columns.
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

  /// A page as it is: its columns are shared and not copied.
  func batch(ofPage number: Int) -> PageBatch {
    let page = heap.pages[number]
    var packed: [PackedColumn?] = []
    let columns = outputs.enumerated().map { place, output in
      let attribute = output.attribute
      guard attribute >= 0 else { return systemColumn(attribute, page, number, 0..<page.count) }
      guard let column = page.packedColumn(attribute) else { return page.column(attribute) }
      if packed.isEmpty { packed = Array(repeating: nil, count: outputs.count) }
      packed[place] = column
      return ColumnVector(.values([]))
    }
    return PageBatch(Batch(columns: columns, count: page.count), packed: packed)
  }

  /// Some rows of a page.
  func batch(ofPage number: Int, places: [Int]) -> Batch {
    let page = heap.pages[number]
    return Batch(
      columns: outputs.map { output in
        output.attribute >= 0
          ? page.column(output.attribute, at: places)
          : systemColumn(output.attribute, page, number, places)
      }, count: places.count)
  }

  /// Versions from anywhere.
  func batch(of versions: [Int]) -> Batch {
    Batch(columns: outputs.map { column($0.attribute, versions) }, count: versions.count)
  }

  /// Some of the columns that are read, of versions from anywhere.
  func columns(at places: [Int], of versions: [Int]) -> [ColumnVector] {
    // Of a large table, several versions of each page are read faster page by page.
    guard heap.pages.count >= 256, versions.count >= heap.pages.count, !places.isEmpty else {
      return places.map { column(outputs[$0].attribute, versions) }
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
    return places.map { column(outputs[$0].attribute, byPage).gathering(moved) }
  }

  private func column(_ attribute: Int, _ versions: [Int]) -> ColumnVector {
    guard attribute >= 0 else {
      return ColumnVector(
        versions.map {
          heap.version($0).systemValue(attribute, number: $0, in: relation, oid: oid)
        },
        type: .int8)
    }
    if let typed = typedColumn(attribute, versions) { return typed }
    var result: ColumnVector?
    for (place, version) in versions.enumerated() {
      let value = heap.value(version, attribute)
      if result != nil {
        result?.append(value)
      } else if !value.isNull {
        result = ColumnVector(after: place, nullsThen: value)
      }
    }
    return result ?? ColumnVector(nullCount: versions.count)
  }

  /// The column from pages that all keep it in the same way; nil if they do not.
  private func typedColumn(_ attribute: Int, _ versions: [Int]) -> ColumnVector? {
    guard versions.count > 4 else { return nil }
    var result = ColumnVector(.values([]))
    var places: [Int] = []
    var start = 0
    // Neighbours are mostly of one page: what is of one page is gathered at once.
    while start < versions.count {
      let number = versions[start] / HeapPage.rowCountMax
      let isFirst = start == 0
      places.removeAll(keepingCapacity: true)
      while start < versions.count, versions[start] / HeapPage.rowCountMax == number {
        places.append(versions[start] % HeapPage.rowCountMax)
        start += 1
      }
      if !isFirst {
        heap.pages[number].append(attribute, at: places, to: &result)
      } else if start == 1, versions.count >= 16 {
        return scattered(attribute, versions)
      } else {
        result = heap.pages[number].column(attribute, at: places)
      }
    }
    return result
  }

  /// Numbers from many pages, one by one.
  private func scattered(_ attribute: Int, _ versions: [Int]) -> ColumnVector? {
    var integers: [Int64] = []
    var scale: Int16?
    integers.reserveCapacity(versions.count)
    for (index, version) in versions.enumerated() {
      if index + 8 < versions.count {
        let (page, place) = versions[index + 8].quotientAndRemainder(
          dividingBy: HeapPage.rowCountMax)
        heap.pages[page].prefetchCode(place, attribute)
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
    _ attribute: Int, _ page: HeapPage, _ number: Int, _ places: some Sequence<Int>
  ) -> ColumnVector {
    let first = number * HeapPage.rowCountMax
    if attribute == TableScan.System.version {
      return ColumnVector(.ints(places.map { Int64(first + $0) }))
    }
    if attribute == TableScan.System.address {
      return ColumnVector(
        .ints(places.map { Int64(RowAddress.encoded(relation, first + $0)) }))
    }
    return ColumnVector(
      places.map {
        page.versions[$0].systemValue(attribute, number: first + $0, in: relation, oid: oid)
      },
      type: .int8)
  }
}

extension RowVersion {
  /// - Parameter attribute: one of ``TableScan/System``.
  func systemValue(_ attribute: Int, number: Int, in relation: ObjectID, oid: ObjectID) -> SQLValue
  {
    switch attribute {
    case TableScan.System.version: .int(number)
    case TableScan.System.address: .int(RowAddress.encoded(relation, number))
    case TableScan.System.ctid: .int(TupleID.value(ofVersion: number))
    case TableScan.System.xmin: .int(Int64(xmin))
    case TableScan.System.xmax: .int(Int64(xmax))
    case TableScan.System.cmin: .int(Int64(cmin))
    case TableScan.System.cmax: .int(Int64(cmax))
    default: .int(Int64(oid))
    }
  }
}
