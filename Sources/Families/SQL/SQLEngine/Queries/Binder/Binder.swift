import EngineAPI
import SQLSyntax

/// Resolves the names, types and coercions of a syntax tree, producing a logical plan.
///
///     Statement ──Binder──► LogicalPlan of BoundExpressions ──Planner──► operators
///
/// It holds the scopes and binds scalar expressions. A ``BindingJob`` binds each other construct.
///
/// Each column gets an ID that is unique within the statement. An ID that a plan does not produce
/// belongs to an outer query, so correlated references need no special marking.
///
/// **Source:** PostgreSQL 15, src/backend/parser (parse_expr.c, parse_clause.c, parse_agg.c,
/// parse_coerce.c), for the placement rules and the error messages.
final class Binder: BindingJob {
  let session: any BindingContext
  let lookup: ObjectLookup
  let planColumns: ColumnRegistry
  var inputs: StatementInputs
  var needs: PrivilegeNeeds
  var level: QueryLevel
  var commonTables: [VisibleCommonTable] = []
  /// The parameters and variables of the enclosing routine.
  var variables: (any VariableScope)?
  var nextCommonTable = 0
  /// Set for a rule's action that has volatile parts and runs row by row.
  var sharedRuleParts: SharedRuleParts?
  /// Whether a function name may have resolved to a user-defined function.
  var callsRoutines = false

  init(session: any BindingContext, parameterTypes: [SQLType?] = [], firstColumn: ColumnID = 1) {
    self.session = session
    inputs = StatementInputs(parameterTypes: parameterTypes)
    level = QueryLevel(parent: nil)
    lookup = ObjectLookup(session)
    planColumns = ColumnRegistry(firstColumn: firstColumn, lookup)
    needs = PrivilegeNeeds(actingRole: session.security.ruleOwner)
    session.typeCatalog.refreshCasts()
  }

  var binder: Binder { self }
  var queries: QueryBinder { QueryBinder(binder: self) }
  var from: FromBinder { FromBinder(binder: self) }
  var writes: WriteBinder { WriteBinder(binder: self) }
  var calls: CallBinder { CallBinder(binder: self) }
  var coercion: CoercionBinder { CoercionBinder(binder: self) }
  var access: AccessBinder { AccessBinder(binder: self) }

  func bindStatement(_ statement: Statement) throws(EngineError) -> BoundQuery {
    do throws(EngineError) {
      guard case .query(let query) = statement else { return try writes.bindChange(statement) }
      return try queries.bindQuery(query, parent: nil)
    } catch {
      // A dropped type matches no operator, function or column.
      guard error.code.hasPrefix("42"), let type = lookup.droppedType else { throw error }
      throw .droppedType(type)
    }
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
