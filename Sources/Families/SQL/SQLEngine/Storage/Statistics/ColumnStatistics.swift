import Core

/// Sampled statistics of a column, shown in pg_stats and used for selectivity estimates.
///
/// **Source:** PostgreSQL 15, `analyze.c`, for the choice of statistics and the estimate of
/// distinct values (the Duj1 estimator of Haas and Stokes).
struct ColumnStatistics: Sendable {
  /// The fraction of rows that are NULL.
  var nullFraction: Double
  /// The average size of a value, in bytes.
  var averageWidth: Int
  /// The estimated number of distinct non-null values in the whole table.
  var distinctCount: Double
  /// Whether ``distinctCount`` scales with the table's size.
  var distinctCountScales: Bool
  /// The most common values (MCVs), each with its fraction of all rows.
  var mostCommon: [(value: SQLValue, share: Double)] = []
  /// The bounds of an equi-depth histogram of the values that are not MCVs, in ascending order.
  var histogramBounds: [SQLValue] = []
  /// The correlation between value order and physical row order, from −1 to 1.
  var correlation: Double?
  let type: TypeID

  var mostCommonFraction: Double { mostCommon.reduce(0) { $0 + $1.share } }

  /// The selectivity of `column = value`.
  func selectivity(equalTo value: SQLValue) -> Double {
    if value.isNull { return 0 }
    if let found = mostCommon.first(where: { ValueOrder.compare($0.value, value, as: type) == 0 }) {
      return found.share
    }
    let rest = max(distinctCount - Double(mostCommon.count), 1)
    return max(0, 1 - nullFraction - mostCommonFraction) / rest
  }

  /// The selectivity of an equality with a value that is unknown at planning time.
  var equalitySelectivity: Double { (1 - nullFraction) / max(distinctCount, 1) }

  /// The selectivity of `column < value`.
  func selectivity(below value: SQLValue) -> Double {
    var result = 0.0
    for (item, share) in mostCommon where ValueOrder.compare(item, value, as: type) < 0 {
      result += share
    }
    let rest = max(0, 1 - nullFraction - mostCommonFraction)
    guard histogramBounds.count > 1 else { return result + rest / 3 }
    let low = histogramBounds.partitionPoint { ValueOrder.compare($0, value, as: type) < 0 }
    guard low > 0 else { return result }
    guard low < histogramBounds.count else { return result + rest }
    let within = Self.fraction(
      of: value, between: histogramBounds[low - 1], and: histogramBounds[low])
    return result + rest * (Double(low - 1) + within) / Double(histogramBounds.count - 1)
  }

  /// The relative position of a value between two bounds, from 0 to 1; 0.5 for non-numeric values.
  private static func fraction(of value: SQLValue, between low: SQLValue, and high: SQLValue)
    -> Double
  {
    guard let x = number(value), let a = number(low), let b = number(high), b > a else {
      return 0.5
    }
    return min(1, max(0, (x - a) / (b - a)))
  }

  static func number(_ value: SQLValue) -> Double? {
    switch value {
    case .int(let number): Double(number)
    case .double(let number) where number.isFinite: number
    case .numeric(.small(let coefficient, let scale)):
      Double(coefficient) / powers[Int(scale)]
    default: nil
    }
  }

  private static let powers: [Double] = (0...18).reduce(into: []) { powers, _ in
    powers.append((powers.last ?? 0.1) * 10)
  }
}

/// Sampled statistics of a table.
final class TableStatistics: Sendable {
  let heap: ObjectID
  /// The number of visible rows.
  let rowCount: Double
  /// The heap's number of row versions when it was sampled. The statistics are stale once it has
  /// many more.
  let versionCount: Int
  /// Column statistics, by attribute number.
  let columns: [Int: ColumnStatistics]
  /// Whether ANALYZE collected the statistics, rather than the planner on demand.
  let isRequested: Bool
  /// When the sample was taken, in microseconds since 2000.
  let sampledMicroseconds: Int64
  let sampledRowCount: Int

  init(
    heap: ObjectID, rowCount: Double, versionCount: Int, columns: [Int: ColumnStatistics],
    isRequested: Bool, sampledMicroseconds: Int64, sampledRowCount: Int
  ) {
    self.heap = heap
    self.rowCount = rowCount
    self.versionCount = versionCount
    self.columns = columns
    self.isRequested = isRequested
    self.sampledMicroseconds = sampledMicroseconds
    self.sampledRowCount = sampledRowCount
  }

  /// A copy with different column statistics.
  func replacingColumns(by columns: [Int: ColumnStatistics]) -> TableStatistics {
    TableStatistics(
      heap: heap, rowCount: rowCount, versionCount: versionCount, columns: columns,
      isRequested: isRequested, sampledMicroseconds: sampledMicroseconds,
      sampledRowCount: sampledRowCount)
  }

  /// A copy for a table whose rows have moved to another heap.
  func moved(to heap: Heap) -> TableStatistics {
    TableStatistics(
      heap: heap.id, rowCount: rowCount, versionCount: heap.versionCount, columns: columns,
      isRequested: isRequested, sampledMicroseconds: sampledMicroseconds,
      sampledRowCount: sampledRowCount)
  }
}
