import EngineAPI
import SQLSyntax

/// Printing of trigger and partition definitions.
extension DefinitionPrinter {
  /// The schema-qualified name, quoted where necessary.
  func qualifiedName(_ object: CatalogObject) -> String {
    // A routine's catalog name includes its argument types, so use the bare name.
    let name = if case .routine(let routine) = object { routine.name } else { object.name }
    return Deparser.quoted(session.catalog.schemaName(object.schemaID)) + "."
      + Deparser.quoted(name)
  }

  /// - Parameter isShort: omits the table's schema if the search path finds the table.
  func triggerDefinition(of trigger: Trigger, in relation: Relation, isShort: Bool = false)
    -> String
  {
    let table =
      isShort
      ? session.describer.displayName(.relation(relation)) : qualifiedName(.relation(relation))
    let when = trigger.timing.keyword
    let order: [Trigger.Operation] = [.insert, .delete, .update, .truncate]
    let events = order.filter(trigger.operations.contains).map { operation in
      guard operation == .update, !trigger.columns.isEmpty else { return operation.rawValue }
      let columns = trigger.columns.map { Deparser.quoted(relation.columns[$0].name) }
      return "UPDATE OF \(columns.joined(separator: ", "))"
    }
    var text =
      "CREATE \(trigger.isConstraint ? "CONSTRAINT " : "")TRIGGER \(Deparser.quoted(trigger.name)) "
      + "\(when) \(events.joined(separator: " OR ")) ON \(table)"
    if let other = trigger.referencedTable.flatMap({ session.catalog.objects[$0] }) {
      text += " FROM " + session.describer.displayName(other)
    }
    if trigger.isConstraint {
      text += trigger.isDeferrable ? " DEFERRABLE" : " NOT DEFERRABLE"
      text += trigger.isInitiallyDeferred ? " INITIALLY DEFERRED" : " INITIALLY IMMEDIATE"
    }
    if trigger.hasTransitionTables {
      text += " REFERENCING"
      if let name = trigger.oldTable { text += " OLD TABLE AS \(Deparser.quoted(name))" }
      if let name = trigger.newTable { text += " NEW TABLE AS \(Deparser.quoted(name))" }
    }
    text += trigger.isForEachRow ? " FOR EACH ROW" : " FOR EACH STATEMENT"
    if let condition = conditionText(of: trigger, in: relation, style: isShort ? .pretty : .catalog)
    {
      text += " WHEN (\(condition))"
    }
    let function = session.catalog.routine(trigger.routine).map { routine in
      routine.schema == Catalog.systemSchema
        ? Deparser.quoted(routine.name) : displayFunctionName(routine)
    }
    let arguments = trigger.arguments.map { QuotedText.quoted($0, with: UInt8(ascii: "'")) }.joined(
      separator: ", ")
    return text + " EXECUTE FUNCTION \(function ?? "")(\(arguments))"
  }

  private func displayFunctionName(_ routine: Routine) -> String {
    let name = Deparser.quoted(routine.name)
    return session.names.searchPath.contains(routine.schema)
      ? name : "\(Deparser.quoted(session.catalog.schemaName(routine.schema))).\(name)"
  }

  /// Prints a partition key, such as `RANGE (a, lower(b))`.
  func partitionKey(of relation: Relation) -> String? {
    guard let partitioning = relation.partitioning else { return nil }
    let keys = partitioning.keys.map { key in
      let text =
        key.attribute.map { Deparser.quoted(relation.columns[$0].name) }
        ?? keyText(key.syntax, key.bound, in: relation, .catalog)
      let collation = key.bound.outerCollation.map {
        "COLLATE " + session.collations.qualifiedName($0.id)
      }
      return [text, collation, key.operatorClass].compactMap(\.self).joined(separator: " ")
    }
    return "\(partitioning.strategy.rawValue.uppercased()) (\(keys.joined(separator: ", ")))"
  }

  /// Prints a partition bound, such as `FOR VALUES FROM (0) TO (10)` or `DEFAULT`.
  func partitionBound(of relation: Relation) -> String? {
    guard let bound = relation.partitionBound,
      let parent = relation.parents.first.flatMap({ session.catalog.relation($0) }),
      let types = parent.partitioning?.keys.map(\.bound.type)
    else { return nil }
    func text(_ value: SQLValue, _ type: SQLType) -> String {
      TypedConstant(value, type).text(.never, session)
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
}
