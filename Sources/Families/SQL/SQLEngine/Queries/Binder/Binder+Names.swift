import EngineAPI
import SQLSyntax

/// Resolution of column references.
extension Binder {
  func bindColumn(_ reference: ColumnReference) throws(EngineError) -> BoundExpression {
    if let table = reference.table { return try bindQualified(reference, table) }
    if let variables, variables.conflict == .useVariable,
      let variable = try bindVariable(reference, isColumn: false)
    {
      return variable
    }
    guard let column = try findColumn(reference) else {
      if let variable = try bindVariable(reference, isColumn: false) { return variable }
      let name = reference.column.text
      throw .undefinedColumn(name, at: reference.span, hint: columnHint(name, table: nil))
    }
    return try bindVariable(reference, isColumn: true) ?? column
  }

  /// Resolves an unqualified name to a column, a system column or a whole row.
  private func findColumn(_ reference: ColumnReference) throws(EngineError) -> BoundExpression? {
    let name = reference.column.text
    var current: QueryLevel? = level
    while let scope = current {
      let found = scope.source.columns.filter { $0.name == name }
      if found.count > 1 { throw .ambiguousColumn(name, at: reference.span) }
      if let found = found.first { return access.read(found) }
      let system = scope.source.tables.compactMap { table in
        table.systemColumns.first { $0.name == name }
      }
      if system.count > 1 { throw .ambiguousColumn(name, at: reference.span) }
      if let found = system.first { return access.read(found) }
      current = scope.parent
    }
    // A column of any level takes precedence over a table with the same name.
    for scope in sequence(first: level, next: \.parent) {
      if let row = wholeRow(named: name, in: scope) { return row }
    }
    return nil
  }

  private func wholeRow(named name: String, in level: QueryLevel) -> BoundExpression? {
    guard let table = level.source.tables.first(where: { $0.alias == name && !$0.isUnreachable })
    else { return nil }
    return rowValue(of: table)
  }

  /// A whole-row reference to a table.
  func rowValue(of table: SourceTable) -> BoundExpression {
    if table.isScalarFunction, table.columns.count == 1 { return table.columns[0].expression }
    for column in table.columns { _ = access.read(column) }
    let fields = table.columns.map { TypeInfo.Field(name: $0.name, type: $0.expression.type) }
    let row = BoundExpression.row(table.columns.map(\.expression), fields, table.rowType)
    // PostgreSQL 15 builds the row of a join alias from its columns, after null extension.
    guard table.isNullable, !table.isJoin else { return row }
    // An outer join's null-extended row is NULL itself, not a row of NULLs.
    let absent =
      table.presence.map { .isNull($0, isNegated: false) }
      ?? BoundExpression.and(table.columns.map { .isNull($0.expression, isNegated: false) })
    let missing = BoundExpression.Branch(
      condition: absent, result: .constant(.null, table.rowType))
    return .conditional([missing], otherwise: row, table.rowType)
  }

  private func bindQualified(
    _ reference: ColumnReference, _ qualifier: QualifiedName
  ) throws(EngineError) -> BoundExpression {
    let name = reference.column.text
    if let table = try findTable(qualifier) {
      let found = table.columns.filter { $0.name == name }
      if found.count > 1 { throw .ambiguousColumn(name, at: reference.span) }
      if let column = found.first ?? table.systemColumns.first(where: { $0.name == name }) {
        return try bindVariable(reference, isColumn: true) ?? access.read(column)
      }
      if let variable = try bindVariable(reference, isColumn: false) { return variable }
      if let call = try attributeCall(reference.column, on: rowValue(of: table)) { return call }
      throw .sql(
        .undefinedColumn, "column \(table.alias).\(name) does not exist", at: reference.span,
        hint: columnHint(name, table: table))
    }
    if let variable = try bindVariable(reference, isColumn: false) { return variable }
    throw missingTable(qualifier)
  }

  func missingTable(_ name: QualifiedName) -> EngineError {
    var current: QueryLevel? = level
    while let scope = current {
      if scope.source.tables.contains(where: { $0.alias == name.name.text && $0.isUnreachable }) {
        return .sql(
          .undefinedTable,
          "invalid reference to FROM-clause entry for table \"\(name.name.text)\"",
          at: name.span,
          detail: "There is an entry for table \"\(name.name.text)\", "
            + "but it cannot be referenced from this part of the query.")
      }
      current = scope.parent
    }
    return .missingFromEntry(name.name.text, at: name.span)
  }

  /// Finds a FROM table by name, in this query or an outer one.
  func findTable(_ name: QualifiedName) throws(EngineError) -> SourceTable? {
    var current: QueryLevel? = level
    while let scope = current {
      let found = scope.source.tables.filter { table in
        table.alias == name.name.text && !table.isUnreachable
          && (name.schema == nil || name.schema?.text == table.schema)
      }
      if found.count > 1 {
        throw .sql(
          .ambiguousAlias, "table reference \"\(name.name.text)\" is ambiguous", at: name.span)
      }
      if let table = found.first { return table }
      current = scope.parent
    }
    return nil
  }

  private func columnHint(_ name: String, table: SourceTable?) -> String? {
    let tables = table.map { [$0] } ?? level.source.tables
    var best: (table: String, column: String)?
    for candidate in tables {
      guard let near = NearestName.find(name, among: candidate.columns.map(\.name)) else {
        continue
      }
      if best != nil { return nil }
      best = (candidate.alias, near)
    }
    return best.map {
      "Perhaps you meant to reference the column \"\($0.table).\($0.column)\"."
    }
  }

  /// The qualified name of a source column for error messages, such as `t.a`.
  func describe(_ id: ColumnID) -> String {
    for table in level.source.tables {
      for column in table.columns + table.systemColumns {
        if case .column(id, _) = column.expression { return "\(table.alias).\(column.name)" }
      }
    }
    return "?column?"
  }

  /// The columns that `*` or `t.*` expands to.
  func expandStar(_ qualifier: QualifiedName?, at span: SyntaxSpan) throws(EngineError)
    -> [SourceColumn]
  {
    guard let qualifier else {
      guard !level.source.tables.isEmpty else {
        throw .syntax("SELECT * with no tables specified is not valid", at: span)
      }
      for column in level.source.columns { _ = access.read(column) }
      return level.source.columns
    }
    guard let table = try findTable(qualifier) else {
      if let columns = try variableColumns(qualifier) { return columns }
      throw missingTable(qualifier)
    }
    for column in table.columns { _ = access.read(column) }
    return table.columns
  }
}
