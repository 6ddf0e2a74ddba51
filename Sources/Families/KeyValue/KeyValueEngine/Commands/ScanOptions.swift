import EngineAPI
import RegularExpressions

/// The options after the cursor in SCAN, SSCAN, HSCAN and ZSCAN: MATCH, COUNT and, for SCAN, TYPE.
struct ScanOptions {
  /// The MATCH pattern; nil matches everything.
  private(set) var pattern: Word?
  /// The COUNT hint: roughly how many elements to return.
  private(set) var count = 10
  /// The TYPE option of SCAN.
  private(set) var typeName: Word?
  /// The NOVALUES option of HSCAN.
  private(set) var omitsValues = false
  private let interrupt: InterruptFlag

  /// - Parameter index: the index of the first option.
  init(_ call: Call, from index: Int, takesType: Bool = false, takesNoValues: Bool = false)
    throws(EngineError)
  {
    interrupt = call.keyspace.interrupt
    var index = index
    while index < call.count {
      if takesNoValues, call.isWord(index, "novalues") {
        omitsValues = true
        index += 1
        continue
      }
      guard index + 1 < call.count else { throw .syntax }
      if call.isWord(index, "count") {
        count = Int(clamping: try call.integer(at: index + 1))
        if count < 1 { throw .syntax }
      } else if call.isWord(index, "match") {
        let word = call[index + 1]
        pattern = word.count == 1 && word[0] == UInt8(ascii: "*") ? nil : word
      } else if takesType, call.isWord(index, "type") {
        typeName = call[index + 1]
      } else {
        throw .syntax
      }
      index += 2
    }
  }

  /// Parses the whole word as a cursor, following C's `strtoul`.
  static func cursor(_ word: Word) throws(EngineError) -> UInt64 {
    var index = 0
    var isNegative = false
    if word.count > 1, word[0] == UInt8(ascii: "-") || word[0] == UInt8(ascii: "+") {
      isNegative = word[0] == UInt8(ascii: "-")
      index = 1
    }
    var value: UInt64 = 0
    while index < word.count {
      let digit = word[index] &- UInt8(ascii: "0")
      let (product, overflow) = value.multipliedReportingOverflow(by: 10)
      let (sum, carry) = product.addingReportingOverflow(UInt64(digit))
      guard digit <= 9, !overflow, !carry else { throw .invalidCursor }
      value = sum
      index += 1
    }
    return isNegative ? 0 &- value : value
  }

  @inline(__always)
  func matches(_ word: Word) -> Bool {
    guard let pattern else { return true }
    return Glob.matches(pattern, word, interrupt: interrupt)
  }

  /// Scans a table from a cursor until about ``count`` entries have been visited, matching or not.
  /// - Returns: the next cursor, or 0 when the scan is complete.
  func scan(_ table: EntryTable, from start: UInt64, _ visit: (Entry) -> Void) -> UInt64 {
    var cursor = start
    var visitedCount = 0
    // As in Redis, limit the slots visited so that a sparse table cannot make one call slow.
    var slotsLeft = min(count, 1 << 32) * 10
    repeat {
      let stretch = max(1, count - visitedCount)
      cursor = table.scan(from: cursor, count: stretch) { entry in
        visitedCount += 1
        visit(entry)
      }
      slotsLeft -= stretch
    } while cursor != 0 && visitedCount < count && slotsLeft > 0
    return cursor
  }

  /// The reply of a SCAN command: the next cursor and the elements.
  static func reply(_ cursor: UInt64, _ elements: [Reply]) -> Reply {
    .array([.text(String(cursor)), .array(elements)])
  }
}
