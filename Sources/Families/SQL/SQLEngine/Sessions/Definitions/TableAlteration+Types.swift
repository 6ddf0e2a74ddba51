import EngineAPI
import SQLSyntax

/// ALTER COLUMN … TYPE.
extension TableAlteration {
  func alterType(
    _ name: Identifier, _ typeName: TypeName, _ collation: QualifiedName?, _ using: Expression?
  ) throws(EngineError) {
    let index = try attribute(name)
    if retyped.contains(index) {
      throw .sql(
        .featureNotSupported, "cannot alter type of column \"\(name.text)\" twice", at: name.span)
    }
    let column = builder.relation.columns[index]
    if column.isGenerated, using != nil {
      throw .syntax(
        "cannot specify USING when altering type of generated column", at: name.span)
    }
    let type = try session.collations.declared(try session.names.resolve(typeName), collation)
    try builder.checkType(type, of: name.text, at: typeName.span)
    try rejectDependents(of: index, name)
    try session.types.rejectRowTypeUsers(of: before)
    if column.identity != nil, ![.int2, .int4, .int8].contains(type.id) {
      throw .sql(
        .invalidParameterValue, "identity column type must be smallint, integer, or bigint")
    }
    try setValue(of: index, type, typeName, using)
    try convertDefault(of: index, to: type)
    builder.relation.columns[index].type = type
    retyped.insert(index)
    if column.identity != nil, let id = column.defaultValue?.sequence {
      try session.sequenceCommands.change(sequence: id, [], type: type, owner: name)
    }
  }

  /// Rejects a type change if a view, policy, trigger or generated column depends on the column.
  private func rejectDependents(of index: Int, _ name: Identifier) throws(EngineError) {
    let address = ColumnAddress(relation: before.id, attribute: index)
    for other in session.catalog.relations {
      guard let view = other.view,
        view.columns.contains(address)
      else { continue }
      throw .sql(
        .featureNotSupported, "cannot alter type of a column used by a view or rule", at: name.span,
        detail:
          "rule _RETURN on \(session.describer.describe(.object(other.id))) depends on column "
          + "\"\(name.text)\"")
    }
    for policy in session.catalog.entries(of: .policy)
    where policy.requiredColumns.contains(address) {
      throw .sql(
        .featureNotSupported, "cannot alter type of a column used in a policy definition",
        at: name.span,
        detail:
          "\(session.describer.describe(.object(policy.id))) depends on column \"\(name.text)\"")
    }
    for table in session.catalog.relations {
      for trigger in table.triggers where trigger.dependencies.columns.contains(address) {
        let user = trigger.rule == nil ? "in a trigger definition" : "by a view or rule"
        throw .sql(
          .featureNotSupported, "cannot alter type of a column used \(user)", at: name.span,
          detail: "\(session.describer.describe(.trigger(of: table.id, trigger.id))) depends on "
            + "column \"\(name.text)\"")
      }
    }
    for (position, other) in builder.relation.liveColumns
    where position != index && other.isGenerated {
      guard other.defaultValue?.bound.columns.contains(index) == true else { continue }
      throw .sql(
        .syntaxError, "cannot alter type of a column used by a generated column", at: name.span,
        detail: "Column \"\(name.text)\" is used by generated column \"\(other.name)\".")
    }
  }

  private func setValue(
    of index: Int, _ type: SQLType, _ typeName: TypeName, _ using: Expression?
  ) throws(EngineError) {
    let column = builder.relation.columns[index]
    guard builder.relation.kind == .table, !(column.isGenerated && isNew(index)) else { return }
    let binder = Binder(session: session)
    let value: BoundExpression
    if let using {
      let own = RelationBuilder(session: session, relation: before)
      value = try own.bindOverColumns(using, Clause(name: "transform expressions"))
      if value.hasSubquery {
        throw .sql(
          .featureNotSupported, "cannot use subquery in transform expression", at: using.span)
      }
    } else {
      value = .column(index, before.columns[index].type)
    }
    guard let converted = try binder.coercion.coerced(value, to: type, in: .assignment) else {
      let shown = session.access.displayName(of: type)
      guard using == nil else {
        throw .mismatch(
          "result of USING clause for column \"\(column.name)\" cannot be cast automatically to "
            + "type \(shown)", hint: "You might need to add an explicit cast.")
      }
      throw .mismatch(
        "column \"\(column.name)\" cannot be cast automatically to type \(shown)",
        hint: "You might need to specify \"USING \(Deparser.quoted(column.name))::"
          + "\(TypeNames.display(type, session.access))\".")
    }
    newValues[index] = converted
  }

  private func convertDefault(of index: Int, to type: SQLType) throws(EngineError) {
    let column = builder.relation.columns[index]
    guard let value = column.defaultValue, !value.isGenerated else { return }
    let binder = Binder(session: session)
    // The conversion to the old type may round or truncate, as for `date DEFAULT now()`.
    var written = value.bound
    if case .constant = written,
      case .literal = value.syntax.kind
    {
      let literal = try binder.bind(value.syntax)
      if literal.type.id == .numeric { written = literal }
      if literal.type.id == .unknown { written = unrounded(literal, stored: written) ?? written }
    }
    while case .cast(let operand, _, isExplicit: false) = written, operand.type.id != .unknown {
      written = operand
    }
    guard let converted = try binder.coercion.coerced(written, to: type, in: .assignment) else {
      throw .mismatch(
        "default for column \"\(column.name)\" cannot be cast automatically to type "
          + session.access.displayName(of: type))
    }
    builder.relation.columns[index].defaultValue?.bound = converted
  }

  /// A quoted default before the column's precision or length was applied.
  /// - Returns: nil if the text now means another value, as `'now'` does.
  private func unrounded(_ literal: BoundExpression, stored: BoundExpression) -> BoundExpression? {
    let binder = Binder(session: session)
    // PostgreSQL applies the modifier of an interval while it parses the text.
    guard stored.type.modifier != SQLType.noModifier, stored.type.id != .interval,
      let again = try? binder.coercion.coerced(literal, to: stored.type, in: .assignment),
      again.matches(stored)
    else { return nil }
    return try? binder.coercion.coerced(literal, to: SQLType(stored.type.id), in: .assignment)
  }

  /// A stored expression in a form that keeps its meaning under any search path and time zone.
  private func resolved(_ syntax: Expression, _ bound: BoundExpression) throws(EngineError)
    -> Expression
  {
    var resolver = DefinitionResolver(session)
    return try resolver.resolved(syntax, DefinitionContext(table: before, bound))
  }

  /// Rebinds the expressions that reference a column whose type has changed.
  func rebindExpressions() throws(EngineError) {
    guard !retyped.isEmpty else { return }
    for (index, column) in builder.relation.liveColumns where column.isGenerated {
      guard retyped.contains(index), let value = column.defaultValue else { continue }
      try builder.bindGenerated(resolved(value.syntax, value.bound), index)
    }
    let binder = Binder(session: session)
    for position in builder.relation.constraints.indices {
      switch builder.relation.constraints[position].kind {
      case .check(let written, let bound) where !bound.columns.isDisjoint(with: retyped):
        let syntax = try resolved(written, bound)
        let condition = try binder.asBoolean(
          try builder.bindOverColumns(syntax, .check), of: "CHECK", at: .none)
        builder.relation.constraints[position].kind = .check(syntax, condition)
        revalidate(builder.relation.constraints[position])
      case .foreignKey(let key):
        try recheck(
          key, builder.relation, builder.relation.constraints[position],
          hasRetypedColumns: !retyped.isDisjoint(
            with: builder.relation.constraints[position].columns))
      default: break
      }
    }
    for other in session.catalog.relations where other.id != before.id {
      for constraint in other.constraints {
        guard case .foreignKey(let key) = constraint.kind, key.target == before.id,
          !retyped.isDisjoint(with: key.targetColumns)
        else { continue }
        try recheck(key, other, constraint, hasRetypedColumns: true)
      }
    }
    try rebindIndexes()
  }

  /// Checks that a foreign key's column types are still comparable, and queues its validation.
  private func recheck(
    _ key: ForeignKey, _ relation: Relation, _ constraint: Constraint, hasRetypedColumns: Bool
  ) throws(EngineError) {
    guard hasRetypedColumns || key.target == before.id else { return }
    guard
      let target = key.target == before.id
        ? builder.relation : session.catalog.relation(key.target)
    else { return }
    let other = RelationBuilder(session: session, relation: relation)
    try other.checkTypes(
      constraint.columns, key.targetColumns, target, constraint.name, at: .none)
    // PostgreSQL creates the key again, with its triggers on both tables.
    if hasRetypedColumns {
      for id in [relation.id, key.target] { try session.lock(id, .accessExclusive) }
    }
    let keepsEquality = retyped.allSatisfy {
      let (old, new) = (before.columns[$0].type, builder.relation.columns[$0].type)
      return old.collation == new.collation
        && (old.id == new.id || [old.id, new.id].allSatisfy { $0 == .text || $0 == .varchar })
    }
    if needsNewVersions || !keepsEquality { revalidate(constraint) }
  }

  private func revalidate(_ constraint: Constraint) {
    if constraint.isValidated { unvalidated.insert(constraint.id) }
  }

  private func rebindIndexes() throws(EngineError) {
    let binder = Binder(session: session)
    for id in builder.relation.indexes {
      guard var index = session.catalog.index(id) else { continue }
      for position in index.keys.indices {
        let collation = index.keys[position].bound.outerCollation
        let oldType = index.keys[position].bound.type.id
        if let attribute = index.keys[position].attribute {
          index.keys[position].bound = .column(attribute, builder.relation.columns[attribute].type)
        } else if let written = index.keys[position].syntax,
          !index.keys[position].bound.columns.isDisjoint(with: retyped)
        {
          let syntax = try resolved(written, index.keys[position].bound)
          index.keys[position].syntax = syntax
          index.keys[position].bound = try builder.bindOverColumns(syntax, .index)
        }
        let bound = index.keys[position].bound
        if bound.type.id != oldType {
          try session.operatorClasses.requireClass(of: index.keys[position], in: index)
        }
        guard let collation, bound.outerCollation != collation else { continue }
        try session.collations.requireCollatable(bound.type, at: .none)
        index.keys[position].bound = .cast(
          bound, to: bound.type.collated(collation), isExplicit: false)
      }
      if let predicate = index.predicate, !predicate.bound.columns.isDisjoint(with: retyped) {
        let syntax = try resolved(predicate.syntax, predicate.bound)
        let bound = try builder.bindOverColumns(syntax, .index)
        index.predicate = (syntax, try binder.asBoolean(bound, of: "WHERE", at: .none))
      }
      session.catalogEditor.put(.index(index))
    }
  }
}
