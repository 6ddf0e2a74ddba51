/// The expected output in a lesson, as a pattern to match against the actual output.
///
///     ...       on a line of its own: zero or more lines
///     [..]      any text within a line
///     <name>    any text, which must be the same wherever the name recurs
///
/// Everything else must match exactly, except for trailing whitespace.
struct ExpectedOutput {
  typealias Captures = LinePattern.Captures

  /// The runs of consecutive lines between `...` wildcards, which match as few lines as possible.
  private let blocks: [[LinePattern]]

  /// - Parameter readsRanges: whether `{1..10}` matches any number in that range.
  init(_ lines: [String], readsRanges: Bool = false) {
    blocks = lines.split(separator: "...", omittingEmptySubsequences: false).map {
      $0.map { LinePattern($0, readsRanges: readsRanges) }
    }
  }

  /// Whether the pattern contains wildcards.
  var hasWildcards: Bool { blocks.count > 1 || blocks.joined().contains(where: \.hasWildcards) }

  /// Matches the lines in order.
  /// - Returns: whether the output matches, in which case `captures` has the values of the names.
  func matches(_ output: [String], _ captures: inout Captures) -> Bool {
    var rest = output[...]
    for (index, block) in blocks.enumerated() {
      let end = rest.count - block.count
      // The first block is anchored at the start, and the last block at the end.
      let (earliest, latest) = (index == blocks.count - 1 ? end : 0, index == 0 ? 0 : end)
      guard end >= 0, earliest <= latest else { return false }
      let offset = Self.find(block, in: rest, at: earliest...latest, &captures)
      guard let offset else { return false }
      rest = rest.dropFirst(offset + block.count)
    }
    return true
  }

  /// Matches the lines in any order. Each pattern consumes the first remaining line that it
  /// matches.
  func matchesInAnyOrder(_ output: [String], _ captures: inout Captures) -> Bool {
    var rest = output
    for pattern in blocks.joined() {
      guard !rest.isEmpty,
        let offset = Self.find([pattern], in: rest[...], at: 0...rest.count - 1, &captures)
      else { return false }
      rest.remove(at: offset)
    }
    return rest.isEmpty || blocks.count > 1
  }

  /// The first of `offsets` at which a block matches.
  private static func find(
    _ block: [LinePattern], in lines: ArraySlice<String>, at offsets: ClosedRange<Int>,
    _ captures: inout Captures
  ) -> Int? {
    for offset in offsets {
      var found = captures
      guard zip(block, lines.dropFirst(offset)).allSatisfy({ $0.matches($1, &found) }) else {
        continue
      }
      captures = found
      return offset
    }
    return nil
  }
}
