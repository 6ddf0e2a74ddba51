import EngineAPI
import SQLSyntax

/// Adds an attribute to a composite type or drops one, and rewrites the tables that store the type.
///
/// **Differs** from PostgreSQL, which leaves stored values unchanged and never renumbers
/// attributes. Here a value lists its fields, and a bound expression refers to a field by its
/// index.
struct CompositeChange {
  let session: SQLSession
  /// The type after the change.
  let type: UserType
  /// The former indexes of the dropped attributes, in ascending order.
  var droppedIndexes: [Int] = []

  /// - Parameter isCascade: whether to drop the views that need the old attributes.
  func apply(isCascade: Bool = false) throws(EngineError) {
    let users = session.catalog.relations.filter { relation in
      [.table, .materializedView].contains(relation.kind)
        && relation.liveColumns.contains { holdsType($0.column.type) }
    }
    for user in users { try session.lock(user.id, .accessExclusive) }
    for user in users { try requireRewritable(user) }
    try requireIndependentDomains()
    let views = try session.catalog.relations.filter(mayReadType).map {
      (view) throws(EngineError) in (view, try columnTypes(of: view))
    }
    session.catalogEditor.put(.type(type))
    var broken: [Relation] = []
    for (view, types) in views where try columnTypes(of: view) != types { broken.append(view) }
    for view in broken where session.catalog.relation(view.id) != nil {
      guard isCascade else { throw dependent("view \(view.name)") }
      session.notice("drop cascades to \(session.describer.describe(.object(view.id)))")
      try session.dropper.drop([.object(view.id)], isCascade: true)
    }
    for user in users where !user.isPartitioned && session.catalog.relation(user.id) != nil {
      let alteration = TableAlteration(session: session, relation: user)
      alteration.compositeChange = self
      try alteration.finish()
    }
  }

  /// The rows of a table with the type's new fields.
  func converted(_ rows: Batch, of relation: Relation) -> Batch {
    var result = rows
    for (index, column) in relation.liveColumns where holdsType(column.type) {
      let values = (0..<rows.count).map { converted(rows.columns[index][$0]) }
      result.columns[index] = ColumnVector(values, type: column.type)
    }
    return result
  }

  private func converted(_ value: SQLValue) -> SQLValue {
    switch value {
    case .array(var array):
      array.elements = array.elements.map { converted($0) }
      return .array(array)
    case .record(var record):
      record.values = record.values.map { converted($0) }
      guard record.type == type.info.id, case .composite(let fields) = type.info.kind else {
        return .record(record)
      }
      for index in droppedIndexes.reversed() where index < record.values.count {
        record.values.remove(at: index)
      }
      while record.values.count < fields.count { record.values.append(.null) }
      record.fields = fields
      return .record(record)
    default: return value
    }
  }

  private func holdsType(_ other: SQLType) -> Bool { session.types.holds(other.id, type.info.id) }

  private func dependent(_ object: String) -> EngineError {
    .sql(
      .dependentObjectsStillExist,
      "cannot alter type \(type.name) because other objects depend on it",
      hint: "Drop the dependent object first.",
      detail: "\(object) depends on the attributes of type \(type.name)")
  }

  private func requireIndependentDomains() throws(EngineError) {
    for case .type(let other) in session.catalog.sorted {
      let checks = other.domain?.checks ?? []
      if checks.contains(where: { $0.bound.contains(where: dependsOnFields) }) {
        throw dependent("type \(other.name)")
      }
    }
  }

  /// Whether a view names a type, a function or a table that stores the type.
  private func mayReadType(_ relation: Relation) -> Bool {
    guard let names = relation.view?.names else { return false }
    return !names.objects.isEmpty
      || names.relations.values.contains { id in
        session.catalog.relation(id)?.liveColumns.contains { holdsType($0.column.type) } == true
      }
  }

  /// - Returns: nil if the view's query is not valid.
  private func columnTypes(of view: Relation) throws(EngineError) -> [TypeID]? {
    let binder = Binder(session: session)
    binder.lookup.readsRows = false
    do throws(EngineError) {
      return try binder.from.bindDefinition(of: view).columns.map(\.type.id)
    } catch {
      if error.sqlState == .lockNotAvailable || error.category == .conflict
        || error.category == .interrupted
      {
        throw error
      }
      return nil
    }
  }

  private func requireRewritable(_ relation: Relation) throws(EngineError) {
    try session.cursors.requireUnused(relation.id, by: "ALTER TABLE")
    let refusal = "cannot alter type \"\(type.name)\" because table \"\(relation.name)\" uses it"
    if session.names.belongsToOtherSession(relation) {
      throw .sql(
        .featureNotSupported, refusal, detail: "It is a temporary table of another session.")
    }
    if expressions(of: relation).contains(where: { $0.contains(where: dependsOnFields) }) {
      throw .sql(
        .featureNotSupported, refusal,
        detail: "A default, constraint, index or partition key depends on the type's attributes.")
    }
  }

  private func expressions(of relation: Relation) -> [BoundExpression] {
    var found = relation.liveColumns.compactMap { $0.column.defaultValue?.bound }
    for constraint in relation.constraints {
      if case .check(_, let bound) = constraint.kind { found.append(bound) }
    }
    for index in relation.indexes.compactMap({ session.catalog.index($0) }) {
      found += index.keys.map(\.bound)
      if let predicate = index.predicate { found.append(predicate.bound) }
    }
    return found + (relation.partitioning?.keys.map(\.bound) ?? [])
  }

  /// Whether an expression builds a value with the old fields, or reads a field that has moved.
  private func dependsOnFields(_ expression: BoundExpression) -> Bool {
    switch expression {
    case .column: false
    case .field(let operand, let index, _):
      holdsType(operand.type) && index >= droppedIndexes.first ?? .max
    default: holdsType(expression.type)
    }
  }
}
