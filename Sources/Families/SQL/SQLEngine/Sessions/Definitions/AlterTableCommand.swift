import EngineAPI
import SQLSyntax

/// Runs ALTER TABLE and its forms for indexes, views and composite types. It checks that each
/// action suits the relation, and ``TableAlteration`` applies the actions.
struct AlterTableCommand {
  let session: SQLSession

  func alter(_ statement: AlterTableStatement) throws(EngineError) -> Outcome {
    let name = statement.table.name
    let tagText = "ALTER \(statement.kind.rawValue.uppercased())"
    if statement.kind == .type { return try alterComposite(statement) }
    guard let found = try session.names.target(name, ifExists: statement.ifExists) else {
      return session.tag(tagText)
    }
    switch found {
    case .index(let index):
      guard [.index, .table].contains(statement.kind) else {
        throw session.names.wrongKind(index.name, statement.kind, at: name.span)
      }
      try session.indexes.alter(index, statement.actions)
    case .relation(let relation):
      try session.names.checkKind(relation, statement.kind, at: name.span)
      try session.names.rejectSystemRelation(relation)
      for action in statement.actions { try rejectUnsupported(action, on: relation) }
      try session.inheritance.rejectInheritedChanges(statement, relation)
      try session.inheritance.alter(relation, statement.actions, isOnly: statement.table.isOnly)
    default: break
    }
    return session.tag(tagText)
  }

  /// Rejects an action that the relation's kind does not support.
  private func rejectUnsupported(_ action: AlterTableAction, on relation: Relation)
    throws(EngineError)
  {
    let allowed: Bool
    switch (relation.kind, action) {
    case (.table, _): allowed = true
    case (_, .setOwner), (.sequence, .setLogged): allowed = true
    case (.view, .setDefault), (.view, .dropDefault), (.view, .setOptions), (.view, .resetOptions):
      allowed = true
    case (.materializedView, .setStatistics), (.materializedView, .setStorage),
      (.materializedView, .setOptions), (.materializedView, .resetOptions),
      (.materializedView, .clusterOn), (.materializedView, .setWithoutCluster),
      (.materializedView, .setColumnOptions), (.materializedView, .setTablespace),
      (.materializedView, .setAccessMethod), (.materializedView, .setCompression):
      allowed = true
    default: allowed = false
    }
    guard !allowed else { return }
    let plural: String =
      switch relation.kind {
      case .view: "views"
      case .materializedView: "materialized views"
      case .sequence: "sequences"
      default: "this kind of relation"
      }
    throw .sql(
      .wrongObjectType,
      "ALTER action \(action.displayName) cannot be performed on relation \"\(relation.name)\"",
      detail: "This operation is not supported for \(plural).")
  }

  // MARK: - Composite types

  /// Rejects an attribute type that would make a composite type contain itself.
  private func rejectRecursion(_ member: TypeName, in type: UserType) throws(EngineError) {
    guard session.types.holds(try session.names.resolve(member).id, type.info.id) else { return }
    throw .sql(
      .invalidTableDefinition, "composite type \(type.name) cannot be made a member of itself")
  }

  private func alterComposite(_ statement: AlterTableStatement) throws(EngineError) -> Outcome {
    let name = statement.table.name
    guard let id = session.access.typeID(named: name.name.text, schema: name.schema?.text) else {
      throw .undefinedTable(NameTable.key(name), at: name.span)
    }
    guard var type = session.access.userType(id), case .composite(var fields) = type.info.kind,
      type.relation == nil
    else { throw session.names.wrongKind(name.name.text, .type, at: name.span) }
    func fieldIndex(_ name: Identifier) throws(EngineError) -> Int {
      guard let index = fields.firstIndex(where: { $0.name == name.text }) else {
        throw .undefinedColumn(name.text, of: type.name, at: name.span)
      }
      return index
    }
    for action in statement.actions {
      switch action {
      case .addAttribute(let column, _):
        try rejectRecursion(column.type, in: type)
        if fields.contains(where: { $0.name == column.name.text }) {
          throw .sql(
            .duplicateColumn,
            "column \"\(column.name.text)\" of relation \"\(type.name)\" already exists",
            at: column.name.span)
        }
        fields.append(
          TypeInfo.Field(
            name: column.name.text,
            type: try session.collations.declared(
              try session.names.resolve(column.type), column.collation)))
        type.info.kind = .composite(fields: fields)
        try CompositeChange(session: session, type: type).apply()
      case .dropAttribute(let column, let ifExists, let behavior):
        if ifExists, !fields.contains(where: { $0.name == column.text }) {
          session.notice(
            "column \"\(column.text)\" of relation \"\(type.name)\" does not exist, skipping")
          continue
        }
        let index = try fieldIndex(column)
        type.partComments[fields.remove(at: index).name] = nil
        type.info.kind = .composite(fields: fields)
        try CompositeChange(session: session, type: type, droppedIndexes: [index]).apply(
          isCascade: behavior == .cascade)
      case .alterAttribute(let column, let typeName, let collation, _):
        let index = try fieldIndex(column)
        try rejectRecursion(typeName, in: type)
        try session.types.rejectUsers(of: type)
        fields[index].type = try session.collations.declared(
          try session.names.resolve(typeName), collation)
      case .setOwner(let role):
        session.owners.setOwner(of: type.id, to: try session.owners.ownerID(role))
      default: throw .unsupported("this form of ALTER TYPE")
      }
    }
    type.info.kind = .composite(fields: fields)
    session.catalogEditor.put(.type(type))
    return session.tag("ALTER TYPE")
  }
}
