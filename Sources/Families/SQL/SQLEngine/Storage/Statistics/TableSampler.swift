/// Samples a table and computes its statistics.
///
/// The sample is spread evenly over the pages, so the same table always gives the same statistics.
struct TableSampler {
  /// The sample size of ANALYZE: 300 rows for each of 100 histogram buckets, as in PostgreSQL.
  static let rowCountMax = 30_000
  /// The sample size when the planner finds no statistics.
  static let quickRowCountMax = 3_000
  private static let bucketCount = 100
  /// Larger values never become most common values or histogram bounds, as in PostgreSQL.
  private static let valueSizeBytesMax = 1024

  let relation: Relation
  let heap: Heap
  let visibility: Visibility
  /// The current time, in microseconds since 2000.
  let now: Int64

  func statistics(rowCountMax: Int, isRequested: Bool) -> TableStatistics {
    let (batch, rowCount) = sample(rowCountMax)
    var columns: [Int: ColumnStatistics] = [:]
    for (index, (attribute, column)) in relation.liveColumns.enumerated() {
      columns[attribute] = Self.statistics(
        of: batch.columns[index], type: column.type.id.base, rowCount: rowCount)
    }
    return TableStatistics(
      heap: heap.id, rowCount: rowCount, versionCount: heap.versionCount, columns: columns,
      isRequested: isRequested, sampledMicroseconds: now, sampledRowCount: batch.count)
  }

  /// The statistics of values that are computed from the live columns of a small sample.
  func statistics(as type: TypeID, of compute: (Batch) -> ColumnVector?) -> ColumnStatistics? {
    let (batch, rowCount) = sample(Self.quickRowCountMax)
    guard batch.count > 0, let values = compute(batch) else { return nil }
    return Self.statistics(of: values, type: type, rowCount: rowCount)
  }

  private func sample(_ wanted: Int) -> (Batch, rowCount: Double) {
    let attributes = relation.liveColumns.map(\.index)
    var batch = Batch.empty(columnCount: attributes.count)
    // Pages without visible rows, mostly emptied by VACUUM, would skew the sample.
    let pages = heap.pages.filter { $0.visibleSlots(visibility)?.isEmpty != true }
    let pageCount = pages.count
    // Take the same number of rows from each page.
    let perPage = max(1, wanted / max(pageCount, 1))
    let step = max(1, pageCount * perPage / max(wanted, 1))
    var seen = 0
    var pagesRead = 0
    for number in stride(from: 0, to: pageCount, by: step) {
      let page = pages[number]
      let slots = page.visibleSlots(visibility) ?? Array(0..<page.count)
      seen += slots.count
      pagesRead += 1
      let stride = max(1, slots.count / perPage)
      let chosen = Swift.stride(from: 0, to: slots.count, by: stride).map { slots[$0] }
      batch.append(
        Batch(
          columns: attributes.map { page.column($0, at: chosen) }, count: chosen.count))
    }
    let rowCount =
      pagesRead == 0 ? 0 : Double(seen) * Double(pageCount) / Double(pagesRead)
    return (batch, rowCount)
  }

  private static func statistics(of column: ColumnVector, type: TypeID, rowCount: Double)
    -> ColumnStatistics
  {
    let present = (0..<column.count).filter { !column.isNull(at: $0) }
    let sampleCount = Double(max(column.count, 1))
    var result = ColumnStatistics(
      nullFraction: 1 - Double(present.count) / sampleCount,
      averageWidth: width(column, present, type), distinctCount: 0, distinctCountScales: false,
      type: type)
    guard !present.isEmpty else {
      if column.count == 0 { result.nullFraction = 0 }
      return result
    }
    let values = column.gathering(present)
    let order = RowSorter(order: KeyOrder(terms: [KeyOrder.Term(type: type)]))
      .sortedIndexes([values], count: present.count)
    let runs = runs(values, order, type)
    estimateDistinct(&result, runs, present.count, rowCount)
    collectCommon(&result, values, order, runs, sampleCount)
    collectBounds(&result, values, order, runs, type)
    result.correlation = correlation(order)
    return result
  }

  /// The runs of equal values in sorted order, each with its start and length.
  private static func runs(_ values: ColumnVector, _ order: [Int], _ type: TypeID)
    -> [(start: Int, count: Int)]
  {
    var table = KeyTable(types: [type])
    let numbers = table.insert([values], count: values.count)
    var runs: [(start: Int, count: Int)] = []
    for (index, row) in order.enumerated() {
      if index > 0, numbers[order[index - 1]] == numbers[row] {
        runs[runs.count - 1].count += 1
      } else {
        runs.append((index, 1))
      }
    }
    return runs
  }

  private static func estimateDistinct(
    _ result: inout ColumnStatistics, _ runs: [(start: Int, count: Int)], _ count: Int,
    _ rowCount: Double
  ) {
    let total = rowCount * (1 - result.nullFraction)
    let once = Double(runs.count { $0.count == 1 })
    let sampled = Double(count)
    let found = Double(runs.count)
    if once == 0 || sampled >= total {
      result.distinctCount = found
    } else {
      // The Haas-Stokes estimator: n·d / (n − f₁ + f₁·n/N).
      result.distinctCount = min(
        total, max(found, sampled * found / (sampled - once + once * sampled / max(total, 1))))
    }
    result.distinctCountScales = result.distinctCount > total / 10
  }

  private static func collectCommon(
    _ result: inout ColumnStatistics, _ values: ColumnVector, _ order: [Int],
    _ runs: [(start: Int, count: Int)], _ sampleCount: Double
  ) {
    let average = Double(order.count) / Double(runs.count)
    let isComplete = runs.count <= bucketCount && !result.distinctCountScales
    let frequent = runs.filter { isComplete || ($0.count > 1 && Double($0.count) > average * 1.25) }
    let chosen = frequent.sorted { a, b in
      a.count != b.count ? a.count > b.count : a.start < b.start
    }.prefix(bucketCount)
    result.mostCommon = chosen.map { (values[order[$0.start]], Double($0.count) / sampleCount) }
      .filter { !isLarge($0.0) }
  }

  private static func isLarge(_ value: SQLValue) -> Bool {
    switch value {
    case .text(let text): return text.count > valueSizeBytesMax
    case .jsonb, .array, .record, .multirange, .range, .bits, .numeric:
      var bytes: [UInt8] = []
      ValueCodec.append(value, to: &bytes)
      return bytes.count > valueSizeBytesMax
    default: return false
    }
  }

  private static func collectBounds(
    _ result: inout ColumnStatistics, _ values: ColumnVector, _ order: [Int],
    _ runs: [(start: Int, count: Int)], _ type: TypeID
  ) {
    let common = result.mostCommon.map(\.value)
    var table = KeyTable(types: [type])
    for value in common { _ = table.insert([value]) }
    let firsts = values.gathering(runs.map { order[$0.start] })
    var rest: [Int] = []
    for (run, number) in zip(runs, table.find([firsts], count: runs.count)) where number < 0 {
      rest += order[run.start..<(run.start + run.count)]
    }
    result.histogramBounds = bounds(of: rest, values)
    guard result.histogramBounds.contains(where: isLarge) else { return }
    result.histogramBounds = bounds(of: rest.filter { !isLarge(values[$0]) }, values)
  }

  /// The bounds of an equi-depth histogram, given the rows in value order.
  private static func bounds(of rows: [Int], _ values: ColumnVector) -> [SQLValue] {
    guard rows.count > 1 else { return [] }
    let partCount = min(bucketCount, rows.count - 1)
    return (0...partCount).map { values[rows[$0 * (rows.count - 1) / partCount]] }
  }

  /// The correlation between the rows' physical positions and their ranks in value order.
  private static func correlation(_ order: [Int]) -> Double? {
    guard order.count > 1 else { return nil }
    let count = Double(order.count)
    let mean = (count - 1) / 2
    var product = 0.0
    var square = 0.0
    for (rank, row) in order.enumerated() {
      product += (Double(rank) - mean) * (Double(row) - mean)
      square += (Double(rank) - mean) * (Double(rank) - mean)
    }
    return square == 0 ? nil : product / square
  }

  /// The default width estimate for a type without statistics, in bytes.
  static func defaultWidth(of type: SQLType) -> Int {
    if let width = fixedWidth(type.id) { return width }
    let limit = type.modifier >= 4 ? Int(type.modifier - 4) : 0
    switch type.id {
    case .bpchar where limit > 0: return limit + 1
    case .varchar where limit > 0 && limit < 64: return limit / 2 + 1
    case .numeric: return 6
    default: return 32
    }
  }

  private static func fixedWidth(_ type: TypeID) -> Int? {
    switch type {
    case .bool: 1
    case .int2: 2
    case .int4, .float4, .date, .oid: 4
    case .int8, .float8, .timestamp, .timestamptz, .time: 8
    case .interval, .uuid: 16
    default: nil
    }
  }

  private static func width(_ column: ColumnVector, _ rows: [Int], _ type: TypeID) -> Int {
    if let width = fixedWidth(type) { return width }
    if case .texts(let arena) = column.storage {
      return arena.bytes.count / max(rows.count, 1) + 1
    }
    return type == .numeric ? 6 : 32
  }
}
