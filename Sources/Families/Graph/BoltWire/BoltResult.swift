import EngineAPI

/// A buffered query result that the client consumes with PULL or DISCARD.
struct BoltResult {
  private let rows: [UInt8]
  private var offset = 0
  /// The summary metadata sent after the last row, as an encoded map.
  let summary: [UInt8]
  /// The column names, as an encoded list.
  let columns: [UInt8]
  /// When the client could start to fetch the rows.
  var availableNanoseconds: UInt64 = 0

  /// - Returns: nil unless the engine's reply consists of columns, rows and a summary.
  init?(_ outcome: Outcome) {
    guard case .reply(.array(let parts)) = outcome, parts.count == 3,
      case .bulk(let columns) = parts[0], case .bulk(let rows) = parts[1],
      case .bulk(let summary) = parts[2]
    else { return nil }
    (self.columns, self.rows, self.summary) = (columns, rows, summary)
  }

  var isAtEnd: Bool { offset == rows.count }

  /// The encoded rows, starting at the first one's list of values.
  var firstRow: [UInt8] { Array(rows.dropFirst(4)) }

  /// Consumes rows, sending each as a RECORD message.
  /// - Parameters:
  ///   - count: the number of rows, or a negative value for all.
  ///   - sendsRecords: true for PULL; false for DISCARD, which skips the rows.
  mutating func consume(_ count: Int64, sendsRecords: Bool, to output: inout [UInt8]) {
    var left = count
    while !isAtEnd, left != 0 {
      let start = offset + 4
      offset = start + rows[offset..<start].reduce(0) { $0 << 8 | Int($1) }
      if sendsRecords {
        output.append(boltMessage: BoltResponse.record.rawValue, [rows[start..<offset]])
      }
      left -= 1
    }
  }
}
