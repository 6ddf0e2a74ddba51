import EngineAPI
import SQLSyntax

/// Finds, renames, moves and drops the objects that are stored as a named ``CatalogEntry``: text
/// search configurations and dictionaries, statistics objects and publications.
struct NamedEntryCommands {
  let session: SQLSession

  func find(_ name: QualifiedName, _ kind: ObjectKind) -> CatalogEntry? {
    guard let stored = kind.entryKind else { return nil }
    let schemas =
      name.schema.map { session.names.schema(named: $0.text).map { [$0] } ?? [] }
      ?? session.names.searchPath
    for home in kind == .publication ? [session.databaseID] : schemas {
      if case .entry(let entry)? = session.catalog.find(.entry(stored), name.name.text, in: home) {
        return entry
      }
    }
    return nil
  }

  /// - Returns: nil, with a notice, if the object is missing and `ifExists` allows that.
  func find(_ name: QualifiedName, _ kind: ObjectKind, ifExists: Bool) throws(EngineError)
    -> CatalogEntry?
  {
    guard ifExists, find(name, kind) == nil else { return try require(name, kind) }
    session.notice(missing(name, kind).message + ", skipping")
    return nil
  }

  func require(_ name: QualifiedName, _ kind: ObjectKind) throws(EngineError) -> CatalogEntry {
    guard let entry = find(name, kind) else { throw missing(name, kind) }
    return entry
  }

  private func missing(_ name: QualifiedName, _ kind: ObjectKind) -> EngineError {
    .sql(
      .undefinedObject,
      "\(kind.entryKind?.rawValue ?? "") \"\(NameTable.key(name))\" does not exist",
      at: name.span)
  }

  /// Applies RENAME TO, SET SCHEMA or COMMENT.
  func change(_ name: QualifiedName, _ kind: ObjectKind, _ edit: (inout CatalogEntry) -> Void)
    throws(EngineError)
  {
    var entry = try require(name, kind)
    edit(&entry)
    if let other = session.catalog.find(.entry(entry.kind), entry.name, in: entry.container),
      other.id != entry.id
    {
      let schema = " in schema \"\(session.catalog.schemaName(entry.container))\""
      throw .sql(
        .duplicateObject,
        "\(entry.kind.rawValue) \"\(entry.name)\" already exists" + (entry.isInSchema ? schema : "")
      )
    }
    session.catalogEditor.put(.entry(entry))
  }

  func drop(_ statement: DropStatement) throws(EngineError) -> Outcome {
    var parts: [CatalogPart] = []
    for case .name(let name) in statement.objects {
      guard let entry = try find(name, statement.kind, ifExists: statement.ifExists) else {
        continue
      }
      parts.append(.object(entry.id))
    }
    try session.dropper.drop(parts, isCascade: statement.behavior == .cascade)
    return session.tag("DROP \(statement.kind.rawValue.uppercased())")
  }
}

extension ObjectKind {
  /// The kind of entry, if ``NamedEntryCommands`` manages these objects.
  var entryKind: CatalogEntry.Kind? {
    switch self {
    case .textSearchConfiguration: .searchConfiguration
    case .textSearchDictionary: .searchDictionary
    case .statistics: .statistics
    case .publication: .publication
    default: nil
    }
  }
}
