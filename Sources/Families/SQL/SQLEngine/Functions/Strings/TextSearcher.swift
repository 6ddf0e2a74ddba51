/// Finds a long needle in time proportional to the lengths of needle and text.
///
/// **Source:** Knuth, Morris and Pratt, "Fast Pattern Matching in Strings", 1977.
enum TextSearcher {
  /// A shorter needle is simply compared at each offset.
  static let needleSizeBytesMin = 64

  /// - Precondition: the needle is not empty.
  static func offset(of needle: [UInt8], in text: [UInt8], from start: Int) -> Int? {
    // For each prefix of the needle, the length of its longest proper suffix that is also a prefix.
    var borders = [Int](repeating: 0, count: needle.count)
    func extended(_ length: Int, by byte: UInt8) -> Int {
      var length = length
      while length > 0, needle[length] != byte { length = borders[length - 1] }
      return needle[length] == byte ? length + 1 : 0
    }
    for index in 1..<needle.count {
      borders[index] = extended(borders[index - 1], by: needle[index])
    }
    var (matched, offset) = (0, start)
    while offset < text.count {
      matched = extended(matched, by: text[offset])
      offset += 1
      if matched == needle.count { return offset - matched }
    }
    return nil
  }
}
