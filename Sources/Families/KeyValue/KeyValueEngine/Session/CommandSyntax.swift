/// The argument grammar of a command, parsed from the notation of the Redis manual.
///
///     key value [NX | XX] [GET] [EX seconds | KEEPTTL]
///
///     sequence ─► key ─► value ─► optional ─► optional ─► optional
///                                    │           │           │
///                                  choice       GET        choice
///                                  NX, XX                sequence, KEEPTTL
///                                                        EX, seconds
///
/// `[…]` is optional, `<…>` groups, `|` separates alternatives, and `[x ...]` repeats any number of
/// times. A word without lowercase letters is a literal; any other word is a placeholder for a
/// value.
///
/// The nodes are stored in one array and linked by index, so traversal does not allocate.
struct CommandSyntax: Sendable {
  enum Kind: UInt8, Sendable {
    case literal, argument, sequence, choice, optional, repeated
  }

  struct Node: Sendable {
    var kind: Kind
    /// The node's range in `text`, including its brackets.
    var text: Range<Int>
    /// Whether the argument is a key.
    var isKey = false
    /// The index of the first child, or -1.
    var firstChild = -1
    var nextSibling = -1
  }

  let text: [UInt8]
  private(set) var nodes: [Node] = []
  /// The index of the root node, or -1 if the command takes no arguments.
  private(set) var root = -1

  init(_ syntax: String) {
    text = Array(syntax.utf8)
    nodes.reserveCapacity(text.count / 5)
    var offset = 0
    root = parse(from: &offset).node
  }

  /// The first node of the outermost sequence.
  var first: Int {
    root >= 0 && nodes[root].kind == .sequence ? nodes[root].firstChild : root
  }

  func string(_ node: Int) -> String { String(decoding: text[nodes[node].text], as: UTF8.self) }

  /// Whether a node can match zero words.
  func isOptional(_ node: Int) -> Bool {
    nodes[node].kind == .optional || nodes[node].kind == .repeated
  }

  // MARK: - Parsing

  /// The placeholder names that denote keys in the Redis manual.
  private static let keyNames: Set<String> = [
    "key", "key1", "key2", "newkey", "source", "destination", "src", "dst", "destkey", "sourcekey",
  ]

  /// Parses alternatives up to a closing bracket or the end.
  /// - Returns: the node (-1 if empty), and whether it ended with `...`.
  private mutating func parse(from offset: inout Int) -> (node: Int, isRepeated: Bool) {
    var alternatives: [Int] = []
    var items: [Int] = []
    var isRepeated = false
    while offset < text.count {
      let byte = text[offset]
      if byte == UInt8(ascii: "]") || byte == UInt8(ascii: ">") { break }
      switch byte {
      case 0x20: offset += 1
      case UInt8(ascii: "|"):
        offset += 1
        alternatives.append(join(items, as: .sequence))
        items.removeAll()
      case UInt8(ascii: "["), UInt8(ascii: "<"):
        if let item = parseGroup(from: &offset) { items.append(item) }
      default:
        if let word = parseWord(from: &offset) {
          items.append(word)
        } else {
          isRepeated = true
        }
      }
    }
    let last = join(items, as: .sequence)
    guard !alternatives.isEmpty else { return (last, isRepeated) }
    return (join(alternatives + [last], as: .choice), isRepeated)
  }

  /// Parses a bracketed group.
  private mutating func parseGroup(from offset: inout Int) -> Int? {
    let start = offset
    let mayBeLeftOut = text[start] == UInt8(ascii: "[")
    offset += 1
    let (inner, isRepeated) = parse(from: &offset)
    offset += 1
    guard inner >= 0 else { return nil }
    let whole = start..<min(offset, text.count)
    guard mayBeLeftOut else {
      nodes[inner].text = whole
      return inner
    }
    nodes.append(Node(kind: isRepeated ? .repeated : .optional, text: whole, firstChild: inner))
    return nodes.count - 1
  }

  /// - Returns: nil for `...`.
  private mutating func parseWord(from offset: inout Int) -> Int? {
    let start = offset
    var hasSmallLetter = false
    while offset < text.count {
      let byte = text[offset]
      if byte == 0x20 || byte == UInt8(ascii: "]") || byte == UInt8(ascii: ">") { break }
      if byte >= UInt8(ascii: "a"), byte <= UInt8(ascii: "z") { hasSmallLetter = true }
      offset += 1
    }
    let word = String(decoding: text[start..<offset], as: UTF8.self)
    if word == "..." { return nil }
    nodes.append(
      Node(
        kind: hasSmallLetter ? .argument : .literal, text: start..<offset,
        isKey: hasSmallLetter && Self.keyNames.contains(word)))
    return nodes.count - 1
  }

  /// Joins nodes under a new parent. A single node is returned unchanged.
  private mutating func join(_ items: [Int], as kind: Kind) -> Int {
    guard let first = items.first, let last = items.last else { return -1 }
    guard items.count > 1 else { return first }
    for (item, next) in zip(items, items.dropFirst()) { nodes[item].nextSibling = next }
    let text = nodes[first].text.lowerBound..<nodes[last].text.upperBound
    nodes.append(Node(kind: kind, text: text, firstChild: first))
    return nodes.count - 1
  }

  // MARK: - FIRST sets

  /// Whether a node can begin with the literal `word`.
  func beginsWithLiteral(_ node: Int, with word: Word) -> Bool {
    switch nodes[node].kind {
    case .literal: return isLiteral(node, word)
    case .argument: return false
    case .optional, .repeated: return beginsWithLiteral(nodes[node].firstChild, with: word)
    case .sequence, .choice:
      let isSequence = nodes[node].kind == .sequence
      var child = nodes[node].firstChild
      while child >= 0 {
        if beginsWithLiteral(child, with: word) { return true }
        if isSequence, !isOptional(child) { return false }
        child = nodes[child].nextSibling
      }
      return false
    }
  }

  /// Whether a node can begin with a placeholder.
  func beginsWithArgument(_ node: Int) -> Bool {
    switch nodes[node].kind {
    case .literal: return false
    case .argument: return true
    case .optional, .repeated: return beginsWithArgument(nodes[node].firstChild)
    case .sequence, .choice:
      let isSequence = nodes[node].kind == .sequence
      var child = nodes[node].firstChild
      while child >= 0 {
        if beginsWithArgument(child) { return true }
        if isSequence, !isOptional(child) { return false }
        child = nodes[child].nextSibling
      }
      return false
    }
  }

  /// Collects a node's FIRST set: the literals and placeholders it can begin with.
  func collectFirstSet(of node: Int, into beginnings: inout [Int]) {
    switch nodes[node].kind {
    case .literal, .argument: beginnings.append(node)
    case .optional, .repeated: collectFirstSet(of: nodes[node].firstChild, into: &beginnings)
    case .sequence, .choice:
      let isSequence = nodes[node].kind == .sequence
      var child = nodes[node].firstChild
      while child >= 0 {
        collectFirstSet(of: child, into: &beginnings)
        if isSequence, !isOptional(child) { return }
        child = nodes[child].nextSibling
      }
    }
  }

  /// The minimum number of words that a node and its later siblings match.
  func wordCountMin(from node: Int) -> Int {
    var count = 0
    var sibling = node
    while sibling >= 0 {
      count += wordCountMin(of: sibling)
      sibling = nodes[sibling].nextSibling
    }
    return count
  }

  private func wordCountMin(of node: Int) -> Int {
    switch nodes[node].kind {
    case .literal, .argument: return 1
    case .optional, .repeated: return 0
    case .sequence: return wordCountMin(from: nodes[node].firstChild)
    case .choice:
      var least = Int.max
      var child = nodes[node].firstChild
      while child >= 0 {
        least = min(least, wordCountMin(of: child))
        child = nodes[child].nextSibling
      }
      return least
    }
  }

  /// Whether `node` is a literal equal to `word`, ignoring case.
  func isLiteral(_ node: Int, _ word: Word) -> Bool {
    let range = nodes[node].text
    guard nodes[node].kind == .literal, word.count == range.count else { return false }
    var index = 0
    while index < word.count {
      var byte = word[index]
      if byte >= UInt8(ascii: "a"), byte <= UInt8(ascii: "z") { byte &-= 0x20 }
      if byte != text[range.lowerBound + index] { return false }
      index += 1
    }
    return true
  }
}
