import DataFormats

/// Generates the CREATE statements that cqlsh's DESCRIBE prints.
///
/// **Source:** Cassandra 4.0, `SchemaCQLHelper` and cqlsh.
struct DefinitionText {
  /// Whether to include table IDs, for WITH INTERNALS.
  var hasInternals = false

  private func quoted(_ name: String) -> String { CQLType.quotedIfNeeded(name) }

  func keyspace(_ keyspace: KeyspaceSchema) -> String {
    "CREATE KEYSPACE \(quoted(keyspace.name)) WITH replication = \(keyspace.replication.literal)"
      + "  AND durable_writes = true;"
  }

  func type(_ type: UserType) -> String {
    let fields = type.fields.map { "    \(quoted($0.name)) \($0.type.name)" }
    return "CREATE TYPE \(quoted(type.keyspace)).\(CQLType.quotedTypeName(type.name)) (\n"
      + fields.joined(separator: ",\n") + "\n);"
  }

  func table(_ table: TableSchema) -> String {
    var lines = ["CREATE TABLE \(quoted(table.keyspace)).\(quoted(table.name)) ("]
    let isSimple = table.partitionCount == 1 && table.clusteringCount == 0
    for column in table.columns {
      var line = "    \(quoted(column.name)) \(column.type.name)"
      if column.isStatic { line += " static" }
      if column.isPartition, isSimple { line += " PRIMARY KEY" }
      lines.append(line + ",")
    }
    if isSimple {
      lines[lines.count - 1].removeLast()
    } else {
      lines.append("    PRIMARY KEY \(key(table))")
    }
    return (lines + [") WITH \(options(table))"]).joined(separator: "\n")
  }

  private func key(_ table: TableSchema) -> String {
    let partition = table.partitionColumns.map { quoted($0.name) }.joined(separator: ", ")
    let parts =
      [table.partitionCount > 1 ? "(\(partition))" : partition]
      + table.clusteringColumns.map { quoted($0.name) }
    return "(\(parts.joined(separator: ", ")))"
  }

  private func options(_ table: TableSchema) -> String {
    var options: [String] = []
    if hasInternals { options.append("ID = \(UUIDText.text(table.uuid))") }
    if table.properties.isCompact { options.append("COMPACT STORAGE") }
    if table.clusteringCount > 0 {
      let order = table.clusteringColumns.map {
        "\(quoted($0.name)) \($0.isDescending ? "DESC" : "ASC")"
      }
      options.append("CLUSTERING ORDER BY (\(order.joined(separator: ", ")))")
    }
    options += table.properties.sorted.map { "\($0.key) = \($0.value)" }
    return options.joined(separator: "\n    AND ") + ";"
  }

  func index(_ index: IndexSchema, of table: TableSchema) -> String {
    let head =
      "INDEX \(quoted(index.name)) ON \(quoted(table.keyspace)).\(quoted(table.name))"
      + " (\(index.targetText))"
    guard let attached = index.storageAttached else { return "CREATE \(head);" }
    let options =
      attached.options.isEmpty
      ? "" : " WITH OPTIONS = " + TablePropertyReader.literal(attached.options)
    return "CREATE CUSTOM \(head) USING '\(attached.className)'\(options);"
  }

  func view(_ view: TableSchema) -> String {
    let columns =
      view.view?.includesAllColumns == true
      ? "*" : view.columns.map { quoted($0.name) }.joined(separator: ", ")
    return """
      CREATE MATERIALIZED VIEW \(quoted(view.keyspace)).\(quoted(view.name)) AS
          SELECT \(columns)
          FROM \(quoted(view.keyspace)).\(quoted(view.view?.baseName ?? ""))
          WHERE \(view.view?.whereClause ?? "")
          PRIMARY KEY \(key(view))
       WITH \(options(view))
      """
  }

  /// A view, or a table followed by its indexes and views.
  func elements(of table: TableSchema, in keyspace: KeyspaceSchema?) -> [SchemaElement] {
    func element(_ kind: SchemaElement.Kind, _ name: String, _ text: String) -> SchemaElement {
      SchemaElement(keyspace: table.keyspace, kind: kind, name: name, definition: text)
    }
    if table.isView { return [element(.view, table.name, view(table))] }
    return [element(.table, table.name, self.table(table))]
      + table.indexes.map { element(.index, $0.name, index($0, of: table)) }
      + (keyspace?.views(of: table.name) ?? []).map { element(.view, $0.name, view($0)) }
  }

  /// A keyspace followed by its types, tables, indexes and views.
  func elements(of keyspace: KeyspaceSchema) -> [SchemaElement] {
    [element(of: keyspace)] + keyspace.typeOrder.compactMap { keyspace.types[$0] }.map(element)
      + keyspace.sortedTables.flatMap { elements(of: $0, in: keyspace) }
  }

  func element(of keyspace: KeyspaceSchema) -> SchemaElement {
    SchemaElement(
      keyspace: keyspace.name, kind: .keyspace, name: keyspace.name,
      definition: self.keyspace(keyspace))
  }

  func element(of type: UserType) -> SchemaElement {
    SchemaElement(
      keyspace: type.keyspace, kind: .type, name: type.name, definition: self.type(type))
  }
}

/// A schema object and its CREATE statement.
struct SchemaElement: Equatable {
  /// The object kinds, with the names that Cassandra's DESCRIBE uses.
  enum Kind: String {
    case keyspace, type, table, index
    case view = "materialized_view"
  }

  var keyspace: String
  var kind: Kind
  var name: String
  var definition: String
}
