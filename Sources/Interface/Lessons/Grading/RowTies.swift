import EngineAPI

/// Finds the rows that an `ORDER BY` leaves tied, which a correct answer may list in any order.
///
/// The query runs twice more, with every column as a further sort key: ascending, then descending.
/// That reverses each group of ties, so a group ends where both results have had the same rows.
enum RowTies {
  private static let endingWords: Set<String> = ["limit", "offset", "fetch", "for"]

  /// - Returns: nil unless the query ends with an `ORDER BY`, apart from clauses such as `LIMIT`.
  static func breakingTies(in query: String, columnCount: Int, descending: Bool) -> String? {
    let bytes = Array(query.utf8)
    var (index, depth, previous, quote) = (0, 0, "", UInt8?.none)
    var (isOrdered, end) = (false, bytes.count)
    while index < end {
      let byte = bytes[index]
      let word = bytes[index...].prefix(while: ASCII.isWord)
      if quote != nil || "'\"".utf8.contains(byte) {
        quote = quote == nil ? byte : quote == byte ? nil : quote
        index += 1
        continue
      }
      depth += byte == UInt8(ascii: "(") ? 1 : byte == UInt8(ascii: ")") ? -1 : 0
      let text = String(decoding: word, as: UTF8.self).lowercased()
      if depth == 0, isOrdered, byte == UInt8(ascii: ";") || endingWords.contains(text) {
        end = index
      }
      if depth == 0, previous == "order", text == "by" { isOrdered = true }
      if !text.isEmpty { previous = text }
      index += max(1, word.count)
    }
    guard isOrdered else { return nil }
    let keys = (1...columnCount).map { ", \($0)\(descending ? " DESC" : "")" }.joined()
    return String(decoding: bytes[..<end] + "\n\(keys) ".utf8 + bytes[end...], as: UTF8.self)
  }

  /// Whether `rows` differs from the two results only within groups of tied rows.
  static func isInOrder<Row: Hashable>(_ rows: [Row], ascending: [Row], descending: [Row]) -> Bool {
    guard rows.count == ascending.count, rows.count == descending.count else { return false }
    var (start, surplus) = (0, [Row: Int]())
    for index in rows.indices {
      for (row, change) in [(ascending[index], 1), (descending[index], -1)] {
        let count = surplus[row, default: 0] + change
        surplus[row] = count == 0 ? nil : count
      }
      guard surplus.isEmpty else { continue }
      let group = Array(rows[start...index])
      guard group.surplus(over: Array(ascending[start...index])).isEmpty else { return false }
      start = index + 1
    }
    return start == rows.count
  }
}
