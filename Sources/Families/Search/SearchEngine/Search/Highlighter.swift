import EngineAPI

/// Marks in a text what was looked for: `the <em>quick</em> fox`.
struct Highlighter {
  /// How one field is shown.
  private struct Options {
    var before: String
    var after: String
    var fragmentSize: Int
    var fragmentCount: Int
    var noMatchSize: Int
    var isPlain: Bool
    var isOrderedByScore: Bool
    var needsOwnField: Bool
    var wanted: [String: [HighlightTerm]]
  }

  private let compiler: QueryCompiler
  private var fields: [(pattern: String, options: Options)] = []

  init(_ request: JSON, _ compiler: QueryCompiler) throws(SearchFault) {
    self.compiler = compiler
    let members = request["fields"]?.list.flatMap(\.members) ?? []
    for member in members {
      func option(_ name: String) -> JSON? { member.value[name] ?? request[name] }
      var wanted = compiler.wanted
      if let query = option("highlight_query") {
        let own = QueryCompiler(compiler.index, compiler.readers, compiler.context)
        _ = try own.compile(query)
        wanted = own.wanted
      }
      let type = option("type")?.text ?? "unified"
      guard ["unified", "plain", "fvh"].contains(type) else {
        throw .illegalArgument(
          "unknown highlighter type [\(type)] for the field [\(member.name)]")
      }
      fields.append(
        (
          member.name,
          Options(
            before: option("pre_tags")?.list.first?.text ?? "<em>",
            after: option("post_tags")?.list.first?.text ?? "</em>",
            fragmentSize: option("fragment_size")?.int ?? 100,
            fragmentCount: option("number_of_fragments")?.int ?? 5,
            noMatchSize: option("no_match_size")?.int ?? 0, isPlain: type == "plain",
            isOrderedByScore: option("order")?.text == "score",
            needsOwnField: option("require_field_match")?.bool ?? true, wanted: wanted)
        ))
    }
  }

  /// An object of a document as if it were the whole, so that its fields have their names.
  static func wrapped(_ object: JSON, _ path: String) -> JSON {
    path.split(separator: ".").reversed().reduce(object) { inner, name in
      .object([.init(String(name), inner)])
    }
  }

  func highlight(_ source: JSON) throws(SearchFault) -> [JSON.Member] {
    var result: [JSON.Member] = []
    let mapping = compiler.mapping
    for (pattern, options) in fields {
      for name in mapping.names(matching: pattern) {
        guard let field = mapping.field(name), field.type.isText || field.type.isKeyword,
          !field.isPrefixField, result.allSatisfy({ $0.name != name })
        else { continue }
        let terms =
          options.needsOwnField
          ? options.wanted[field.name] ?? [] : options.wanted.values.flatMap { $0 }
        let texts = HitWriter.values(source, mapping.sourcePath(of: field)[...])
          .compactMap(\.text).filter { $0.utf16.count <= field.ignoreAbove }
        let fragments = try fragments(of: texts, field, terms, options)
        if !fragments.isEmpty { result.append(.init(name, .array(fragments.map { .string($0) }))) }
      }
    }
    return result
  }

  private func fragments(
    of texts: [String], _ field: Field, _ terms: [HighlightTerm], _ options: Options
  ) throws(SearchFault) -> [String] {
    guard !terms.isEmpty || options.noMatchSize > 0 else { return [] }
    let most = compiler.index.settings.int("index.highlight.max_analyzed_offset", 1_000_000)
    let hasOffsets =
      field.parameters["index_options"]?.text == "offsets"
      || field.parameters["term_vector"]?.text?.contains("offsets") == true
    let analyzer = try compiler.index.analysis.indexAnalyzer(for: field)
    var found: [(text: String, score: Int)] = []
    for text in texts {
      guard text.utf16.count <= most || hasOffsets && !options.isPlain else {
        throw .illegalArgument(
          "The length of [\(field.name)] field of a doc has exceeded [\(most)] - maximum allowed "
            + "to be analyzed for highlighting. This maximum can be set by changing the "
            + "[index.highlight.max_analyzed_offset] index level setting. For large texts, "
            + "indexing with offsets or term vectors is recommended!")
      }
      let tokens =
        field.type.isKeyword
        ? [AnalyzedToken(bytes: Array(text.utf8), start: 0, end: text.utf8.count, position: 0)]
        : try analyzer?.tokens(in: text, compiler.context.budget) ?? []
      let marks = Self.merged(try Self.marks(in: tokens, terms))
      found += Self.pieces(of: Array(text.utf8), marks, options)
    }
    if options.isOrderedByScore { found.sort { $0.score > $1.score } }
    if found.isEmpty, options.noMatchSize > 0, let first = texts.first {
      return [String(first.prefix(options.noMatchSize))]
    }
    return found.prefix(max(1, options.fragmentCount)).map(\.text)
  }

  private static func marks(in tokens: [AnalyzedToken], _ terms: [HighlightTerm])
    throws(SearchFault)
    -> [Range<Int>]
  {
    var marks: [Range<Int>] = []
    for term in terms {
      switch term {
      case .exactly(let bytes):
        marks += tokens.filter { $0.bytes == bytes }.map { $0.start..<$0.end }
      case .prefix(let bytes):
        marks += tokens.filter { $0.bytes.starts(with: bytes) }.map { $0.start..<$0.end }
      case .matching(let isWanted):
        for token in tokens where try isWanted(token.bytes) {
          marks.append(token.start..<token.end)
        }
      case .phrase(let places, let slop):
        for start in tokens.indices where places[0].contains(tokens[start].bytes) {
          var own = [tokens[start]]
          for place in places.dropFirst() {
            let last = own[own.count - 1].position
            guard
              let next = tokens[start...].first(where: {
                $0.position > last && $0.position <= last + 1 + slop && place.contains($0.bytes)
              })
            else { break }
            own.append(next)
          }
          if own.count == places.count { marks += own.map { $0.start..<$0.end } }
        }
      }
    }
    return marks
  }

  /// In order, each once; what overlaps is one.
  private static func merged(_ marks: [Range<Int>]) -> [Range<Int>] {
    var result: [Range<Int>] = []
    for mark in marks.sorted(by: {
      ($0.lowerBound, $0.upperBound) < ($1.lowerBound, $1.upperBound)
    }) {
      if let last = result.last, mark.lowerBound < last.upperBound {
        result[result.count - 1] = last.lowerBound..<max(last.upperBound, mark.upperBound)
      } else {
        result.append(mark)
      }
    }
    return result
  }

  /// Sentences with marks in them, cut where they are too long.
  private static func pieces(of text: [UInt8], _ marks: [Range<Int>], _ options: Options) -> [(
    text: String, score: Int
  )] {
    guard !marks.isEmpty else { return [] }
    let ranges =
      options.fragmentCount == 0
      ? [0..<text.count] : sentences(of: text, options.fragmentSize, marks)
    return ranges.compactMap { range in
      let own = marks.filter { range.contains($0.lowerBound) }
      guard !own.isEmpty else { return nil }
      var bytes: [UInt8] = []
      var place = range.lowerBound
      for mark in own {
        bytes += text[place..<mark.lowerBound]
        bytes += Array(options.before.utf8) + text[mark] + Array(options.after.utf8)
        place = mark.upperBound
      }
      bytes += text[place..<max(place, range.upperBound)]
      return (String(decoding: bytes, as: UTF8.self).trimmed, own.count)
    }
  }

  private static func sentences(of text: [UInt8], _ sizeMax: Int, _ marks: [Range<Int>]) -> [Range<
    Int
  >] {
    var ranges: [Range<Int>] = []
    var start = 0
    for index in text.indices {
      let isEnd =
        ".!?".utf8.contains(text[index])
        && (index + 1 == text.count || ASCII.isSpace(text[index + 1]))
      let isLong =
        index - start >= sizeMax && ASCII.isSpace(text[index])
        && !marks.contains { $0.contains(index) }
      if isEnd || isLong || text[index] == 0x0A {
        ranges.append(start..<index + 1)
        start = index + 1
      }
    }
    if start < text.count { ranges.append(start..<text.count) }
    return ranges
  }
}
