import EngineAPI
import SQLSyntax

/// Finds a role's password, or a literal that a statement stores in a password column.
struct CredentialSearch {
  let session: SQLSession
  /// Whether rows follow the statement, as after COPY … FROM STDIN.
  let hasCopyData: Bool

  /// - Returns: nil if the statement or its columns are not known.
  func hasCredential(_ statement: Statement) -> Bool? {
    if statement.commonTables.contains(where: { hasCredential($0) == true }) { return true }
    switch statement {
    case .insert(let insert): return hasCredential(insert)
    case .update(let update): return stores(update.assignments)
    case .merge(let merge): return merge.branches.contains { stores($0.action, merge.table.name) }
    case .copy(let copy):
      guard hasCopyData, case .table(let table, let columns) = copy.source else { return false }
      return names(columns, orOf: table)?.contains(where: Self.isPassword)
    case .createTable(let table):
      return table.elements.contains {
        if case .column(let column) = $0 { Self.hasDefault(column) } else { false }
      }
    case .alterTable(let alter): return alter.actions.contains(where: Self.setsDefault)
    case .createRole(let role): return Self.hasPassword(role.options)
    case .alterRole(let role): return Self.hasPassword(role.options)
    case .explain(let explain): return hasCredential(explain.statement)
    case .prepare(let prepare): return hasCredential(prepare.statement)
    case .unsupported: return nil
    default: return false
    }
  }

  /// Searches comparisons, strings and comments.
  /// - Parameter hasBody: whether dollar quotes enclose the code of a routine instead of data.
  func hasCredential(inText text: [UInt8], hasBody: Bool) -> Bool {
    guard hasBody else { return PasswordField.hasValue(in: text, lexer: SQLHighlighter.tokens) }
    // Without its dollar signs, a body is read as code.
    let code = text.map { $0 == UInt8(ascii: "$") ? 0x20 : $0 }
    if PasswordField.hasValue(in: code, lexer: SQLHighlighter.tokens) { return true }
    return code.split { !ASCII.isWord($0) }.contains { word in
      guard word.map(ASCII.lowercased).elementsEqual("insert".utf8) else { return false }
      let insert = Array(text[word.startIndex...].prefix { $0 != UInt8(ascii: ";") })
      let stack = StackMeter(sizeBytes: StatementFacts.stackSizeBytes)
      let parsed = try? SQLParser.parse(insert.span, stack: stack).first
      return parsed.flatMap { hasCredential($0.statement) }
        ?? (insert.contains(UInt8(ascii: "'"))
          && insert.withUnsafeBytes(SecretWords.firstRange) != nil)
    }
  }

  private func hasCredential(_ insert: InsertStatement) -> Bool? {
    if case .update(let assignments, _)? = insert.onConflict?.action, stores(assignments) {
      return true
    }
    guard case .query(let query) = insert.source else { return false }
    guard let columns = names(insert.columns.map(\.column), orOf: insert.table) else { return nil }
    guard columns.contains(where: Self.isPassword) else { return false }
    guard case .values(let rows) = query.body else { return Self.hasLiteral { _ = $0.map(query) } }
    return rows.contains { Self.stores($0, in: columns) }
  }

  private func names(_ columns: [Identifier], orOf table: QualifiedName) -> [String]? {
    columns.isEmpty ? session.columnNames(of: table) : columns.map(\.text)
  }

  private func stores(_ action: MergeStatement.Action, _ table: QualifiedName) -> Bool {
    switch action {
    case .update(let assignments): stores(assignments)
    case .insert(let columns, _, let values):
      Self.stores(values, in: names(columns.map(\.column), orOf: table) ?? [])
    case .doNothing, .delete: false
    }
  }

  private func stores(_ assignments: [Assignment]) -> Bool {
    assignments.contains { assignment in
      switch assignment {
      case .single(let target, let value): Self.stores([value], in: [target.column.text])
      case .multiple(let targets, let value):
        targets.contains { Self.stores([value], in: [$0.column.text]) }
      }
    }
  }

  private static func isPassword(_ column: String) -> Bool { PasswordField.isName(column.utf8) }

  private static func stores(_ values: [Expression], in columns: [String]) -> Bool {
    zip(columns, values).contains { column, value in
      isPassword(column) && hasLiteral { _ = $0.map(value) }
    }
  }

  /// Whether a traversal meets a string, or a number that is not a flag.
  private static func hasLiteral(_ traverse: (SyntaxMapping) -> Void) -> Bool {
    var (mapping, isFound) = (SyntaxMapping(), false)
    mapping.expression = { node in
      if case .literal(.string(let text)) = node.kind, !text.isEmpty { isFound = true }
      if case .literal(.integer(let number)) = node.kind, number > 9 { isFound = true }
      return isFound ? node : nil
    }
    traverse(mapping)
    return isFound
  }

  private static func hasDefault(_ column: ColumnDefinition) -> Bool {
    column.constraints.contains { constraint in
      guard case .defaultValue(let value) = constraint.kind else { return false }
      return stores([value], in: [column.name.text])
    }
  }

  private static func setsDefault(_ action: AlterTableAction) -> Bool {
    switch action {
    case .addColumn(let column, _): hasDefault(column)
    case .setDefault(let column, let value): stores([value], in: [column.text])
    default: false
    }
  }

  private static func hasPassword(_ options: [OptionSetting]) -> Bool {
    options.contains { option in
      if case .string? = option.value { isPassword(option.name.text) } else { false }
    }
  }
}
