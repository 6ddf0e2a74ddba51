import SQLSyntax

/// The names that one level of a definition's query can refer to.
final class PrintScope {
  /// A column under the name that it had when the definition was written.
  struct Column {
    var name: String
    var value: TypedExpression
    /// The FROM column that it comes from, if any.
    var origin: FromEntry.Column?

    /// A column that was added after the definition was written has no name there. It still takes
    /// a position in the column aliases of a join.
    var isAddedLater: Bool { name.isEmpty }
  }

  struct Table {
    var name: String
    var entry: FromEntry
    var columns: [Column]
    var addedLater: [Column] = []
    var rowType = SQLType.record
    /// The relation, set if the table has no alias, so that its name can be schema-qualified.
    var relation: ObjectID?
    var isScalarFunction = false
  }

  /// The names that a FROM item provides: its tables, and the columns that `*` expands to.
  struct Names {
    var tables: [Table] = []
    var columns: [Column] = []

    static func + (a: Names, b: Names) -> Names {
      Names(tables: a.tables + b.tables, columns: a.columns + b.columns)
    }
  }

  let parent: PrintScope?
  var names = Names()
  /// Every entry of FROM, visible or not, in the order in which they are named.
  var entries: [FromEntry] = []
  var commonTables: [String: [Column]] = [:]
  /// The names of all CTEs, including those that have not been analyzed yet.
  var commonTableNames: [String] = []
  var windows: [NamedWindow] = []
  /// The number of references to this scope's columns.
  var referenceCount = 0

  init(parent: PrintScope?) { self.parent = parent }

  /// This scope and its enclosing scopes, innermost first.
  var chain: [PrintScope] { Array(sequence(first: self) { $0.parent }) }

  func commonTable(named name: String) -> [Column]? {
    chain.compactMap { $0.commonTables[name] }.first
  }
}

extension PrintScope.Names {
  init(_ table: PrintScope.Table) {
    self.init(tables: [table], columns: table.columns + table.addedLater)
  }
}

extension PrintScope.Column {
  init(_ name: String, _ entry: FromEntry, _ index: Int, _ type: SQLType) {
    self.init(
      name: name, value: entry.value(index, type),
      origin: FromEntry.Column(entry: entry, index: index))
  }

  /// An output of which only the name and the type matter.
  init(_ name: String, _ type: SQLType) {
    self.init(name: name, value: TypedExpression(type, .other, Layout()))
  }
}
