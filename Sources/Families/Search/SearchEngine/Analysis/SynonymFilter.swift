/// Adds words that mean the same: `wtf, what the fudge`, or puts others in their place: `foo =>
/// bar`.
///
/// Words of several parts take several positions. What stands for them then has a length, so that a
/// phrase knows where each way goes on:
///
///     what ─► the ─► fudge ─┐
///     wtf ──────────────────┴─► dude         (length 3)
struct SynonymFilter {
  private struct Rule {
    var from: [[UInt8]]
    var to: [[[UInt8]]]
    /// The words that were found stay.
    var keepsOriginal: Bool
  }

  private var rules: [[UInt8]: [Rule]] = [:]
  /// The graph gives each way positions of its own, and shows what was added first.
  private let isGraph: Bool

  /// - Parameter analyze: makes words of a rule's text, as those before the filter do.
  init(_ lines: [String], isGraph: Bool, analyze: (String) throws(SearchFault) -> [[UInt8]])
    throws(SearchFault)
  {
    self.isGraph = isGraph
    func phrases(_ side: String) throws(SearchFault) -> [[[UInt8]]] {
      try side.split(separator: ",").map { (text) throws(SearchFault) in try analyze(String(text)) }
        .filter { !$0.isEmpty }
    }
    for line in lines where !line.hasPrefix("#") {
      let sides = line.components(separatedBy: "=>")
      let from = try phrases(sides[0])
      if sides.count == 2 {
        let to = try phrases(sides[1])
        let targets = Set(to)
        for words in from { add(Rule(from: words, to: to, keepsOriginal: targets.contains(words))) }
      } else {
        for words in from {
          add(Rule(from: words, to: from, keepsOriginal: true))
        }
      }
    }
  }

  private mutating func add(_ rule: Rule) { rules[rule.from[0], default: []].append(rule) }

  func apply(_ tokens: inout [AnalyzedToken], _ meter: AnalysisMeter) {
    var result: [AnalyzedToken] = []
    var place = 0
    var shift = 0
    while place < tokens.count, meter.take(0) {
      let found = rules[tokens[place].bytes]?.filter { rule in
        rule.from.count <= tokens.count - place
          && zip(rule.from, tokens[place...]).allSatisfy { $0 == $1.bytes }
      }
      guard let rules = found, let longest = rules.map(\.from.count).max() else {
        var token = tokens[place]
        token.position += shift
        meter.add(token, to: &result)
        place += 1
        continue
      }
      let fitting = rules.filter { $0.from.count == longest }
      let matched = Array(tokens[place..<place + longest])
      let addedCount = fitting.reduce(longest) { sum, rule in rule.to.reduce(sum) { $0 + $1.count }
      }
      let isGrowing = result.count + addedCount > result.capacity
      let count = 4 * addedCount + (isGrowing ? 2 * result.count : 0)
      guard meter.take(count * MemoryLayout<AnalyzedToken>.stride) else { return }
      let added = fitting.flatMap { rule in
        rule.to.filter { !rule.keepsOriginal || $0 != rule.from }
      }
      let keepsOriginal = fitting.contains(where: \.keepsOriginal)
      if isGraph {
        shift += graph(matched, added, keepsOriginal, shift, into: &result)
      } else {
        overlay(matched, added, keepsOriginal, shift, into: &result)
      }
      place += longest
    }
    tokens = result
  }

  /// All ways begin at the same position, and are shown position by position.
  private func overlay(
    _ matched: [AnalyzedToken], _ added: [[[UInt8]]], _ keepsOriginal: Bool, _ shift: Int,
    into result: inout [AnalyzedToken]
  ) {
    let longest = max(matched.count, added.map(\.count).max() ?? 0)
    for offset in 0..<longest {
      if keepsOriginal, offset < matched.count {
        var token = matched[offset]
        token.position += shift
        result.append(token)
      }
      for words in added where offset < words.count {
        var token = synonym(words[offset], matched)
        token.position = matched[0].position + shift + offset
        if words.count == 1 { token.length = matched.count }
        result.append(token)
      }
    }
  }

  /// - Returns: how many positions all that follows moves on.
  private func graph(
    _ matched: [AnalyzedToken], _ added: [[[UInt8]]], _ keepsOriginal: Bool, _ shift: Int,
    into result: inout [AnalyzedToken]
  ) -> Int {
    let start = matched[0].position + shift
    let originals = keepsOriginal ? [matched] : []
    let ways = added.map { $0.map { synonym($0, matched) } } + originals
    // Each way has positions of its own between the first one and the end.
    let end = start + 1 + ways.reduce(0) { $0 + $1.count - 1 }
    var next = start + 1
    var tokens: [AnalyzedToken] = []
    for way in ways {
      var position = start
      for (index, word) in way.enumerated() {
        var token = word
        token.position = position
        let target = index == way.count - 1 ? end : next
        token.length = target - position
        if index < way.count - 1 { next += 1 }
        position = target
        tokens.append(token)
      }
    }
    // Words at the same position keep the order of their ways.
    let order = tokens.indices.sorted {
      (tokens[$0].position, $0) < (tokens[$1].position, $1)
    }
    result += order.map { tokens[$0] }
    return end - start - matched.count
  }

  private func synonym(_ bytes: [UInt8], _ matched: [AnalyzedToken]) -> AnalyzedToken {
    AnalyzedToken(
      bytes: bytes, start: matched[0].start, end: matched[matched.count - 1].end,
      position: matched[0].position, type: "SYNONYM")
  }

  /// Gives words of a graph positions that an index can keep.
  static func flatten(_ tokens: inout [AnalyzedToken], _ meter: AnalysisMeter) {
    guard meter.take(256 * tokens.count) else { return }
    let ending = Dictionary(grouping: tokens) { $0.position + $0.length }
    let positions = Set(tokens.map(\.position)).sorted()
    guard let last = tokens.map({ $0.position + $0.length }).max() else { return }
    // A position counts only if a way of the same length as the longest one needs it.
    var depth: [Int: Int] = [:]
    for position in positions {
      let before = ending[position] ?? []
      depth[position] = (before.compactMap { depth[$0.position].map { $0 + 1 } }.max()) ?? 0
    }
    let ends = ending[last] ?? []
    depth[last] = (ends.compactMap { depth[$0.position].map { $0 + 1 } }.max()) ?? 0
    let offset = positions.first ?? 0
    for index in tokens.indices {
      let token = tokens[index]
      let from = (depth[token.position] ?? 0) + offset
      let to = (depth[token.position + token.length] ?? from - offset + 1) + offset
      tokens[index].position = from
      tokens[index].length = max(1, to - from)
    }
  }
}
