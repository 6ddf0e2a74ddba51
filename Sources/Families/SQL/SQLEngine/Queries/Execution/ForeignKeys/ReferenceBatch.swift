import EngineAPI
import SQLSyntax

/// Checks a foreign key for many new rows, looking up each distinct key only once.
///
/// If several keys are missing, the error is reported for the earliest row, as if rows had been
/// checked one by one.
struct ReferenceBatch {
  private let constraint: Constraint
  private let key: ForeignKey
  private var keys: KeyTable
  /// The first row in which each key appeared.
  private var firstRows: [Int] = []
  private var rowCount = 0

  init(_ constraint: Constraint, _ key: ForeignKey, of relation: Relation) {
    self.constraint = constraint
    self.key = key
    // The referenced column may distinguish strings that this one equates.
    let types = constraint.columns.map { relation.columns[$0].type.id.base }
    keys = KeyTable(types: types.map { $0 == .citext ? .text : $0 })
  }

  /// - Parameters:
  ///   - columns: all attributes of the rows.
  ///   - first: the number of rows added before these.
  mutating func add(
    _ columns: [ColumnVector], count: Int, after first: Int, _ budget: StatementBudget
  ) throws(EngineError) {
    try budget.check(taking: keys.growthBytes(rowCount: count))
    let fresh = keys.insertNew(constraint.columns.map { columns[$0] }, count: count)
    rowCount += count
    firstRows += fresh.map { first + $0 }
  }

  /// Returns the first row whose key is missing from the referenced table, with its error.
  private func firstViolation(in table: Relation, _ context: ExecutionContext) throws(EngineError)
    -> (
      row: Int, EngineError
    )?
  {
    guard let check = ForeignKeyCheck(constraint, key, of: table, context) else { return nil }
    var searches: [KeySearch]?
    for number in firstRows.indices {
      if number % ColumnVector.batchRowCountMax == 0 { try context.checkInterrupt() }
      let values = keys.columns.map { $0[number] }
      if searches == nil, !values.contains(where: \.isNull) {
        searches = try check.targetSearches()
      }
      do throws(EngineError) {
        try check.requireTarget(of: values, in: searches)
      } catch {
        guard error.sqlState == .foreignKeyViolation else { throw error }
        return (firstRows[number], error)
      }
    }
    return nil
  }

  static func check(_ batches: [ReferenceBatch], of id: ObjectID, _ context: ExecutionContext)
    throws(EngineError)
  {
    guard let table = context.session.catalog.relation(id) else { return }
    var first: (row: Int, error: EngineError)?
    for batch in batches {
      let found = try context.session.indirectWork.measure(
        .foreignKey, batch.constraint.id, named: batch.constraint.name, on: id,
        callCount: batch.rowCount, context.session
      ) { () throws(EngineError) in try batch.firstViolation(in: table, context) }
      guard let found else { continue }
      if found.row < first?.row ?? .max { first = found }
    }
    if let first { throw first.error }
  }
}
