/// Finds the references to a table's whole row in its CHECK constraints, as in `CHECK (valid(t))`.
///
/// The binder expands such a reference to the table's columns, so it must follow their changes.
struct WholeRowReferences {
  private let table: Relation
  private let rowType: SQLType

  init(_ table: Relation, _ session: SQLSession) {
    (self.table, rowType) = (table, session.names.rowType(of: table))
  }

  func occur(in expression: BoundExpression) -> Bool {
    expression.contains { parts(of: $0) != nil }
  }

  /// The columns that an expression names. Dropping one of them drops the constraint.
  func namedColumns(in expression: BoundExpression) -> [Int] {
    replacing(in: expression, by: .constant(.null, rowType)).columns.sorted()
  }

  /// The table with its current columns in each reference; nil if it has no reference.
  var updatedTable: Relation? {
    let live = table.liveColumns
    let row = BoundExpression.row(
      live.map { .column($0.index, $0.column.type) },
      live.map { TypeInfo.Field(name: $0.column.name, type: $0.column.type) }, rowType)
    var updated: Relation?
    for (position, constraint) in table.constraints.enumerated() {
      guard case .check(let syntax, let bound) = constraint.kind, occur(in: bound) else { continue }
      updated = updated ?? table
      updated?.constraints[position].kind = .check(syntax, replacing(in: bound, by: row))
    }
    return updated
  }

  private func replacing(in expression: BoundExpression, by row: BoundExpression) -> BoundExpression
  {
    if parts(of: expression) != nil { return row }
    // A field's index would change when an earlier column is dropped.
    if case .field(let operand, let index, _) = expression, let parts = parts(of: operand) {
      return parts[index]
    }
    return expression.mapChildren { replacing(in: $0, by: row) }
  }

  /// The columns of a whole-row reference; nil for any other expression.
  private func parts(of expression: BoundExpression) -> [BoundExpression]? {
    guard case .row(let parts, let fields, let type) = expression else { return nil }
    let columns = expression.columns.sorted()
    guard columns.count == parts.count, zip(parts, columns).allSatisfy({ $0.isColumn($1) }) else {
      return nil
    }
    // During CREATE TABLE there is no row type yet, and only the field names differ from ROW(…).
    let isNamed = fields.enumerated().contains { $1.name != "f\($0 + 1)" }
    return (type.id == .record ? isNamed : type.id == rowType.id) ? parts : nil
  }
}
