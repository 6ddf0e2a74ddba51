import EngineAPI

/// Suggests the inputs of a `completion` field that start with a prefix, highest weight first.
struct CompletionSuggester {
  private struct Context {
    var name: String
    var value: String
    var boost: Float = 1
    var isPrefix = false
  }

  private struct Match {
    var hit: Hit
    var text: String
    var contexts: [JSON.Member]
  }

  private let name: String
  private let runner: SearchRunner
  private let skipsDuplicates: Bool
  private let analyzerName: String?
  private let fuzzy: (fuzziness: Fuzziness, lengthMin: Int)?
  private var contexts: [Context] = []

  init(_ name: String, _ runner: SearchRunner, _ options: Options) throws(SearchError) {
    (self.name, self.runner) = (name, runner)
    skipsDuplicates = try options.flag("skip_duplicates") ?? false
    analyzerName = try options.text("analyzer")
    try options.unsupported("regex")
    let json = options.json("fuzzy").flatMap { $0.bool.map { $0 ? JSON.object([]) : nil } ?? $0 }
    fuzzy = try json.map { (json) throws(SearchError) in
      try Options.read(json, of: .object("fuzzy")) { (options) throws(SearchError) in
        var fuzziness = try Fuzziness(try options.text("fuzziness") ?? "1")
        // Elasticsearch resolves AUTO before it sees the prefix, as for a word of five letters.
        fuzziness.fixed = fuzziness.distance(forLength: 5)
        fuzziness.prefixLength = try options.int("prefix_length", from: 0) ?? 1
        fuzziness.allowsTranspositions = try options.flag("transpositions") ?? true
        // Edits always count characters, not bytes.
        try options.hint(.flag, "unicode_aware")
        try options.hint(.int, "max_determinized_states")
        return (fuzziness, try options.int("min_length", from: 0) ?? 3)
      }
    }
    for member in try options.object("contexts")?.members ?? [] {
      for item in member.value.list {
        let json = item.text == nil ? item : ["context": item]
        contexts.append(
          try Options.read(json, of: .object("category")) { (options) throws(SearchError) in
            try options.unsupported("lat", "lon", "precision", "neighbours")
            return Context(
              name: member.name, value: try options.requiredText("context"),
              boost: Float(try options.int("boost", from: 1) ?? 1),
              isPrefix: try options.flag("prefix") ?? false)
          })
      }
    }
  }

  func completions(of text: String, countMax: Int) throws(SearchError) -> [JSON] {
    var found = try runner.targets.indices.map { (target) throws(SearchError) in
      try matches(of: text, in: target)
    }.flatMap { $0 }
    found.sort { $0.hit.score == $1.hit.score ? $0.text < $1.text : $0.hit.score > $1.hit.score }
    var (texts, documents): (Set<String>, Set<[Int]>) = ([], [])
    let shown = found.filter {
      (!skipsDuplicates || !texts.contains($0.text))
        && documents.insert([$0.hit.target, $0.hit.reader, Int($0.hit.document)]).inserted
        && (texts.insert($0.text).inserted || !skipsDuplicates)
    }
    let writer = try HitWriter(runner, runner.request.fetch, sortedBy: [])
    return try shown.prefix(countMax).map { (item) throws(SearchError) in
      let contexts = item.contexts.isEmpty ? [] : [JSON.Member("contexts", .object(item.contexts))]
      return .object(
        [.init("text", .string(item.text))] + (try writer.write(item.hit).members) + contexts)
    }
  }

  private func matches(of text: String, in number: Int) throws(SearchError) -> [Match] {
    let target = runner.targets[number]
    guard let field = target.index.mapping.field(name) else { return [] }
    guard field.type == .completion else {
      throw .illegalArgument("Field [\(name)] is not a completion suggest field")
    }
    try check(field)
    let (registry, own) = (target.index.analysis.registry, field.analyzerName ?? "simple")
    let separator = field.parameters["preserve_separators"]?.bool == false ? "" : "\u{1F}"
    func key(_ text: String, _ analyzer: Analyzer) throws(SearchError) -> String {
      try analyzer.tokens(in: text, runner.context.budget).map(\.text).joined(separator: separator)
    }
    let wanted = try key(
      text, try registry.analyzer(analyzerName ?? field.searchAnalyzerName ?? own))
    let (analyzer, boost) = (try registry.analyzer(own), booster(wanted))
    var found: [Match] = []
    for (readerIndex, reader) in target.readers.enumerated() where !wanted.isEmpty {
      for (document, value) in reader.segment.fields[field.name]?.completions ?? []
      where reader.live[document] {
        let root = reader.segment.roots[Int(document)]
        guard var factor = boost(try key(value.input, analyzer)) else { continue }
        let matched = matchedContexts(value, reader.segment.stored[Int(root)], field)
        guard contexts.isEmpty || !matched.isEmpty else { continue }
        factor += matched.map(\.boost).max() ?? 0
        let weight = Float(value.weight)
        let score = factor == 0 ? weight : weight == 0 ? factor : weight * factor
        let names = Set(matched.map(\.name)).sorted()
        found.append(
          Match(
            hit: Hit(target: number, reader: readerIndex, document: root, score: score),
            text: value.input,
            contexts: names.map { name in
              .init(name, .array(matched.filter { $0.name == name }.map { .string($0.value) }))
            }))
      }
    }
    return found
  }

  private func check(_ field: Field) throws(SearchError) {
    let definitions = field.parameters["contexts"]?.list ?? []
    if !definitions.isEmpty, contexts.isEmpty {
      throw .illegalArgument("Missing mandatory contexts in context query")
    }
    for context in contexts {
      guard let definition = definitions.first(where: { $0["name"]?.text == context.name }) else {
        let names = definitions.compactMap { $0["name"]?.text }.joined(separator: ", ")
        throw .illegalArgument("Unknown context name [\(context.name)], must be one of [\(names)]")
      }
      if definition["type"]?.text == "geo" { throw .unsupported("a [geo] context") }
    }
  }

  /// Returns a function that gives the boost of an input, or nil if it does not match. A fuzzy
  /// match is boosted by the length of its exactly matching prefix.
  private func booster(_ wanted: String) -> (String) -> Float? {
    guard var fuzziness = fuzzy?.fuzziness, var lengthMin = fuzzy?.lengthMin else {
      return { $0.utf8.starts(with: wanted.utf8) ? 0 : nil }
    }
    let scalars = Array(wanted.unicodeScalars)
    if scalars.count < max(lengthMin, fuzziness.prefixLength + 1) { fuzziness.fixed = 0 }
    lengthMin = max(0, scalars.count - 2)
    let automaton = fuzziness.automaton(for: Array(wanted.utf8))
    return { input in
      for length in lengthMin...scalars.count + 2 {
        let prefix = input.unicodeScalars.prefix(length)
        guard automaton.distance(to: Array(String(prefix).utf8)) != nil else { continue }
        return Float(zip(prefix, scalars).prefix { $0 == $1 }.count)
      }
      return nil
    }
  }

  /// Returns the input's contexts that the request selects, with their boosts.
  private func matchedContexts(
    _ value: FieldValue.Completion, _ document: StoredDocument?, _ field: Field
  )
    -> [Context]
  {
    contexts.flatMap { wanted in
      var own = value.contexts[wanted.name] ?? []
      let definition = field.parameters["contexts"]?.list.first { $0["name"]?.text == wanted.name }
      if let path = definition?["path"]?.text,
        let source = try? JSON(parsing: document?.source ?? [])
      {
        own += source.value(at: path)?.list.compactMap(\.text) ?? []
      }
      return own.filter { wanted.isPrefix ? $0.hasPrefix(wanted.value) : $0 == wanted.value }
        .map { Context(name: wanted.name, value: $0, boost: wanted.boost) }
    }
  }
}
