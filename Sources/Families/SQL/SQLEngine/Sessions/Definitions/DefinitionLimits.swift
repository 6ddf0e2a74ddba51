import EngineAPI
import SQLSyntax

/// Finds the definitions that PostgreSQL refuses, whichever command has made them.
///
/// An object that already broke a rule can still be changed, because stored data stays usable.
struct DefinitionLimits {
  let session: SQLSession

  /// - Parameter first: the index of the command's first catalog change.
  func check(_ statement: Statement, changesFrom first: Int) throws(EngineError) {
    if case .createDatabase = statement { return }
    var seen: Set<ObjectID> = []
    for change in session.transaction?.catalogChanges.dropFirst(first) ?? [] {
      guard seen.insert(change.id).inserted, let object = session.catalog.objects[change.id] else {
        continue
      }
      if let error = violation(by: object), change.before.flatMap(violation) == nil {
        try session.access.refuse(error)
      }
      guard case .relation(let new) = object else { continue }
      var old: Relation?
      if case .relation(let before)? = change.before { old = before }
      try session.access.refuse(persistenceError(from: old, to: new))
    }
  }

  private func violation(by object: CatalogObject) -> EngineError? {
    switch object {
    case .index(let index):
      guard !session.isImmutable(index) || index.expressions.contains(where: isMarkedStable) else {
        return CountLimit.indexColumns.error(for: index.keys.count + index.included.count)
      }
      let isMutable = InlinedVolatility(session: session).isMutable
      let isPredicate: Bool? = index.predicate.map {
        isMutable($0.bound) || isMarkedStable($0.bound)
      }
      let part = isPredicate == true ? "predicate" : "expression"
      return .sql(.invalidObjectDefinition, "functions in index \(part) must be marked IMMUTABLE")
    case .relation(let relation):
      if relation.kind == .materializedView, relation.isUnlogged {
        return .sql(.featureNotSupported, "materialized views cannot be unlogged")
      }
      return CountLimit.columns.error(for: relation.columns.count)
        ?? CountLimit.partitionColumns.error(for: relation.partitioning?.keys.count ?? 0)
    case .routine(let routine):
      return CountLimit.parameters.error(for: routine.parameters.count(where: \.isInput))
    case .type(let type):
      if case .composite(let fields) = type.info.kind {
        return CountLimit.columns.error(for: fields.count)
      }
      return type.labels.first { $0.name.utf8.count > Catalog.nameByteCountMax }.map {
        .sql(
          .invalidName, "invalid enum label \"\($0.name)\"",
          detail: "Labels must be \(Catalog.nameByteCountMax) bytes or less.")
      }
    default: return nil
    }
  }

  /// Whether an expression has a conversion that PostgreSQL marks STABLE. Loupe's planner treats
  /// these as immutable, so it still uses such an index.
  private func isMarkedStable(_ expression: BoundExpression) -> Bool {
    expression.contains { part in
      switch part {
      case .call(let call):
        return call.routineID == nil
          && ["convert", "convert_from", "convert_to"].contains(call.name)
      case .cast(let operand, let type, _):
        if type.id == .interval { return operand.type.isText && operand.type.id != .unknown }
        return type.isText && session.access.typeInfo(operand.type.id)?.isArray == true
      default: return false
      }
    }
  }

  /// A logged table must not reference an unlogged one, which a crash empties.
  private func persistenceError(from old: Relation?, to new: Relation) -> EngineError? {
    func changeError(_ own: String, _ theirs: String, _ other: Relation) -> EngineError {
      .sql(
        .invalidTableDefinition,
        "could not change table \"\(new.name)\" to \(own) because it references \(theirs) table "
          + "\"\(other.name)\"")
    }
    if new.isUnlogged {
      guard old?.isUnlogged == false else { return nil }
      return session.names.relations.first {
        !$0.isUnlogged && $0.referencedTables.contains(new.id)
      }
      .map { changeError("unlogged", "logged", $0) }
    }
    for id in new.referencedTables {
      guard let target = session.catalog.relation(id), target.isUnlogged else { continue }
      if old?.isUnlogged == true { return changeError("logged", "unlogged", target) }
      guard old?.referencedTables.contains(id) != true else { continue }
      return .sql(
        .invalidTableDefinition,
        "constraints on permanent tables may reference only permanent tables")
    }
    return nil
  }
}

extension Relation {
  fileprivate var referencedTables: [ObjectID] {
    constraints.compactMap { if case .foreignKey(let key) = $0.kind { key.target } else { nil } }
  }
}
