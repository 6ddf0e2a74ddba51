import EngineAPI

/// The values of an insert record, which stay encoded until they are needed.
///
/// In version 1 of the record, they follow row by row, as ``ValueCodec`` writes them. In version 2,
/// each column first has a tag and, if it is a ``PackedColumn``, its contents. The values of the
/// other columns then follow row by row. A column with NULLs is not packed.
///
/// | tag | column | after the tag |
/// | --- | --- | --- |
/// | 0 | not packed | |
/// | 1 | integers | base, codes |
/// | 2 | numerics | scale, base, codes |
/// | 3 | texts | dictionary (count; each text's size and bytes), codes |
///
/// The codes are preceded by their total size, which is 1, 2 or 4 times the row count.
struct InsertedRows: Equatable {
  let count: Int
  let columnCount: Int
  let isPacked: Bool
  let bytes: [UInt8]

  /// Appends rows in the packed format of record version 2.
  static func appendPacked(_ rows: Range<Int>, of columns: [ColumnVector], to bytes: inout [UInt8])
  {
    var others: [ColumnVector] = []
    for column in columns {
      let part = column.slice(rows)
      guard !part.hasNulls, let packed = PackedColumn(part) else {
        bytes.append(0)
        others.append(part)
        continue
      }
      switch packed.encoding {
      case .offsets(let base, let scale):
        bytes.append(scale == nil ? 1 : 2)
        if let scale { bytes.append(number: scale) }
        bytes.append(number: base)
      case .dictionary(let dictionary):
        bytes.append(3)
        bytes.append(count: dictionary.count)
        for code in 0..<dictionary.count { bytes.append(sized: dictionary[code]) }
      }
      bytes.append(sized: packed.codes)
    }
    if !others.isEmpty { ValueCodec.append(rows: 0..<rows.count, of: others, to: &bytes) }
  }

  /// The values of all rows, row by row.
  func values() throws(RecordError) -> [SQLValue] {
    try read { (reader) throws(RecordError) in
      let values = try values(ofFirst: count, &reader)
      try reader.finish()
      return values
    }
  }

  func firstRow() throws(RecordError) -> [SQLValue] {
    try read { (reader) throws(RecordError) in try values(ofFirst: min(count, 1), &reader) }
  }

  private func read(_ body: (inout RecordReader) throws(RecordError) -> [SQLValue])
    throws(RecordError) -> [SQLValue]
  {
    let result = bytes.withUnsafeBytes { bytes -> Result<[SQLValue], RecordError> in
      var reader = RecordReader(bytes)
      do throws(RecordError) { return .success(try body(&reader)) } catch { return .failure(error) }
    }
    return try result.get()
  }

  private func values(ofFirst rowCount: Int, _ reader: inout RecordReader) throws(RecordError)
    -> [SQLValue]
  {
    guard isPacked else { return try reader.values(rowCount * columnCount) }
    // Every value takes at least one byte.
    guard count > 0, columnCount > 0, count * columnCount <= bytes.count else {
      throw reader.makeError("a count is out of range")
    }
    var columns: [PackedColumn?] = []
    for _ in 0..<columnCount { columns.append(try reader.packedColumn(rowCount: count)) }
    var values: [SQLValue] = []
    values.reserveCapacity(rowCount * columnCount)
    for row in 0..<rowCount {
      for column in columns {
        if let column { values.append(column[row]) } else { values.append(try reader.value()) }
      }
    }
    return values
  }
}

extension RecordReader {
  /// - Returns: nil for a column that is not packed.
  fileprivate mutating func packedColumn(rowCount: Int) throws(RecordError) -> PackedColumn? {
    let encoding: PackedColumn.Encoding
    switch try byte() {
    case 0: return nil
    case 1: encoding = .offsets(base: try signed(), scale: nil)
    case 2:
      let scale: Int16 = try number()
      encoding = .offsets(base: try signed(), scale: scale)
    case 3:
      var texts = ColumnVector.TextArena()
      for _ in 0..<(try count()) { texts.append(try sized()) }
      encoding = .dictionary(TextDictionary(texts))
    case let tag: throw makeError("unknown column tag \(tag)")
    }
    let codes = try array()
    guard let size = [1, 2, 4].first(where: { $0 * rowCount == codes.count }) else {
      throw makeError("a column has the wrong size")
    }
    let column = PackedColumn(encoding: encoding, codes: codes, codeSizeBytes: size)
    guard column.isValid else { throw makeError("a packed value is out of range") }
    return column
  }
}

extension PackedColumn {
  fileprivate var isValid: Bool {
    switch encoding {
    case .offsets(_, nil): true
    case .offsets(let base, let scale?):
      (0...Numeric.smallScaleMax).contains(Int(scale))
        && (0..<count).allSatisfy {
          (base &+ code(at: $0)).magnitude <= Numeric.smallMagnitudeMax.magnitude
        }
    case .dictionary(let dictionary):
      codeSizeBytes == 1 && codes.allSatisfy { Int($0) < dictionary.count }
    }
  }
}
