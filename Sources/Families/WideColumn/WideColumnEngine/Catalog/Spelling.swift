import EngineAPI

/// Refuses names that differ only in Unicode normalization.
///
/// Cassandra compares names by their bytes, but Swift's `==` treats "é" with and without a
/// combining accent as one name. Only statements are checked, because the stored definition of a
/// view or an index may use either spelling.
enum Spelling {
  /// - Parameter known: the existing names that the statement can refer to.
  static func check(_ names: [Identifier], against known: @autoclosure () -> [String])
    throws(EngineError)
  {
    guard !names.isEmpty else { return }
    var spellings = Dictionary(grouping: known()) { $0 }
    for name in names {
      let equivalents = spellings[name.text] ?? [name.text]
      spellings[name.text] = equivalents
      guard equivalents.contains(where: { $0.isSpelled(as: name.text) }) else {
        throw .invalidRequest(
          "The names \(name.text.escaped) and \(equivalents[0].escaped) differ only in Unicode"
            + " normalization, which Loupe does not support", at: name.span,
          hint: "Use the same code points each time, or choose another name.")
      }
    }
  }
}

extension String {
  func isSpelled(as other: String) -> Bool { utf8.elementsEqual(other.utf8) }

  /// The name in quotes, with the code point of each character outside ASCII.
  fileprivate var escaped: String {
    let parts = unicodeScalars.map {
      $0.isASCII ? String($0) : "\\u{\(String($0.value, radix: 16, uppercase: true))}"
    }
    return "\"\(parts.joined())\""
  }
}

extension TableSchema {
  /// The names of the table and its keyspace, columns, indexes, user types and their fields.
  var spellings: [String] {
    [keyspace, name] + indexes.map(\.name) + columns.flatMap { [$0.name] + $0.type.spellings }
  }
}

extension CQLType {
  /// The names of the user types within this type, and of their fields.
  fileprivate var spellings: [String] {
    var names: [String] = []
    _ = contains { part in
      if case .user(let type) = part { names += [type.name] + type.fields.map(\.name) }
      return false
    }
    return names
  }
}

extension SchemaManager {
  /// Checks the quoted names of a schema change against those of the objects that it names.
  func checkSpellings(in statement: Statement, _ context: StatementContext) throws(EngineError) {
    let parser = CQLParser(context.text)
    var names = parser.quotedNames(in: parser.tokens.indices)
    let targets: [QualifiedName]
    switch statement {
    case .createTable(let definition): targets = [definition.name]
    case .createType(let definition): targets = [definition.name]
    case .alterType(let alteration): targets = [alteration.name]
    case .createIndex(let definition): targets = [definition.table]
    case .createView(let definition): targets = [definition.base, definition.name]
    case .truncate(let name), .alterView(let name, _, _): targets = [name]
    case .drop(let drop) where drop.kind == .keyspace:
      return try Spelling.check(
        names, against: [catalog.keyspaces[drop.name.name]?.name ?? drop.name.name])
    case .drop(let drop): targets = [drop.name]
    case .alterTable(let alteration):
      targets = [alteration.name]
      // DROP looks up its columns by their bytes.
      if case .drop = alteration.change {
        names.removeAll { $0.span.end > alteration.name.span.end }
      }
    default: targets = []
    }
    try Spelling.check(names, against: targets.flatMap { spellings(near: $0, context) })
  }

  private func spellings(near target: QualifiedName, _ context: StatementContext) -> [String] {
    guard let name = target.keyspace ?? context.evaluation.keyspace,
      let keyspace = catalog.keyspaces[name]
    else { return [] }
    let table = keyspace.tables[target.name] ?? table(withIndex: target.name, in: name)
    let fields = keyspace.types[target.name]?.fields.map(\.name) ?? []
    return [keyspace.name] + keyspace.typeOrder + fields + (table?.spellings ?? [])
  }
}
