/// Matches typed words against a command's syntax, to classify each word and determine what may
/// follow.
///
/// Adjacent options may appear in any order, each at most once. There is no backtracking: a word
/// that equals an option name is matched as that option, and otherwise as the next value. Redis
/// parses commands the same way, except for values that look like options.
///
/// **Source:** redis-cli's hint matching since 7.2, `matchArgs` in redis-cli.c.
struct SyntaxWalk {
  /// The syntactic role of a word.
  enum Role: UInt8 {
    case option, key, value
  }

  let syntax: CommandSyntax
  private let words: ArraySlice<Word>
  /// Whether the command is complete, so that `[key ...]` must leave words for the required
  /// arguments after it.
  private let isComplete: Bool
  private var position: Int
  /// The number of keys still expected after a `numkeys` argument.
  private var keysLeft: Int?
  /// The role of each matched word. Shorter than `words` after a mismatch.
  private(set) var roles: [Role] = []
  /// The syntax nodes that may still follow, in order.
  private(set) var rest: [Int] = []
  /// Whether a word failed to match the syntax.
  private(set) var isMismatch = false

  init(_ syntax: CommandSyntax, _ words: ArraySlice<Word>, isComplete: Bool) {
    self.syntax = syntax
    self.words = words
    self.isComplete = isComplete
    position = words.startIndex
    roles.reserveCapacity(words.count)
    walkSequence(from: syntax.first)
    if position < words.endIndex { isMismatch = true }
  }

  /// The remaining syntax, as hint text.
  var restText: String { rest.map(syntax.string).joined(separator: " ") }

  /// The literal and argument nodes that can match the next word.
  var expected: [Int] {
    var beginnings: [Int] = []
    for node in rest {
      syntax.collectFirstSet(of: node, into: &beginnings)
      if !syntax.isOptional(node) { break }
    }
    return beginnings
  }

  private var isAtEnd: Bool { position == words.endIndex }

  /// Matches a node and its later siblings.
  private mutating func walkSequence(from first: Int) {
    var node = first
    while node >= 0, !isMismatch {
      if syntax.isOptional(node) {
        node = walkOptions(from: node)
        continue
      }
      if isAtEnd { rest.append(node) } else { walk(node) }
      node = syntax.nodes[node].nextSibling
    }
  }

  /// Matches one node. At least one word must remain.
  private mutating func walk(_ node: Int) {
    let word = words[position]
    switch syntax.nodes[node].kind {
    case .literal:
      if syntax.isLiteral(node, word) { take(.option) } else { isMismatch = true }
    case .argument: takeArgument(node, word)
    case .sequence: walkSequence(from: syntax.nodes[node].firstChild)
    case .optional, .repeated: walkSequence(from: syntax.nodes[node].firstChild)
    case .choice:
      // Match only the chosen node, because its siblings are the other alternatives.
      if let node = alternative(of: node, for: word) { walk(node) } else { isMismatch = true }
    }
  }

  private mutating func take(_ role: Role) {
    roles.append(role)
    position += 1
  }

  private mutating func takeArgument(_ node: Int, _ word: Word) {
    let isKey = syntax.nodes[node].isKey
    if isKey, let count = keysLeft { keysLeft = count - 1 }
    if !isKey, syntax.text[syntax.nodes[node].text].elementsEqual("numkeys".utf8) {
      keysLeft = word.integer.map { Int(truncatingIfNeeded: $0) }
    }
    take(isKey ? .key : .value)
  }

  private func alternative(of choice: Int, for word: Word) -> Int? {
    var fallback: Int?
    var node = syntax.nodes[choice].firstChild
    while node >= 0 {
      if syntax.beginsWithLiteral(node, with: word) { return node }
      if fallback == nil, syntax.beginsWithArgument(node) { fallback = node }
      node = syntax.nodes[node].nextSibling
    }
    return fallback
  }

  // MARK: - Options

  /// Matches a run of adjacent options, in the order they were typed.
  /// - Returns: the sibling after the options, or -1.
  private mutating func walkOptions(from first: Int) -> Int {
    var follower = first
    while follower >= 0, syntax.isOptional(follower) {
      follower = syntax.nodes[follower].nextSibling
    }
    // A bit mask of the options already matched.
    var used: UInt64 = 0
    while !isAtEnd, !isMismatch {
      guard let (node, bit) = option(from: first, to: follower, used) else { break }
      let start = position
      walkSequence(from: inner(node))
      if position == start { isMismatch = true }
      if syntax.nodes[node].kind == .optional { used |= bit }
    }
    guard isAtEnd, !isMismatch else { return follower }
    var bit: UInt64 = 1
    var node = first
    while node != follower {
      if used & bit == 0, mayRepeat(node) { rest.append(node) }
      node = syntax.nodes[node].nextSibling
      bit &<<= 1
    }
    return follower
  }

  /// The first node inside a bracketed group.
  private func inner(_ node: Int) -> Int { syntax.nodes[node].firstChild }

  /// Finds the unused option that starts with the next word.
  private func option(from first: Int, to follower: Int, _ used: UInt64) -> (Int, UInt64)? {
    let word = words[position]
    var withArgument: (Int, UInt64)?
    var bit: UInt64 = 1
    var node = first
    while node != follower {
      if used & bit == 0 {
        if syntax.beginsWithLiteral(node, with: word) { return (node, bit) }
        if withArgument == nil, canMatchValue(node, before: follower) { withArgument = (node, bit) }
      }
      node = syntax.nodes[node].nextSibling
      bit &<<= 1
    }
    if follower >= 0, syntax.beginsWithLiteral(follower, with: word) { return nil }
    return withArgument
  }

  /// Whether a word that is not an option name can be the first value of the optional `node`.
  private func canMatchValue(_ node: Int, before follower: Int) -> Bool {
    guard syntax.beginsWithArgument(node), mayRepeat(node) else { return false }
    if follower < 0 || syntax.nodes[node].kind == .repeated && !isComplete { return true }
    return words.endIndex - position > syntax.wordCountMin(from: follower)
  }

  /// Whether `[key ...]` can repeat. False once `numkeys` keys have been matched.
  private func mayRepeat(_ node: Int) -> Bool {
    guard let keysLeft, syntax.nodes[node].kind == .repeated, syntax.nodes[inner(node)].isKey
    else { return true }
    return keysLeft > 0
  }
}
