import EngineAPI
import SQLSyntax

/// An INSERT with an explicit list of rows, which can be split across shards.
struct SQLInsertion {
  private var insert: InsertStatement
  /// The target column of each value in a row; nil if the table has no such column.
  private(set) var columns: [SQLTables.Column?]
  var rows: [[Expression]] = [[]]
  /// Whether the rows differ from those in the original statement.
  var isChanged = false

  init(_ insert: InsertStatement, into table: SQLTables.Table) {
    self.insert = insert
    columns =
      insert.columns.isEmpty
      ? table.columns
      : insert.columns.map { target in table.columns.first { $0.name == target.column.text } }
  }

  /// Applies OVERRIDING USER VALUE, which replaces the values given for identity columns with
  /// DEFAULT.
  mutating func overrideValues() {
    guard insert.overriding == .user else { return }
    for position in columns.indices where columns[position]?.isIdentity == true {
      for row in rows.indices where position < rows[row].count {
        rows[row][position] = Expression(.defaultValue)
      }
    }
  }

  private func columnIndex(of column: SQLTables.Column) -> Int? {
    columns.firstIndex { $0?.number == column.number }
  }

  /// A row's explicit value for a column; nil if the row uses the default.
  func explicitValue(_ column: SQLTables.Column, in row: Int) -> Expression? {
    guard let position = columnIndex(of: column), position < rows[row].count,
      rows[row][position].kind != .defaultValue
    else { return nil }
    return rows[row][position]
  }

  mutating func set(_ column: SQLTables.Column, to value: Expression, in row: Int) {
    if column.isGeneratedAlways { insert.overriding = .system }
    isChanged = true
    let position = columnIndex(of: column) ?? columns.count
    if position == columns.count { columns.append(column) }
    while rows[row].count <= position { rows[row].append(Expression(.defaultValue)) }
    rows[row][position] = value
  }

  /// The statement restricted to the given rows.
  func statement(with rows: [[Expression]]) throws(EngineError) -> Statement {
    var insert = insert
    // Pad shorter rows with DEFAULT.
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
  /// The expressions in ON CONFLICT and RETURNING, which are evaluated for each inserted row.
  var perRowExpressions: [Expression] {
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
