import EngineAPI
import SQLSyntax

/// Binds one kind of construct, such as a FROM clause or a call. The grammar nests these in each
/// other, so a job reaches the others through its ``Binder``.
protocol BindingJob {
  var binder: Binder { get }
}

extension BindingJob {
  var session: any BindingContext { binder.session }
  var level: QueryLevel { binder.level }

  func newColumn() -> ColumnID { binder.planColumns.newColumn() }

  func typeInfo(_ type: SQLType) -> TypeInfo? { session.typeCatalog.typeInfo(type.id) }

  func typeName(_ type: SQLType) -> String { session.typeCatalog.displayName(of: type) }

  /// Runs `work` at another query level, then restores the current one.
  func inLevel<T>(_ inner: QueryLevel, _ work: () throws(EngineError) -> T) throws(EngineError)
    -> T
  {
    try session.checkStack()
    let outer = level
    binder.level = inner
    defer { binder.level = outer }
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
