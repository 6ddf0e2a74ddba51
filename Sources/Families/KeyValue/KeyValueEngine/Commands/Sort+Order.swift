import EngineAPI

/// The sort order of a SORT command.
struct SortOrder {
  /// The BY pattern that yields each element's sort key; see ``Call/lookup(_:_:)``.
  let pattern: Word?
  let isAlphabetic: Bool
  let isDescending: Bool
  /// Whether ties keep their original order. Otherwise they are broken bytewise.
  let isStable: Bool
  /// If set during the sort, all comparisons return the same result so that the sort ends quickly.
  /// The caller checks the flag afterward.
  let interrupt: InterruptFlag

  /// - Throws: `ERR One or more scores can't be converted into double`.
  func sorted(_ elements: [[UInt8]], _ call: Call) throws(EngineError) -> [[UInt8]] {
    isAlphabetic
      ? try sortedByText(elements, call) : try sortedByNumber(elements, call)
  }

  private func sortedByText(_ elements: [[UInt8]], _ call: Call) throws(EngineError) -> [[UInt8]] {
    guard let pattern else { return sorted(elements, by: elements) { Self.compare($0, $1) } }
    var keys: [[UInt8]?] = []
    for element in elements {
      let key = call.lookup(pattern, element)
      try call.reserveIfLarge(key?.count ?? 0)
      keys.append(key)
    }
    return sorted(elements, by: keys) { left, right in
      guard let left else { return right == nil ? 0 : -1 }
      guard let right else { return 1 }
      return Self.compare(left, right)
    }
  }

  private func sortedByNumber(
    _ elements: [[UInt8]], _ call: Call
  ) throws(EngineError) -> [[UInt8]] {
    var scores: [Double] = []
    scores.reserveCapacity(elements.count)
    var isNumeric = true
    for element in elements where !interrupt.isSet {
      // An element whose key is missing counts as 0.
      let text = pattern.map { call.lookup($0, element) } ?? element
      let score = text.map { withWord($0, Self.number) } ?? 0
      if score == nil { isNumeric = false }
      scores.append(score ?? 0)
    }
    try call.stopIfInterrupted()
    guard isNumeric else { throw .scoresNotNumbers }
    let order = elements.indices.sorted { left, right in
      if interrupt.isSet { return false }
      if scores[left] != scores[right] { return (scores[left] < scores[right]) != isDescending }
      let comparison = Self.compare(elements[left], elements[right])
      return comparison == 0 ? left < right : (comparison < 0) != isDescending
    }
    return order.map { elements[$0] }
  }

  private func sorted<Key>(
    _ elements: [[UInt8]], by keys: [Key], _ compare: (Key, Key) -> Int
  ) -> [[UInt8]] {
    let order = elements.indices.sorted { left, right in
      if interrupt.isSet { return false }
      var comparison = compare(keys[left], keys[right])
      if comparison == 0, !isStable { comparison = Self.compare(elements[left], elements[right]) }
      return comparison == 0 ? left < right : (comparison < 0) != isDescending
    }
    return order.map { elements[$0] }
  }

  private static func compare(_ left: [UInt8], _ right: [UInt8]) -> Int {
    withWord(left) { left in withWord(right) { left.compared(to: $0) } }
  }

  /// Parses a number like C's `strtod`: leading whitespace is allowed, and an empty string is 0.
  private static func number(_ word: Word) -> Double? {
    var start = 0
    while start < word.count, word[start] == 0x20 || (0x09...0x0D).contains(word[start]) {
      start += 1
    }
    guard word.count > 0 else { return 0 }
    guard start < word.count else { return nil }
    guard let value = NumberText.double(Word(rebasing: word[start...])) else { return nil }
    // An infinite result is an overflow unless the text spells out infinity.
    let isOutOfRange = value.isInfinite && word.contains { $0 >= 0x30 && $0 <= 0x39 }
    return isOutOfRange ? nil : value
  }
}

extension Call {
  /// Resolves a SORT pattern for an element: `#` is the element itself, `weight_*` a string key's
  /// value, and `object_*->field` a hash field.
  func lookup(_ pattern: Word, _ element: [UInt8]) -> [UInt8]? {
    if pattern.count == 1, pattern[0] == UInt8(ascii: "#") { return element }
    guard let star = pattern.firstIndex(of: UInt8(ascii: "*")) else { return nil }
    let arrow = Self.arrow(in: pattern, after: star)
    var key = Array(pattern[..<star])
    key.append(contentsOf: element)
    key.append(contentsOf: pattern[(star + 1)..<(arrow ?? pattern.count)])
    return withWord(key) { key in
      guard let entry = find(key) else { return nil }
      guard let arrow else { return entry.isString ? entry.withString(\.copied) : nil }
      guard entry.isHash else { return nil }
      let field = Word(rebasing: pattern[(arrow + 2)...])
      return hash(of: entry).value(of: field)?.copied
    }
  }

  /// The index of the `->` after the `*`, if a field name follows it.
  private static func arrow(in pattern: Word, after star: Int) -> Int? {
    var index = star + 1
    while index + 1 < pattern.count {
      if pattern[index] == UInt8(ascii: "-"), pattern[index + 1] == UInt8(ascii: ">") {
        return index + 2 < pattern.count ? index : nil
      }
      index += 1
    }
    return nil
  }
}
