import EngineAPI
import SQLSyntax

extension WriteTarget.Level {
  /// - Throws: 55000 if the view is not automatically updatable.
  init(of view: Relation, _ kind: WriteTarget.Kind, _ catalog: Catalog) throws(EngineError) {
    func refuse(_ detail: String) -> EngineError {
      let words = kind.words
      let preposition = words.preposition.isEmpty ? "" : words.preposition + " "
      return .sql(
        .objectNotInPrerequisiteState, "cannot \(words.verb) \(preposition)view \"\(view.name)\"",
        hint:
          "To enable \(words.doing) \(preposition)\(kind == .update ? "the" : "the") view, provide "
          + "an INSTEAD OF \(kind.rawValue) trigger or an unconditional ON \(kind.rawValue) DO "
          + "INSTEAD rule.", detail: detail)
    }
    guard let query = view.view?.query else { throw .internalError("a view without a query") }
    let plain = query.unwrapped
    guard case .select(let core) = plain.body else {
      if case .setOperation = plain.body {
        throw refuse(
          "Views containing UNION, INTERSECT, or EXCEPT are not automatically updatable.")
      }
      throw refuse(
        "Views that do not select from a single table or view are not automatically updatable.")
    }
    if core.distinct != .all {
      throw refuse("Views containing DISTINCT are not automatically updatable.")
    }
    if core.groupBy != nil {
      throw refuse("Views containing GROUP BY are not automatically updatable.")
    }
    if core.having != nil {
      throw refuse("Views containing HAVING are not automatically updatable.")
    }
    if plain.with != nil || query.with != nil {
      throw refuse("Views containing WITH are not automatically updatable.")
    }
    if plain.limit?.count != nil || plain.offset != nil {
      throw refuse("Views containing LIMIT or OFFSET are not automatically updatable.")
    }
    try Self.rejectNonUpdatableCalls(core, view.view?.names, catalog, refuse)
    guard core.from.count == 1, case .table(let reference) = core.from[0] else {
      throw refuse(
        "Views that do not select from a single table or view are not automatically updatable.")
    }
    if reference.sample != nil {
      throw refuse("Views containing TABLESAMPLE are not automatically updatable.")
    }
    self.init(view: view, core: core, reference: reference)
  }

  /// Rejects views with aggregate, window or set-returning calls, whose rows have no base row.
  private static func rejectNonUpdatableCalls(
    _ core: SelectCore, _ names: NameTable?, _ catalog: Catalog, _ refuse: (String) -> EngineError
  )
    throws(EngineError)
  {
    var found: String?
    var mapping = SyntaxMapping()
    mapping.expression = { node in
      switch node.kind {
      case .call(let call):
        let name = call.name.name.text
        let own = names?.routines(named: name, in: catalog) ?? []
        let candidates = catalog.system.functions(named: name) + own.map(\.definition)
        if call.over != nil {
          found = found ?? "Views that return window functions are not automatically updatable."
        } else if candidates.contains(where: \.isAggregate) {
          found = found ?? "Views that return aggregate functions are not automatically updatable."
        } else if candidates.contains(where: \.returnsSet) {
          found =
            found ?? "Views that return set-returning functions are not automatically updatable."
        }
        return nil
      case .exists, .subquery, .arrayQuery, .inQuery, .quantifiedQuery: return node
      default: return nil
      }
    }
    for item in core.items { _ = mapping.map(item.expression) }
    if let found { throw refuse(found) }
  }
}
