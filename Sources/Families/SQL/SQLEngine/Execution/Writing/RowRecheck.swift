import EngineAPI

/// Rechecks a row that another transaction has updated since the statement read it.
///
/// The plan is rerun for just that row: the scan of its table returns the newest version, and the
/// other scans return the rows it was joined with. If the conditions still hold, the plan returns
/// the row recomputed from the new version; otherwise it returns nothing. Rows that match only now
/// are not picked up, because the statement keeps its snapshot.
///
/// **Source:** PostgreSQL 15, `src/backend/executor/README`, "EvalPlanQual (READ COMMITTED Update
/// Checking)". **Differs from the source:** subqueries and functions in FROM are rerun instead of
/// returning their original row.
struct RowRecheck {
  let input: PlanNode
  let context: ExecutionContext
  /// The columns that hold each table's row version number.
  let versions: [ColumnID]

  init(_ input: PlanNode, _ context: ExecutionContext, _ versions: [ColumnID]) {
    self.input = input
    self.context = context
    self.versions = versions
  }

  /// Reruns the plan with the `changed` row versions. Returns nil if the row no longer matches.
  func run(_ batch: Batch, _ row: Int, _ changed: [ColumnID: Int]) throws(EngineError) -> Batch? {
    let again = ExecutionContext(
      session: context.session, visibility: context.visibility, parameters: context.parameters,
      columnCount: 0)
    again.outer = context.outer
    again.operatorState.commonTables = context.operatorState.commonTables
    for column in versions {
      guard let columnIndex = input.outputs.firstIndex(of: column) else { continue }
      if case .int(let version) = batch.columns[columnIndex][row] {
        again.operatorState.pinnedVersions[column] = .some(Int(version))
      } else {
        again.operatorState.pinnedVersions[column] = .some(nil)
      }
    }
    for (column, version) in changed { again.operatorState.pinnedVersions[column] = .some(version) }
    let stream = try input.open(again)
    while let result = try stream.next() {
      if result.count > 0 { return result.slice(0..<1) }
    }
    return nil
  }
}

/// An input row of a data-modifying statement, replaced by its new form after a recheck.
final class ModifiedRow {
  private var rows: Batch
  private var row: Int
  private let recheck: RowRecheck

  init(_ rows: Batch, _ row: Int, _ recheck: RowRecheck) {
    self.rows = rows
    self.row = row
    self.recheck = recheck
  }

  subscript(id: ColumnID) -> SQLValue {
    recheck.input.outputs.firstIndex(of: id).map { rows.columns[$0][row] } ?? .null
  }

  /// Returns the row version number in column `id`, or nil on the null-extended side of an outer
  /// join.
  func version(_ id: ColumnID) -> Int? {
    if case .int(let number) = self[id] { return Int(number) }
    return nil
  }

  /// The row as a one-row batch.
  var batch: Batch { rows.gathering([row]) }

  /// Switches to a newer version of the row and rechecks it.
  /// - Returns: true if the row still matches the statement's conditions.
  func advance(to newest: Int, _ id: ColumnID) throws(EngineError) -> Bool {
    guard let again = try recheck.run(rows, row, [id: newest]) else { return false }
    rows = again
    row = 0
    return true
  }

  /// Returns the assignments that an UPDATE or DELETE makes to the row's newest version.
  /// - Parameter newest: the version's index.
  /// - Returns: nil if the row no longer matches; an empty list for DELETE.
  func changes(_ node: ModifyNode, movedTo newest: Int) throws(EngineError)
    -> [(Int, SQLValue)]?
  {
    switch node.action {
    case .update(let id, let changes):
      guard try advance(to: address(of: newest, like: id), id) else { return nil }
      return changes.map { ($0.attribute, self[$0.value]) }
    case .delete(let id):
      return try advance(to: address(of: newest, like: id), id) ? [] : nil
    case .insert, .merge: throw .internalError("a change out of place")
    }
  }

  /// Encodes a version number the way column `id` does: by itself, or together with its table.
  private func address(of version: Int, like id: ColumnID) -> Int {
    let table = self.version(id).flatMap { RowAddress.decoded($0).relation }
    return table.map { RowAddress.encoded($0, version) } ?? version
  }
}
