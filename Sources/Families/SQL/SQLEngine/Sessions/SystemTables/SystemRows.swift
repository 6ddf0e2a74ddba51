/// The rows of one system table during one statement.
///
/// A lookup computes only the rows in the scope of its key. When the lookups together have cost
/// about as much as the whole table, the table is computed once and hashed by key. Thus a join that
/// looks up many more rows than the planner expected still takes linear time.
///
/// **Source:** the break-even rule for the ski rental problem.
final class SystemRows: SystemRowSource {
  private let session: SQLSession
  private let table: SystemTable
  private var whole: [[SQLValue]]?
  /// Positions in ``whole``, by attribute and value.
  private var positions: [Int: [SystemKey.Value: [Int]]] = [:]
  /// The number of objects visited and rows computed by lookups so far.
  private var lookupCost = 0

  init(_ table: SystemTable, _ session: SQLSession) {
    (self.table, self.session) = (table, session)
  }

  func all() -> [[SQLValue]] {
    let rows = whole ?? table.rowsWithOIDs(CatalogReader(session: session))
    whole = rows
    return rows
  }

  func rows(where key: SystemKey, isIn values: Set<SystemKey.Value>)
    -> [[SQLValue]]
  {
    guard !values.isEmpty else { return [] }
    if whole == nil, let scope = scope(key, values) {
      let rows = table.rowsWithOIDs(CatalogReader(session: session, scope: scope))
      lookupCost += 1 + scope.count + rows.count
      return rows.filter { SystemKey.Value($0[key.attribute]).map(values.contains) == true }
    }
    let rows = all()
    let index = positions[key.attribute] ?? Self.index(rows, by: key.attribute)
    positions[key.attribute] = index
    return values.flatMap { index[$0] ?? [] }.sorted().map { rows[$0] }
  }

  private func scope(_ key: SystemKey, _ values: Set<SystemKey.Value>)
    -> Set<ObjectID>?
  {
    let catalog = session.catalog
    // A template and its copies have the same OIDs.
    guard lookupCost < catalog.approximateObjectCount,
      !catalog.hasCopies || table.databaseAttribute == nil
    else { return nil }
    var scope: Set<ObjectID> = []
    for value in values {
      guard let part = key.scope(of: value, in: catalog, session.oids) else { return nil }
      scope.formUnion(part)
    }
    return scope
  }

  private static func index(_ rows: [[SQLValue]], by attribute: Int) -> [SystemKey.Value: [Int]] {
    var index: [SystemKey.Value: [Int]] = [:]
    for (position, row) in rows.enumerated() {
      if let value = SystemKey.Value(row[attribute]) { index[value, default: []].append(position) }
    }
    return index
  }
}
