import EngineAPI
import SQLSyntax

/// A running trigger's transition tables: the rows that a statement changed, under the REFERENCING
/// names.
///
/// Plans refer to them as CTEs with negative indexes, so that a cached plan reads the rows of
/// whichever statement fires the same trigger next.
final class TransitionTables {
  let trigger: Trigger
  fileprivate let changes: AfterTriggerQueue.TableChanges
  /// The depth of routine calls at which the trigger's function runs.
  fileprivate let depth: Int

  fileprivate static let (oldIndex, newIndex) = (-1, -2)

  init(_ trigger: Trigger, _ changes: AfterTriggerQueue.TableChanges, depth: Int) {
    (self.trigger, self.changes, self.depth) = (trigger, changes, depth)
  }
}

extension FromBinder {
  /// Binds a table reference to a transition table; nil if none has that name.
  func bindTransitionTable(_ reference: TableReference) throws(EngineError) -> FromItem? {
    let name = reference.name.name.text
    guard reference.name.schema == nil, binder.lookup.storedNames == nil,
      let tables = session.transitionTables,
      name == tables.trigger.oldTable || name == tables.trigger.newTable,
      // It must not hide a real table from a function that the trigger's function calls.
      tables.depth == session.routineDepth || session.names.findRelation(reference.name) == nil
    else { return nil }
    let index =
      name == tables.trigger.oldTable ? TransitionTables.oldIndex : TransitionTables.newIndex
    let columns = tables.changes.table.liveColumns.map { _, column in
      PlanColumn(id: newColumn(), name: column.name, type: column.type)
    }
    let source = try named(columns, reference.alias, fallback: name, kind: "table")
    return FromItem(
      plan: .commonTable(index: index, columns: columns.map(\.id)), source: Source(source))
  }
}

extension Planner {
  func planTransitionTable(_ number: Int, _ columns: [ColumnID]) -> PlanNode {
    PlanNode(
      "Named Tuplestore Scan", columns,
      running: TransitionTableScan(
        number: number, trigger: session.transitionTables?.trigger.id))
  }
}

/// Scans a transition table of the running trigger.
private struct TransitionTableScan: PlanOperator {
  let number: Int
  let trigger: ObjectID?

  func open(_ context: ExecutionContext) throws(EngineError) -> BatchStream {
    guard let tables = context.session.transitionTables, tables.trigger.id == trigger
    else {
      throw .sql(.objectNotInPrerequisiteState, "a transition table was read after its trigger")
    }
    let changes = tables.changes
    let rows = number == TransitionTables.oldIndex ? changes.oldRows : changes.newRows
    let columns = changes.table.liveColumns.map { index, column in
      ColumnVector(rows.map { $0[index] }, type: column.type)
    }
    return .over(Batch(columns: columns, count: rows.count))
  }
}
