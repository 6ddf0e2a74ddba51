import EngineAPI
import SQLSyntax

/// Numbers the columns of one statement's plan, and knows where each comes from.
final class ColumnRegistry {
  private let lookup: ObjectLookup
  private var nextColumn: ColumnID
  /// The source table column of each plan column, excluding columns inside views.
  private(set) var origins: [ColumnID: ColumnAddress] = [:]
  /// Like ``origins``, but including views. Complete only with ``tracksDefinitionColumns``.
  private var definitionOrigins: [ColumnID: ColumnAddress] = [:]
  /// The output columns of queries and views that only pass on another column.
  var copiedColumns: [(id: ColumnID, source: ColumnID)] = []
  /// By CTE index, the IDs under which the recursive term reads the CTE's hidden columns.
  var hiddenColumns: [Int: [ColumnID]] = [:]
  /// Whether column origins are also recorded inside views and policies.
  var tracksDefinitionColumns = false
  /// The table and column name of each FROM column, for EXPLAIN.
  var columnNames: [ColumnID: (table: String, name: String)] = [:]
  /// The field definitions of query output columns of type `record`.
  var recordFields: [ColumnID: [TypeInfo.Field]] = [:]
  /// The types of columns that DISTINCT and set operations compare by value.
  var columnTypes: [ColumnID: TypeID] = [:]

  init(firstColumn: ColumnID, _ lookup: ObjectLookup) {
    (nextColumn, self.lookup) = (firstColumn, lookup)
  }

  /// The number of column IDs allocated so far.
  var columnCount: Int { nextColumn }

  /// Records the table column that a plan column comes from.
  func recordOrigin(_ id: ColumnID, _ relation: ObjectID, _ attribute: Int) {
    let address = ColumnAddress(relation: relation, attribute: attribute)
    if lookup.storedNames == nil { origins[id] = address }
    if tracksDefinitionColumns || lookup.storedNames != nil { definitionOrigins[id] = address }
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

  func newColumn() -> ColumnID {
    defer { nextColumn += 1 }
    return nextColumn
  }
}
