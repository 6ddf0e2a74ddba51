import EngineAPI
import SQLSyntax

/// A trigger's transition table: the rows that a statement changed, under the REFERENCING name.
///
/// Plans refer to it as a CTE with a negative index, so that a cached plan reads the rows of
/// whichever statement fires the trigger next.
struct TransitionTable {
  var name: String
  var isNew: Bool
  var relation: Relation
  var rows: [[SQLValue]]

  var number: Int { isNew ? -2 : -1 }
}

extension Binder {
  /// Binds a table reference to a transition table; nil if none has that name.
  func bindTransitionTable(_ reference: TableReference) throws(EngineError) -> FromItem? {
    guard reference.name.schema == nil,
      let table = session.routines.transitionTables.first(where: {
        $0.name == reference.name.name.text
      })
    else { return nil }
    let columns = table.relation.liveColumns.map { _, column in
      PlanColumn(id: newColumn(), name: column.name, type: column.type)
    }
    let source = try named(columns, reference.alias, fallback: table.name, kind: "table")
    return FromItem(
      plan: .commonTable(index: table.number, columns: columns.map(\.id)), source: Source(source))
  }
}

extension Planner {
  func planTransitionTable(_ number: Int, _ columns: [ColumnID]) -> PlanNode {
    PlanNode("Named Tuplestore Scan", columns, running: TransitionTableScan(number: number))
  }
}

/// Scans a transition table of the running trigger.
private struct TransitionTableScan: PlanOperator {
  let number: Int

  func open(_ context: ExecutionContext) throws(EngineError) -> BatchStream {
    let tables = context.session.routines.transitionTables
    guard let table = tables.first(where: { $0.number == number }) else {
      throw .internalError("a transition table that no trigger has")
    }
    let columns = table.relation.liveColumns.map { index, column in
      ColumnVector(table.rows.map { $0[index] }, type: column.type)
    }
    return .over(Batch(columns: columns, count: table.rows.count))
  }
}
