import EngineAPI

extension Command {
  /// The positions of the keys among the words of a call.
  func keyIndexes(in words: Words) -> [Int] {
    let last = min(keys.last < 0 ? words.count + keys.last : keys.last, words.count - 1)
    let fixed = keys.first > 0 ? Array(stride(from: keys.first, through: last, by: keys.step)) : []
    return fixed + (keys.movable?.indexes(in: words) ?? [])
  }
}

extension Command.MovableKeys {
  fileprivate func indexes(in words: Words) -> [Int] {
    switch self {
    case .counted(let index):
      guard index < words.count, let count = words[index].integer, count > 0,
        count < words.count - index
      else { return [] }
      return Array(index + 1...index + Int(count))
    case .streams:
      var index = 1
      while index < words.count, !words[index].isWord("streams") {
        // A group or a consumer can be named "streams".
        index += words[index].isWord("group") ? 3 : 1
      }
      guard index < words.count else { return [] }
      return Array(index + 1..<index + 1 + (words.count - index - 1) / 2)
    case .afterSubcommand(let names):
      return words.count > 2 && names.contains(words[1].text.lowercased()) ? [2] : []
    case .geoDestinations(let start):
      return Self.operands(in: words, from: start) { $0.isWord("store") || $0.isWord("storedist") }
    case .sortDestination:
      let operands = Self.operands(in: words, from: 2) {
        $0.isWord("store") || $0.isWord("by") || $0.isWord("get")
      }
      return operands.filter { words[$0 - 1].isWord("store") }.suffix(1)
    }
  }

  /// The position of the word after each option. That word is never treated as an option itself.
  private static func operands(in words: Words, from start: Int, isOption: (Word) -> Bool) -> [Int]
  {
    var (found, index) = ([Int](), start)
    while index + 1 < words.count {
      if isOption(words[index]) {
        index += 1
        found.append(index)
      }
      index += 1
    }
    return found
  }
}
