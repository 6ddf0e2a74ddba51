import EngineAPI

extension QueryCompiler {
  func simpleQueryString(_ options: Options, _ boost: Float) throws(SearchError) -> Plan {
    guard let text = try options.text("query") else {
      throw .parsing("[simple_query_string] query text missing")
    }
    var search = try StringSearch(self, try options.texts("fields") ?? [], options)
    search.query.combine(by: .most)
    search.phraseTieBreaker = 0
    let parser = SimpleQueryParser(search, try .init(options), boost: boost)
    let minimum = try MinimumMatch(options)
    if text.trimmed == "*" { return .all(score: boost) }
    guard let plan = try parser.group(Array(text.unicodeScalars)[...]) else { return .nothing }
    return minimum?.applied(to: plan) ?? plan
  }
}

/// Parses `quick + (fox | dog) -cat "brown bear"~2 jum*` into a plan. There are no syntax errors: a
/// misplaced operator is ignored.
///
/// Operators apply from left to right, so `a | b + c` is `(a | b) + c`.
///
/// **Source:** the syntax of Lucene's simple query parser.
private struct SimpleQueryParser {
  typealias Text = ArraySlice<Unicode.Scalar>

  /// The operators that are enabled, with the bit values that Elasticsearch accepts as a number.
  struct Flags: OptionSet {
    let rawValue: Int

    static let and = Flags(rawValue: 1)
    static let not = Flags(rawValue: 2)
    static let or = Flags(rawValue: 4)
    static let prefix = Flags(rawValue: 8)
    static let phrase = Flags(rawValue: 16)
    static let precedence = Flags(rawValue: 32)
    static let escape = Flags(rawValue: 64)
    static let whitespace = Flags(rawValue: 128)
    static let fuzzy = Flags(rawValue: 256)
    static let near = Flags(rawValue: 512)

    private static let named: [Substring: Flags] = [
      "ALL": Flags(rawValue: -1), "NONE": [], "AND": and, "NOT": not, "OR": or, "PREFIX": prefix,
      "PHRASE": phrase, "PRECEDENCE": precedence, "ESCAPE": escape, "WHITESPACE": whitespace,
      "FUZZY": fuzzy, "NEAR": near, "SLOP": near,
    ]

    init(rawValue: Int) { self.rawValue = rawValue }

    init(_ options: Options) throws(SearchError) {
      let text = try options.text("flags") ?? ""
      self.init(rawValue: text.isEmpty ? -1 : Int(text) ?? 0)
      for name in text.uppercased().split(separator: "|") where Int(text) == nil {
        if let flag = Self.named[name] {
          formUnion(flag)
        } else {
          try Options.reject(.illegalArgument("Unknown simple_query_string flag [\(name)]"))
        }
      }
    }
  }

  /// The clauses of a group so far.
  private struct Chain {
    private var clauses: [Plan] = []
    private var needsAll = false
    private var nestingDepth = 0
    /// The operator that was read since the last clause.
    var nextNeedsAll: Bool?

    var plan: Plan? {
      clauses.count > 1
        ? .bool(needsAll ? .init(must: clauses) : .init(should: clauses)) : clauses.first
    }

    mutating func set(needsAll: Bool) {
      if nextNeedsAll == nil, !clauses.isEmpty { nextNeedsAll = needsAll }
    }

    mutating func add(_ clause: Plan, needsAllByDefault: Bool) throws(SearchError) {
      let next = nextNeedsAll ?? needsAllByDefault
      if next != needsAll, clauses.count > 1, let plan {
        clauses = [plan]
        nestingDepth += 1
      }
      guard nestingDepth <= 100 else { throw SimpleQueryParser.nestingError }
      clauses.append(clause)
      (needsAll, nextNeedsAll) = (next, nil)
    }
  }

  private static var nestingError: SearchError {
    .illegalArgument("The query is nested deeper than 100")
  }

  private let search: StringSearch
  private let flags: Flags
  private let boost: Float

  init(_ search: StringSearch, _ flags: Flags, boost: Float) {
    (self.search, self.flags, self.boost) = (search, flags, boost)
  }

  /// The operator that a character represents, if it is enabled and ends a word.
  private func separator(_ scalar: Unicode.Scalar) -> Flags? {
    let flag: Flags? =
      switch scalar {
      case "\"": .phrase
      case "|": .or
      case "+": .and
      case "(", ")": .precedence
      case " ", "\t", "\n", "\r": .whitespace
      default: nil
      }
    return flag.flatMap { flags.contains($0) ? $0 : nil }
  }

  func group(_ text: Text, depth: Int = 0) throws(SearchError) -> Plan? {
    guard depth <= 20 else { throw Self.nestingError }
    var (rest, chain, isNegated) = (text, Chain(), false)
    while let next = rest.first {
      if next == "-", flags.contains(.not) {
        isNegated.toggle()
        rest.removeFirst()
        continue
      }
      let highlighted = isNegated ? search.compiler.traces.terms : nil
      var clause: Plan?
      if let flag = separator(next) {
        rest.removeFirst()
        if flag == .and || flag == .or { chain.set(needsAll: flag == .and) }
        if next == "(" || next == "\"", let inner = try enclosed(&rest, isPhrase: next == "\"") {
          if inner.isEmpty { chain.nextNeedsAll = nil }
          clause = next == "(" ? try group(inner, depth: depth + 1) : try phrase(inner, &rest)
        }
      } else {
        clause = try word(&rest)
      }
      if let highlighted { search.compiler.traces.terms = highlighted }
      if let clause {
        let negation = Plan.bool(.init(should: [.all(score: boost)], not: [clause]))
        try chain.add(isNegated ? negation : clause, needsAllByDefault: search.query.needsAll)
      }
      isNegated = false
    }
    return chain.plan
  }

  /// Reads through the closing quote or parenthesis.
  /// - Returns: nil, having read nothing, if there is none.
  private func enclosed(_ rest: inout Text, isPhrase: Bool) throws(SearchError) -> Text? {
    try PlanRunner.poll(search.compiler.context.budget, taking: rest.count)
    var (position, depth) = (rest.startIndex, 1)
    while position < rest.endIndex {
      switch rest[position] {
      case "\\" where flags.contains(.escape): position += 1
      case "(" where !isPhrase: depth += 1
      case isPhrase ? "\"" : ")": depth -= 1
      default: break
      }
      if depth == 0 {
        defer { rest = rest[(position + 1)...] }
        return rest[..<position]
      }
      position += 1
    }
    return nil
  }

  private func phrase(_ text: Text, _ rest: inout Text) throws(SearchError) -> Plan? {
    var (words, inner) = ("", text)
    while let next = inner.popFirst() {
      let isEscape = next == "\\" && flags.contains(.escape)
      if let own = isEscape ? inner.popFirst() : next { words.unicodeScalars.append(own) }
    }
    let slop = rest.first == "~" && flags.contains(.near) ? distance(&rest) : 0
    return words.isEmpty ? nil : try search.phrase(words, slop: slop, boost)
  }

  private func word(_ rest: inout Text) throws(SearchError) -> Plan? {
    var (word, isPrefix) = ("", false)
    while let next = rest.first, separator(next) == nil {
      if next == "~", !word.isEmpty, flags.contains(.fuzzy) {
        let distance = distance(&rest)
        guard distance > 0 else { return try search.words(word, boost) }
        return try search.fuzzy(word, distance: "\(distance)", boost)
      }
      rest.removeFirst()
      isPrefix = next == "*" && !word.isEmpty && flags.contains(.prefix)
      let isEscape = next == "\\" && flags.contains(.escape)
      if let own = isEscape ? rest.popFirst() : next { word.unicodeScalars.append(own) }
    }
    if isPrefix { return try search.pattern(.prefix, String(word.dropLast()), boost) }
    return word.isEmpty ? nil : try search.words(word, boost)
  }

  /// The number after a tilde: 2 if there is none, and 0 if it is malformed.
  private func distance(_ rest: inout Text) -> Int {
    let digits = rest.dropFirst().prefix { separator($0) == nil }
    rest = rest.dropFirst(1 + digits.count)
    return digits.isEmpty ? 2 : max(0, Int(Int32(String(String.UnicodeScalarView(digits))) ?? 0))
  }
}
