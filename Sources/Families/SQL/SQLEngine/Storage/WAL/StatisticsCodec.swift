import EngineAPI

/// Encodes ANALYZE statistics for the WAL and for checkpoints.
///
/// The layout is: row count (an 8-byte double), version count, sample time, sample size and column
/// count. Each column then has its attribute, null fraction, average width, distinct count, whether
/// that count grows with the table, type, most common values and their frequencies, histogram
/// bounds, and optional correlation. Fractions and value counts are doubles.
enum StatisticsCodec {
  static func append(_ table: TableStatistics, to bytes: inout [UInt8]) {
    bytes.append(littleEndian: table.rowCount.bitPattern)
    bytes.append(count: table.versionCount)
    bytes.append(number: table.sampledMicroseconds)
    bytes.append(count: table.sampledRowCount)
    bytes.append(list: table.columns.sorted { $0.key < $1.key }) { bytes, item in
      bytes.append(count: item.key)
      append(item.value, to: &bytes)
    }
  }

  private static func append(_ column: ColumnStatistics, to bytes: inout [UInt8]) {
    bytes.append(littleEndian: column.nullFraction.bitPattern)
    bytes.append(count: column.averageWidth)
    bytes.append(littleEndian: column.distinctCount.bitPattern)
    bytes.append(flag: column.distinctCountScales)
    bytes.append(number: column.type.rawValue)
    bytes.append(list: column.mostCommon) { bytes, item in
      ValueCodec.append(item.value, to: &bytes)
      bytes.append(littleEndian: item.share.bitPattern)
    }
    bytes.append(list: column.histogramBounds) { ValueCodec.append($1, to: &$0) }
    bytes.append(optional: column.correlation) { $0.append(littleEndian: $1.bitPattern) }
  }

  static func read(_ bytes: [UInt8], of heap: ObjectID) throws(RecordError) -> TableStatistics {
    let result = bytes.withUnsafeBytes { bytes -> Result<TableStatistics, RecordError> in
      var reader = RecordReader(bytes)
      do throws(RecordError) {
        let table = try reader.tableStatistics(of: heap)
        try reader.finish()
        return .success(table)
      } catch { return .failure(error) }
    }
    return try result.get()
  }
}

extension RecordReader {
  private mutating func double() throws(RecordError) -> Double {
    Double(bitPattern: try fixed64())
  }

  fileprivate mutating func tableStatistics(of heap: ObjectID) throws(RecordError)
    -> TableStatistics
  {
    let rowCount = try double()
    let versionCount = try index()
    let time = try signed()
    let sampledRowCount = try index()
    var columns: [Int: ColumnStatistics] = [:]
    for _ in 0..<(try count()) { columns[try index()] = try columnStatistics() }
    return TableStatistics(
      heap: heap, rowCount: rowCount, versionCount: versionCount, columns: columns,
      isRequested: true, sampledMicroseconds: time, sampledRowCount: sampledRowCount)
  }

  private mutating func columnStatistics() throws(RecordError) -> ColumnStatistics {
    var column = ColumnStatistics(
      nullFraction: try double(), averageWidth: try index(), distinctCount: try double(),
      distinctCountScales: try flag(), type: TypeID(try number()))
    column.mostCommon = try list { (reader) throws(RecordError) in
      (value: try reader.value(), share: try reader.double())
    }
    column.histogramBounds = try list { (reader) throws(RecordError) in try reader.value() }
    column.correlation = try optional { (reader) throws(RecordError) in try reader.double() }
    return column
  }
}
