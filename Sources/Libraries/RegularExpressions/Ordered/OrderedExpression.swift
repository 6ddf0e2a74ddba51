import Core

/// A regular expression as JavaScript has them: of several ways to match, the first one in the
/// pattern's order counts; with back references and lookarounds.
///
///     pattern ─► OrderedParser ─► tree ─► OrderedProgram ─► OrderedMatcher: one way at a time
///
/// Invariants:
/// 1. Without back references a state that failed is not tried again, so the work is bounded by the
///    program's size times the text's.
/// 2. With them every step counts against ``stepCountMax``.
///
/// **Source:** ECMAScript 2024, 22.2; R. Cox, "Regular Expression Matching: the Virtual Machine
/// Approach".
///
/// **Differs** from ``RegularExpression``, which finds the longest match, as POSIX does.
public struct OrderedExpression: Sendable {
  /// What a pattern's flags say.
  public struct Options: Sendable, Hashable {
    public var ignoresCase = false
    /// `^` and `$` match around newlines too.
    public var anchorsAtNewlines = false
    public var dotMatchesNewline = false
    public var isUnicode = false
    /// Blanks and comments mean nothing, as Perl's flag `x` has it.
    public var ignoresBlanks = false

    public init() {}
  }

  static let stepCountMax = 50_000_000

  let program: OrderedProgram
  public let groupCount: Int
  /// In the order of their groups.
  public let groupNames: [(name: String, index: Int)]

  public init(_ pattern: String, _ options: Options = Options()) throws(RegularExpressionFault) {
    var parser = OrderedParser(Array(pattern.unicodeScalars), options)
    let tree = try parser.parse()
    groupCount = parser.groupCount
    groupNames = parser.groupNames
    let indexes = Dictionary(uniqueKeysWithValues: groupNames.map { ($0.name, $0.index) })
    program = try OrderedProgram(
      tree, groupCount: groupCount, names: indexes, ignoresCase: options.ignoresCase)
  }

  /// The first match at or after a character: the ranges of the whole and of each group.
  /// - Parameter isSticky: it must begin at the first character.
  public func firstMatch(
    in text: [UInt32], from start: Int, isSticky: Bool = false, budget: StatementBudget? = nil
  ) throws(RegularExpressionFault) -> [Range<Int>?]? {
    var matcher = OrderedMatcher(program, text, budget)
    var place = start
    while place <= text.count {
      if program.mayStart(with: place < text.count ? text[place] : nil),
        let groups = try matcher.match(at: place)
      {
        return groups
      }
      if isSticky { return nil }
      place += 1
    }
    return nil
  }
}

/// What a pattern consists of.
indirect enum OrderedNode: Sendable {
  case empty
  case set(ScalarSet)
  case sequence([OrderedNode])
  case choice([OrderedNode])
  /// - Parameter groups: those in it, which each turn forgets.
  case repetition(OrderedNode, min: Int, max: Int, isLazy: Bool, groups: Range<Int>)
  case group(OrderedNode, index: Int)
  case reference(Int)
  case namedReference(String)
  case condition(RegularExpressionNode.Condition)
  case look(OrderedNode, isBehind: Bool, isNegated: Bool)
}
