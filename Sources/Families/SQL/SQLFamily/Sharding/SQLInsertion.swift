import EngineAPI
import SQLSyntax

/// An INSERT whose rows are known one by one.
struct SQLInsertion {
  private var insert: InsertStatement
  /// Of each value of a row; nil for one that the table does not have.
  private(set) var columns: [SQLTables.Column?]
  var rows: [[Expression]] = [[]]
  /// The rows are not any more what the statement says.
  var isChanged = false

  init(_ insert: InsertStatement, into table: SQLTables.Table) {
    self.insert = insert
    columns =
      insert.columns.isEmpty
      ? table.columns
      : insert.columns.map { target in table.columns.first { $0.name == target.column.text } }
  }

  /// OVERRIDING USER VALUE: identity columns draw their numbers whatever is said.
  mutating func overrideValues() {
    guard insert.overriding == .user else { return }
    for place in columns.indices where columns[place]?.isIdentity == true {
      for row in rows.indices where place < rows[row].count {
        rows[row][place] = Expression(.defaultValue)
      }
    }
  }

  private func place(of column: SQLTables.Column) -> Int? {
    columns.firstIndex { $0?.number == column.number }
  }

  /// What a row has for a column; nil if that is its default.
  func given(_ column: SQLTables.Column, in row: Int) -> Expression? {
    guard let place = place(of: column), place < rows[row].count,
      rows[row][place].kind != .defaultValue
    else { return nil }
    return rows[row][place]
  }

  mutating func set(_ column: SQLTables.Column, to value: Expression, in row: Int) {
    if column.isAlwaysDrawn { insert.overriding = .system }
    isChanged = true
    let place = place(of: column) ?? columns.count
    if place == columns.count { columns.append(column) }
    while rows[row].count <= place { rows[row].append(Expression(.defaultValue)) }
    rows[row][place] = value
  }

  /// The statement with some of the rows.
  func statement(with rows: [[Expression]]) throws(EngineError) -> Statement {
    var insert = insert
    // What has no value in one of them has its default there.
    let width = rows.map(\.count).max() ?? 0
    let values = rows.map { row in
      row + Array(repeating: Expression(.defaultValue), count: width - row.count)
    }
    if !insert.columns.isEmpty {
      let added = columns[insert.columns.count...].compactMap { $0?.name }
      if !added.isEmpty { insert.columns += try Self.targets(added) }
    }
    insert.source = .query(Query(.values(values)))
    return .insert(insert)
  }

  private static func targets(_ names: [String]) throws(EngineError) -> [AssignmentTarget] {
    let list = names.map { Deparser.quoted($0) }.joined(separator: ", ")
    let parsed = try SQLParser.parse("INSERT INTO t (\(list)) VALUES (1)")
    guard case .insert(let insert)? = parsed.first?.statement else { return [] }
    return insert.columns
  }
}

extension InsertStatement {
  /// What is worked out when a row is there: in ON CONFLICT and RETURNING.
  var laterExpressions: [Expression] {
    var found = returning.map(\.expression)
    guard case .update(let assignments, let filter)? = onConflict?.action else { return found }
    found += assignments.map { assignment in
      switch assignment {
      case .single(_, let value), .multiple(_, let value): value
      }
    }
    if let filter { found.append(filter) }
    return found
  }
}
