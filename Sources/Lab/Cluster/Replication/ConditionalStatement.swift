import Core

/// A lightweight transaction of cql, with what it does once its condition holds.
///
///     UPDATE t SET v = 2 WHERE k = 1 IF v = 1     ─► UPDATE t SET v = 2 WHERE k = 1
///     INSERT INTO t (k) VALUES (1) IF NOT EXISTS  ─► INSERT INTO t (k) VALUES (1)
struct ConditionalStatement: Sendable {
  let statement: ClientStatement
  /// The same without its conditions: what other nodes do.
  let unconditional: ClientStatement

  /// - Returns: nil for a statement without a condition.
  init?(_ statement: ClientStatement) {
    guard let text = statement.leadingText else { return nil }
    let words = CQLWord.all(in: text)
    guard let first = words.first?.text, ["INSERT", "UPDATE", "DELETE", "BEGIN"].contains(first)
    else { return nil }
    var kept: [UInt8] = []
    var (start, place) = (0, 0)
    while let next = words[place...].firstIndex(where: { $0.text == "IF" }) {
      kept += text[start..<words[next].range.lowerBound]
      place = Self.end(ofConditionAt: next, in: words)
      start = place < words.count ? words[place].range.lowerBound : text.count
    }
    guard start > 0 else { return nil }
    guard statement.text != nil else {
      // The values of a driver's statement belong to places in its text, so that stays as it is.
      (self.statement, unconditional) = (
        statement, ClientStatement(words: statement.allWords + [[0]])
      )
      return
    }
    kept += text[start...]
    (self.statement, unconditional) = (statement, statement.replacingText(with: kept))
  }

  /// The first word that belongs to a condition no longer.
  private static func end(ofConditionAt start: Int, in words: [CQLWord]) -> Int {
    // `IF NOT EXISTS` of an insertion may have more behind it.
    let behind = words[start...].dropFirst().prefix(2).map(\.text)
    if behind == ["NOT", "EXISTS"] { return start + 3 }
    let ends = [";", "INSERT", "UPDATE", "DELETE", "APPLY"]
    return words[start...].firstIndex { ends.contains($0.text) } ?? words.count
  }
}

/// A word of cql in capitals, or a semicolon. What stands in quotes or comments is none.
struct CQLWord: Equatable, Sendable {
  var text: String
  var range: Range<Int>

  static func all(in text: [UInt8]) -> [CQLWord] {
    var words: [CQLWord] = []
    var place = 0
    while place < text.count {
      let rest = text[place...]
      if let end = endOfQuoted(rest) {
        place = end
      } else if ASCII.isLetter(text[place]) {
        let end = rest.firstIndex { !ASCII.isLetter($0) && !ASCII.isDigit($0) && $0 != 0x5F }
        let range = place..<(end ?? text.count)
        words.append(
          CQLWord(text: String(decoding: text[range], as: UTF8.self).uppercased(), range: range))
        place = range.upperBound
      } else {
        if text[place] == UInt8(ascii: ";") {
          words.append(CQLWord(text: ";", range: place..<place + 1))
        }
        place += 1
      }
    }
    return words
  }

  /// Behind a text, a quoted name or a comment; nil if none begins here.
  private static func endOfQuoted(_ text: ArraySlice<UInt8>) -> Int? {
    func end(behind mark: String, from length: Int) -> Int {
      let mark = Array(mark.utf8)
      var place = text.startIndex + length
      while place < text.endIndex, !text[place...].starts(with: mark) { place += 1 }
      return min(place + mark.count, text.endIndex)
    }
    // A doubled quote ends one text and begins the next, which comes to the same.
    for mark in ["'", "\""] where text.starts(with: mark.utf8) { return end(behind: mark, from: 1) }
    if text.starts(with: "$$".utf8) { return end(behind: "$$", from: 2) }
    if text.starts(with: "/*".utf8) { return end(behind: "*/", from: 2) }
    for mark in ["--", "//"] where text.starts(with: mark.utf8) {
      return end(behind: "\n", from: 2)
    }
    return nil
  }
}
