import EngineAPI

/// Functions and operators for `tsvector` and `tsquery`.
///
/// **Source:** PostgreSQL 15, manual, "Text Search Functions and Operators".
/// **Differs:** `ts_stat`, `ts_rewrite` and `ts_debug` are not implemented.
enum TextSearchFunctions {
  static var functions: [FunctionDefinition] {
    documents + queries + changes + ranks + headlines + sets
  }

  static func vector(_ value: SQLValue) throws(EngineError) -> TextVector {
    try TextVector(parsing: value.bytes)
  }

  private static func value(_ vector: TextVector) -> SQLValue { .text(vector.text) }

  static func configuration(_ value: SQLValue?, _ context: inout EvaluationContext)
    throws(EngineError) -> SearchConfiguration
  {
    let name =
      value?.string ?? context.catalog.setting("default_text_search_config") ?? "pg_catalog.english"
    let found = try SearchConfigurationName(name, context.catalog)
    return context.searches.configuration(found.language, removesAccents: found.removesAccents)
  }

  /// Defines two overloads of a function: with and without a leading `regconfig` argument.
  private static func overloads(
    _ name: String, _ rest: String, _ result: String, volatility: Volatility = .stable,
    _ body:
      @escaping @Sendable (SearchConfiguration, [SQLValue], inout EvaluationContext)
      throws(EngineError) -> SQLValue
  ) -> [FunctionDefinition] {
    [
      function("\(name)(\(rest)) \(result)", volatility) { a, context throws(EngineError) in
        try body(try configuration(nil, &context), a, &context)
      },
      function("\(name)(regconfig, \(rest)) \(result)") { a, context throws(EngineError) in
        try body(try configuration(a[0], &context), Array(a.dropFirst()), &context)
      },
    ]
  }

  private static var documents: [FunctionDefinition] {
    overloads("to_tsvector", "text", "tsvector") { configuration, a, context throws(EngineError) in
      var position = 0
      return try TextVector(configuration.lexemes(in: a[0].bytes, after: &position)).checkedValue(
        context)
    }
      + overloads("to_tsvector", "jsonb", "tsvector") {
        configuration, a, context throws(EngineError) in
        try JSONWords.string.vector(of: a[0].json, configuration).checkedValue(context)
      }
      + overloads("to_tsvector", "json", "tsvector") {
        configuration, a, context throws(EngineError) in
        try JSONWords.string.vector(of: try tree(a[0]), configuration).checkedValue(context)
      }
      + overloads("jsonb_to_tsvector", "jsonb, jsonb", "tsvector") {
        configuration, a, context throws(EngineError) in
        try JSONWords(parsing: a[1].json).vector(of: a[0].json, configuration).checkedValue(context)
      }
      + overloads("json_to_tsvector", "json, jsonb", "tsvector") {
        configuration, a, context throws(EngineError) in
        try JSONWords(parsing: a[1].json).vector(of: try tree(a[0]), configuration).checkedValue(
          context)
      }
  }

  private static func tree(_ value: SQLValue) throws(EngineError) -> JSONNode {
    try JSONText.parse(value.bytes)
  }

  private static func value(_ query: TextQuery, _ context: inout EvaluationContext) -> SQLValue {
    if query.root == nil {
      context.notices.append(
        "text-search query contains only stop words or doesn't contain lexemes, ignored")
    }
    return .text(query.text)
  }

  private static var queries: [FunctionDefinition] {
    overloads("to_tsquery", "text", "tsquery") { configuration, a, context throws(EngineError) in
      value(try TextQuery.normalized(a[0].bytes, configuration), &context)
    }
      + overloads("plainto_tsquery", "text", "tsquery") {
        configuration, a, context throws(EngineError) in
        value(TextQuery(try TextQuery.part(a[0].bytes, configuration, .all).node), &context)
      }
      + overloads("phraseto_tsquery", "text", "tsquery") {
        configuration, a, context throws(EngineError) in
        value(TextQuery(try TextQuery.part(a[0].bytes, configuration, .phrase).node), &context)
      }
      + overloads("websearch_to_tsquery", "text", "tsquery") {
        configuration, a, context throws(EngineError) in
        value(try TextQuery.web(a[0].bytes, configuration), &context)
      }
  }

  private static func query(_ value: SQLValue, _ context: inout EvaluationContext)
    throws(EngineError) -> TextQuery
  { try context.searches.query(value.bytes) }

  private static func lexemes(_ value: SQLValue) -> Set<[UInt8]> {
    Set(value.array.elements.compactMap { if case .text(let text) = $0 { text } else { nil } })
  }

  private static let changes: [FunctionDefinition] = [
    function("setweight(tsvector, char) tsvector") { a, _ throws(EngineError) in
      value(try vector(a[0]).weighted(try TextVector.weight(a[1].bytes.first ?? 0)))
    },
    function("setweight(tsvector, char, text[]) tsvector") { a, _ throws(EngineError) in
      let weight = try TextVector.weight(a[1].bytes.first ?? 0)
      return value(try vector(a[0]).weighted(weight, only: lexemes(a[2])))
    },
    function("strip(tsvector) tsvector") { a, _ throws(EngineError) in
      value(
        try vector(a[0]).filtered { TextVector.Word(lexeme: $0.lexeme, positions: []) })
    },
    function("length(tsvector) int4") { a, _ throws(EngineError) in
      .int(try vector(a[0]).words.count)
    },
    function("ts_delete(tsvector, text) tsvector") { a, _ throws(EngineError) in
      value(try vector(a[0]).filtered { $0.lexeme == a[1].bytes ? nil : $0 })
    },
    function("ts_delete(tsvector, text[]) tsvector") { a, _ throws(EngineError) in
      let gone = lexemes(a[1])
      return value(try vector(a[0]).filtered { gone.contains($0.lexeme) ? nil : $0 })
    },
    function("tsvector_to_array(tsvector) text[]") { a, _ throws(EngineError) in
      .array(SQLArray(try vector(a[0]).words.map { .text($0.lexeme) }, of: .text))
    },
    function("array_to_tsvector(text[]) tsvector") { a, _ in
      value(
        TextVector(
          lexemes(a[0]).sorted { $0.lexicographicallyPrecedes($1) }.map {
            TextVector.Word(lexeme: $0, positions: [])
          }))
    },
    function("numnode(tsquery) int4") { a, context throws(EngineError) in
      .int(try query(a[0], &context).nodeCount)
    },
    function("querytree(tsquery) text") { a, context throws(EngineError) in
      let part = try query(a[0], &context).positivePart
      return .text(part.root == nil ? Array("T".utf8) : part.text)
    },
    function("tsquery_phrase(tsquery, tsquery) tsquery") { a, context throws(EngineError) in
      try joined(a, &context) { .phrase($0, $1, distance: 1) }
    },
    function("tsquery_phrase(tsquery, tsquery, int4) tsquery") { a, context throws(EngineError) in
      try joined(a, &context) { .phrase($0, $1, distance: a[2].position) }
    },
    function("get_current_ts_config() regconfig", .stable) { _, context throws(EngineError) in
      let name = context.catalog.setting("default_text_search_config") ?? "english"
      return .text(try SearchConfigurationName(name, context.catalog).text)
    },
  ]

  private static func joined(
    _ a: [SQLValue], _ context: inout EvaluationContext,
    _ make: (TextQuery.Node, TextQuery.Node) -> TextQuery.Node
  ) throws(EngineError) -> SQLValue {
    let (left, right) = (try query(a[0], &context), try query(a[1], &context))
    guard let first = left.root, let second = right.root else {
      return left.root == nil ? a[1] : a[0]
    }
    return .text(TextQuery(make(first, second)).text)
  }

  private static var ranks: [FunctionDefinition] {
    [("ts_rank", false), ("ts_rank_cd", true)].flatMap { name, isCover in
      ["", "float4[], "].flatMap { weights in
        ["", ", int4"].map { normalization in
          function("\(name)(\(weights)tsvector, tsquery\(normalization)) float4") {
            a, context throws(EngineError) in
            var rank = TextRank()
            var rest = a[...]
            if case .array(let given) = a[0] {
              try rank.setWeights(given.elements)
              rest = rest.dropFirst()
            }
            if rest.count > 2, let last = rest.last { rank.normalization = last.position }
            let document = try vector(rest[rest.startIndex])
            let asked = try query(rest[rest.startIndex + 1], &context)
            return .double(
              Double(isCover ? rank.coverRank(document, asked) : rank.rank(document, asked)))
          }
        }
      }
    }
  }

  private static var headlines: [FunctionDefinition] {
    ["text, tsquery", "text, tsquery, text"].flatMap { arguments in
      overloads("ts_headline", arguments, "text") { configuration, a, context throws(EngineError) in
        let options = try HeadlineOptions(parsing: a.count > 2 ? a[2].bytes : [], &context)
        let headline = try TextHeadline(
          of: a[0].bytes, try query(a[1], &context), options, configuration, context.budget)
        return .text(try headline.text())
      }
    }
  }

  private static let sets: [FunctionDefinition] = [
    setFunction(
      "unnest(tsvector) setof record",
      outputs: [
        .init(name: "lexeme", type: .text), .init(name: "positions", type: TypeID(1005)),
        .init(name: "weights", type: .textArray),
      ]
    ) { a, _, _ throws(EngineError) in
      ListProducer(
        try vector(a[0]).words.map { word in
          guard !word.positions.isEmpty else { return [.text(word.lexeme), .null, .null] }
          return [
            .text(word.lexeme),
            .array(SQLArray(word.positions.map { .int($0.number) }, of: .int2)),
            .array(SQLArray(word.positions.map { .text([UInt8(68 - $0.weight)]) }, of: .text)),
          ]
        })
    }
  ]

  static let operators: [OperatorDefinition] = [
    operation("tsvector @@ tsquery = bool") { a, context throws(EngineError) in
      let query = try query(a[1], &context)
      return .bool(query.matches(try TextVector(stored: a[0].bytes, for: query)))
    },
    operation("tsquery @@ tsvector = bool") { a, context throws(EngineError) in
      let query = try query(a[0], &context)
      return .bool(query.matches(try TextVector(stored: a[1].bytes, for: query)))
    },
    operation("text @@ tsquery = bool", .stable) { a, context throws(EngineError) in
      .bool(try query(a[1], &context).matches(try document(a[0], &context)))
    },
    operation("text @@ text = bool", .stable) { a, context throws(EngineError) in
      let words = try configuration(nil, &context)
      let query = TextQuery(try TextQuery.part(a[1].bytes, words, .all).node)
      return .bool(query.matches(try document(a[0], &context)))
    },
    operation("tsvector || tsvector = tsvector") { a, _ throws(EngineError) in
      value(try vector(a[0]).appending(try vector(a[1])))
    },
    operation("tsquery && tsquery = tsquery") { a, context throws(EngineError) in
      try joined(a, &context) { .and($0, $1) }
    },
    operation("tsquery || tsquery = tsquery") { a, context throws(EngineError) in
      try joined(a, &context) { .or($0, $1) }
    },
    operation("tsquery <-> tsquery = tsquery") { a, context throws(EngineError) in
      try joined(a, &context) { .phrase($0, $1, distance: 1) }
    },
    operation("!! tsquery = tsquery") { a, context throws(EngineError) in
      .text(TextQuery(try query(a[0], &context).root.map { .not($0) }).text)
    },
  ]

  private static func document(_ text: SQLValue, _ context: inout EvaluationContext)
    throws(EngineError) -> TextVector
  {
    var position = 0
    return TextVector(
      try configuration(nil, &context).lexemes(in: text.bytes, after: &position))
  }
}
