import EngineAPI
import SQLSyntax

/// EXCLUDE constraints of a table.
///
/// **Source:** PostgreSQL 15, indexcmds.c (DefineIndex, ComputeIndexAttrs).
extension RelationBuilder {
  /// EXCLUDE, to be added.
  struct PendingExclusion {
    var name: String?
    /// Its keys and predicate; it has no place in the catalog yet.
    var index: IndexDefinition
    var timing = ConstraintTiming()
  }

  func addExclusion(
    _ method: Identifier?, _ parts: [TableConstraint.Exclusion], _ settings: IndexSettings,
    _ filter: Expression?, _ constraint: TableConstraint
  ) throws(EngineError) {
    let name = method?.text ?? "btree"
    guard ["btree", "hash", "gist", "spgist"].contains(name) else {
      guard ["gin", "brin"].contains(name) else {
        throw .sql("42704", "access method \"\(name)\" does not exist", at: method?.span ?? .none)
      }
      throw .sql(
        "0A000", "access method \"\(name)\" does not support exclusion constraints",
        at: method?.span ?? .none)
    }
    var keys: [(key: IndexDefinition.Key, part: IndexDefinition.Exclusion)] = []
    for (place, part) in parts.enumerated() {
      let key = try exclusionKey(part.element, method: name)
      try checkOperator(part.operatorName, key, method: name)
      keys.append((key, IndexDefinition.Exclusion(symbol: part.operatorName.symbol, place: place)))
    }
    // Rows that differ in these are no rivals: the index finds the others at once.
    keys = keys.filter { $0.part.symbol == "=" } + keys.filter { $0.part.symbol != "=" }
    var index = IndexDefinition(
      id: 0, schema: relation.schema, name: "", relation: relation.id, keys: keys.map(\.key),
      isUnique: false)
    index.exclusion = keys.map(\.part)
    index.method = name
    index.included = try attributes(settings.include, of: .include)
    if let filter {
      let condition = try Binder(session: session).asBoolean(
        try bindOwn(filter, .index), of: "WHERE", at: filter.span)
      index.predicate = (filter, condition)
    }
    exclusions.append(
      PendingExclusion(name: constraint.name?.text, index: index, timing: constraint.timing))
  }

  private func exclusionKey(_ element: IndexElement, method: String) throws(EngineError)
    -> IndexDefinition.Key
  {
    var attribute: Int?
    if case .column(let reference) = element.expression.kind, reference.table == nil {
      attribute = try attributes([reference.column], of: .include)[0]
    }
    let bound = try bindOwn(element.expression, .index)
    if bound.isVolatile {
      throw .sql("42P17", "functions in index expression must be marked IMMUTABLE")
    }
    if method == "gist", element.operatorClass == nil { try requireClass(bound.type) }
    var key = IndexDefinition.Key(
      attribute: attribute, syntax: element.expression, bound: bound, isDescending: false,
      nullsFirst: false)
    key.operatorClass = element.unusualClass
    return key
  }

  /// Plain values are no affair of GiST unless an extension makes them one.
  private func requireClass(_ type: SQLType) throws(EngineError) {
    let base = session.access.baseType(of: type)
    guard let info = session.access.typeInfo(base.id),
      session.extensions.findExtension("btree_gist") == nil
    else { return }
    let isPlain =
      [.numeric, .string, .dateTime, .timespan, .boolean, .enumeration].contains(info.category)
      || [.uuid, .bytea].contains(base.id)
    guard isPlain else { return }
    throw .sql(
      "42704",
      "data type \(session.access.displayName(of: base)) has no default operator class for access "
        + "method \"gist\"",
      hint: "You must specify an operator class for the index or define a default operator class "
        + "for the data type. CREATE EXTENSION btree_gist brings one.")
  }

  private func checkOperator(
    _ name: OperatorName, _ key: IndexDefinition.Key, method: String
  ) throws(EngineError) {
    let type = key.bound.type
    let bound = try Binder(session: session).resolveOperator(
      name.symbol, .column(0, type), .column(1, type), at: name.span)
    let shown = session.access.displayName(of: type)
    let words = "operator \(name.symbol)(\(shown),\(shown))"
    guard bound.type.id == .bool, Self.commutative.contains(name.symbol) else {
      throw .sql(
        "42809", "\(words) is not commutative", at: name.span,
        detail: "Only commutative operators can be used in exclusion constraints.")
    }
    guard name.symbol == "=" || method == "gist" || method == "spgist" else {
      throw .sql(
        "42809", "\(words) is not a member of an operator family of access method \"\(method)\"",
        at: name.span,
        detail: "The exclusion operator must be related to the index operator class for the "
          + "constraint.")
    }
  }

  private static let commutative: Set<String> = ["=", "<>", "&&", "-|-", "~=", "?||", "?-|", "?#"]

  func addExclusion(_ pending: PendingExclusion) throws(EngineError) {
    if relation.isPartitioned {
      throw .sql("0A000", "exclusion constraints are not supported on partitioned tables")
    }
    let model = pending.index
    let places = model.writtenPlaces
    let names = places.map { place in
      model.keys[place].attribute.map { relation.columns[$0].name }
        ?? model.keys[place].syntax.map { Binder.indexColumnName(of: $0) } ?? "expr"
    }
    let name = try constraintName(pending.name, [relation.name] + names + ["excl"])
    if session.catalog.find(.relation, name, in: relation.schema) != nil {
      throw .duplicateRelation(name)
    }
    var index = IndexDefinition(
      id: session.database.newObjectID(), schema: relation.schema, name: name,
      relation: relation.id, keys: model.keys, isUnique: false)
    index.exclusion = model.exclusion
    index.method = model.method
    index.included = model.included
    index.predicate = model.predicate
    index.isConstraint = true
    session.database.makeIndex(&index)
    session.catalogEditor.put(.index(index))
    relation.indexes.append(index.id)
    var columns: [Int] = []
    let named = places.flatMap { index.keys[$0].bound.columns.sorted() }
    for column in named + (index.predicate?.bound.columns.sorted() ?? [])
    where !columns.contains(column) {
      columns.append(column)
    }
    relation.constraints.append(
      Constraint(
        id: session.database.newObjectID(), name: name, kind: .exclude(index: index.id),
        columns: columns,
        isDeferrable: pending.timing.isDeferrable ?? pending.timing.isInitiallyDeferred ?? false,
        isInitiallyDeferred: pending.timing.isInitiallyDeferred ?? false))
  }
}

extension IndexElement {
  /// The operator class if it is another than the type's own.
  var unusualClass: String? {
    guard let name = operatorClass?.name.text else { return nil }
    let isUnusual = ["pattern_ops", "path_ops", "trgm_ops", "int_ops", "multi_ops", "bloom_ops"]
      .contains { name.hasSuffix($0) }
    return isUnusual && name != "int_ops" || name == "inet_ops" ? name : nil
  }
}
