import EngineAPI

/// Rechecks a row that another transaction has updated since the statement read it.
///
/// The plan is rerun for just that row: the scan of its table returns the newest version, and the
/// other scans return the rows it was joined with. If the conditions still hold, the plan returns
/// the row recomputed from the new version; otherwise it returns nothing. Rows that match only now
/// are not picked up, because the statement keeps its snapshot.
///
/// **Source:** PostgreSQL 15, `src/backend/executor/README`, "EvalPlanQual (READ COMMITTED Update
/// Checking)". **Differs from the source:** under a locking clause, the tables of a simple LATERAL
/// subquery that are not locked are scanned again.
struct RowRecheck {
  let input: PlanNode
  let context: ExecutionContext
  let joined: JoinedRows
  /// The columns of a MERGE's source; nil for other statements.
  var sourceColumns: Set<ColumnID>?

  init(_ input: PlanNode, _ context: ExecutionContext, _ joined: JoinedRows) {
    self.input = input
    self.context = context
    self.joined = joined
  }

  /// Reruns the plan with the `changed` row versions. Returns nil if the row no longer matches.
  func run(_ row: [SQLValue], _ changed: [ColumnID: Int]) throws(EngineError) -> [SQLValue]? {
    let again = ExecutionContext(
      session: context.session, visibility: context.visibility, parameters: context.parameters)
    (again.outer, again.afterTriggers) = (context.outer, context.afterTriggers)
    again.operatorState.commonTables = context.operatorState.commonTables
    again.operatorState.shared = context.operatorState.shared
    again.operatorState.subqueryResults = context.operatorState.subqueryResults
    for column in joined.versions {
      guard let columnIndex = input.outputs.firstIndex(of: column) else { continue }
      again.pinnedVersions[column] = .some(
        row[columnIndex].isNull ? nil : Int(row[columnIndex].integer))
    }
    for (id, _) in joined.values {
      again.pinnedValues[id] = input.outputs.firstIndex(of: id).map { row[$0] } ?? .null
    }
    for (column, version) in changed { again.pinnedVersions[column] = .some(version) }
    return try closest(to: row, in: input.open(again), having: Set(changed.keys))
  }

  /// A simple LATERAL subquery is not pinned, so the plan can return several rows. The right one
  /// keeps the most values. In a tie, it is the one that found the target.
  private func closest(to row: [SQLValue], in stream: BatchStream, having targets: Set<ColumnID>)
    throws(EngineError) -> [SQLValue]?
  {
    let outputs = input.outputs
    let compared = outputs.indices.filter { sourceColumns?.contains(outputs[$0]) ?? true }
    let required = outputs.indices.filter { targets.contains(outputs[$0]) }

    var (best, bestRank) = ([SQLValue]?.none, (-1, -1))
    while let batch = try stream.next() {
      for candidate in (0..<batch.count).lazy.map({ batch.row($0) }) {

        let rank = (
          compared.count { candidate[$0].isIdentical(to: row[$0]) },
          required.count { !candidate[$0].isNull }
        )
        if rank > bestRank { (best, bestRank) = (candidate, rank) }
      }
    }
    return best
  }
}

/// An input row of a data-modifying statement, replaced by its new form after a recheck.
final class ModifiedRow {
  private(set) var row: [SQLValue]
  private let recheck: RowRecheck

  init(_ row: [SQLValue], _ recheck: RowRecheck) { (self.row, self.recheck) = (row, recheck) }

  subscript(id: ColumnID) -> SQLValue {
    recheck.input.outputs.firstIndex(of: id).map { row[$0] } ?? .null
  }

  /// Returns the row version number in column `id`, or nil on the null-extended side of an outer
  /// join.
  func version(_ id: ColumnID) -> Int? {
    if case .int(let number) = self[id] { return Int(number) }
    return nil
  }

  /// Switches to a newer version of the row and rechecks it.
  /// - Returns: true if the row still matches the statement's conditions.
  func advance(to newest: Int, _ id: ColumnID) throws(EngineError) -> Bool {
    guard let again = try recheck.run(row, [id: newest]) else { return false }
    row = again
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
