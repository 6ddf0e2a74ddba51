import EngineAPI
import SQLSyntax

/// Collects the columns and constraints of a table that is being created or altered.
///
/// Columns are added immediately. Constraints are deferred to ``finish()``, because they may name
/// later columns and foreign keys need their referenced keys to exist.
final class RelationBuilder {
  let session: SQLSession
  var relation: Relation
  var keys: [PendingKey] = []
  var checks: [PendingCheck] = []
  var references: [PendingReference] = []
  var exclusions: [PendingExclusion] = []
  /// The non-constraint indexes copied by LIKE … INCLUDING INDEXES.
  var copiedIndexes: [IndexDefinition] = []
  private var computed: [(column: Int, Expression)] = []
  /// The names of the columns inherited from parent tables.
  var inheritedNames: Set<String> = []

  /// A pending PRIMARY KEY or UNIQUE constraint.
  struct PendingKey {
    var name: String?
    var columns: [Int]
    var isPrimary: Bool
    var timing = ConstraintTiming()
    var isNullsDistinct = true
    var included: [Int] = []
    /// The storage parameters of its index.
    var options: [String] = []
    /// The existing index named by USING INDEX.
    var existing: ObjectID?
  }

  /// A pending CHECK constraint.
  struct PendingCheck {
    var name: String?
    var expression: Expression
    /// The column that declared the check; nil for a table constraint.
    var column: String?
    var isValidated = true
    var isNoInherit = false
  }

  /// A pending foreign key constraint.
  struct PendingReference {
    var name: String?
    var columns: [Int]
    var reference: ForeignKeyReference
    var timing = ConstraintTiming()
    var isValidated = true
  }

  static let columnCountMax = 1600

  /// The generated columns whose expressions are not bound yet.
  var pendingGenerated: [Int] { computed.map(\.column) }

  init(session: SQLSession, relation: Relation) {
    self.session = session
    self.relation = relation
  }

  func add(_ elements: [TableElement]) throws(EngineError) {
    for element in elements {
      switch element {
      case .column(let column): try add(column)
      case .constraint: break
      case .like(let clause): try copyColumns(clause)
      }
    }
    for case .constraint(let constraint) in elements { try add(constraint) }
  }

  func append(_ column: RelationColumn, at span: SyntaxSpan) throws(EngineError) {
    if relation.attribute(named: column.name) != nil {
      throw .sql(.duplicateColumn, "column \"\(column.name)\" specified more than once", at: span)
    }
    if FromBinder.systemColumns.contains(where: { $0.0 == column.name }) {
      throw .sql(
        .duplicateColumn, "column name \"\(column.name)\" conflicts with a system column name",
        at: span)
    }
    guard relation.columns.count < Self.columnCountMax else {
      throw .sql(
        .tooManyColumns, "tables can have at most \(Self.columnCountMax) columns", at: span)
    }
    relation.columns.append(column)
  }

  func add(_ definition: ColumnDefinition) throws(EngineError) {
    if let index = try merge(definition) {
      try apply(definition.constraints, to: index)
      return
    }
    guard let typeName = definition.type else {
      throw .unsupported("a column without a type", at: definition.span)
    }
    let isSerial = TypeName.serials[typeName.serialWord] != nil
    if isSerial, typeName.isArray {
      throw .sql(.featureNotSupported, "array of serial is not implemented", at: typeName.span)
    }
    let type = try session.collations.declared(
      try session.names.resolve(typeName), definition.collation)
    try checkType(type, of: definition.name.text, at: typeName.span)
    try append(RelationColumn(name: definition.name.text, type: type), at: definition.name.span)
    let index = relation.columns.count - 1
    if let method = definition.compression { try setCompression(method, of: index) }
    if isSerial { try makeSequence(for: index, options: [], identity: nil) }
    try apply(definition.constraints, to: index)
  }

  func checkType(_ type: SQLType, of name: String, at span: SyntaxSpan) throws(EngineError) {
    guard let info = session.access.typeInfo(type.id) else { return }
    if info.kind.isPseudo, type.id != .record || relation.kind != .view {
      throw .sql(
        .invalidTableDefinition,
        "column \"\(name)\" has pseudo-type \(session.access.displayName(of: type))", at: span)
    }
    if let own = session.catalog.rowType(of: relation.id), session.types.holds(type.id, own.info.id)
    {
      throw .sql(
        .invalidTableDefinition,
        "composite type \(relation.name) cannot be made a member of itself", at: span)
    }
  }

  private func apply(_ constraints: [ColumnConstraint], to index: Int) throws(EngineError) {
    for constraint in constraints { try apply(constraint, to: index) }
    for constraint in constraints where relation.columns[index].isNotNull {
      guard case .null = constraint.kind else { continue }
      throw .syntax(
        "conflicting NULL/NOT NULL declarations for column \"\(relation.columns[index].name)\" "
          + "of table \"\(relation.name)\"", at: constraint.span)
    }
  }

  private func apply(_ constraint: ColumnConstraint, to index: Int) throws(EngineError) {
    let name = constraint.name?.text
    switch constraint.kind {
    case .notNull:
      relation.columns[index].isNotNull = true
    case .null: break
    case .defaultValue(let expression):
      try rejectSecondValueSource(index, isIdentity: false, at: constraint.span)
      relation.columns[index].defaultValue = try bindDefault(expression, index)
    case .check(let expression, let noInherit):
      checks.append(
        PendingCheck(
          name: name, expression: expression, column: relation.columns[index].name,
          isNoInherit: noInherit))
    case .unique(let settings, let nulls):
      keys.append(
        PendingKey(
          name: name, columns: [index], isPrimary: false, timing: constraint.timing,
          isNullsDistinct: !nulls, included: try attributes(settings.include, of: .include),
          options: try keyOptions(settings)))
    case .primaryKey(let settings):
      try addPrimaryKey(
        PendingKey(
          name: name, columns: [index], isPrimary: true, timing: constraint.timing,
          included: try attributes(settings.include, of: .include),
          options: try keyOptions(settings)), at: constraint.span)
    case .references(let reference):
      references.append(
        PendingReference(
          name: name, columns: [index], reference: reference, timing: constraint.timing))
    case .identity(let always, let options):
      try rejectSecondValueSource(index, isIdentity: true, at: constraint.span)
      try makeSequence(for: index, options: options, identity: always ? .always : .byDefault)
    case .generated(let expression):
      try rejectSecondValueSource(index, isGenerated: true, at: constraint.span)
      computed.append((index, expression))
    }
  }

  /// Rejects a column with more than one of DEFAULT, identity and a generation expression.
  private func rejectSecondValueSource(
    _ index: Int, isIdentity: Bool = false, isGenerated: Bool = false, at span: SyntaxSpan
  ) throws(EngineError) {
    let column = relation.columns[index]
    let location = "for column \"\(column.name)\" of table \"\(relation.name)\""
    let hasGenerated = computed.contains { $0.column == index }
    let isInherited = inheritedNames.contains(column.name)
    let hasDefault = column.defaultValue != nil && column.identity == nil && !isInherited
    let problem: String? =
      switch (isIdentity, isGenerated) {
      case (true, _):
        column.identity != nil
          ? "multiple identity specifications"
          : hasGenerated
            ? "both identity and generation expression specified"
            : hasDefault ? "both default and identity specified" : nil
      case (_, true):
        hasGenerated
          ? "multiple generation clauses specified"
          : column.identity != nil
            ? "both identity and generation expression specified"
            : hasDefault ? "both default and generation expression specified" : nil
      default:
        column.identity != nil
          ? "both default and identity specified"
          : hasGenerated
            ? "both default and generation expression specified"
            : hasDefault ? "multiple default values specified" : nil
      }
    if let problem { throw .syntax("\(problem) \(location)", at: span) }
  }

  /// Binds a column's DEFAULT expression.
  func bindDefault(_ expression: Expression, _ index: Int) throws(EngineError)
    -> RelationColumn.DefaultValue
  {
    let column = relation.columns[index]
    let binder = Binder(session: session)
    binder.level.clause = .defaults
    if let name = expression.firstColumn {
      throw .sql(
        .featureNotSupported, "cannot use column reference in DEFAULT expression", at: name)
    }
    let bound = try binder.coercion.assigned(
      try binder.bind(expression), to: column.name, column.type, at: expression.span)
    if bound.hasSubquery {
      throw .sql(
        .featureNotSupported, "cannot use subquery in DEFAULT expression", at: expression.span)
    }
    return RelationColumn.DefaultValue(syntax: expression, bound: bound)
  }

  func makeSequence(
    for index: Int, options: [SequenceOption], identity: RelationColumn.Identity?
  ) throws(EngineError) {
    let column = relation.columns[index]
    var name = session.names.unusedName([relation.name, column.name, "seq"], in: relation.schema)
    var rest: [SequenceOption] = []
    for option in options {
      if case .sequenceName(let given) = option.kind {
        name = given.name.text
        if session.catalog.find(.relation, name, in: relation.schema) != nil {
          throw .duplicateRelation(name)
        }
      } else {
        rest.append(option)
      }
    }
    if identity != nil, ![.int2, .int4, .int8].contains(column.type.id) {
      throw .sql(
        .invalidParameterValue, "identity column type must be smallint, integer, or bigint")
    }
    let type = [.int2, .int4].contains(column.type.id) ? column.type : .int8
    let id = try session.sequenceCommands.makeSequence(
      name, schema: relation.schema, type: type, options: rest,
      owner: (relation.id, index), isTemporary: relation.isTemporary)
    if relation.isUnlogged { session.catalogEditor.change(id) { $0.isUnlogged = true } }
    let binder = Binder(session: session)
    let call = try binder.calls.resolveCall(
      "nextval", [.constant(session.oids.value(of: id), SQLType(.regclass))], at: .none)
    let value = try binder.coercion.assigned(call, to: column.name, column.type, at: .none)
    relation.columns[index].isNotNull = true
    relation.columns[index].identity = identity
    relation.columns[index].defaultValue = RelationColumn.DefaultValue(
      syntax: Expression(.literal(.null)), bound: value, sequence: id)
  }

  var keyBinder: IndexKeyBinder { IndexKeyBinder(session: session, relation: relation) }

  /// Binds an expression over the table's columns, using attribute indexes as column IDs.
  func bindOverColumns(_ expression: Expression, _ clause: Clause) throws(EngineError)
    -> BoundExpression
  {
    let binder = session.binder(over: relation, clause)
    return try binder.bind(expression)
  }

  /// Binds the expression of GENERATED ALWAYS AS (…) STORED.
  func bindGenerated(_ expression: Expression, _ index: Int) throws(EngineError) {
    let column = relation.columns[index]
    let binder = Binder(session: session)
    let bound = try binder.coercion.assigned(
      try bindOverColumns(expression, .generated), to: column.name, column.type, at: expression.span
    )
    if bound.isVolatile || bound.isStable {
      throw .sql(
        .invalidObjectDefinition, "generation expression is not immutable", at: expression.span)
    }
    if bound.hasSubquery {
      throw .sql(
        .featureNotSupported, "cannot use subquery in column generation expression",
        at: expression.span)
    }
    for other in bound.columns.sorted() {
      guard
        computed.contains(where: { $0.column == other })
          || relation.columns[other].defaultValue?.isGenerated == true
      else { continue }
      throw .sql(
        .invalidObjectDefinition,
        "cannot use generated column \"\(relation.columns[other].name)\" in column generation "
          + "expression", at: expression.span,
        detail: "A generated column cannot reference another generated column.")
    }
    relation.columns[index].defaultValue = RelationColumn.DefaultValue(
      syntax: expression, bound: bound, isGenerated: true)
  }

  /// Adds the pending constraints and indexes, and stores the table in the catalog.
  func finish() throws(EngineError) -> Relation {
    for (index, expression) in computed { try bindGenerated(expression, index) }
    for check in checks { try addCheck(check) }
    for key in keys { try addKey(key) }
    for exclusion in exclusions { try addExclusion(exclusion) }
    session.catalogEditor.put(.relation(relation))
    for reference in references { try addReference(reference) }
    session.catalogEditor.put(.relation(relation))
    for index in copiedIndexes { try addCopy(of: index) }
    return relation
  }
}

extension Expression {
  /// The span of the first column reference, if any.
  var firstColumn: SyntaxSpan? {
    var found: SyntaxSpan?
    var mapping = SyntaxMapping()
    mapping.expression = { node in
      guard case .column = node.kind, found == nil else { return nil }
      found = node.span
      return node
    }
    mapping.select = { _ in SelectCore() }
    _ = mapping.map(self)
    return found
  }
}
