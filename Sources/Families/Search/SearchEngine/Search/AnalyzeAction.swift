import EngineAPI

/// The `_analyze` endpoint, which shows the tokens that an analyzer produces.
struct AnalyzeAction {
  private let registry: AnalysisRegistry
  private let index: SearchIndex?
  private let tokenCountMax: Int
  private let budget: StatementBudget

  init(
    _ registry: AnalysisRegistry, index: SearchIndex?, tokenCountMax: Int, _ budget: StatementBudget
  ) {
    (self.registry, self.index, self.tokenCountMax, self.budget) = (
      registry, index, tokenCountMax, budget
    )
  }

  func run(_ body: JSON, _ texts: [String]) throws(SearchError) -> JSON {
    try Options.read(body, of: .object("analyze_request")) { (options) throws(SearchError) in
      try AnalyzeRequest(options, texts, registry, index, tokenCountMax: tokenCountMax, budget)
    }.run()
  }
}

private struct AnalyzeRequest {
  private let texts: [String]
  private let analyzer: Analyzer
  private let positionGap: Int
  private let explains: Bool
  /// The attributes that `explain` shows; all if it is empty.
  private let attributes: [String]
  private let tokenCountMax: Int
  private let meter: AnalysisMeter

  init(
    _ options: Options, _ texts: [String], _ registry: AnalysisRegistry, _ index: SearchIndex?,
    tokenCountMax: Int, _ budget: StatementBudget
  ) throws(SearchError) {
    _ = try options.texts("text")
    (self.texts, self.tokenCountMax) = (texts, tokenCountMax)
    explains = try options.flag("explain") ?? false
    attributes = (try options.texts("attributes") ?? []).map { $0.lowercased() }
    analyzer = try Self.analyzer(options, registry, index)
    // Built-in analyzers get their position gap only from an index.
    positionGap = index != nil || analyzer.isCustom && !explains ? analyzer.positionGap : 0
    meter = AnalysisMeter(budget)
  }

  private static func analyzer(
    _ options: Options, _ registry: AnalysisRegistry, _ index: SearchIndex?
  ) throws(SearchError)
    -> Analyzer
  {
    let (name, normalizer) = (try options.text("analyzer"), try options.text("normalizer"))
    let (field, tokenizer) = (try options.text("field"), options.json("tokenizer"))
    let (filters, characters) = (
      try options.array("filter") ?? [], try options.array("char_filter") ?? []
    )
    try options.rejectUnread()
    if tokenizer != nil || !filters.isEmpty || !characters.isEmpty {
      if name != nil { throw .validation("cannot define extra components on a named analyzer") }
      if normalizer != nil {
        throw .validation("cannot define extra components on a named normalizer")
      }
      if field != nil {
        throw .validation("cannot define extra components on a field-specific analyzer")
      }
      return try registry.analyzer(
        "custom", tokenizer, filters: filters, characterFilters: characters)
    }
    if let normalizer {
      guard index != nil else { throw .validation("index is required if normalizer is specified") }
      guard name == nil else {
        throw .validation("tokenizer/analyze should be null if normalizer is specified")
      }
      return try registry.normalizer(normalizer)
    }
    if let name { return try registry.analyzer(name) }
    guard let field else { return try registry.defaultAnalyzer(forSearch: false) }
    guard let index else {
      throw .illegalArgument("analysis based on a specific field requires an index")
    }
    guard let known = index.mapping.field(field) else {
      return try registry.defaultAnalyzer(forSearch: false)
    }
    guard known.type.isText || known.type.isKeyword else {
      throw .illegalArgument(
        "Can't process field [\(field)], Analysis requests are only supported on tokenized fields")
    }
    if let analyzer = try index.analysis.indexAnalyzer(for: known) { return analyzer }
    return try registry.analyzer("keyword")
  }

  /// The tokens of one stage, for all texts so far.
  private struct Stage {
    var tokens: [JSON] = []
    var position = 0
  }

  func run() throws(SearchError) -> JSON {
    let isDetailed = explains && analyzer.isCustom
    var stages = [Stage](repeating: Stage(), count: isDetailed ? analyzer.filters.count + 1 : 1)
    var filteredTexts = [[JSON]](repeating: [], count: analyzer.characterFilters.count)
    var offset = 0
    for text in texts {
      var (streams, number) = ([TokenStream](), 0)
      let last = try analyzer.stream(of: text, meter) { bytes in
        if isDetailed {
          filteredTexts[number].append(.string(String(decoding: bytes, as: UTF8.self)))
        }
        number += 1
      } stage: {
        if isDetailed { streams.append($0) }
      }
      let offsets = TextOffsets(text)
      for (index, stream) in (isDetailed ? streams : [last]).enumerated() {
        try check(stages[index].tokens.count + stream.tokens.count)
        let showsKeyword = analyzer.filters.prefix(isDetailed ? index : .max).contains(
          where: \.usesKeywords)
        for var token in stream.tokens {
          (token.start, token.end) = (offset + offsets[token.start], offset + offsets[token.end])
          token.position += stages[index].position
          stages[index].tokens.append(json(token, showsKeyword: showsKeyword))
        }
        stages[index].position += stream.endPosition + positionGap
      }
      offset += text.utf16.count + 1
    }
    guard explains else { return ["tokens": .array(stages[0].tokens)] }
    let names =
      isDetailed ? [analyzer.tokenizer.name] + analyzer.filters.map(\.name) : [analyzer.name]
    let lists = zip(names, stages).map { name, stage -> JSON in
      ["name": .string(name), "tokens": .array(stage.tokens)]
    }
    guard isDetailed else { return ["detail": ["custom_analyzer": false, "analyzer": lists[0]]] }
    let characters = zip(analyzer.characterFilters, filteredTexts).map { filter, texts -> JSON in
      ["name": .string(filter.name), "filtered_text": .array(texts)]
    }
    return [
      "detail": [
        "custom_analyzer": true, "charfilters": .array(characters), "tokenizer": lists[0],
        "tokenfilters": .array(Array(lists.dropFirst())),
      ]
    ]
  }

  private func check(_ count: Int) throws(SearchError) {
    guard count <= tokenCountMax else {
      throw SearchError(
        "illegal_state_exception",
        "The number of tokens produced by calling _analyze has exceeded the allowed maximum of "
          + "[\(tokenCountMax)]. This limit can be set by changing the "
          + "[index.analyze.max_token_count] index level setting.", status: 500)
    }
    // Each token becomes an object of the response.
    _ = meter.reserve(count > 10_000 ? 1024 * count : 0)
    try meter.check()
  }

  private func json(_ token: AnalyzedToken, showsKeyword: Bool) -> JSON {
    var members: [JSON.Member] = [
      .init("token", .string(token.text)), .init("start_offset", .int(token.start)),
      .init("end_offset", .int(token.end)), .init("type", .string(token.type)),
      .init("position", .int(token.position)),
    ]
    let length = JSON.Member("positionLength", .int(token.length))
    guard explains else { return .object(members + (token.length > 1 ? [length] : [])) }
    let bytes = token.bytes.map { String($0, radix: 16) }.joined(separator: " ")
    var details: [JSON.Member] = [
      .init("bytes", .string("[\(bytes)]")), length, .init("termFrequency", 1),
    ]
    if showsKeyword { details.insert(.init("keyword", .bool(token.isKeyword)), at: 1) }
    members += details.filter {
      attributes.isEmpty || attributes.contains($0.name.lowercased())
        || $0.name == length.name && token.length > 1
    }
    return .object(members)
  }
}

/// Converts UTF-8 offsets to the UTF-16 offsets that Java uses.
struct TextOffsets {
  /// The UTF-16 offset for each byte offset; nil if they are equal.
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
