import EngineAPI
import SQLSyntax

/// Runs CREATE and ALTER SEQUENCE, and manages the sequences of serial and identity columns.
struct SequenceCommands {
  let session: SQLSession

  func createSequence(_ statement: CreateSequenceStatement) throws(EngineError) -> Outcome {
    let schema = try session.names.creationSchema(
      statement.name, isTemporary: statement.persistence == .temporary)
    let name = statement.name.name.text
    if session.catalog.find(.relation, name, in: schema) != nil {
      guard statement.ifNotExists else { throw .duplicateRelation(name) }
      session.notice("relation \"\(name)\" already exists, skipping", code: .duplicateTable)
      return session.tag("CREATE SEQUENCE")
    }
    let id = try makeSequence(
      name, schema: schema, type: .int8, options: statement.options, owner: nil,
      isTemporary: Catalog.isTemporary(schema))
    if statement.persistence == .unlogged {
      session.catalogEditor.change(id) { $0.isUnlogged = true }
    }
    for option in statement.options {
      guard case .ownedBy(let column) = option.kind, let sequence = session.catalog.relation(id)
      else { continue }
      try setOwner(of: sequence, column)
    }
    return session.tag("CREATE SEQUENCE")
  }

  func makeSequence(
    _ name: String, schema: ObjectID, type: SQLType, options: [SequenceOption],
    owner: (ObjectID, Int)?, isTemporary: Bool
  ) throws(EngineError) -> ObjectID {
    let parameters = try SequenceOptions.parameters(options, type: type, session: session)
    var relation = Relation(
      id: session.database.newObjectID(), schema: schema, name: name, kind: .sequence)
    relation.columns = [
      RelationColumn(name: "last_value", type: .int8),
      RelationColumn(name: "log_cnt", type: .int8),
      RelationColumn(name: "is_called", type: .bool),
    ]
    relation.sequence = parameters
    relation.isTemporary = isTemporary
    relation.owner = owner.map { (relation: $0.0, attribute: $0.1) }
    session.catalogEditor.put(.relation(relation))
    var first = parameters.start
    for case .restart(let value?) in options.map(\.kind) { first = value }
    restart(sequence: relation.id, SequenceState(last: first, isCalled: false))
    return relation.id
  }

  func alter(_ statement: AlterSequenceStatement) throws(EngineError) -> Outcome {
    guard let found = try session.names.target(statement.name, ifExists: statement.ifExists) else {
      return session.tag("ALTER SEQUENCE")
    }
    guard case .relation(let relation) = found, relation.kind == .sequence else {
      throw session.names.wrongKind(found.name, .sequence, at: statement.name.span)
    }
    var ownerCount = 0
    for case .ownedBy(let column) in statement.options.map(\.kind) {
      try setOwner(of: relation, column)
      ownerCount += 1
    }
    // OWNED BY keeps the storage, so a rollback does not make nextval repeat its values.
    guard ownerCount < statement.options.count else { return session.tag("ALTER SEQUENCE") }
    try change(sequence: relation.id, statement.options, type: nil, owner: statement.name.name)
    return session.tag("ALTER SEQUENCE")
  }

  /// Applies OWNED BY.
  private func setOwner(of sequence: Relation, _ column: ColumnReference?) throws(EngineError) {
    if let owner = sequence.owner,
      session.catalog.relation(owner.relation)?.columns[owner.attribute].identity != nil
    {
      throw .sql(
        .featureNotSupported, "cannot change ownership of identity sequence",
        detail: "Sequence \"\(sequence.name)\" is linked to table "
          + "\"\(session.catalog.relation(owner.relation)?.name ?? "")\".")
    }
    guard let column else { return session.catalogEditor.change(sequence.id) { $0.owner = nil } }
    guard let table = column.table else {
      throw .sql(
        .syntaxError, "invalid OWNED BY option", at: column.span,
        hint: "Specify OWNED BY table.column or OWNED BY NONE.")
    }
    let relation = try session.names.relation(named: table)
    guard relation.kind == .table || relation.kind == .view else {
      throw .sql(
        .wrongObjectType, "sequence cannot be owned by relation \"\(relation.name)\"",
        at: table.span)
    }
    guard session.privileges.owner(of: relation.id) == session.privileges.owner(of: sequence.id)
    else {
      throw .sql(
        .objectNotInPrerequisiteState, "sequence must have same owner as table it is linked to")
    }
    guard relation.schema == sequence.schema else {
      throw .sql(
        .objectNotInPrerequisiteState, "sequence must be in same schema as table it is linked to")
    }
    guard let index = relation.attribute(named: column.column.text) else {
      throw .undefinedColumn(column.column.text, of: relation.name, at: column.column.span)
    }
    session.catalogEditor.change(sequence.id) {
      $0.owner = (relation: relation.id, attribute: index)
    }
  }

  /// Applies options to a sequence. Changing the type also changes limits that were the type's own.
  func change(
    sequence id: ObjectID, _ options: [SequenceOption], type: SQLType?, owner: Identifier
  ) throws(EngineError) {
    guard let relation = session.catalog.relation(id), let parameters = relation.sequence else {
      return
    }
    try session.gateway?.willAlter(relation)
    var state =
      session.database.sequences[relation.heap]
      ?? SequenceState(last: parameters.start, isCalled: false)
    let changed = try SequenceOptions.changed(
      parameters, options, type: type, state: &state, session: session)
    session.catalogEditor.change(id) { $0.sequence = changed }
    restart(sequence: id, state)
  }

  /// Moves a sequence to new storage, so that a rollback restores the old state. Unlike nextval,
  /// ALTER SEQUENCE and TRUNCATE … RESTART IDENTITY are transactional.
  func restart(sequence id: ObjectID, _ state: SequenceState) {
    let storage = session.database.newObjectID()
    session.database.setSequence(
      storage, state, isTemporary: session.catalog.relation(id)?.isTemporary == true)
    session.catalogEditor.change(id) { $0.heap = storage }
  }
}
