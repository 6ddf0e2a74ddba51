import EngineAPI

/// Splits tokens at punctuation, changes of case, and the edges of numbers: `Wi-Fi4You` has the
/// subwords `Wi`, `Fi`, `4` and `You`.
///
/// `word_delimiter_graph` gives a concatenation the length of its subwords. `word_delimiter` only
/// stacks it on the first of them.
///
/// **Source:** Elasticsearch documentation, "Word delimiter graph token filter".
struct WordDelimiter {
  private struct Kind: OptionSet {
    let rawValue: UInt8

    static let lower = Kind(rawValue: 1)
    static let upper = Kind(rawValue: 2)
    static let digit = Kind(rawValue: 4)
    static let letter: Kind = [.lower, .upper]
  }

  /// A subword, or a concatenation of subwords.
  private struct Part {
    /// The characters of the token that it covers.
    var range: Range<Int>
    var letters: [Unicode.Scalar]
    /// The positions that it spans, relative to the token.
    var nodes: Range<Int>
    var kind: Kind
    var subwordCount = 1
  }

  private let isGraph: Bool
  private let generated: Kind
  private let concatenated: Kind
  private let concatenatesAll: Bool
  private let keepsOriginal: Bool
  private let splitsCase: Bool
  private let splitsNumbers: Bool
  private let removesPossessives: Bool
  private let adjustsOffsets: Bool
  private let skipsKeywords: Bool
  private let protectedWords: WordSet
  private var kinds: [Unicode.Scalar: Kind] = [:]

  init(_ options: Options, isGraph: Bool) throws(SearchError) {
    func kind(_ letters: String, _ digits: String, _ standard: Bool) throws(SearchError) -> Kind {
      let first: Kind = try options.flag(letters) ?? standard ? .letter : []
      return first.union(try options.flag(digits) ?? standard ? .digit : [])
    }
    self.isGraph = isGraph
    generated = try kind("generate_word_parts", "generate_number_parts", true)
    concatenated = try kind("catenate_words", "catenate_numbers", false)
    concatenatesAll = try options.flag("catenate_all") ?? false
    keepsOriginal = try options.flag("preserve_original") ?? false
    splitsCase = try options.flag("split_on_case_change") ?? true
    splitsNumbers = try options.flag("split_on_numerics") ?? true
    removesPossessives = try options.flag("stem_english_possessive") ?? true
    adjustsOffsets = isGraph ? try options.flag("adjust_offsets") ?? true : true
    skipsKeywords = isGraph ? try options.flag("ignore_keywords") ?? false : false
    protectedWords = try WordSet(options, "protected_words", caseOption: "protected_words_case")
    try options.unsupported("type_table_path")
    let names: [String: Kind] = [
      "LOWER": .lower, "UPPER": .upper, "ALPHA": .letter, "DIGIT": .digit,
      "ALPHANUM": [.letter, .digit], "SUBWORD_DELIM": [],
    ]
    for rule in try options.texts("type_table") ?? [] {
      let sides = rule.components(separatedBy: "=>")
      let scalars = Escapes.resolved(sides[0].trimmed).scalars
      guard sides.count == 2, scalars.count == 1, let kind = names[sides[1].trimmed] else {
        try Options.reject(.illegalArgument("Invalid Mapping Rule : [\(rule)]"))
        continue
      }
      kinds[scalars[0]] = kind
    }
  }

  var filter: TokenFilter { TokenFilter(synonymRole: .refused, usesKeywords: true, apply) }

  /// - Returns: an empty set for a delimiter.
  private func kind(of scalar: Unicode.Scalar) -> Kind {
    if let kind = kinds[scalar] { return kind }
    if scalar.value > 0xFFFF { return [.letter, .digit] }
    if scalar.value < 0x100 {
      let properties = scalar.properties
      return properties.isLowercase
        ? .lower : properties.isUppercase ? .upper : scalar.isJavaDigit ? .digit : []
    }
    return switch scalar.properties.generalCategory {
    case .uppercaseLetter: .upper
    case .lowercaseLetter: .lower
    case .titlecaseLetter, .modifierLetter, .otherLetter, .nonspacingMark, .enclosingMark,
      .spacingMark:
      .letter
    case .decimalNumber, .letterNumber, .otherNumber: .digit
    default: []
    }
  }

  private func isBreak(_ before: Kind, _ after: Kind) -> Bool {
    if after.isEmpty { return true }
    guard before.isDisjoint(with: after) else { return false }
    guard before != .digit, after != .digit else { return splitsNumbers }
    return splitsCase && before == .lower
  }

  private func subwords(_ letters: [Unicode.Scalar]) -> [Part] {
    let kinds = letters.map(kind)
    var (parts, start) = ([Part](), 0)
    while start < letters.count {
      guard !kinds[start].isEmpty else {
        start += 1
        continue
      }
      let end =
        (start + 1..<letters.count).first { isBreak(kinds[$0 - 1], kinds[$0]) } ?? letters.count
      let kind = kinds[start].isStrictSubset(of: .letter) ? .letter : kinds[start]
      parts.append(
        Part(range: start..<end, letters: Array(letters[start..<end]), nodes: 0..<1, kind: kind))
      let isPossessive =
        removesPossessives && end + 1 < letters.count && letters[end] == "'"
        && (letters[end + 1] == "s" || letters[end + 1] == "S") && kinds[end - 1] != .digit
        && (end + 2 == letters.count || kinds[end + 2].isEmpty)
      start = isPossessive ? end + 2 : end
    }
    return parts
  }

  /// The subwords and concatenations, by their start and then longest first.
  private func parts(of subwords: [Part]) -> [Part] {
    guard subwords.count > 1 else { return subwords }
    var (parts, node, lastCount) = ([Part](), 0, 0)
    var (run, whole): (Part?, Part?) = (nil, nil)
    func extend(_ joined: inout Part?, _ subword: Part) {
      guard var part = joined.take() else {
        joined = subword
        joined?.nodes = node..<node
        return
      }
      part.letters += subword.letters
      part.range = part.range.lowerBound..<subword.range.upperBound
      part.subwordCount += 1
      joined = part
    }
    func close(_ joined: inout Part?) {
      guard var part = joined.take() else { return }
      // Outside a graph, a concatenation without subwords shares the position before it.
      if !isGraph, node == part.nodes.lowerBound, !parts.isEmpty { part.nodes = node - 1..<node }
      node = max(node, part.nodes.lowerBound + 1)
      (part.nodes, lastCount) = (part.nodes.lowerBound..<node, part.subwordCount)
      if part.subwordCount > 1 || generated.isDisjoint(with: part.kind) { parts.append(part) }
    }
    for var subword in subwords {
      if run?.kind.isDisjoint(with: subword.kind) == true { close(&run) }
      if !concatenated.isDisjoint(with: subword.kind) { extend(&run, subword) }
      if concatenatesAll { extend(&whole, subword) }
      guard !generated.isDisjoint(with: subword.kind) else { continue }
      subword.nodes = node..<node + 1
      parts.append(subword)
      node += 1
    }
    close(&run)
    if subwords.count > lastCount { close(&whole) }
    return parts.sorted { a, b in
      guard a.range.lowerBound == b.range.lowerBound else {
        return a.range.lowerBound < b.range.lowerBound
      }
      return isGraph && a.range.upperBound > b.range.upperBound
    }
  }

  private func apply(_ stream: inout TokenStream, _ meter: AnalysisMeter) {
    var (result, increment) = ([AnalyzedToken](), 0)
    for (index, token) in stream.tokens.enumerated() where meter.reserve(160 * token.bytes.count) {
      let own = stream.increment(at: index)
      increment += own
      let letters = token.bytes.scalars
      let subwords = subwords(letters)
      if subwords.first?.range == letters.indices || protectedWords.contains(token.bytes)
        || skipsKeywords && token.isKeyword || subwords.isEmpty && keepsOriginal
      {
        meter.add(token, increment: increment, to: &result)
        increment = 0
        continue
      }
      // A token that consists only of delimiters leaves a gap only in graph mode.
      if subwords.isEmpty, !isGraph, own == 1, !result.isEmpty { increment -= 1 }
      let parts = parts(of: subwords)
      var node = 0
      if keepsOriginal {
        var original = token
        if isGraph { original.length = parts.map(\.nodes.upperBound).max() ?? 1 }
        meter.add(original, increment: increment, to: &result)
        increment = 0
      }
      let offsets = adjustsOffsets ? stream.characterOffsets(of: token) : nil
      for part in parts {
        var piece = token.with(part.letters.utf8Bytes)
        piece.length = isGraph ? part.nodes.count : 1
        if !isGraph { piece.isKeyword = false }
        if let offsets {
          (piece.start, piece.end) = (
            offsets[part.range.lowerBound], offsets[part.range.upperBound]
          )
        } else if !isGraph, subwords.count == 1, token.end <= stream.text.count,
          case let starts = stream.text[token.start..<token.end].characterStarts,
          part.range.lowerBound < starts.count
        {
          piece.start = starts[part.range.lowerBound]
        }
        // The offsets of a graph never decrease.
        if isGraph, let last = result.last { piece.start = max(piece.start, last.start) }
        piece.end = max(piece.end, piece.start)
        let isFirst = !isGraph && !keepsOriginal && part.range == parts[0].range
        let step = max(0, increment + part.nodes.lowerBound - node)
        meter.add(piece, increment: isFirst ? max(1, step) : step, to: &result)
        (increment, node) = (0, part.nodes.lowerBound)
      }
    }
    stream.tokens = result
  }
}
