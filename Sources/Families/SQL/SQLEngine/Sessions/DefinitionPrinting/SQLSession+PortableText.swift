import SQLSyntax

extension SQLSession {
  /// Runs `work` with settings under which printed names and values mean the same in every session.
  func withPortableText<T>(_ work: () -> T) -> T {
    let before = settings
    defer { settings = before }
    for (name, value) in [
      ("search_path", "pg_catalog"), ("datestyle", "ISO, MDY"), ("intervalstyle", "postgres"),
      ("extra_float_digits", "1"),
    ] { settings.put(name, value, isLocal: false) }
    return work()
  }

  /// Replaces the date and time literals of a view by their values, which would otherwise depend on
  /// the time, the time zone and the DateStyle of each query.
  func pinningTimes(in query: Query, _ names: NameTable) -> Query {
    let context = DefinitionContext(homeSchema: Catalog.systemSchema, names: names)
    let analyzer = DefinitionAnalyzer(context, self, style: .catalog)
    guard (try? analyzer.query(query, .visible)) != nil else { return query }
    let times = analyzer.literals.filter { access.typeInfo($0.type.id)?.category == .dateTime }
    guard !times.isEmpty else { return query }
    let literals = Dictionary(grouping: analyzer.literals, by: \.position)
    var mapping = SyntaxMapping()
    mapping.expression = { node in
      // BETWEEN and IN can read one literal as several types.
      guard case .literal(.string(let text)) = node.kind, let uses = literals[node.span.start],
        let time = times.first(where: { $0 === uses[0] }),
        uses.allSatisfy({ $0.type == time.type && $0.written == text })
      else { return nil }
      return Expression(.literal(.string(time.unquoted(self))), span: node.span)
    }
    return withPortableText { mapping.map(query) }
  }
}
