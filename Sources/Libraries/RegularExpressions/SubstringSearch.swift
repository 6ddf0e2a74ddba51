/// Finds a literal in a text, in linear time, so a search need not poll for an interrupt.
///
/// **Source:** Knuth, Morris and Pratt, "Fast Pattern Matching in Strings", 1977.
public enum SubstringSearch {
  /// A pattern up to this length is compared at each position, which needs no table.
  public static let shortCountMax = 16

  /// The index of the first occurrence of `pattern` at or after `start`.
  public static func firstIndex(of pattern: [UInt8], in text: [UInt8], from start: Int) -> Int? {
    search(pattern, text, start)
  }

  /// Like the byte overload, but for code points or UTF-16 code units.
  public static func firstIndex(of pattern: [UInt32], in text: [UInt32], from start: Int) -> Int? {
    search(pattern, text, start)
  }

  private static func search<Unit: Equatable>(_ pattern: [Unit], _ text: [Unit], _ start: Int)
    -> Int?
  {
    guard pattern.count <= text.count - start else { return nil }
    guard let first = pattern.first else { return start }
    guard pattern.count > shortCountMax else {
      return (start...text.count - pattern.count).first {
        text[$0] == first && text[$0..<$0 + pattern.count].elementsEqual(pattern)
      }
    }
    // For each prefix of the pattern, the length of the longest proper prefix that also ends it.
    var borders = [Int](repeating: 0, count: pattern.count)
    var matched = 0
    func advance(_ unit: Unit) {
      while matched > 0, pattern[matched] != unit { matched = borders[matched - 1] }
      if pattern[matched] == unit { matched += 1 }
    }
    for index in 1..<pattern.count {
      advance(pattern[index])
      borders[index] = matched
    }
    matched = 0
    for index in start..<text.count {
      advance(text[index])
      if matched == pattern.count { return index + 1 - matched }
    }
    return nil
  }
}
