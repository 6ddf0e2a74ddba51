import SQLSyntax

/// The tables that a statement reads, wherever in it they stand.
struct SQLReferences {
  /// Each time that a table is named.
  private(set) var tables: [SQLTables.Table] = []
  /// A view, or a function that somebody wrote: it may read anything.
  private(set) var isOpaque = false
  /// A sequence gives it a number.
  private(set) var drawsNumbers = false
  /// It sets a sequence.
  private(set) var setsNumbers = false
  /// The names of the functions that it calls.
  private(set) var functions: Set<String> = []

  var spread: [SQLTables.Table] { tables.filter(\.isSpread) }
  /// No shard has all that it may read.
  var needsShards: Bool { isOpaque || tables.contains(where: \.isSpread) }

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
      // What a change reads beforehand is not a part of what is mapped.
      case .insert(let insert): open += insert.with?.items.map(\.statement) ?? []
      case .update(let update): open += update.with?.items.map(\.statement) ?? []
      case .delete(let delete): open += delete.with?.items.map(\.statement) ?? []
      default: break
      }
    }
    tables = names.compactMap { known.table($0) }
    isOpaque = tables.contains(where: \.isView) || !calls.isDisjoint(with: known.functions)
    functions = calls
    (drawsNumbers, setsNumbers) = (calls.contains("nextval"), calls.contains("setval"))
  }

  init(_ expressions: [Expression], in known: SQLTables) {
    var core = SelectCore()
    core.items = expressions.map { SelectItem($0) }
    self.init(.query(Query(.select(core))), in: known)
  }
}
