/// What `q=` and `query_string` are written in: `title:fox AND (quick OR "brown dog"~2) -cat`.
///
/// **Source:** Lucene's classic query parser, whose AND and OR make clauses necessary or not, and
/// don't bind one tighter than the other.
struct QueryStringParser {
  indirect enum Node {
    /// Words, or a pattern, in a field or in those that are looked into anyway.
    case words(field: String?, String)
    case phrase(field: String?, String, slop: Int)
    case prefix(field: String?, String)
    case wildcard(field: String?, String)
    case fuzzy(field: String?, String, distance: String)
    case regexp(field: String?, String)
    case range(field: String?, low: String?, high: String?, includesLow: Bool, includesHigh: Bool)
    case exists(String)
    case all
    case group([Clause])
    case boosted(Node, Float)
  }

  struct Clause {
    var node: Node
    var role: Role
  }

  enum Role { case must, should, not }

  private let scalars: [Unicode.Scalar]
  private var place = 0
  private var depth = 0
  private let needsAll: Bool

  private init(_ text: String, needsAll: Bool) {
    scalars = Array(text.unicodeScalars)
    self.needsAll = needsAll
  }

  static func parse(_ text: String, needsAll: Bool) throws(SearchFault) -> Node {
    var parser = QueryStringParser(text, needsAll: needsAll)
    let clauses = try parser.clauses(field: nil)
    guard parser.place == parser.scalars.count else { throw parser.fault() }
    return .group(clauses)
  }

  private func fault() -> SearchFault {
    .parsing("Failed to parse query [\(scalars.reduce(into: "") { $0.unicodeScalars.append($1) })]")
  }

  private var peek: Unicode.Scalar? { place < scalars.count ? scalars[place] : nil }

  private mutating func skipBlanks() {
    while let next = peek, next.properties.isWhitespace { place += 1 }
  }

  private mutating func skip(_ scalar: Unicode.Scalar) -> Bool {
    guard peek == scalar else { return false }
    place += 1
    return true
  }

  /// Whether a word stands here, with a blank or a bracket behind it.
  private mutating func skip(word: String) -> Bool {
    let wanted = Array(word.unicodeScalars)
    guard scalars[place...].starts(with: wanted) else { return false }
    let end = place + wanted.count
    guard
      end == scalars.count || scalars[end].properties.isWhitespace || scalars[end] == "("
        || wanted[0] == "&" || wanted[0] == "|"
    else { return false }
    place = end
    return true
  }

  private mutating func clauses(field: String?) throws(SearchFault) -> [Clause] {
    depth += 1
    defer { depth -= 1 }
    guard depth < 100 else { throw fault() }
    var clauses: [Clause] = []
    while true {
      skipBlanks()
      guard let next = peek, next != ")" else { return clauses }
      var (isAnd, isOr) = (false, false)
      if !clauses.isEmpty {
        isAnd = skip(word: "AND") || skip(word: "&&")
        isOr = !isAnd && (skip(word: "OR") || skip(word: "||"))
        skipBlanks()
      }
      var role: Role?
      if skip(word: "NOT") || skip("!") || skip("-") {
        role = .not
      } else if skip("+") {
        role = .must
      }
      skipBlanks()
      let node = try clause(field: field)
      if isAnd, let last = clauses.indices.last, clauses[last].role == .should {
        clauses[last].role = .must
      }
      if needsAll, isOr, let last = clauses.indices.last, clauses[last].role == .must {
        clauses[last].role = .should
      }
      let standard: Role = needsAll ? (isOr ? .should : .must) : (isAnd ? .must : .should)
      clauses.append(Clause(node: node, role: role ?? standard))
    }
  }

  private mutating func clause(field outer: String?) throws(SearchFault) -> Node {
    guard let first = peek else { throw fault() }
    var field = outer
    let start = place
    if first != "(", first != "\"", first != "/", first != "[", first != "{" {
      let name = word(isName: true)
      if !name.text.isEmpty, skip(":") { field = name.text } else { place = start }
    }
    skipBlanks()
    if field == "_exists_" { return .exists(word().text) }
    var node = try value(field: field)
    if skip("^") {
      guard let boost = Float(word().text) else { throw fault() }
      node = .boosted(node, boost)
    }
    return node
  }

  private mutating func value(field: String?) throws(SearchFault) -> Node {
    switch peek {
    case "(":
      place += 1
      let inner = try clauses(field: field)
      guard skip(")") else { throw fault() }
      return .group(inner)
    case "\"":
      let text = try quoted("\"")
      let slop = skip("~") ? Int(word().text) ?? 0 : 0
      return .phrase(field: field, text, slop: slop)
    case "/": return .regexp(field: field, try quoted("/"))
    case "[", "{": return try range(field: field)
    case ">", "<":
      let isUpper = skip("<")
      if !isUpper { place += 1 }
      let includes = skip("=")
      let bound = word().text
      return .range(
        field: field, low: isUpper ? nil : bound, high: isUpper ? bound : nil,
        includesLow: includes, includesHigh: includes)
    default: break
    }
    let (text, hasWildcard) = word()
    guard !text.isEmpty else { throw fault() }
    if skip("~") { return .fuzzy(field: field, text, distance: word().text) }
    if text == "*", hasWildcard { return field.map { $0 == "*" ? .all : .exists($0) } ?? .all }
    guard hasWildcard else { return .words(field: field, text) }
    let isPrefix = text.hasSuffix("*") && !text.dropLast().contains { $0 == "*" || $0 == "?" }
    return isPrefix ? .prefix(field: field, String(text.dropLast())) : .wildcard(field: field, text)
  }

  /// A word up to a blank or a sign that means something; behind a backslash any sign is a letter.
  private mutating func word(isName: Bool = false) -> (text: String, hasWildcard: Bool) {
    var text = ""
    var hasWildcard = false
    while let next = peek {
      if next == "\\", place + 1 < scalars.count {
        text.unicodeScalars.append(scalars[place + 1])
        place += 2
        continue
      }
      guard !next.properties.isWhitespace, !"()\"^~:[]{}".unicodeScalars.contains(next) else {
        break
      }
      hasWildcard = hasWildcard || next == "*" || next == "?"
      text.unicodeScalars.append(next)
      place += 1
    }
    return (text, hasWildcard)
  }

  private mutating func quoted(_ mark: Unicode.Scalar) throws(SearchFault) -> String {
    place += 1
    var text = ""
    while let next = peek, next != mark {
      if next == "\\", place + 1 < scalars.count {
        if mark == "/", scalars[place + 1] != "/" { text += "\\" }
        place += 1
      }
      text.unicodeScalars.append(scalars[place])
      place += 1
    }
    guard skip(mark) else { throw fault() }
    return text
  }

  private mutating func range(field: String?) throws(SearchFault) -> Node {
    let includesLow = skip("[")
    if !includesLow { place += 1 }
    func bound(_ parser: inout QueryStringParser) throws(SearchFault) -> String? {
      parser.skipBlanks()
      if parser.peek == "\"" { return try parser.quoted("\"") }
      var text = ""
      while let next = parser.peek, !next.properties.isWhitespace, next != "]", next != "}" {
        text.unicodeScalars.append(next)
        parser.place += 1
      }
      return text == "*" ? nil : text
    }
    let low = try bound(&self)
    skipBlanks()
    guard skip(word: "TO") else { throw fault() }
    let high = try bound(&self)
    skipBlanks()
    let includesHigh = skip("]")
    guard includesHigh || skip("}") else { throw fault() }
    return .range(
      field: field, low: low, high: high, includesLow: includesLow, includesHigh: includesHigh)
  }
}
