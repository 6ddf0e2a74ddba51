import EngineAPI

/// The `intervals` query.
extension QueryCompiler {
  /// Holds the first error of a filter script, which runs in a non-throwing context.
  private final class ScriptFailure {
    var firstError: SearchError?
  }

  private struct IntervalScope {
    var field: Field
    var depth = 0
    let failure = ScriptFailure()
  }

  /// The score rises from 0 toward the boost with the number of matches; closer ones count more.
  func intervals(_ name: String, _ options: Options, _ boost: Float) throws(SearchError) -> Plan {
    let mapped = mapping.field(name)
    let scope = IntervalScope(field: try mapped.orMake(Field(name, .text, .object([]))))
    let source = try rule(options, scope)
    guard mapped != nil else { return .nothing }
    // Like Elasticsearch, highlight the terms wherever they occur, even outside the matches.
    for group in source.groups(includesExcluded: false) {
      addHighlightTerm(.span(.terms(group)), in: group.field, boost: boost)
    }
    let (groups, widthMin) = (source.groups(includesExcluded: true), source.widthMin)
    let budget = context.budget
    let leaf = Plan.leaf(description: "intervals(\(name))") { (reader) throws(SearchError) in
      let matches = try TermGroup.matches(of: groups, in: reader.segment, budget) { _, positions in
        let frequency = source.intervals(positions).reduce(0) {
          $0 + 1 / Float(max(1, $1.width - widthMin + 1))
        }
        return frequency > 0 ? boost * frequency / (frequency + 1) : nil
      }
      if let fault = scope.failure.firstError { throw fault }
      return matches
    }
    return described(
      leaf, "IntervalQuery", "intervals(\(groups.map(Self.text).joined(separator: ", ")))",
      boost: boost)
  }

  private func rule(_ json: JSON, _ scope: IntervalScope) throws(SearchError) -> IntervalSource {
    var scope = scope
    scope.depth += 1
    guard scope.depth <= 100 else { throw .illegalArgument("The query is nested deeper than 100") }
    return try Options.read(json, of: .query("intervals")) { (options) throws(SearchError) in
      try rule(options, scope)
    }
  }

  private func rule(_ outer: Options, _ scope: IntervalScope) throws(SearchError) -> IntervalSource
  {
    let rules = outer.remaining()
    guard let rule = rules.first else {
      throw .parsing("Missing intervals from interval query definition")
    }
    guard rules.count == 1 else {
      throw .parsing(
        "Only one interval rule can be specified, found [\(rule.name)] and [\(rules[1].name)]")
    }
    return try Options.read(rule.value, of: .object(rule.name)) { (options) throws(SearchError) in
      switch rule.name {
      case "match":
        return try filtered(try limited(try text(options, scope), options), options, scope)
      case "all_of", "any_of":
        let parts = try options.required("intervals").list.map { (json) throws(SearchError) in
          try self.rule(json, scope)
        }
        guard rule.name == "all_of" else { return try filtered(.any(parts), options, scope) }
        let all = Self.all(parts, isOrdered: try options.flag("ordered") ?? false)
        return try filtered(try limited(all, options), options, scope)
      case "prefix", "wildcard", "regexp", "fuzzy": return try expansion(rule.name, options, scope)
      default:
        throw .parsing(
          "Unknown interval type [\(rule.name)], expecting one of [match, any_of, all_of, "
            + "prefix, wildcard]")
      }
    }
  }

  private static func all(_ parts: [IntervalSource], isOrdered: Bool) -> IntervalSource {
    parts.count == 1 ? parts[0] : .all(parts, isOrdered: isOrdered)
  }

  private func field(_ options: Options, _ scope: IntervalScope) throws(SearchError) -> Field {
    let name = try options.text("use_field")
    guard let field = name == nil ? scope.field : name.flatMap(mapping.field) else {
      throw queryError(.illegalArgument("No field found for [\(name ?? "")] in mapping"))
    }
    guard field.type.isText else {
      throw queryError(
        .illegalArgument(
          "Can only use interval queries on text fields - not on [\(field.name)] which is of type "
            + "[\(field.type.rawValue)]"))
    }
    guard field.hasPositions else {
      throw queryError(
        .illegalArgument(
          "Cannot create intervals over field [\(field.name)] with no positions indexed"))
    }
    return field
  }

  private func text(_ options: Options, _ scope: IntervalScope) throws(SearchError)
    -> IntervalSource
  {
    let field = try field(options, scope)
    let analyzer = try analyzer(options).or(index.analysis.searchAnalyzer(for: field))
    let tokens = try analyzer?.tokens(in: try options.requiredText("query"), context.budget) ?? []
    var end = tokens.first?.position ?? 0
    let parts = try TokenGraph(tokens).parts.map { (part) throws(SearchError) -> IntervalSource in
      defer { end = part.end }
      let paths = part.paths.map { path -> IntervalSource in
        let words = path.map { IntervalSource.terms(TermGroup(field.name, [$0.bytes])) }
        return .limited(.all(words, isOrdered: true), gapCountMax: 0)
      }
      let source: IntervalSource =
        part.hasSidePath ? .any(paths) : .terms(TermGroup(field.name, part.terms))
      return part.position > end ? .extended(source, before: part.position - end) : source
    }
    return Self.all(parts, isOrdered: try options.flag("ordered") ?? false)
  }

  private func expansion(_ kind: String, _ options: Options, _ scope: IntervalScope)
    throws(SearchError) -> IntervalSource
  {
    let (field, analyzer) = (try field(options, scope), try analyzer(options))
    let pattern: TermPattern
    if let kind = PatternQuery.Kind(rawValue: kind) {
      let text = try options.requiredText(kind == .prefix ? "prefix" : "pattern")
      pattern = try self.pattern(
        .init(kind: kind, text: try normalized(glob: text, field, analyzer: analyzer)), for: field)
    } else {
      var fuzziness = try Fuzziness(try options.text("fuzziness"))
      fuzziness.prefixLength = try options.int("prefix_length", from: 0) ?? 0
      fuzziness.allowsTranspositions = try options.flag("transpositions") ?? true
      let text = try normalized(try options.requiredText("term"), field, analyzer: analyzer)
      pattern = fuzziness.pattern(for: Array(text.utf8))
    }
    return .terms(
      TermGroup(field.name, try terms(matching: pattern, in: field.name), pattern: pattern))
  }

  private func limited(_ source: IntervalSource, _ options: Options) throws(SearchError)
    -> IntervalSource
  {
    guard let most = try options.int("max_gaps", from: -1), most >= 0 else { return source }
    return try each(source) { .limited($0, gapCountMax: most) }
  }

  private func each(_ source: IntervalSource, _ wrap: (IntervalSource) -> IntervalSource)
    throws(SearchError) -> IntervalSource
  {
    let parts = try source.alternatives().map(wrap)
    clauseCount += parts.count - 1
    guard clauseCount <= context.totalClauseCountMax else { throw Self.tooManyClauses }
    return parts.count == 1 ? parts[0] : .any(parts)
  }

  private func filtered(_ source: IntervalSource, _ outer: Options, _ scope: IntervalScope)
    throws(SearchError) -> IntervalSource
  {
    try outer.nested("filter") { (options) throws(SearchError) in
      var source = source
      for relation in IntervalSource.Relation.allCases {
        guard let json = options.json(relation.rawValue) else { continue }
        let (own, other) = (source, try rule(json, scope))
        source =
          switch relation {
          case .containing, .notContaining: try each(own) { .related($0, relation, other) }
          case .containedBy: try each(other) { .related(own, relation, $0) }
          case .notContainedBy: try other.alternatives().reduce(own) { .related($0, relation, $1) }
          default: .related(own, relation, other)
          }
      }
      guard let json = options.json("script") else { return source }
      let script = try context.script(json)
      return .tested(source) { interval in
        let value: JSON = [
          "start": .int(interval.start), "end": .int(interval.end), "gaps": .int(interval.gapCount),
        ]
        guard scope.failure.firstError == nil else { return false }
        do throws(SearchError) {
          return try script.run(["interval": ScriptValue(value)]).isTrue
        } catch {
          scope.failure.firstError = error
          return false
        }
      }
    } ?? source
  }
}
