import EngineAPI

/// Parses CREATE PUBLICATION and ALTER PUBLICATION.
extension Parser {
  /// Parses CREATE PUBLICATION, starting at `PUBLICATION`.
  mutating func createPublication() throws(EngineError) -> Statement {
    advance()
    var statement = PublicationStatement(name: try columnID(), action: .create)
    if take(.for) {
      statement.isForAllTables = take(.all, .tables)
      if !statement.isForAllTables { statement.objects = try publishedObjects() }
    }
    statement.options = try withOptionsIfAny()
    return .publication(statement)
  }

  /// Parses the rest of ALTER PUBLICATION after the name.
  mutating func alterPublication(_ name: Identifier) throws(EngineError) -> Statement {
    var statement = PublicationStatement(name: name, action: .set)
    if take(.add) {
      statement.action = .add
    } else if take(.drop) {
      statement.action = .drop
    } else {
      try expect(.set)
    }
    if statement.action == .set, atToken(.leftParenthesis) {
      statement.options = try settings()
    } else {
      statement.objects = try publishedObjects()
    }
    return .publication(statement)
  }

  /// An item without `TABLE` or `TABLES IN SCHEMA` is of the same kind as the one before it.
  private mutating func publishedObjects() throws(EngineError) -> [PublicationStatement.Object] {
    var objects: [PublicationStatement.Object] = []
    var isSchema = false
    repeat {
      if take(.tables, .in) {
        try expect(.schema)
        isSchema = true
      } else if take(.table) {
        isSchema = false
      } else if objects.isEmpty {
        throw .grammar("invalid publication object list", at: token.span)
      }
      if isSchema {
        objects.append(.schema(take(.currentSchema) ? nil : try columnID()))
      } else {
        let (table, columns) = (try relationReference(), try columnNamesIfAny())
        let filter = take(.where) ? try expressionInParentheses() : nil
        objects.append(.table(table, columns: columns, filter: filter))
      }
    } while takeToken(.comma)
    return objects
  }
}
