import SQLSyntax

/// Triggers, rules, partitions and routines.
extension DefinitionPrinter {
  /// A name with its schema, in quotes where it needs them.
  func qualifiedName(_ object: CatalogObject) -> String {
    // The catalog knows a function by its name and its types.
    let name = if case .routine(let routine) = object { routine.name } else { object.name }
    return Deparser.quoted(session.catalog.schemaName(object.schemaID)) + "."
      + Deparser.quoted(name)
  }

  /// - Parameter isShort: without the table's schema where the name alone finds it.
  func triggerDefinition(of trigger: Trigger, in relation: Relation, isShort: Bool = false)
    -> String
  {
    let table =
      isShort
      ? session.describer.shownName(.relation(relation)) : qualifiedName(.relation(relation))
    let when = trigger.timing.keyword
    let events = trigger.operations.map { operation in
      guard operation == .update, !trigger.columns.isEmpty else { return operation.rawValue }
      let columns = trigger.columns.map { Deparser.quoted(relation.columns[$0].name) }
      return "UPDATE OF \(columns.joined(separator: ", "))"
    }
    var text =
      "CREATE \(trigger.isConstraint ? "CONSTRAINT " : "")TRIGGER \(Deparser.quoted(trigger.name)) "
      + "\(when) \(events.joined(separator: " OR ")) ON \(table)"
    if trigger.isDeferrable { text += " DEFERRABLE" }
    if trigger.isInitiallyDeferred { text += " INITIALLY DEFERRED" }
    if trigger.hasTransitionTables {
      text += " REFERENCING"
      if let name = trigger.oldTable { text += " OLD TABLE AS \(Deparser.quoted(name))" }
      if let name = trigger.newTable { text += " NEW TABLE AS \(Deparser.quoted(name))" }
    }
    text += trigger.isForEachRow ? " FOR EACH ROW" : " FOR EACH STATEMENT"
    if let condition = trigger.condition { text += " WHEN (\(Deparser.text(condition)))" }
    let function = session.catalog.routine(trigger.routine).map { routine in
      routine.schema == Catalog.systemSchema
        ? Deparser.quoted(routine.name) : shownFunctionName(routine)
    }
    let arguments = trigger.arguments.map { Deparser.literal($0) }.joined(separator: ", ")
    return text + " EXECUTE FUNCTION \(function ?? "")(\(arguments))"
  }

  private func shownFunctionName(_ routine: Routine) -> String {
    let name = Deparser.quoted(routine.name)
    return session.names.searchPath.contains(routine.schema)
      ? name : "\(Deparser.quoted(session.catalog.schemaName(routine.schema))).\(name)"
  }

  func ruleDefinition(of trigger: Trigger, in relation: Relation) -> String {
    let event = trigger.operations.first?.rawValue ?? ""
    var text =
      "CREATE RULE \(Deparser.quoted(trigger.name)) AS ON \(event) TO "
      + qualifiedName(.relation(relation))
    if let condition = trigger.condition { text += " WHERE \(Deparser.text(condition))" }
    text += trigger.timing == .after ? " DO " : " DO INSTEAD "
    let actions = trigger.rule ?? ""
    return text + (actions.isEmpty ? "NOTHING" : "(\(actions))")
  }

  /// `RANGE (a, lower(b))`.
  func partitionKey(of relation: Relation) -> String? {
    guard let partitioning = relation.partitioning else { return nil }
    let keys = partitioning.keys.map { key in
      key.attribute.map { Deparser.quoted(relation.columns[$0].name) }
        ?? "(\(Deparser.text(key.syntax)))"
    }
    return "\(partitioning.strategy.rawValue.uppercased()) (\(keys.joined(separator: ", ")))"
  }

  /// `FOR VALUES FROM (0) TO (10)`, or `DEFAULT`.
  func partitionBound(of relation: Relation) -> String? {
    guard let bound = relation.partitionBound,
      let parent = relation.parents.first.flatMap({ session.catalog.relation($0) }),
      let types = parent.partitioning?.keys.map(\.bound.type)
    else { return nil }
    func text(_ value: SQLValue, _ type: SQLType) -> String {
      if value.isNull { return "NULL" }
      var evaluation = session.evaluation
      let printed = (try? TextForm.printed(value, as: type, &evaluation)) ?? []
      let text = String(decoding: printed, as: UTF8.self)
      if case .double = value { return text }
      if case .numeric = value { return text }
      return [.int2, .int4, .int8].contains(type.id) ? text : Deparser.literal(text)
    }
    func limits(_ limits: [Partitioning.Limit]) -> String {
      zip(limits, types).map { limit, type in
        switch limit {
        case .minimum: "MINVALUE"
        case .maximum: "MAXVALUE"
        case .value(let value): text(value, type)
        }
      }.joined(separator: ", ")
    }
    switch bound {
    case .isDefault: return "DEFAULT"
    case .list(let values):
      return "FOR VALUES IN (\(values.map { text($0, types[0]) }.joined(separator: ", ")))"
    case .range(let from, let to):
      return "FOR VALUES FROM (\(limits(from))) TO (\(limits(to)))"
    case .hash(let modulus, let remainder):
      return "FOR VALUES WITH (modulus \(modulus), remainder \(remainder))"
    }
  }

  func functionDefinition(of routine: Routine) -> String {
    if case .aggregate(let aggregate) = routine.body {
      return aggregateDefinition(of: routine, aggregate)
    }
    let isProcedure = routine.kind == .procedure
    let parameters = routine.parameters.filter { $0.mode != .table }.map(parameterText)
    var text =
      "CREATE OR REPLACE \(isProcedure ? "PROCEDURE" : "FUNCTION") "
      + "\(qualifiedName(.routine(routine)))(\(parameters.joined(separator: ", ")))\n"
    if !isProcedure { text += " RETURNS \(resultText(of: routine))\n" }
    text += " LANGUAGE \(routine.language.rawValue)\n"
    var words: [String] = []
    switch routine.volatility {
    case .immutable: words.append("IMMUTABLE")
    case .stable: words.append("STABLE")
    case .volatile: break
    }
    if routine.isStrict { words.append("STRICT") }
    if routine.isSecurityDefiner { words.append("SECURITY DEFINER") }
    if routine.isLeakproof { words.append("LEAKPROOF") }
    if !words.isEmpty { text += " " + words.joined(separator: " ") + "\n" }
    for setting in routine.settings {
      guard case .variable(let name, let values) = setting.target else { continue }
      let list = values.map { Deparser.literal($0.text) }.joined(separator: ", ")
      text += " SET \(name.text) TO \(list.isEmpty ? "DEFAULT" : list)\n"
    }
    guard routine.source.isEmpty, case .statements(let statements) = routine.body else {
      return text + "AS \(Self.dollarQuoted(routine.source))\n"
    }
    let lines = statements.compactMap { Deparser.text($0) }.map { " \($0);\n" }
    return text + "BEGIN ATOMIC\n" + lines.joined() + "END\n"
  }

  private func parameterText(_ parameter: Routine.Parameter) -> String {
    let mode =
      switch parameter.mode {
      case .input, .table: ""
      case .output: "OUT "
      case .inputOutput: "INOUT "
      case .variadic: "VARIADIC "
      }
    let name = parameter.name.isEmpty ? "" : Deparser.quoted(parameter.name) + " "
    let value = parameter.defaultValue.map { " DEFAULT \(Deparser.text($0))" } ?? ""
    return mode + name + session.access.displayName(of: parameter.type) + value
  }

  /// What stands behind RETURNS.
  func resultText(of routine: Routine) -> String {
    let columns = routine.parameters.filter { $0.mode == .table }
    guard columns.isEmpty else {
      let parts = columns.map {
        "\(Deparser.quoted($0.name)) \(session.access.displayName(of: $0.type))"
      }
      return "TABLE(\(parts.joined(separator: ", ")))"
    }
    return (routine.returnsSet ? "SETOF " : "") + session.access.displayName(of: routine.result)
  }

  /// A text between dollars, with a word that does not stand in it.
  private static func dollarQuoted(_ text: String) -> String {
    var word = "function"
    while text.contains("$\(word)$") { word += "_" }
    return "$\(word)$\(text)$\(word)$"
  }

  private func aggregateDefinition(of routine: Routine, _ aggregate: UserAggregate) -> String {
    let types = routine.parameters.map { parameter in
      (parameter.mode == .variadic ? "VARIADIC " : "")
        + session.access.displayName(of: parameter.type)
    }
    var settings = [
      "SFUNC = \(Deparser.text(aggregate.transition))",
      "STYPE = \(session.access.displayName(of: aggregate.stateType))",
    ]
    if let final = aggregate.final { settings.append("FINALFUNC = \(Deparser.text(final))") }
    if let initial = aggregate.initial {
      settings.append("INITCOND = \(Deparser.literal(initial))")
    }
    return "CREATE AGGREGATE \(qualifiedName(.routine(routine)))"
      + "(\(types.isEmpty ? "*" : types.joined(separator: ", "))) (\n    "
      + settings.joined(separator: ",\n    ") + "\n)"
  }
}
