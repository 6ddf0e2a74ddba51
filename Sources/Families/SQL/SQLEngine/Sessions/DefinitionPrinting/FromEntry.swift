import SQLSyntax

/// A table, subquery, function or join in the FROM clause of a definition, with the names under
/// which it is printed.
///
/// The printed names must be unambiguous even if tables and columns were renamed or added after the
/// definition was written. A duplicate name gets a numeric suffix.
final class FromEntry {
  /// One column of an entry.
  struct Column {
    var entry: FromEntry
    var index: Int

    var name: String { entry.printedColumns[index] }
  }

  /// The input columns and member entries of a join entry.
  struct Join {
    /// The source columns of each join column; a USING column has two.
    var inputs: [[Column]]
    /// Every entry inside of the join.
    var members: [FromEntry]
    /// The columns that have aliases, and those that were added to a table later.
    var aliased: [Int] = []
    var addedLater: [Int] = []
    /// Whether a USING column is printed unqualified, so that its name must be unique in the query.
    var hasBareColumn = false
  }

  /// The entry's alias, or else its current name. Empty for a join without an alias.
  private(set) var preferredName: String
  var preferredColumns: [String] { didSet { printedColumns = preferredColumns } }
  /// The preferred name, made unique when the query is rendered.
  var printedName: String
  var printedColumns: [String]
  /// The entry's name without an alias; nil if the alias is always printed.
  var baseName: String?
  /// The column names without aliases; nil if the aliases are always printed.
  var baseColumns: [String]?
  /// The types of a column definition list, as in `f() AS t(a integer)`.
  var columnTypes: [SQLType]?
  /// The underlying relation, and the number of its columns that have aliases.
  var source: (relation: ObjectID, aliasCount: Int)?
  /// Whether this is the implicit table of a constraint, index or policy. Its name is printed only
  /// in subqueries.
  var isImplied = false
  var isLockable = false
  var join: Join?
  /// The names that USING gives to some columns, and that the other columns must avoid.
  private var fixedNames: [Int: String] = [:]
  private var avoidedNames: Set<String> = []

  init(_ name: String, columns: [String]) {
    preferredName = name
    printedName = name
    preferredColumns = columns
    printedColumns = columns
  }

  /// Resets the printed names to the preferred ones, which for a relation are its current names.
  func resetNames(_ catalog: Catalog) {
    if let source, let relation = catalog.relation(source.relation) {
      let names = relation.liveColumns.map(\.column.name)
      if baseName != nil { (baseName, preferredName) = (relation.name, relation.name) }
      baseColumns = names
      preferredColumns =
        Array(preferredColumns.prefix(source.aliasCount)) + names.dropFirst(source.aliasCount)
    }
    (printedName, printedColumns) = (preferredName, preferredColumns)
    (fixedNames, avoidedNames) = ([:], [])
  }

  /// Adds a name to a set, appending the first free number if the name is already present.
  static func unique(_ name: String, among used: inout Set<String>) -> String {
    var candidate = name
    var number = 0
    while !used.insert(candidate).inserted {
      number += 1
      var stem = name
      while stem.utf8.count + "_\(number)".utf8.count > Catalog.nameByteCountMax {
        stem.removeLast()
      }
      candidate = "\(stem)_\(number)"
    }
    return candidate
  }

  /// Assigns the column names of one FROM clause. Each join must come after its members in
  /// `entries`.
  static func nameColumns(of entries: [FromEntry]) {
    let isGlobal = entries.contains { $0.join?.hasBareColumn == true }
    var global: Set<String> = []
    // Process enclosing joins before nested ones, and left inputs before right ones.
    func fix(_ entries: ArraySlice<FromEntry>) {
      guard let last = entries.last else { return }
      let members = last.join?.members ?? []
      fix(entries.dropLast(members.count + 1))
      let names = last.fixUsingNames(avoiding: global)
      if isGlobal { global.formUnion(names) }
      fix(members[...])
    }
    if entries.contains(where: { $0.join != nil }) { fix(entries[...]) }
    for entry in entries { entry.nameColumns(avoiding: global) }
  }

  private func fixUsingNames(avoiding global: Set<String>) -> [String] {
    var names: [String] = []
    for (index, inputs) in (join?.inputs ?? []).enumerated() where inputs.count > 1 {
      var used = avoidedNames.union(global).union(fixedNames.values)
      let name = fixedNames[index] ?? Self.unique(printedColumns[index], among: &used)
      fixedNames[index] = name
      for input in inputs { input.entry.fixedNames[input.index] = name }
      names.append(name)
    }
    for member in join?.members ?? [] { member.avoidedNames.formUnion(names) }
    return names
  }

  private func nameColumns(avoiding global: Set<String>) {
    if let join {
      let current = join.inputs.map { $0[0].name }
      for index in current.indices where !join.aliased.contains(index) {
        printedColumns[index] = current[index]
      }
      baseColumns = join.aliased.isEmpty ? current : nil
    }
    var used = avoidedNames.union(global).union(fixedNames.values)
    let later = join?.addedLater ?? []
    for index in printedColumns.indices.filter({ !later.contains($0) }) + later {
      printedColumns[index] = fixedNames[index] ?? Self.unique(printedColumns[index], among: &used)
    }
  }

  func aliasText(_ session: SQLSession) -> String {
    let name = " " + Deparser.quoted(printedName)
    guard printedColumns != baseColumns, !printedColumns.isEmpty else {
      return printedName == baseName ? "" : name
    }
    var columns = printedColumns.map { Deparser.quoted($0) }
    if let columnTypes {
      columns = zip(columns, columnTypes).map { "\($0) \(TypeNames.exact($1, session.access))" }
    }
    return "\(name)(\(columns.joined(separator: ", ")))"
  }

  /// A reference to one of the entry's columns.
  func value(_ index: Int, _ type: SQLType) -> TypedExpression {
    let column = Column(entry: self, index: index)
    return TypedExpression(type, .column(column), Layout(.qualifier(self), .column(column)))
  }
}
