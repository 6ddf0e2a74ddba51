import EngineAPI

/// A query passed to a procedure as a string. It runs in the caller's transaction.
struct NestedQuery {
  private let query: CompiledQuery
  private let slotCount: Int

  var columns: [String] { query.columns?.map(\.name) ?? [] }

  /// - Parameter mayWrite: false for a read-only procedure.
  init(_ text: GraphValue, mayWrite: Bool, _ context: QueryContext) throws(EngineError) {
    guard case .text(let source) = text else {
      throw .type("A query must be a String, not \(text.typeNameWithArticle)")
    }
    do throws(EngineError) {
      if context.meter.isExhausted { throw .tooDeep() }
      var parser = try CypherParser(source, context.meter)
      guard case .query(let query, .run) = try parser.statement(isVerbatim: true) else {
        throw .unsupported("running a schema or transaction command inside a query")
      }
      let compiler = QueryCompiler(
        context.store, source: source, context.meter, context.budget, parametersHoldEntities: true)
      self.query = try compiler.query(query)
      slotCount = compiler.slotCount
    } catch {
      // Drop the span: it refers to the nested query, not to the user's statement.
      var error = error
      error.span = nil
      error.detail = "In the query \(Excerpt.line(of: source[...], lengthMax: 60))"
      throw error
    }
    guard mayWrite || !query.isWriting else {
      throw .procedure(
        "This procedure may not change the graph",
        hint: "Use apoc.cypher.doIt or apoc.do.when to write.")
    }
  }

  /// A WITH clause that makes variables of parameters or map entries: `WITH $a AS a `.
  static func binding(_ names: [String], from prefix: String) -> String {
    let items = names.map(ValueText.name).map { "\(prefix)\($0) AS \($0)" }
    return items.isEmpty ? "" : "WITH \(items.joined(separator: ", ")) "
  }

  /// Runs the query and returns all rows.
  func rows(_ parameters: GraphMap, _ context: QueryContext) throws(EngineError) -> [[GraphValue]] {
    let inner = context.nested(parameters)
    let slots = query.columns?.map(\.slot) ?? []
    var rows: [[GraphValue]] = []
    let flow = Flow.through(
      query.stages,
      to: Flow(
        push: { (frame) throws(EngineError) in
          if slots.isEmpty { return true }
          rows.append(slots.map { frame.slots[$0] })
          if rows.count & 0xFF == 0 {
            try frame.context.poll(taking: 256 * (32 + slots.count * 16))
          }
          return true
        }, finish: { (_) throws(EngineError) in }))
    let frame = Frame(slotCount: slotCount, inner)
    _ = try flow.push(frame)
    try flow.finish(frame)
    for notice in inner.notices { context.warn(notice) }
    return rows
  }

  /// Runs the query and returns each row as a map.
  func maps(_ parameters: GraphMap, _ context: QueryContext) throws(EngineError) -> [GraphValue] {
    let names = columns
    return try rows(parameters, context).map { row in
      .map(GraphMap(entries: zip(names, row).map { .init(name: $0, value: $1) }))
    }
  }
}

extension GraphMap {
  /// Unwraps a map value. Any other value gives an empty map.
  init(_ value: GraphValue?) {
    if case .map(let map)? = value { self = map } else { self.init() }
  }
}
