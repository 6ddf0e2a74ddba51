import EngineAPI
import SQLSyntax

/// Turns syntax into plans and expressions whose names, types and coercions are resolved.
///
///     Statement ──Binder──► LogicalPlan of BoundExpressions ──Planner──► operators
///
/// Columns get numbers, unique in the statement; a number that a plan does not make belongs to a
/// query around it. So correlation needs no marks of its own.
///
/// **Source:** PostgreSQL 15, src/backend/parser (parse_expr.c, parse_clause.c, parse_agg.c,
/// parse_coerce.c): what is allowed where, and the words of the errors.
final class Binder {
  let session: SQLSession
  var level: QueryLevel
  var commonTables: [VisibleCommonTable] = []
  /// Types of `$n` as far as they are known.
  var parameterTypes: [SQLType?]
  /// Names that are no columns: parameters and variables of the routine around.
  var variables: (any VariableScope)?
  /// Literals that are parameters of a plan that other statements share.
  var literals: LiteralSlots?
  /// The string literals bound so far, for the position of an error in reading one.
  var stringLiterals: [(text: String, span: SyntaxSpan)] = []
  /// Whether a `$n` beyond those given may turn up (PREPARE).
  var infersParameters = false
  private var nextColumn: ColumnID
  var nextCommonTable = 0
  /// Relations that were read: what a view depends on.
  var dependencies: [ObjectID] = []
  /// Tables that were locked, and how.
  private(set) var locks: [(relation: ObjectID, mode: LockMode)] = []
  /// Of the first FOR UPDATE or similar clause that locks rows.
  var firstRowLockStrength: LockingClause.Strength?
  /// Of the view whose query is being bound: what names mean there.
  var keptNames: NameTable?
  /// What the names of the statement itself meant, for a view that is being made.
  var foundNames = NameTable()
  /// From which column of a relation a column of a plan comes, outside of views.
  private(set) var origins: [ColumnID: ColumnAddress] = [:]
  /// The same within a view, with ``tracksDefinitionColumns``.
  private var definitionOrigins: [ColumnID: ColumnAddress] = [:]
  /// Numbers under which the recursive term of a common table reads its hidden columns.
  var hiddenColumns: [Int: [ColumnID]] = [:]
  /// Whose privileges count within a view; nil for those of the session's role.
  var actingRole: ObjectID?
  /// What the statement wants of relations; see ``settleRequests()``.
  var accessRequests: [AccessRequest] = []
  /// Tables whose policies are being bound.
  var openPolicies: [ObjectID] = []
  /// The statement will read rows; not one that only defines a view.
  var readsRows = true
  /// Whether the origins of columns are also noted within views and policies.
  var tracksDefinitionColumns = false
  /// What columns of FROM are called, and the table that they are of: for EXPLAIN.
  var columnNames: [ColumnID: (table: String, name: String)] = [:]
  /// What is in the rows that columns of queries give as values of the type `record`.
  var recordFields: [ColumnID: [TypeInfo.Field]] = [:]
  /// Types of columns that are compared as values: those of DISTINCT and set operations.
  var columnTypes: [ColumnID: TypeID] = [:]

  init(session: SQLSession, parameterTypes: [SQLType?] = [], firstColumn: ColumnID = 1) {
    self.session = session
    self.parameterTypes = parameterTypes
    level = QueryLevel(parent: nil)
    nextColumn = firstColumn
    actingRole = session.security.ruleOwner
    session.access.refreshCasts()
  }

  /// How many column numbers are in use.
  var columnCount: Int { nextColumn }

  func newColumn() -> ColumnID {
    defer { nextColumn += 1 }
    return nextColumn
  }

  /// Notes from where a column of a plan comes.
  func note(_ id: ColumnID, _ relation: ObjectID, _ attribute: Int) {
    let address = ColumnAddress(relation: relation, attribute: attribute)
    if keptNames == nil { origins[id] = address }
    if tracksDefinitionColumns { definitionOrigins[id] = address }
  }

  /// The columns of relations that a plan names.
  func namedColumns(in plan: LogicalPlan) -> Set<ColumnAddress> {
    var used: Set<ColumnID> = []
    plan.collectNeeded(into: &used)
    return Set(used.compactMap { origins[$0] })
  }

  /// The same of an expression in a policy; see ``tracksDefinitionColumns``.
  func namedColumns(in expression: BoundExpression) -> Set<ColumnAddress> {
    var used: Set<ColumnID> = []
    expression.collectDeep(into: &used)
    return Set(used.compactMap { definitionOrigins[$0] }.filter { $0.attribute >= 0 })
  }

  /// Notes a function or sequence that a query names.
  func note(_ id: ObjectID) {
    if keptNames == nil, id >= Catalog.firstUserID { foundNames.objects.insert(id) }
  }

  /// Locks a table, and notes it for plans that are kept and run again.
  func lock(_ relation: ObjectID, _ mode: LockMode) throws(EngineError) {
    locks.append((relation, mode))
    try session.lock(relation, mode)
  }

  /// The relation that a name means here.
  func relation(named name: QualifiedName) throws(EngineError) -> Relation {
    let relation = try declaredRelation(named: name)
    guard relation.id == SystemTables.largeObjectPagesID else { return relation }
    return session.largeObjects.store.table(LargeObjectStore.pagesName) ?? relation
  }

  private func declaredRelation(named name: QualifiedName) throws(EngineError) -> Relation {
    let key = NameTable.key(name)
    if let kept = keptNames, let id = kept.relations[key] {
      guard let relation = session.catalog.relation(id) else {
        throw .undefinedTable(key, at: name.span)
      }
      return relation
    }
    let relation = try session.names.relation(named: name)
    guard keptNames == nil else { return relation }
    dependencies.append(relation.id)
    foundNames.relations[key] = relation.id
    foundNames.columns[relation.id] = relation.liveColumns.map {
      NameTable.Column(name: $0.column.name, attribute: $0.index)
    }
    return relation
  }

  /// The columns of a relation under the names that they have here.
  func columns(of relation: Relation) -> [NameTable.Column] {
    if let kept = keptNames?.columns[relation.id] {
      return kept.filter { relation.columns.indices.contains($0.attribute) }
    }
    return relation.liveColumns.map {
      NameTable.Column(name: $0.column.name, attribute: $0.index)
    }
  }

  /// The type that a name means here.
  func type(named name: TypeName) throws(EngineError) -> SQLType {
    let key = NameTable.key(name.name)
    let type = try session.names.resolve(name, kept: keptNames?.types[key])
    if keptNames == nil, type.id >= .firstUserDefined {
      let element = typeInfo(type)?.elementID
      foundNames.types[key] = name.isArray ? element ?? type.id : type.id
    }
    return type
  }

  func typeInfo(_ type: SQLType) -> TypeInfo? { session.access.typeInfo(type.id) }

  func typeName(_ type: SQLType) -> String { session.access.displayName(of: type) }

  /// Binds with another level, and comes back to this one.
  func inLevel<T>(_ inner: QueryLevel, _ work: () throws(EngineError) -> T) throws(EngineError)
    -> T
  {
    try session.checkStack()
    let outer = level
    level = inner
    defer { level = outer }
    return try work()
  }

  func inClause<T>(_ clause: Clause, _ work: () throws(EngineError) -> T) throws(EngineError)
    -> T
  {
    let before = level.clause
    level.clause = clause
    defer { level.clause = before }
    return try work()
  }
}
