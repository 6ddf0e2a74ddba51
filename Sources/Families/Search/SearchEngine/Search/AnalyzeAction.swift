import EngineAPI

/// Shows how a text is cut into words: `_analyze`.
struct AnalyzeAction {
  private let registry: AnalysisRegistry
  private let index: SearchIndex?
  private let tokenCountMax: Int
  private let meter: AnalysisMeter

  init(
    _ registry: AnalysisRegistry, index: SearchIndex?, tokenCountMax: Int, _ budget: StatementBudget
  ) {
    meter = AnalysisMeter(budget)
    self.registry = registry
    self.index = index
    self.tokenCountMax = tokenCountMax
  }

  func run(_ body: JSON, _ texts: [String]) throws(SearchFault) -> JSON {
    let analyzer = try analyzer(body)
    guard body["explain"]?.bool == true else {
      var tokens: [JSON] = []
      var position = 0
      var offset = 0
      for text in texts {
        let found = try analyzer.tokens(in: text, meter)
        try check(tokens.count + found.count)
        let utf16 = TextOffsets(text)
        tokens += found.map { Self.json($0, utf16, from: offset, position: position) }
        position += (found.last?.position ?? 0) + 1
        offset += text.utf16.count + 1
      }
      return ["tokens": .array(tokens)]
    }
    return [
      "detail": try detail(
        analyzer, texts,
        isNamed: body["analyzer"] != nil
          || body["field"] != nil && body["tokenizer"] == nil)
    ]
  }

  private func check(_ count: Int) throws(SearchFault) {
    guard count <= tokenCountMax else {
      throw SearchFault(
        "illegal_state_exception",
        "The number of tokens produced by calling _analyze has exceeded the allowed maximum of "
          + "[\(tokenCountMax)]. This limit can be set by changing the "
          + "[index.analyze.max_token_count] index level setting.", status: 500)
    }
    // Each token becomes an object of the response.
    _ = meter.take(count > 10_000 ? 1024 * count : 0)
    try meter.check()
  }

  private func analyzer(_ body: JSON) throws(SearchFault) -> Analyzer {
    if let name = body["analyzer"]?.text { return try registry.analyzer(name) }
    let filters = body["filter"]?.list ?? []
    let characters = body["char_filter"]?.list ?? []
    if let tokenizer = body["tokenizer"] {
      return try registry.analyzer(
        "custom", tokenizer, filters: filters, characterFilters: characters)
    }
    if let name = body["normalizer"]?.text { return try registry.normalizer(name) }
    if !filters.isEmpty || !characters.isEmpty {
      for filter in filters {
        let type = filter["type"]?.text ?? filter.text ?? ""
        guard TokenFilters.normalizing.contains(type) else {
          throw .illegalArgument("Custom normalizer may not use filter [\(type)]")
        }
      }
      return try registry.analyzer(
        "custom", "keyword", filters: filters, characterFilters: characters)
    }
    if let name = body["field"]?.text, let index {
      if let field = index.mapping.field(name),
        let own = try index.analysis.indexAnalyzer(for: field)
      {
        return own
      }
      if index.mapping.field(name) != nil { return try registry.analyzer("keyword") }
    }
    return try registry.standard(forSearch: false)
  }

  private static func json(
    _ token: AnalyzedToken, _ offsets: TextOffsets, from offset: Int, position: Int,
    isDetailed: Bool = false
  ) -> JSON {
    var members: [JSON.Member] = [
      .init("token", .string(token.text)),
      .init("start_offset", .int(offset + offsets[token.start])),
      .init("end_offset", .int(offset + offsets[token.end])), .init("type", .string(token.type)),
      .init("position", .int(position + token.position)),
    ]
    if token.length > 1 || isDetailed {
      members.append(.init("positionLength", .int(token.length)))
    }
    if isDetailed {
      let bytes = token.bytes.map { String($0, radix: 16) }.joined(separator: " ")
      members.append(.init("bytes", .string("[\(bytes)]")))
      members.append(.init("keyword", .bool(token.isKeyword)))
      members.append(.init("termFrequency", 1))
    }
    return .object(members)
  }

  /// What each part of the way does.
  private func detail(_ analyzer: Analyzer, _ texts: [String], isNamed: Bool) throws(SearchFault)
    -> JSON
  {
    func list(_ name: String, _ tokens: [AnalyzedToken], _ text: String) throws(SearchFault) -> JSON
    {
      try check(tokens.count)
      let offsets = TextOffsets(text)
      return [
        "name": .string(name),
        "tokens": .array(
          tokens.map { Self.json($0, offsets, from: 0, position: 0, isDetailed: true) }),
      ]
    }
    let text = texts.joined(separator: " ")
    if isNamed, !analyzer.isCustom {
      return [
        "custom_analyzer": false,
        "analyzer": try list(analyzer.name, analyzer.tokens(in: text, meter), text),
      ]
    }
    var members: [JSON.Member] = [.init("custom_analyzer", true)]
    var filtered = FilteredText(Array(text.utf8))
    var characters: [JSON] = []
    for filter in analyzer.characterFilters {
      filtered = filter.apply(filtered, meter)
      try meter.check()
      let result = String(decoding: filtered.bytes, as: UTF8.self)
      characters.append(["name": .string(filter.name), "filtered_text": [.string(result)]])
    }
    if !characters.isEmpty { members.append(.init("charfilters", .array(characters))) }
    var tokens = analyzer.tokenizer.tokens(filtered.bytes, meter)
    for index in tokens.indices {
      tokens[index].start = filtered.original(tokens[index].start)
      tokens[index].end = filtered.original(tokens[index].end)
    }
    members.append(.init("tokenizer", try list(analyzer.tokenizer.name, tokens, text)))
    var filters: [JSON] = []
    for filter in analyzer.filters {
      filter.apply(&tokens, meter)
      filters.append(try list(filter.name, tokens, text))
    }
    if !filters.isEmpty { members.append(.init("tokenfilters", .array(filters))) }
    return .object(members)
  }
}

/// Offsets as Java counts them, of offsets in UTF-8.
struct TextOffsets {
  /// Nil where both are the same.
  private let offsets: [Int]?

  init(_ text: String) {
    if text.utf8.allSatisfy({ $0 < 0x80 }) {
      offsets = nil
      return
    }
    var offsets: [Int] = []
    var count = 0
    for scalar in text.unicodeScalars {
      for _ in 0..<UTF8.width(scalar) { offsets.append(count) }
      count += UTF16.width(scalar)
    }
    self.offsets = offsets + [count]
  }

  subscript(offset: Int) -> Int {
    guard let offsets else { return offset }
    return offsets[min(max(0, offset), offsets.count - 1)]
  }
}
