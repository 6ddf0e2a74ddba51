import EngineAPI

/// The result of DESCRIBE for drivers, including cqlsh. Since Cassandra 4.0, it is a set of rows.
///
/// **Source:** Cassandra 4.0, `DescribeStatement`.
extension SchemaDescriber {
  func rows(
    of description: ShellCommand.Description, hasInternals: Bool, _ context: StatementContext
  ) throws(EngineError) -> TypedRows {
    switch description {
    case .cluster:
      return Self.rows(
        ["cluster", "partitioner", "snitch"],
        [[NodeContext.clusterName, NodeContext.partitioner, node.snitch]])
    case .keyspaces:
      let names = schema.catalog.sortedKeyspaces.map(\.name) + VirtualTables.keyspaces
      return Self.rows(Self.listed, names.map { [$0, "keyspace", $0] })
    case .tables: return listed("table", context) { $0.sortedTables.map(\.name) }
    case .types: return listed("type", context) { $0.typeOrder }
    case .functions, .aggregates: return Self.rows(Self.listed, [])
    default:
      let elements = try elements(of: description, hasInternals: hasInternals, context)
      return Self.rows(
        Self.listed + ["create_statement"],
        elements.map { [$0.keyspace, $0.kind.rawValue, $0.name, $0.definition] })
    }
  }

  private static let listed = ["keyspace_name", "type", "name"]

  private func listed(
    _ kind: String, _ context: StatementContext, _ names: (KeyspaceSchema) -> [String]
  ) -> TypedRows {
    let current = context.evaluation.keyspace.flatMap { schema.catalog.keyspaces[$0] }
    let keyspaces = current.map { [$0] } ?? schema.catalog.sortedKeyspaces
    return Self.rows(
      Self.listed,
      keyspaces.flatMap { keyspace in names(keyspace).map { [keyspace.name, kind, $0] } })
  }

  private static func rows(_ columns: [String], _ rows: [[String]]) -> TypedRows {
    TypedRows(
      columns: columns.map { .init(name: $0, type: .text) },
      rows: rows.map { $0.map { Array($0.utf8) } })
  }

  /// The placeholder table named in the result metadata of DESCRIBE.
  static let describedTable = TableSchema(
    id: 0, keyspace: "system", name: "describe", columns: [], uuid: [])
}
