import EngineAPI

/// The DESCRIBE command, which prints the schema as CQL statements or lists of names.
struct SchemaDescriber {
  let schema: SchemaManager
  let node: NodeContext

  func describe(
    _ description: ShellCommand.Description, hasInternals: Bool, _ context: StatementContext
  ) throws(EngineError) -> Outcome {
    .tag(try text(of: description, hasInternals: hasInternals, context), notices: [])
  }

  private func text(
    of description: ShellCommand.Description, hasInternals: Bool, _ context: StatementContext
  ) throws(EngineError) -> String {
    let current = context.evaluation.keyspace
    switch description {
    case .cluster:
      return "Cluster: \(NodeContext.clusterName)\nPartitioner: \(NodeContext.partitioner)\n"
        + "Snitch: \(node.snitch)"
    case .keyspaces:
      let names = schema.catalog.sortedKeyspaces.map(\.name) + VirtualTables.keyspaces
      return names.map(CQLType.quotedIfNeeded).joined(separator: "  ")
    case .tables: return listed(current) { $0.sortedTables.map(\.name) }
    case .types: return listed(current) { $0.typeOrder }
    case .functions, .aggregates: return listed(current) { _ in [] }
    default:
      return try elements(of: description, hasInternals: hasInternals, context)
        .map(\.definition).joined(separator: "\n\n")
    }
  }

  /// The schema objects that a DESCRIBE prints; empty for the forms that only list names.
  func elements(
    of description: ShellCommand.Description, hasInternals: Bool, _ context: StatementContext
  ) throws(EngineError) -> [SchemaElement] {
    let definitions = DefinitionText(hasInternals: hasInternals)
    let current = context.evaluation.keyspace
    switch description {
    case .cluster, .keyspaces, .tables, .types, .functions, .aggregates: return []
    case .schema: return schema.catalog.sortedKeyspaces.flatMap(definitions.elements)
    case .keyspace(let name, let isOnly):
      guard let name = name ?? current else { throw .noKeyspace(at: nil) }
      let keyspace = try keyspace(named: name)
      return isOnly ? [definitions.element(of: keyspace)] : definitions.elements(of: keyspace)
    case .table(let name): return try table(name, definitions, context)
    case .view(let name):
      let view = try schema.table(name, context)
      guard view.isView else {
        throw .invalidRequest(
          "Materialized view '\(name.name)' not found in '\(view.keyspace)'",
          at: name.span)
      }
      return definitions.elements(of: view, in: nil)
    case .type(let name):
      guard let keyspace = name.keyspace ?? current else { throw .noKeyspace(at: name.span) }
      guard let type = schema.catalog.userType(keyspace, name.name) else {
        throw .invalidRequest(
          "User defined type '\(name.name)' not found in '\(keyspace)'", at: name.span)
      }
      return [definitions.element(of: type)]
    case .index(let name): return try index(name, definitions, context)
    case .function(let name): throw try missing("function", name, current)
    case .aggregate(let name): throw try missing("aggregate", name, current)
    case .anything(let name): return try anything(name, definitions, context)
    }
  }

  private func missing(
    _ what: String, _ name: QualifiedName, _ current: String?
  ) throws(EngineError) -> EngineError {
    guard let keyspace = name.keyspace ?? current else { throw .noKeyspace(at: name.span) }
    return .invalidRequest(
      "User defined \(what) '\(name.name)' not found in '\(keyspace)'", at: name.span)
  }

  private func keyspace(named name: String) throws(EngineError) -> KeyspaceSchema {
    if VirtualTables.isSystem(name) { return VirtualTables.schema(of: name) }
    guard let keyspace = schema.catalog.keyspaces[name] else {
      throw .invalidRequest(
        "'\(name)' not found in keyspaces",
        hint: NearestName.hint(name, among: schema.catalog.keyspaces.keys.sorted()))
    }
    return keyspace
  }

  /// Lists the names in one keyspace, or in every keyspace under a heading.
  private func listed(
    _ keyspace: String?, _ names: (KeyspaceSchema) -> [String]
  ) -> String {
    if let keyspace = keyspace.flatMap({ schema.catalog.keyspaces[$0] }) {
      return Self.columns(names(keyspace))
    }
    let parts = schema.catalog.sortedKeyspaces.map { keyspace in
      let title = "Keyspace \(keyspace.name)"
      let line = String(repeating: "-", count: title.count)
      return "\(title)\n\(line)\n\(Self.columns(names(keyspace)))"
    }
    return parts.isEmpty ? "<empty>" : parts.joined(separator: "\n\n")
  }

  private static func columns(_ names: [String]) -> String {
    names.isEmpty ? "<empty>" : names.map(CQLType.quotedIfNeeded).joined(separator: "  ")
  }

  private func table(
    _ name: QualifiedName, _ definitions: DefinitionText, _ context: StatementContext
  ) throws(EngineError) -> [SchemaElement] {
    let keyspaceName = name.keyspace ?? context.evaluation.keyspace
    if let keyspaceName, let keyspace = schema.catalog.keyspaces[keyspaceName],
      keyspace.tables[name.name] == nil
    {
      throw .invalidRequest(
        "Table '\(name.name)' not found in keyspace '\(keyspaceName)'", at: name.span,
        hint: NearestName.hint(name.name, among: keyspace.tables.keys.sorted()))
    }
    let table = try schema.table(name, context)
    return definitions.elements(of: table, in: schema.catalog.keyspaces[table.keyspace])
  }

  private func index(
    _ name: QualifiedName, _ definitions: DefinitionText, _ context: StatementContext
  ) throws(EngineError) -> [SchemaElement] {
    guard let keyspace = name.keyspace ?? context.evaluation.keyspace else {
      throw .noKeyspace(at: name.span)
    }
    guard let table = schema.table(withIndex: name.name, in: keyspace),
      let index = definitions.elements(of: table, in: nil).first(where: {
        $0.kind == .index && $0.name == name.name
      })
    else {
      throw .invalidRequest(
        "Table for existing index '\(name.name)' not found in '\(keyspace)'", at: name.span)
    }
    return [index]
  }

  private func anything(
    _ name: QualifiedName, _ definitions: DefinitionText, _ context: StatementContext
  ) throws(EngineError) -> [SchemaElement] {
    let isKeyspace = schema.catalog.keyspaces[name.name] != nil || VirtualTables.isSystem(name.name)
    if name.keyspace == nil, isKeyspace {
      return definitions.elements(of: try keyspace(named: name.name))
    }
    if let keyspace = name.keyspace ?? context.evaluation.keyspace {
      if schema.catalog.table(keyspace, name.name) != nil || VirtualTables.isSystem(keyspace) {
        return try table(name, definitions, context)
      }
      if schema.table(withIndex: name.name, in: keyspace) != nil {
        return try index(name, definitions, context)
      }
      if let type = schema.catalog.userType(keyspace, name.name) {
        return [definitions.element(of: type)]
      }
    }
    let keyspace = name.keyspace ?? context.evaluation.keyspace
    let tables = keyspace.flatMap { schema.catalog.keyspaces[$0]?.tables.keys.sorted() }
    throw .invalidRequest(
      "'\(name.name)' not found in \(keyspace.map { "keyspace '\($0)'" } ?? "keyspaces")",
      at: name.span,
      hint: NearestName.hint(name.name, among: tables ?? schema.catalog.keyspaces.keys.sorted()))
  }
}
