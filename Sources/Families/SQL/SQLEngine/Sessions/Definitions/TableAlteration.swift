import EngineAPI
import SQLSyntax

/// Executes one ALTER TABLE: runs its actions in pass order, then makes one pass over the rows.
///
///     actions ─by pass─► catalog ──► rows rewritten once ──► new constraints validated
///
/// **Source:** PostgreSQL 15, src/backend/commands/tablecmds.c, for the passes (AlterTablePass),
/// the restrictions and the error messages.
final class TableAlteration {
  let session: SQLSession
  /// The original definition, which still describes the stored rows.
  let before: Relation
  /// Builds the new definition.
  let builder: RelationBuilder
  /// Expressions for new and changed columns, over the attributes of the stored rows.
  var newValues: [Int: BoundExpression] = [:]
  /// Whether a rewrite is forced, because a generated column must be recomputed.
  var rewritesRows = false
  /// The composite type change to apply to the stored values.
  var compositeChange: CompositeChange?
  /// The columns that must be checked for NULLs.
  var notNullColumns: Set<Int> = []
  /// The constraints that must be validated against the existing rows.
  var unvalidated: Set<ObjectID> = []
  /// Columns whose type has changed.
  var retyped: Set<Int> = []
  /// Whether the caller validates foreign keys, once all partitions have their new rows.
  var defersForeignKeys = false

  init(session: SQLSession, relation: Relation) {
    self.session = session
    before = relation
    builder = RelationBuilder(session: session, relation: relation)
  }

  var name: String { builder.relation.name }

  /// The execution phase of an action. Drops run first, which frees names for additions.
  private enum Pass: Int, CaseIterable {
    case drop, retype, addColumn, addConstraint, column, other
  }

  private static func pass(of action: AlterTableAction) -> Pass {
    switch action {
    case .dropColumn, .dropConstraint, .dropNotNull, .dropExpression, .dropIdentity, .dropDefault:
      .drop
    case .alterType: .retype
    case .addColumn: .addColumn
    case .addConstraint: .addConstraint
    case .setDefault, .setNotNull, .setStatistics, .setColumnOptions,
      .resetColumnOptions, .setStorage, .setCompression, .addIdentity, .setIdentity:
      .column
    default: .other
    }
  }

  /// Splits actions that drop and add, so that a child table loses an old column or constraint
  /// before it inherits a new one with the same name.
  static func phases(of actions: [AlterTableAction]) -> [[AlterTableAction]] {
    let passes = Set(actions.map(pass))
    guard passes.contains(.drop), !passes.isDisjoint(with: [.addColumn, .addConstraint]) else {
      return [actions]
    }
    return [true, false].map { isEarly in
      actions.filter { (pass(of: $0).rawValue < Pass.addColumn.rawValue) == isEarly }
    }
  }

  func run(_ actions: [AlterTableAction]) throws(EngineError) {
    for pass in Pass.allCases {
      for action in actions where Self.pass(of: action) == pass { try perform(action) }
    }
    try finish()
    try convertRowTypeValues()
  }

  /// Adds and drops the fields of this table's rows where other tables store them in a column.
  private func convertRowTypeValues() throws(EngineError) {
    let (old, new) = (before.liveColumns, builder.relation.columns)
    let dropped = old.indices.filter { new[old[$0].index].isDropped }
    guard !dropped.isEmpty || new.count > before.columns.count,
      let type = session.catalog.rowType(of: before.id)
    else { return }
    let own = [type.id, type.info.arrayID.rawValue]
    let isUsed = own.flatMap { session.catalog.objects(with: .reference($0)) }.contains {
      $0 != before.id && !own.contains($0) && session.catalog.routine($0) == nil
    }
    guard isUsed else { return }
    for value in new.dropFirst(before.columns.count).compactMap(\.defaultValue) {
      if case .constant(.null, _) = value.bound { continue }
      try session.types.rejectRowTypeUsers(of: before)
    }
    try CompositeChange(session: session, type: type, droppedIndexes: dropped).apply()
  }

  private func perform(_ action: AlterTableAction) throws(EngineError) {
    switch action {
    case .addColumn(let definition, let ifNotExists): try addColumn(definition, ifNotExists)
    case .dropColumn(let column, let ifExists, let behavior):
      try dropColumn(column, ifExists, behavior)
    case .alterType(let column, let type, let collation, let using):
      try alterType(column, type, collation, using)
    case .setDefault(let column, let value): try setDefault(column, value)
    case .dropDefault(let column): try setDefault(column, nil)
    case .setNotNull(let column): try setNotNull(column)
    case .dropNotNull(let column): try dropNotNull(column)
    case .dropExpression(let column, let ifExists): try dropExpression(column, ifExists)
    case .addIdentity(let column, let always, let options):
      try addIdentity(column, always, options)
    case .setIdentity(let column, let changes): try setIdentity(column, changes)
    case .dropIdentity(let column, let ifExists): try dropIdentity(column, ifExists)
    case .addConstraint(let constraint): try builder.add(constraint)
    case .dropConstraint(let name, let ifExists, let behavior):
      try dropConstraint(name, ifExists, behavior)
    case .alterConstraint(let name, let timing): try alterConstraint(name, timing)
    case .validateConstraint(let name): try validate(name)
    default: try performStorage(action)
    }
  }

  /// The attribute index of a column to alter. System columns are rejected.
  func attribute(_ name: Identifier) throws(EngineError) -> Int {
    if let index = builder.relation.attribute(named: name.text) { return index }
    if FromBinder.systemColumns.contains(where: { $0.0 == name.text }) {
      throw .sql(.featureNotSupported, "cannot alter system column \"\(name.text)\"", at: name.span)
    }
    throw .undefinedColumn(name.text, of: self.name, at: name.span)
  }

  /// Stores the current definition in the catalog, runs `work`, then reloads the definition.
  func inCatalog(_ work: () throws(EngineError) -> Void) throws(EngineError) {
    session.catalogEditor.put(.relation(builder.relation))
    try work()
    if let relation = session.catalog.relation(before.id) { builder.relation = relation }
  }

  // MARK: - Columns

  private func addColumn(_ definition: ColumnDefinition, _ ifNotExists: Bool)
    throws(EngineError)
  {
    let name = definition.name.text
    if builder.relation.attribute(named: name) != nil {
      guard ifNotExists else {
        throw .sql(
          .duplicateColumn, "column \"\(name)\" of relation \"\(self.name)\" already exists",
          at: definition.name.span)
      }
      session.notice(
        "column \"\(name)\" of relation \"\(self.name)\" already exists, skipping",
        code: .duplicateColumn)
      return
    }
    let index = builder.relation.columns.count
    session.catalogEditor.put(.relation(builder.relation))
    try builder.add(definition)
    session.types.refreshRowType(of: before.id)
    let column = builder.relation.columns[index]
    if column.isNotNull { notNullColumns.insert(index) }
    let binder = Binder(session: session)
    let value = try binder.writes.defaultValue(of: column)
    newValues[index] = try binder.coercion.assigned(value, to: name, column.type, at: .none)
  }

  private func dropColumn(_ name: Identifier, _ ifExists: Bool, _ behavior: DropBehavior?)
    throws(EngineError)
  {
    guard let index = builder.relation.attribute(named: name.text) else {
      if FromBinder.systemColumns.contains(where: { $0.0 == name.text }) {
        throw .sql(
          .featureNotSupported, "cannot drop system column \"\(name.text)\"", at: name.span)
      }
      guard ifExists else { throw .undefinedColumn(name.text, of: self.name, at: name.span) }
      session.notice(
        "column \"\(name.text)\" of relation \"\(self.name)\" does not exist, skipping")
      return
    }
    try inCatalog { () throws(EngineError) in
      try session.dropper.drop([.column(before.id, index)], isCascade: behavior == .cascade)
    }
  }

  private func setDefault(_ name: Identifier, _ value: Expression?) throws(EngineError) {
    let index = try attribute(name)
    let column = builder.relation.columns[index]
    let isDrop = value == nil
    if column.identity != nil {
      throw .sql(
        .syntaxError, "column \"\(name.text)\" of relation \"\(self.name)\" is an identity column",
        at: name.span,
        hint: isDrop ? "Use ALTER TABLE ... ALTER COLUMN ... DROP IDENTITY instead." : nil)
    }
    if column.isGenerated {
      throw .sql(
        .syntaxError, "column \"\(name.text)\" of relation \"\(self.name)\" is a generated column",
        at: name.span,
        hint: isDrop ? "Use ALTER TABLE ... ALTER COLUMN ... DROP EXPRESSION instead." : nil)
    }
    builder.relation.columns[index].defaultValue = try value.map { (value) throws(EngineError) in
      try builder.bindDefault(value, index)
    }
  }

  private func setNotNull(_ name: Identifier) throws(EngineError) {
    let index = try attribute(name)
    guard !builder.relation.columns[index].isNotNull else { return }
    builder.relation.columns[index].isNotNull = true
    notNullColumns.insert(index)
  }

  private func dropNotNull(_ name: Identifier) throws(EngineError) {
    let index = try attribute(name)
    if builder.relation.columns[index].identity != nil {
      throw .sql(
        .syntaxError, "column \"\(name.text)\" of relation \"\(self.name)\" is an identity column",
        at: name.span)
    }
    for constraint in builder.relation.constraints where constraint.columns.contains(index) {
      guard case .primaryKey = constraint.kind else { continue }
      throw .sql(
        .invalidTableDefinition, "column \"\(name.text)\" is in a primary key", at: name.span)
    }
    builder.relation.columns[index].isNotNull = false
  }

  private func dropExpression(_ name: Identifier, _ ifExists: Bool) throws(EngineError) {
    let index = try attribute(name)
    guard builder.relation.columns[index].isGenerated else {
      let message =
        "column \"\(name.text)\" of relation \"\(self.name)\" is not a stored generated column"
      guard ifExists else { throw .sql(.objectNotInPrerequisiteState, message, at: name.span) }
      session.notice(message + ", skipping")
      return
    }
    builder.relation.columns[index].defaultValue = nil
  }

  // MARK: - Constraints

  private func constraint(_ name: Identifier) throws(EngineError) -> Int {
    guard let index = builder.relation.constraints.firstIndex(where: { $0.name == name.text })
    else {
      throw .sql(
        .undefinedObject, "constraint \"\(name.text)\" of relation \"\(self.name)\" does not exist",
        at: name.span)
    }
    return index
  }

  private func dropConstraint(_ name: Identifier, _ ifExists: Bool, _ behavior: DropBehavior?)
    throws(EngineError)
  {
    if ifExists, !builder.relation.constraints.contains(where: { $0.name == name.text }) {
      session.notice(
        "constraint \"\(name.text)\" of relation \"\(self.name)\" does not exist, skipping")
      return
    }
    let dropped = builder.relation.constraints[try constraint(name)]
    if case .foreignKey(let key) = dropped.kind, key.target != before.id {
      try session.access.requireNoPendingEvents(on: key.target, by: "ALTER TABLE")
    }
    try inCatalog { () throws(EngineError) in
      try session.dropper.drop(
        [.constraint(of: before.id, dropped.id)], isCascade: behavior == .cascade)
    }
  }

  private func alterConstraint(_ name: Identifier, _ timing: ConstraintTiming)
    throws(EngineError)
  {
    let index = try constraint(name)
    guard case .foreignKey = builder.relation.constraints[index].kind else {
      throw .sql(
        .wrongObjectType,
        "constraint \"\(name.text)\" of relation \"\(self.name)\" is not a foreign key "
          + "constraint", at: name.span)
    }
    builder.relation.constraints[index].isDeferrable =
      timing.isDeferrable ?? timing.isInitiallyDeferred ?? false
    builder.relation.constraints[index].isInitiallyDeferred = timing.isInitiallyDeferred ?? false
  }

  private func validate(_ name: Identifier) throws(EngineError) {
    let index = try constraint(name)
    switch builder.relation.constraints[index].kind {
    case .check, .foreignKey: break
    case .primaryKey, .unique, .exclude:
      throw .sql(
        .wrongObjectType,
        "constraint \"\(name.text)\" of relation \"\(self.name)\" is not a foreign key or check "
          + "constraint", at: name.span)
    }
    guard !builder.relation.constraints[index].isValidated else { return }
    builder.relation.constraints[index].isValidated = true
    unvalidated.insert(builder.relation.constraints[index].id)
  }
}
