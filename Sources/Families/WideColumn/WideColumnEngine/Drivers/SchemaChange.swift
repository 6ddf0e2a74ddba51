import EngineAPI

/// A schema change as it is reported to drivers: `CREATED TABLE shop users`.
struct SchemaChange: Equatable {
  enum Verb: String {
    case created = "CREATED"
    case updated = "UPDATED"
    case dropped = "DROPPED"
  }

  enum Target: String {
    case keyspace = "KEYSPACE"
    case table = "TABLE"
    case type = "TYPE"
  }

  var verb: Verb
  var target: Target
  var keyspace: String
  /// The name of the table or type; nil for a keyspace.
  var name: String?

  var text: String {
    ([verb.rawValue, target.rawValue, keyspace] + (name.map { [$0] } ?? []))
      .joined(separator: " ")
  }

  /// - Returns: nil if the statement does not change the schema.
  init?(_ statement: Statement, _ context: StatementContext, _ schema: SchemaManager) {
    let target: Target
    let changed: QualifiedName
    switch statement {
    case .createKeyspace(let definition), .alterKeyspace(let definition):
      if case .createKeyspace = statement { verb = .created } else { verb = .updated }
      (self.target, keyspace) = (.keyspace, definition.name.text)
      return
    case .drop(let drop) where drop.kind == .keyspace:
      (verb, self.target, keyspace) = (.dropped, .keyspace, drop.name.name)
      return
    case .createTable(let definition): (verb, target, changed) = (.created, .table, definition.name)
    case .alterTable(let alteration): (verb, target, changed) = (.updated, .table, alteration.name)
    case .createView(let definition): (verb, target, changed) = (.created, .table, definition.name)
    case .alterView(let name, _, _): (verb, target, changed) = (.updated, .table, name)
    case .createIndex(let definition):
      (verb, target, changed) = (.updated, .table, definition.table)
    case .createType(let definition): (verb, target, changed) = (.created, .type, definition.name)
    case .alterType(let alteration): (verb, target, changed) = (.updated, .type, alteration.name)
    case .drop(let drop): (verb, target, changed) = (.dropped, .table, drop.name)
    default: return nil
    }
    guard let keyspace = changed.keyspace ?? context.evaluation.keyspace else { return nil }
    (self.target, self.keyspace, name) = (target, keyspace, changed.name)
    guard case .drop(let drop) = statement else { return }
    if drop.kind == .type { self.target = .type }
    if drop.kind == .index {
      verb = .updated
      name = schema.table(withIndex: drop.name.name, in: keyspace)?.name
    }
  }
}
