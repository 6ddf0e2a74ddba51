import EngineAPI
import SQLSyntax

/// Resolves the names, types and coercions of a syntax tree, producing a logical plan.
///
///     Statement ──Binder──► LogicalPlan of BoundExpressions ──Planner──► operators
///
/// Each column gets an ID that is unique within the statement. An ID that a plan does not produce
/// belongs to an outer query, so correlated references need no special marking.
///
/// **Source:** PostgreSQL 15, src/backend/parser (parse_expr.c, parse_clause.c, parse_agg.c,
/// parse_coerce.c), for the placement rules and the error messages.
final class Binder {
  let session: any BindingContext
  var level: QueryLevel
  var commonTables: [VisibleCommonTable] = []
  /// The type of each `$n` parameter; nil until it is known.
  var parameterTypes: [SQLType?]
  /// The parameters and variables of the enclosing routine.
  var variables: (any VariableScope)?
  /// Literals replaced by parameters, so that similar statements can share a cached plan.
  var literals: LiteralSlots?
  /// The string literals bound so far, used to locate the error if one fails to parse.
  var stringLiterals: [(text: String, span: SyntaxSpan)] = []
  /// The settings and time for reading literals, if they are not the session's current ones.
  var literalInput: (settings: SQLSettings, time: Int64)?
  /// See ``BoundStatement/literalTime``.
  var literalTime: Int64?
  /// The output columns that are only an untyped `$n`. The query's consumer decides their types.
  var parameterColumns: [ColumnID: Int] = [:]
  /// Whether `$n` may exceed the declared parameters, as in PREPARE.
  var infersParameters = false
  private var nextColumn: ColumnID
  var nextCommonTable = 0
  /// The relations referenced so far, which become a view's dependencies.
  var dependencies: [ObjectID] = []
  /// The table locks acquired during binding.
  private(set) var locks: [(relation: ObjectID, mode: LockMode)] = []
  /// The strength of the first row-locking clause, such as FOR UPDATE.
  var firstRowLockStrength: LockingClause.Strength?
  /// While a view's query is being bound, the name resolutions stored with that view.
  var storedNames: NameTable?
  /// The name resolutions of this statement, to be stored if it creates a view.
  var resolvedNames = NameTable()
  /// The source table column of each plan column, excluding columns inside views.
  private(set) var origins: [ColumnID: ColumnAddress] = [:]
  /// Like ``origins``, but including views. Complete only with ``tracksDefinitionColumns``.
  private var definitionOrigins: [ColumnID: ColumnAddress] = [:]
  /// The output columns of queries and views that only pass on another column.
  var copiedColumns: [(id: ColumnID, source: ColumnID)] = []
  /// By CTE index, the IDs under which the recursive term reads the CTE's hidden columns.
  var hiddenColumns: [Int: [ColumnID]] = [:]
  /// The role whose privileges are checked inside a view; nil for the session's role.
  var actingRole: ObjectID?
  /// The privileges that the statement needs on relations; see ``checkAccessRequests()``.
  var accessRequests: [AccessRequest] = []
  /// The tables whose row security policies are currently being bound.
  var activePolicyTables: [ObjectID] = []
  /// Whether the statement will read rows. False if it only defines a view.
  var readsRows = true
  /// Whether column origins are also recorded inside views and policies.
  var tracksDefinitionColumns = false
  /// The table and column name of each FROM column, for EXPLAIN.
  var columnNames: [ColumnID: (table: String, name: String)] = [:]
  /// The field definitions of query output columns of type `record`.
  var recordFields: [ColumnID: [TypeInfo.Field]] = [:]
  /// The types of columns that DISTINCT and set operations compare by value.
  var columnTypes: [ColumnID: TypeID] = [:]

  init(session: any BindingContext, parameterTypes: [SQLType?] = [], firstColumn: ColumnID = 1) {
    self.session = session
    self.parameterTypes = parameterTypes
    level = QueryLevel(parent: nil)
    nextColumn = firstColumn
    actingRole = session.security.ruleOwner
    session.typeCatalog.refreshCasts()
  }

  /// The number of column IDs allocated so far.
  var columnCount: Int { nextColumn }

  func newColumn() -> ColumnID {
    defer { nextColumn += 1 }
    return nextColumn
  }

  /// Records the table column that a plan column comes from.
  func recordOrigin(_ id: ColumnID, _ relation: ObjectID, _ attribute: Int) {
    let address = ColumnAddress(relation: relation, attribute: attribute)
    if storedNames == nil { origins[id] = address }
    if tracksDefinitionColumns || storedNames != nil { definitionOrigins[id] = address }
  }

  /// The table column that a plan column comes from, also through subqueries and views.
  func tableColumn(_ id: ColumnID) -> ColumnAddress? {
    // A copy is recorded after its source.
    let source = copiedColumns.reversed().reduce(id) { $1.id == $0 ? $1.source : $0 }
    return origins[source] ?? definitionOrigins[source]
  }

  /// The table columns that a plan references.
  func namedColumns(in plan: LogicalPlan) -> Set<ColumnAddress> {
    var used: Set<ColumnID> = []
    plan.collectNeeded(into: &used)
    return Set(used.compactMap { origins[$0] })
  }

  /// The table columns that a policy expression references; see ``tracksDefinitionColumns``.
  func namedColumns(in expression: BoundExpression) -> Set<ColumnAddress> {
    var used: Set<ColumnID> = []
    expression.collectDeep(into: &used)
    return Set(used.compactMap { definitionOrigins[$0] }.filter { $0.attribute >= 0 })
  }

  /// Records a dependency on a user-defined object, such as a function or sequence.
  func recordDependency(_ id: ObjectID) {
    if storedNames == nil, id >= Catalog.firstUserID { resolvedNames.objects.insert(id) }
  }

  /// Locks a table and records the lock, so that a cached plan can reacquire it.
  func lock(_ relation: ObjectID, _ mode: LockMode) throws(EngineError) {
    if readsRows, mode == .accessShare, session.isReplayingLog,
      session.catalog.relation(relation)?.isUnlogged == true
    {
      throw .sql(
        .featureNotSupported, "cannot access temporary or unlogged relations during recovery")
    }
    locks.append((relation, mode))
    try readsRows ? session.lockWithIndexes(relation, mode) : session.lock(relation, mode)
  }

  /// Resolves a relation name, and returns the definition that holds once the relation is locked.
  func relation(named name: QualifiedName, lockedIn mode: LockMode) throws(EngineError) -> Relation
  {
    try session.resolving { () throws(EngineError) in
      let relation = try relation(named: name)
      try lock(relation.id, mode)
      return relation
    }
  }

  /// Resolves a relation name in the current context.
  func relation(named name: QualifiedName) throws(EngineError) -> Relation {
    session.backingRelation(of: try declaredRelation(named: name))
  }

  private func declaredRelation(named name: QualifiedName) throws(EngineError) -> Relation {
    let key = NameTable.key(name)
    if let kept = storedNames, let id = kept.relations[key] {
      guard let relation = session.catalog.relation(id) else {
        throw .undefinedTable(key, at: name.span)
      }
      return relation
    }
    let relation = try session.names.relation(named: name)
    guard storedNames == nil else { return relation }
    dependencies.append(relation.id)
    resolvedNames.relations[key] = relation.id
    resolvedNames.columns[relation.id] = relation.liveColumns.map {
      NameTable.Column(name: $0.column.name, attribute: $0.index)
    }
    return relation
  }

  /// A relation's columns. Inside a view, they keep the names they had when it was created.
  func columns(of relation: Relation) -> [NameTable.Column] {
    if let kept = storedNames?.columns[relation.id] {
      return kept.filter { relation.columns.indices.contains($0.attribute) }
    }
    return relation.liveColumns.map {
      NameTable.Column(name: $0.column.name, attribute: $0.index)
    }
  }

  /// Resolves a type name in the current context.
  func type(named name: TypeName) throws(EngineError) -> SQLType {
    let key = NameTable.key(name.name)
    let type = try session.names.resolve(name, resolvedID: storedNames?.types[key])
    if storedNames == nil, type.id >= .firstUserDefined {
      let element = typeInfo(type)?.elementID
      resolvedNames.types[key] = name.isArray ? element ?? type.id : type.id
    }
    return type
  }

  func typeInfo(_ type: SQLType) -> TypeInfo? { session.typeCatalog.typeInfo(type.id) }

  func typeName(_ type: SQLType) -> String { session.typeCatalog.displayName(of: type) }

  /// Runs `work` at another query level, then restores the current one.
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

extension BindingContext {
  /// A binder for expressions over the columns of one table, which it numbers by attribute.
  func binder(over relation: Relation, _ clause: Clause) -> Binder {
    let binder = Binder(session: self, firstColumn: relation.columns.count + 1)
    var table = SourceTable(
      alias: relation.name,
      columns: relation.liveColumns.map { index, column in
        SourceColumn(name: column.name, expression: .column(index, column.type))
      })
    table.relation = relation.id
    table.rowType = names.rowType(of: relation)
    binder.level.source = Source(table)
    binder.level.clause = clause
    return binder
  }
}
