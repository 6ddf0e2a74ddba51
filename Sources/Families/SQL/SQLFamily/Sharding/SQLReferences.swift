import SQLSyntax

/// The tables and functions that a statement refers to, in any of its clauses.
struct SQLReferences {
  /// One element for each reference to a table.
  private(set) var tables: [SQLTables.Table] = []
  /// Whether the statement uses a view or a user-defined function, which may read any table.
  private(set) var isOpaque = false
  /// Whether the statement takes a value from a sequence.
  private(set) var advancesSequence = false
  /// Whether the statement sets a sequence.
  private(set) var setsSequence = false
  /// The names of the functions that it calls.
  private(set) var functions: Set<String> = []

  var shardedTables: [SQLTables.Table] { tables.filter(\.isSharded) }
  /// Whether the statement may read rows that no single shard has in full.
  var needsShards: Bool { isOpaque || tables.contains(where: \.isSharded) }

  init(_ statement: Statement, in known: SQLTables) {
    var names: [QualifiedName] = []
    var calls: Set<String> = []
    var mapping = SyntaxMapping()
    mapping.table = { reference in
      names.append(reference.name)
      return reference
    }
    mapping.expression = { expression in
      if case .call(let call) = expression.kind { calls.insert(call.name.name.text) }
      return nil
    }
    var open = [statement]
    while let next = open.popLast() {
      _ = mapping.map(next)
      switch next {
      // The mapping does not visit the WITH clause of a DML statement.
      case .insert(let insert): open += insert.with?.items.map(\.statement) ?? []
      case .update(let update): open += update.with?.items.map(\.statement) ?? []
      case .delete(let delete): open += delete.with?.items.map(\.statement) ?? []
      default: break
      }
    }
    tables = names.compactMap { known.table($0) }
    isOpaque = tables.contains(where: \.isView) || !calls.isDisjoint(with: known.functions)
    functions = calls
    (advancesSequence, setsSequence) = (calls.contains("nextval"), calls.contains("setval"))
  }

  init(_ expressions: [Expression], in known: SQLTables) {
    var core = SelectCore()
    core.items = expressions.map { SelectItem($0) }
    self.init(.query(Query(.select(core))), in: known)
  }
}
