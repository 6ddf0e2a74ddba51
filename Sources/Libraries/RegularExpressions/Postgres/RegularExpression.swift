import EngineAPI

/// A regular expression in PostgreSQL's dialect. All other dialects use ``PCREPattern``.
///
/// Matching follows the POSIX rules, not the order of alternatives. The match starts as far left as
/// possible and is the longest one (the shortest, for a non-greedy expression). Subexpressions then
/// take their matches from left to right.
///
///     pattern ─► parser ─► tree ─► automaton: where can a match end?      (one pass over the text)
///                            └───► dissection: what did the groups match?  (between both ends)
///
/// Invariants:
/// 1. The automaton's work is bounded by its size times the text's, without recursion on the text.
/// 2. Dissection recurses as deep as the tree, at most ``RegularExpressionParser/depthMax``.
/// 3. Every step counts against ``stepCountMax``, and Ctrl-C is polled.
///
/// **Source:** PostgreSQL 15, manual 9.7.3; Henry Spencer's regexec.
public struct RegularExpression: Sendable {
  /// Flags that control how a pattern is parsed and matched.
  public struct Options: Sendable, Hashable {
    /// The regular expression syntax.
    public enum Flavor: Sendable {
      /// Advanced regular expressions (AREs), PostgreSQL's default.
      case advanced
      /// POSIX extended regular expressions (EREs).
      case extended
      case basic
      /// Every character is matched literally.
      case literal
    }

    public var flavor = Flavor.advanced
    public var ignoresCase = false
    /// Classes, words and case include the characters outside ASCII.
    var isUnicode = false
    /// `.` does not match a newline, nor does `[^…]`.
    public var dotExcludesNewline = false
    /// `^` and `$` also match at line boundaries.
    public var anchorsAtNewlines = false
    public var isExpanded = false
    /// The `g` flag. It does not affect matching; functions use it to find all matches.
    public var isGlobal = false

    public init() {}
  }

  /// The maximum number of steps in one search.
  static let stepCountMax = 200_000_000

  let root: RegularExpressionNode
  private let options: Options
  public let groupCount: Int
  let forward: AutomatonProgram
  /// The automata for locating capture groups; nil if there are no groups.
  let dissection: DissectionPlan?

  /// Parses and compiles a pattern.
  public init(_ pattern: [UInt8], _ options: Options = Options()) throws(RegularExpressionError) {
    var parser = RegularExpressionParser(
      Array(String(decoding: pattern, as: UTF8.self).unicodeScalars), options)
    root = try parser.parse()
    groupCount = parser.groupCount
    self.options = parser.options
    var groups: [Int: RegularExpressionNode] = [:]
    root.collectGroups(into: &groups)
    forward = try AutomatonProgram(root, groups: groups)
    let needsPlan = root.hasGroups || root.hasReferences
    dissection = needsPlan ? try DissectionPlan(root, groups: groups) : nil
  }

  /// The ranges of the whole match and of each group, in characters.
  public typealias Match = [Range<Int>?]

  private func matcher(_ text: [Unicode.Scalar], _ budget: StatementBudget?)
    -> AutomatonMatcher
  { AutomatonMatcher(text: text.map(\.value), options: options, budget: budget) }

  /// Whether the pattern matches anywhere in the text.
  public func matches(_ text: [Unicode.Scalar], budget: StatementBudget? = nil)
    throws(RegularExpressionError) -> Bool
  {
    if root.hasReferences {
      return try firstMatch(in: text, from: 0, budget: budget) != nil
    }
    var matcher = matcher(text, budget)
    return try matcher.hasMatch(forward, from: 0)
  }

  /// The first match at or after the character offset `start`.
  public func firstMatch(
    in text: [Unicode.Scalar], from start: Int, budget: StatementBudget? = nil
  ) throws(RegularExpressionError) -> Match? {
    var matcher = matcher(text, budget)
    return try firstMatch(&matcher, from: start)
  }

  private func firstMatch(_ matcher: inout AutomatonMatcher, from start: Int)
    throws(RegularExpressionError) -> Match?
  {
    let count = matcher.text.count
    guard start <= count, let first = try matcher.firstStart(forward, from: start) else {
      return nil
    }
    let prefersShortest = root.preference == .shortest
    // Dissection can reject a candidate match only if the pattern has back references.
    for begin in first...count {
      guard forward.mayStart(with: begin < count ? matcher.text[begin] : nil) else { continue }
      if root.hasReferences {
        let ends = try matcher.ends(forward, from: begin, limit: count)
        for end in prefersShortest ? ends : ends.reversed() {
          if let groups = try dissected(&matcher, begin..<end) { return [begin..<end] + groups }
        }
      } else if let end = try matcher.end(forward, from: begin, isShortest: prefersShortest) {
        return [begin..<end] + (try dissected(&matcher, begin..<end) ?? [])
      }
    }
    return nil
  }

  private func dissected(_ matcher: inout AutomatonMatcher, _ range: Range<Int>)
    throws(RegularExpressionError) -> Match?
  {
    guard let dissection else { return [Range<Int>?](repeating: nil, count: groupCount) }
    var dissector = Dissector(matcher, groupCount: groupCount)
    defer { matcher.stepCount = dissector.matcher.stepCount }
    guard try dissector.dissect(dissection.root, range) else { return nil }
    return Array(dissector.groups.dropFirst())
  }

  /// All non-overlapping matches, up to `limit`.
  public func matches(
    in text: [Unicode.Scalar], from start: Int = 0, limit: Int = .max,
    budget: StatementBudget? = nil
  ) throws(RegularExpressionError) -> [Match] {
    var matcher = matcher(text, budget)
    var result: [Match] = []
    var offset = start
    while offset <= text.count, result.count < limit,
      let match = try firstMatch(&matcher, from: offset)
    {
      result.append(match)
      guard let whole = match[0] else { break }
      offset = whole.isEmpty ? whole.upperBound + 1 : whole.upperBound
    }
    return result
  }
}
