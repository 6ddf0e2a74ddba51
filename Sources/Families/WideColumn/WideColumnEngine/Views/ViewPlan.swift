import EngineAPI

/// The mapping from base table rows to the rows of a materialized view.
struct ViewPlan {
  let base: TableSchema
  let view: TableSchema
  /// The restrictions of the view's WHERE clause.
  let restrictions: Restrictions
  let filter: RowFilter
  /// The base table slot for each column of the view.
  let baseSlots: [Int]
  /// The regular base columns in the view's key or in its WHERE clause.
  let conditionIDs: [UInt16]

  init(
    base: TableSchema, view: TableSchema, context: StatementContext
  ) throws(EngineError) {
    self.base = base
    self.view = view
    let (text, relations) = try view.view?.relations() ?? ([], [])
    var quoted = context
    quoted.text = text
    quoted.evaluation.keyspace = base.keyspace
    restrictions = try Restrictions(
      relations, table: base, kind: .view, allowsFiltering: true, context: quoted)
    filter = try restrictions.filter()
    baseSlots = view.columns.compactMap { base.slot(of: $0.name) }
    conditionIDs = view.conditionIDs(in: base, relations)
  }

  /// The key prefix of a row's cells.
  func prefix(of row: ViewRow) -> [UInt8] {
    view.rowPrefix(in: row.partition.prefix, clustering: row.row.clustering)
  }

  /// A row of the view.
  struct ViewRow: Equatable {
    var partition: PartitionKey
    var row: Row
  }

  /// The view row for a base row; nil if the base row does not belong in the view.
  func row(of source: RowView) -> ViewRow? {
    guard let baseRow = source.row, restrictions.matchesKey(source), filter.passes(source) else {
      return nil
    }
    var key: [[UInt8]] = []
    for slot in baseSlots[..<view.firstValueSlot] {
      guard let value = source.value(ofSlot: slot) else { return nil }
      key.append(value)
    }
    for slot in restrictions.notNullSlots where source.value(ofSlot: slot) == nil { return nil }
    var row = Row(clustering: Array(key[view.partitionCount...]), table: view)
    for slot in view.firstValueSlot..<view.columns.count {
      row.columns[slot - view.firstValueSlot] = source.contents(ofSlot: baseSlots[slot])
    }
    row.marker = marker(of: baseRow, source)
    return ViewRow(
      partition: PartitionKey(values: Array(key[..<view.partitionCount])), row: row)
  }

  /// The view's row expires with the last cell of the base row, or earlier with the first column
  /// that must not be null.
  private func marker(of row: Row, _ source: RowView) -> Cell {
    func last(_ cells: [Cell]) -> Cell? { cells.max { $0.endMilliseconds < $1.endMilliseconds } }
    let slots = (baseSlots[..<view.firstValueSlot] + restrictions.notNullSlots)
      .filter { !base.columns[$0].isPrimaryKey }
    let required = slots.compactMap { last(source.contents(ofSlot: $0).parts.map(\.cell)) }
    let cell =
      required.min { $0.endMilliseconds < $1.endMilliseconds }
      ?? last([row.marker].compactMap { $0 } + row.columns.flatMap(\.parts).map(\.cell))
    return Cell(timestamp: cell?.timestamp ?? 0, expiry: cell?.expiry, value: [])
  }
}

extension TableSchema {
  /// The regular columns of a view's base table that decide whether a row is in the view.
  func conditionIDs(in base: TableSchema) throws(EngineError) -> [UInt16] {
    conditionIDs(in: base, try view?.relations().relations ?? [])
  }

  fileprivate func conditionIDs(in base: TableSchema, _ relations: [Relation]) -> [UInt16] {
    let names =
      columns[..<firstValueSlot].map(\.name) + relations.flatMap(\.comparedColumns).map(\.text)
    return base.regularColumns.filter { names.contains($0.name) }.map(\.id)
  }
}

extension ViewSchema {
  private static let statementPrefix = "SELECT * FROM t WHERE "

  /// The parsed WHERE clause, and the text that its spans refer to.
  fileprivate func relations() throws(EngineError) -> (text: [UInt8], relations: [Relation]) {
    let text = Array((Self.statementPrefix + whereClause).utf8)
    guard case .select(let select) = try CQLParser.parse(text).statement else {
      preconditionFailure("a statement that begins with SELECT is a SELECT")
    }
    return (text, select.relations)
  }

  /// Whether the WHERE clause compares one of the columns with a value that may name a field.
  func mayUse(field: String, of columns: [String]) throws(EngineError) -> Bool {
    try relations().relations.contains { relation in
      guard relation.comparedColumns.contains(where: { columns.contains($0.text) }) else {
        return false
      }
      if case .mapEntry(_, let key) = relation.left, key.mayUse(field: field) { return true }
      switch relation.value {
      case .term(let term), .marker(let term): return term.mayUse(field: field)
      case .list(let terms): return terms.contains { $0.mayUse(field: field) }
      }
    }
  }

  mutating func renameColumn(_ old: String, to new: String) throws(EngineError) {
    let parsed = try relations()
    var text = parsed.text
    let names = parsed.relations.flatMap(\.comparedColumns)
    for name in names.reversed() where name.text == old {
      text.replaceSubrange(name.span.start..<name.span.end, with: CQLType.quotedIfNeeded(new).utf8)
    }
    whereClause = String(decoding: text.dropFirst(Self.statementPrefix.utf8.count), as: UTF8.self)
  }
}

extension Relation {
  fileprivate var comparedColumns: [Identifier] {
    switch left {
    case .column(let name), .mapEntry(let name, _): [name]
    case .tuple(let names): names
    case .token, .index: []
    }
  }
}

extension Term {
  fileprivate func mayUse(field: String) -> Bool {
    switch kind {
    case .null, .constant, .marker, .arithmetic, .negation: false
    // The argument of `fromJson` names fields inside a string.
    case .call: true
    case .hint(_, let term): term.mayUse(field: field)
    case .list(let terms), .set(let terms), .tuple(let terms):
      terms.contains { $0.mayUse(field: field) }
    case .map(let entries):
      entries.contains { $0.key.mayUse(field: field) || $0.value.mayUse(field: field) }
    case .userValue(let entries):
      entries.contains { $0.name.text == field || $0.value.mayUse(field: field) }
    }
  }
}
