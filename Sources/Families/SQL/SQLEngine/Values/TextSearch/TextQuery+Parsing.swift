import EngineAPI
import SQLSyntax

/// Parses the operator syntax of `tsquery`. The caller decides how each word is normalized.
extension TextQuery {
  /// - Throws: 42601.
  init(parsing text: [UInt8]) throws(EngineError) {
    try self.init(parsing: text) { (word) in Subquery(node: .word(word)) }
  }

  /// A subquery after stop word removal. Removed words leave gaps before and after it, which add to
  /// phrase distances.
  struct Subquery {
    var node: Node?
    var before = 0
    var after = 0
    /// The nesting depth of its operators.
    var depth = 0
  }

  /// - Parameter make: converts each word of the text to a subquery.
  init(parsing text: [UInt8], _ make: @escaping (Word) throws(EngineError) -> Subquery)
    throws(EngineError)
  {
    // The text may exceed the limit on its words, because it also has quotes, operators and
    // weights.
    guard text.count <= 16 * Self.textSizeMaxBytes else { throw Self.tooLarge }
    var parser = Parser(scanner: LexemeScanner(text, isQuery: true), text: text, make: make)
    parser.scanner.skipBlanks()
    guard parser.scanner.current != nil else {
      self.init(nil)
      return
    }
    let part = try parser.alternatives(depth: 0)
    parser.scanner.skipBlanks()
    guard parser.scanner.current == nil else { throw parser.scanner.error }
    self.init(part.node)
  }

  private struct Parser {
    /// The parser's recursion limit, far above any realistic query.
    private static let depthMax = 1000

    var scanner: LexemeScanner
    let text: [UInt8]
    let make: (Word) throws(EngineError) -> Subquery

    private var noOperand: EngineError {
      .sql(.syntaxError, "no operand in tsquery: \"\(String(decoding: text, as: UTF8.self))\"")
    }

    mutating func alternatives(depth: Int) throws(EngineError) -> Subquery {
      guard depth < Self.depthMax else { throw .stackExhausted() }
      var parts = [try conjunction(depth)]
      while take("|") { parts.append(try conjunction(depth)) }
      return TextQuery.combined(parts) { .or($0, $1) }
    }

    private mutating func conjunction(_ depth: Int) throws(EngineError) -> Subquery {
      var parts = [try phrase(depth)]
      while take("&") { parts.append(try phrase(depth)) }
      return TextQuery.combined(parts) { .and($0, $1) }
    }

    private mutating func phrase(_ depth: Int) throws(EngineError) -> Subquery {
      var left = try operand(depth)
      while let distance = try phraseOperator() {
        left = try TextQuery.following(left, try operand(depth), distance: distance)
      }
      return left
    }

    private mutating func operand(_ depth: Int) throws(EngineError) -> Subquery {
      if take("!") {
        guard depth < Self.depthMax else { throw .stackExhausted() }
        var part = try operand(depth + 1)
        part.node = part.node.map { .not($0) }
        return part
      }
      if take("(") {
        let part = try alternatives(depth: depth + 1)
        guard take(")") else { throw scanner.error }
        return part
      }
      scanner.skipBlanks()
      guard let byte = scanner.current, !Array("&|)".utf8).contains(byte) else { throw noOperand }
      guard let lexeme = try scanner.next() else { throw noOperand }
      var word = Word(lexeme: lexeme)
      if scanner.current == UInt8(ascii: ":") {
        scanner.advance()
        while let letter = scanner.current {
          if letter == UInt8(ascii: "*") {
            word.isPrefix = true
          } else if let weight = try? TextVector.weight(letter) {
            word.weights |= 1 << weight
          } else {
            break
          }
          scanner.advance()
        }
      }
      return try make(word)
    }

    private mutating func take(_ mark: Unicode.Scalar) -> Bool {
      scanner.skipBlanks()
      guard scanner.current == UInt8(mark.value) else { return false }
      scanner.advance()
      return true
    }

    /// Parses `<->` or `<N>`, and returns the distance.
    private mutating func phraseOperator() throws(EngineError) -> Int? {
      guard take("<") else { return nil }
      var digits: [UInt8] = []
      while let byte = scanner.current, byte != UInt8(ascii: ">") {
        digits.append(byte)
        scanner.advance()
      }
      scanner.advance()
      if digits == [UInt8(ascii: "-")] { return 1 }
      guard digits.allSatisfy(ASCII.isDigit),
        let distance = Int(String(decoding: digits, as: UTF8.self))
      else { throw scanner.error }
      guard distance <= TextQuery.distanceMax else {
        throw .invalidParameter(
          "distance in phrase operator must be an integer value between zero and "
            + "\(TextQuery.distanceMax) inclusive")
      }
      return distance
    }
  }

  // MARK: - Stop word removal

  /// Combines subqueries pairwise into a balanced tree, which stays shallow even for a million of
  /// them.
  static func combined(_ parts: [Subquery], _ make: (Node, Node) -> Node) -> Subquery {
    var parts = parts
    while parts.count > 1 {
      var pairs: [Subquery] = []
      pairs.reserveCapacity(parts.count / 2 + 1)
      for index in stride(from: 0, to: parts.count - 1, by: 2) {
        pairs.append(combined(parts[index], parts[index + 1], make))
      }
      if parts.count % 2 == 1 { pairs.append(parts[parts.count - 1]) }
      parts = pairs
    }
    return parts.first ?? Subquery(node: nil)
  }

  private static func combined(_ a: Subquery, _ b: Subquery, _ make: (Node, Node) -> Node)
    -> Subquery
  {
    switch (a.node, b.node) {
    case (nil, nil):
      let distance = max(a.before, b.before)
      return Subquery(node: nil, before: distance, after: distance)
    case (nil, _?): return b
    case (_?, nil): return a
    case (let left?, let right?):
      return Subquery(node: make(left, right), depth: max(a.depth, b.depth) + 1)
    }
  }

  /// - Throws: 54000.
  static func following(_ a: Subquery, _ b: Subquery, distance: Int) throws(EngineError) -> Subquery
  {
    let depth = max(a.depth, b.depth) + 1
    guard depth <= depthMax else { throw tooLarge }
    switch (a.node, b.node) {
    case (nil, nil):
      let total = a.before + distance + b.before
      return Subquery(node: nil, before: total, after: total)
    case (nil, _?):
      return Subquery(
        node: b.node, before: a.before + distance + b.before, after: b.after, depth: b.depth)
    case (_?, nil):
      return Subquery(
        node: a.node, before: a.before, after: a.after + distance + b.after, depth: a.depth)
    case (let left?, let right?):
      return Subquery(
        node: .phrase(left, right, distance: distance + a.after + b.before), before: a.before,
        after: b.after, depth: depth)
    }
  }
}
