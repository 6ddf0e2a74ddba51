import EngineAPI

/// `\view kv.skiplist KEY [MEMBER|SCORE [DB]]`: the skip list that Redis would build for a sorted
/// set, and the path of a search through it.
///
///     L2      ●━2━━━━━━━●─2───────○
///     L1      ○─1──○─1──●━1━━●─1──○      a link's span is the number of positions that it advances
///     member  head ada  bob  cy   dee
///
/// **Source:** Pugh, "Skip Lists", 1990; Redis, t_zset.c: zslRandomLevel, zslGetRank and
/// zslFirstInRange. **Differs:** Loupe stores no skip list (see ``ScoreTree``), so a member's level
/// comes from a hash of the member instead of a random draw.
struct SkipListViewModel: ViewModel {
  /// The width of the drawing without its labels, which fits a pane of 60 columns.
  private static let drawingWidth = 50
  private static let levelMax = 32

  /// The head or a member.
  struct Node: Equatable, Sendable {
    /// 0 for the head, and otherwise the member's rank plus one.
    var position: Int
    var member: String
    var score: String
    var levelCount: Int
    /// The span of the link at each level, from level 1, as far as there is a next node.
    var spans: [Int]
  }

  /// The links that the search follows at one level.
  struct Step: Equatable, Sendable {
    var level: Int
    var start: Int
    var spans: [Int]
    /// The node at which the search leaves this level.
    var member: String

    var end: Int { start + spans.reduce(0, +) }
  }

  var key = ""
  var databaseIndex = 0
  var memberCount = 0
  var levelCount = 0
  var isListpack = false
  /// The member or score that is searched for.
  var target = ""
  var isScoreSearch = false
  /// The position of the member found; nil if all scores are below the target.
  var foundPosition: Int?
  var path: [Step] = []
  /// Consecutive nodes around the end of the search.
  var nodes: [Node] = []
  /// The number of levels that have a node among or after `nodes`.
  var drawnLevelCount = 0
  var columnWidth = 0
  var bound: MemoryLimit

  func figure() -> Figure {
    guard memberCount > 0 else {
      let problem = key.isEmpty ? "This view needs a sorted set." : "There is no key \(key)."
      let text = " Try ZADD board 10 ada 20 bob 30 cy, and then \\view kv.skiplist board bob."
      return .panel(
        .init(title: "skiplist", subject: "kv", body: .text(problem + text), claim: nil))
    }
    let storage =
      isListpack
      ? "This small set is a listpack; Loupe stores a large one in a B+tree."
      : "Loupe stores this set in a B+tree."
    let origin =
      " The drawing is the skip list that Redis would build for these members (p = 1/4), with "
      + "levels from a stable hash instead of a random draw."
    let legend =
      "● and ━ mark the search for \(isScoreSearch ? "score " : "")\(QuotedBytes.short(target)). "
      + "A link's number is its span: the positions that it advances."
    return .panel(
      Figure.Panel(
        title: "skiplist", subject: "kv:\(key)",
        facts: [counted(memberCount, "member"), counted(levelCount, "level")],
        body: .stack([.notes(drawing), .text(legend), .table(pathTable), .text(storage + origin)]),
        claim: claim))
  }

  private var drawing: [FigureNote] {
    func labels(_ text: (Node) -> String) -> FigureText {
      var line: FigureText = ""
      for node in nodes {
        let whole = text(node)
        let label = whole.count < columnWidth ? whole : "…" + whole.suffix(columnWidth - 2)
        line.append(label, node.position == foundPosition ? .accent : .plain)
        if node != nodes.last {
          line.append(String(repeating: " ", count: columnWidth - label.count))
        }
      }
      return line
    }
    return (1...drawnLevelCount).reversed().map { FigureNote("L\($0)", lane(at: $0)) } + [
      FigureNote("pos", labels { "\($0.position)" }), FigureNote("member", labels(\.member)),
      FigureNote("score", labels { $0.position == 0 ? "-" : $0.score }),
    ]
  }

  /// The nodes and links of one level. The search visits every node between a step's ends.
  private func lane(at level: Int) -> FigureText {
    let step = path.first { $0.level == level }
    var line: FigureText = ""
    for node in nodes {
      let isVisited = step.map { ($0.start...$0.end).contains(node.position) } ?? false
      let isFollowed = isVisited && node.position != step?.end
      let (rule, role): (String, Figure.Role) = isFollowed ? ("━", .accent) : ("─", .dim)
      let isNode = node.levelCount >= level
      line.append(isNode ? (isVisited ? "●" : "○") : rule, isNode && isVisited ? .accent : role)
      let isEnd = isNode && node.spans.count < level || node.position == memberCount
      if isEnd { break }
      let span = isNode ? "\(node.spans[level - 1])" : ""
      line.append(rule, role)
      line.append(span, isFollowed ? .accent : .plain)
      line.append(String(repeating: rule, count: max(0, columnWidth - 2 - span.count)), role)
    }
    return line
  }

  private var pathTable: FigureTable {
    let rows = path.filter { !$0.spans.isEmpty }.map { step in
      FigureTable.Row([
        "L\(step.level)", step.spans.map(String.init).joined(separator: " + "), "\(step.end)",
        QuotedBytes.short(step.member),
      ])
    }
    return FigureTable(
      [
        .init("level"), .init("spans followed"),
        .init("pos", alignsRight: true, meaning: "the sum of all spans so far"), .init("reaches"),
      ], rows: rows)
  }

  var claim: Claim? {
    guard memberCount > 0 else { return nil }
    if bound.isEvictionDue { return bound.claim }
    let start = Experiment.Step.selecting(databaseIndex)
    let position = path.last?.end ?? 0
    let links = counted(path.reduce(0) { $0 + $1.spans.count }, "link")
    let cost = "the search follows \(links), and level 1 alone would take \(position); "
    guard isScoreSearch else {
      return Claim(
        cost + "the spans add up to \(position), so ZRANK, which counts from 0, is \(position - 1)",
        shownBy: start + [.run("ZRANK \(key) \(target)", due: "\(position - 1)")])
    }
    let below = foundPosition.map { $0 - 1 } ?? memberCount
    return Claim(
      cost + "\(counted(below, "member has", "members have")) a score below \(target)",
      shownBy: start + [.run("ZCOUNT \(key) -inf (\(target)", due: "\(below)")])
  }
}

extension SkipListViewModel {
  /// - Parameter argument: a member, or else a score; nil for a member two thirds into the set.
  /// - Complexity: O(n), to compute every member's level.
  init(_ set: SortedSet, searching argument: String?, _ keyspace: Keyspace, databaseIndex: Int)
    throws(EngineError)
  {
    self.init(databaseIndex: databaseIndex, bound: MemoryLimit(keyspace))
    (key, memberCount, isListpack) = (
      QuotedBytes.plain(set.entry.key.copied), set.count, set.isPacked
    )
    // Each pair of zero bits has a probability of 1/4.
    var levels = [0]
    set.forEach { member, _ in
      levels.append(min(Self.levelMax, 1 + StableHash.hash(member).trailingZeroBitCount / 2))
    }
    levelCount = levels.max() ?? 1
    levels[0] = levelCount
    let bytes =
      argument.map(QuotedBytes.bytes(ofPlain:)) ?? set.member(atRank: set.count * 2 / 3).member
    if let rank = withWord(bytes, set.rank)?.rank {
      (target, foundPosition) = (QuotedBytes.plain(bytes), rank + 1)
      search(to: rank + 1, levels, set)
    } else if let score = withWord(bytes, NumberText.double) {
      let below = set.ranks(in: ScoreRange(minimum: score, maximum: .infinity)).lowerBound
      (target, isScoreSearch) = (NumberText.text(score), true)
      foundPosition = below < memberCount ? below + 1 : nil
      search(to: below, levels, set)
    } else {
      throw EngineError(
        "view", .reference, "\(QuotedBytes.plain(bytes)) is not a member of \(key) or a score",
        hint: "ZRANGE \(key) 0 9 lists the first members")
    }
    chooseNodes(levels, set)
  }

  /// Follows each level's links while they do not pass `goal`. A search for a member ends when it
  /// gets there. A search for a score descends to level 1, and then takes one more link.
  private mutating func search(to goal: Int, _ levels: [Int], _ set: SortedSet) {
    var position = 0
    for level in (1...levelCount).reversed() {
      var step = Step(level: level, start: position, spans: [], member: "")
      let limit = level == 1 ? foundPosition ?? goal : goal
      while let span = Self.span(from: position, level: level, levels), position + span <= limit {
        step.spans.append(span)
        position += span
      }
      step.member = Self.member(at: position, set).name
      path.append(step)
      if position == foundPosition { return }
    }
  }

  private mutating func chooseNodes(_ levels: [Int], _ set: SortedSet) {
    func window(count: Int) -> ClosedRange<Int> {
      let last = min(memberCount, max(count - 1, (path.last?.end ?? 0) + 1))
      return max(0, last - count + 1)...last
    }
    let widths = window(count: Self.drawingWidth / 5).map { position in
      let (name, score) = Self.member(at: position, set)
      return max(name.count, score.count) + 1
    }
    columnWidth = max(5, "\(memberCount)".count + 2, min(8, widths.max() ?? 0))
    let positions = window(count: Self.drawingWidth / columnWidth)
    drawnLevelCount = levels[positions.lowerBound...].max() ?? 0
    nodes = positions.map { position in
      let (name, score) = Self.member(at: position, set)
      let spans = (1...levels[position]).compactMap { Self.span(from: position, level: $0, levels) }
      return Node(
        position: position, member: name, score: score, levelCount: levels[position], spans: spans)
    }
  }

  private static func span(from position: Int, level: Int, _ levels: [Int]) -> Int? {
    levels[(position + 1)...].firstIndex { $0 >= level }.map { $0 - position }
  }

  /// Text other than ASCII is escaped, so that each character takes one column.
  private static func member(at position: Int, _ set: SortedSet) -> (name: String, score: String) {
    guard position > 0 else { return ("head", "") }
    let (member, score) = set.member(atRank: position - 1)
    let isASCII = member.allSatisfy { $0 < 0x80 }
    return (
      withWord(member, isASCII ? QuotedBytes.label : QuotedBytes.quotedLabel),
      NumberText.text(score)
    )
  }
}
