import EngineAPI
import SQLSyntax

/// Manages the lifetime of a session's temporary objects: ON COMMIT actions, DISCARD TEMP and the
/// cleanup when the session closes.
struct TemporaryTables {
  let session: SQLSession

  /// Sets a table's ON COMMIT action.
  func setCommitAction(_ action: CreateTableStatement.OnCommit?, of relation: inout Relation)
    throws(EngineError)
  {
    guard let action else { return }
    guard relation.isTemporary else {
      throw .sql(.invalidTableDefinition, "ON COMMIT can only be used on temporary tables")
    }
    relation.onCommit =
      switch action {
      case .preserveRows: .preserve
      case .deleteRows: .deleteRows
      case .drop: .drop
      }
    if relation.onCommit != .preserve { session.hasCommitActions = true }
  }

  /// Drops all of the session's temporary objects, for DISCARD TEMP and at session end.
  func dropAll() throws(EngineError) {
    guard session.catalog.objects[session.temporarySchema] != nil else { return }
    let parts = session.catalog.sorted.filter { object in
      guard object.schemaID == session.temporarySchema else { return false }
      if case .type(let type) = object {
        if case .array = type.info.kind { return false }
        return type.relation == nil
      }
      if case .index = object { return false }
      return true
    }.map { CatalogPart.object($0.id) }
    try session.dropper.dropQuietly(parts)
  }

  /// Runs the ON COMMIT actions of the session's temporary tables.
  func runCommitActions() throws(EngineError) {
    guard session.hasCommitActions else { return }
    for relation in session.catalog.relations where relation.schema == session.temporarySchema {
      // A child table is dropped with its parent.
      guard let relation = session.catalog.relation(relation.id) else { continue }
      switch relation.onCommit {
      case .preserve: break
      case .drop:
        try session.dropper.dropQuietly([.object(relation.id)])
      case .deleteRows:
        try rejectMixedCommitActions(relation)
        var emptied = relation
        emptied.heap = session.database.newHeap(isTemporary: true)
        session.catalogEditor.put(.relation(emptied))
        try session.rewriter.replaceIndexes(of: emptied)
      }
    }
  }

  private func rejectMixedCommitActions(_ relation: Relation) throws(EngineError) {
    for other in session.catalog.relations where other.onCommit != .deleteRows {
      let refers = other.constraints.contains { constraint in
        if case .foreignKey(let key) = constraint.kind { return key.target == relation.id }
        return false
      }
      guard refers else { continue }
      throw .sql(
        .featureNotSupported, "unsupported ON COMMIT and foreign key combination",
        detail: "Table \"\(other.name)\" references \"\(relation.name)\", but they do not have the "
          + "same ON COMMIT setting.")
    }
  }
}
