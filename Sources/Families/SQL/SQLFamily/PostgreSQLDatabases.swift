import DataFormats
import EngineAPI
import SQLEngine
import SQLSyntax

/// The statements that load a dump or a database file. A real server runs them too.
struct PostgreSQLDatabases: DatabaseDialect {
  /// pg_dump puts a few lines of comments before a statement.
  private static let headSizeBytes = 2048

  // MARK: - Dumps

  func kind(of statement: Span<UInt8>) -> DumpStatement {
    let head = statement.withUnsafeBufferPointer { Array($0.prefix(Self.headSizeBytes)) }
    // The rows of most dumps are many statements of this form, which need no lexer.
    if head.drop(while: ASCII.isSpace).starts(with: "INSERT ".utf8) { return .loadsRows }
    let words = SQLScripts.tokens(in: head).prefix(64).map {
      String(decoding: head[$0], as: UTF8.self).lowercased()
    }
    switch words.first {
    case "copy", "insert": return .loadsRows
    case "create" where words.prefix(3).contains("table"): return .createsTable
    case "drop": return .drops
    case "grant", "revoke", "comment": return .annotates
    case "alter" where words.dropFirst().first == "default": return .annotates
    case "alter" where words.filter({ $0 != ";" }).dropLast().suffix(2) == ["owner", "to"]:
      return .annotates
    case "alter" where words.contains("drop"): return .drops
    case "set" where words.dropFirst().first == "client_encoding": return .setsEncoding
    case "begin", "start", "commit", "end", "rollback", "abort", "savepoint", "release", "set":
      return .controlsTransaction
    default: return .other
    }
  }

  func creation(ofRole name: String) -> String { "CREATE ROLE \(Deparser.quoted(name))" }

  func isExistingTable(_ error: EngineError) -> Bool {
    error.code == SQLState.duplicateTable.rawValue
  }

  func isMissingObject(_ error: EngineError) -> Bool {
    ["42P01", "42704", "42883", "3F000", "3D000"].contains(error.code)
  }

  func isInvalidText(_ error: EngineError) -> Bool {
    error.code == SQLState.characterNotInRepertoire.rawValue
  }

  func saveSession(_ execute: Execute) throws(EngineError) -> Restore {
    let settingsQuery = """
      SELECT name, pg_catalog.current_setting(name) FROM pg_catalog.pg_settings
      WHERE source = 'session' AND name NOT LIKE 'transaction%' ORDER BY name <> 'client_encoding'
      """
    let identityQuery = "SELECT session_user, current_user, pg_catalog.current_database()"
    let hiddenQuery = """
      SELECT DISTINCT schemaname FROM pg_catalog.pg_tables
      WHERE schemaname <> ALL (pg_catalog.current_schemas(true))
        AND schemaname <> 'information_schema' AND schemaname NOT LIKE 'pg\\_%' ORDER BY 1
      """
    let settings = try execute(settingsQuery)
    let identity = try execute(identityQuery)[0]
    let hidden = try execute(hiddenQuery)
    return { (execute) throws(EngineError) in
      for row in try execute(settingsQuery) { _ = try execute("RESET \(row[0])") }
      for row in settings {
        let arguments = row.map(Deparser.literal).joined(separator: ", ")
        _ = try execute("SELECT pg_catalog.set_config(\(arguments), false)")
      }
      let now = try execute(identityQuery)[0]
      if now[..<2] != identity[..<2] {
        _ = try execute("SET SESSION AUTHORIZATION \(Deparser.quoted(identity[0]))")
        let role = identity[1] == identity[0] ? "NONE" : Deparser.quoted(identity[1])
        _ = try execute("SET ROLE \(role)")
      }
      let schemas = try execute(hiddenQuery).filter { !hidden.contains($0) }
        .map { Deparser.quoted($0[0]) }.joined(separator: ", ")
      return (now[2] == identity[2] ? [] : ["the session is now in the database \(now[2])"])
        + (schemas.isEmpty ? [] : ["to see all tables: SET search_path = \(schemas), public;"])
    }
  }

  // MARK: - Database files

  func spelling(of name: String) -> String { importedName(name) }

  func creation(of table: SourceTable) -> String {
    let columns = table.columns.map {
      "\(importedColumn($0.name)) \($0.isBinary ? "bytea" : importedType($0.type))"
    }
    return "CREATE TABLE \(importedName(table.name)) (\(columns.joined(separator: ", ")))"
  }

  func definitions(of tables: [SourceTable]) -> [TableDefinition] {
    tables.flatMap { columnDefinitions(of: $0) + keys(of: $0) + indexes(of: $0) }
      + tables.flatMap(foreignKeys)
  }

  private func list(_ names: [String]) -> String {
    "(\(names.map(importedColumn).joined(separator: ", ")))"
  }

  private func columnDefinitions(of table: SourceTable) -> [TableDefinition] {
    table.columns.flatMap { column in
      let (own, name) = (importedName(table.name), importedColumn(column.name))
      let start = "ALTER TABLE \(own) ALTER COLUMN \(name) SET"
      let value: String? =
        switch column.defaultValue {
        case .literal(let text): Deparser.literal(text)
        case .currentTimestamp: "CURRENT_TIMESTAMP(0)"
        case .currentDate: "CURRENT_DATE"
        case .currentTime: "LOCALTIME(0)"
        case nil: nil
        }
      return [
        column.isRequired
          ? TableDefinition("NOT NULL of \(own).\(name)", ["\(start) NOT NULL"]) : nil,
        value.map { TableDefinition("the default of \(own).\(name)", ["\(start) DEFAULT \($0)"]) },
      ].compactMap(\.self)
    }
  }

  private func keys(of table: SourceTable) -> [TableDefinition] {
    guard let first = table.primaryKey.first.map(importedColumn) else { return [] }
    let own = importedName(table.name)
    let key = TableDefinition(
      "the primary key of \(own)", ["ALTER TABLE \(own) ADD PRIMARY KEY \(list(table.primaryKey))"])
    guard table.numbersRows else { return [key] }
    let column = first.hasPrefix("\"") ? QuotedText.content(of: ArraySlice(first.utf8)) : first
    let sequence = "pg_get_serial_sequence(\(Deparser.literal(own)), \(Deparser.literal(column)))"
    let last = "greatest(max(\(first)), \(table.lastNumber))"
    let numbering = [
      "ALTER TABLE \(own) ALTER COLUMN \(first) ADD GENERATED BY DEFAULT AS IDENTITY",
      "SELECT setval(\(sequence), \(last)) FROM \(own) HAVING \(last) > 0",
    ]
    return [key, TableDefinition("the numbering of \(own).\(first)", numbering)]
  }

  private func indexes(of table: SourceTable) -> [TableDefinition] {
    let own = importedName(table.name)
    return table.indexes.map { index in
      guard let name = index.name.map(importedName) else {
        let columns = list(index.keys.map(\.column))
        return TableDefinition(
          "UNIQUE \(columns) of \(own)", ["ALTER TABLE \(own) ADD UNIQUE \(columns)"])
      }
      let keys = index.keys.map { importedColumn($0.column) + ($0.isDescending ? " DESC" : "") }
      let kind = index.isUnique ? "UNIQUE INDEX" : "INDEX"
      return TableDefinition(
        "the index \(name)", ["CREATE \(kind) \(name) ON \(own) (\(keys.joined(separator: ", ")))"])
    }
  }

  private func foreignKeys(of table: SourceTable) -> [TableDefinition] {
    let own = importedName(table.name)
    return table.foreignKeys.map { key in
      let statement = """
        ALTER TABLE \(own) ADD FOREIGN KEY \(list(key.columns)) REFERENCES \
        \(importedName(key.parent))\(key.parentColumns.isEmpty ? "" : list(key.parentColumns)) \
        ON UPDATE \(key.actions.update) ON DELETE \(key.actions.delete)\
        \(key.isDeferred ? " DEFERRABLE INITIALLY DEFERRED" : "")
        """
      let subject = "the foreign key \(list(key.columns)) of \(own)"
      var definition = TableDefinition(subject, [statement])
      // SQLite enforces foreign keys only on request, so its files can have orphans.
      definition.weaker = ("\(statement) NOT VALID", "\(subject) is NOT VALID")
      return definition
    }
  }
}
