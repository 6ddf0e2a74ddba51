import EngineAPI

/// Rows that a client takes as it likes.
struct BoltResult {
  private let rows: [UInt8]
  private var place = 0
  /// What follows the last row, as a map.
  let summary: [UInt8]
  /// Names of the columns, as a list.
  let columns: [UInt8]

  /// - Returns: nil unless the engine's answer has the three parts that it should.
  init?(_ outcome: Outcome) {
    guard case .reply(.array(let parts)) = outcome, parts.count == 3,
      case .bulk(let columns) = parts[0], case .bulk(let rows) = parts[1],
      case .bulk(let summary) = parts[2]
    else { return nil }
    (self.columns, self.rows, self.summary) = (columns, rows, summary)
  }

  var isAtEnd: Bool { place == rows.count }

  /// The encoded rows, starting at the first one's list of values.
  var firstRow: [UInt8] { Array(rows.dropFirst(4)) }

  /// Sends rows.
  /// - Parameters:
  ///   - count: negative for all.
  ///   - isRead: they are left out otherwise.
  mutating func take(_ count: Int64, isRead: Bool, to output: inout [UInt8]) {
    var left = count
    while !isAtEnd, left != 0 {
      let start = place + 4
      place = start + rows[place..<start].reduce(0) { $0 << 8 | Int($1) }
      if isRead { output.append(boltMessage: BoltResponse.record.rawValue, [rows[start..<place]]) }
      left -= 1
    }
  }
}
