import EngineAPI

/// Connects DDL with the sessions and the cluster.
extension WideColumnEngine {
  /// Changes the schema and notifies the registered sessions.
  /// - Returns: nil if the schema is unchanged, as can happen with `IF NOT EXISTS`.
  func changeSchemaAndNotify(
    _ statement: Statement, _ context: StatementContext
  ) throws(EngineError) -> SchemaChange? {
    try schema.checkSpellings(in: statement, context)
    let change = SchemaChange(statement, context, schema)
    let count = schema.changeCount
    var hasChanged = false
    func run() throws(EngineError) {
      try node.locally { () throws(EngineError) in try ddl.execute(statement, context) }
      hasChanged = schema.changeCount > count
      if hasChanged, case .drop(let drop) = statement, drop.kind == .keyspace {
        for session in sessions where session.keyspace == drop.name.name { session.keyspace = nil }
      }
    }
    if let coordinator = node.coordinator {
      let isTruncation = if case .truncate = statement { true } else { false }
      try coordinator.changeSchema(isTruncation: isTruncation, run)
    } else {
      try run()
    }
    guard let change, hasChanged else { return nil }
    push(.text(change.text))
    node.cluster?.announce(schemaChange: change.text)
    return change
  }

  /// Sends an event to the sessions of the drivers that have registered.
  func push(_ event: Reply) {
    for session in sessions where session.isListening {
      events.append(.reply(event), to: session.name)
    }
  }
}
