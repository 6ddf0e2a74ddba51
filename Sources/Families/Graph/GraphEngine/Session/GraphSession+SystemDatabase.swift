import EngineAPI

/// The `system` database, which has no graph and runs only administration commands.
///
/// **Source:** Neo4j 5 Operations Manual, "Database administration".
extension GraphSession {
  /// - Throws: for a statement that needs a graph, unless it begins with `USE neo4j`.
  func checkSystemStatement(_ text: [UInt8]) throws(EngineError) {
    if packedForm == nil, let command = ShellCommand(text) {
      switch command {
      case .schema, .export: throw .needsUserDatabase()
      default: return
      }
    }
    var parser = try CypherParser(
      text, StackMeter(sizeBytes: database.environment.stackSizeBytes))
    switch try parser.statement(isVerbatim: packedForm != nil) {
    case .begin, .commit, .rollBack: break
    case .query(let query, _) where query.parts.allSatisfy(\.worksOnSystem): break
    case .query, .schema: throw .needsUserDatabase()
    }
  }
}

extension Query.Part {
  fileprivate var worksOnSystem: Bool {
    if hasUseClause { return true }
    guard case .call? = clauses.first else { return false }
    return clauses.allSatisfy { clause in
      switch clause {
      case .call(let call): GraphProcedure.worksOnSystem(call.name)
      case .project: true
      default: false
      }
    }
  }
}

extension GraphProcedure {
  /// - Parameter name: the name of a procedure, or of a ``Listing``.
  static func worksOnSystem(_ name: String) -> Bool {
    if Listing.all.contains(where: { $0.procedure.name == name }) {
      return ![Listing.indexes, Listing.constraints].contains { $0.procedure.name == name }
    }
    return name.hasPrefix("dbms.") || name == "db.ping"
  }
}
