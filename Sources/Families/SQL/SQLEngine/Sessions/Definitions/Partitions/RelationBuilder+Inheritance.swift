import EngineAPI
import SQLSyntax

/// Copies the definitions that a new table inherits from its parents.
///
/// **Source:** PostgreSQL 15, tablecmds.c: MergeAttributes, StorePartitionKey, and the partition
/// handling in DefineRelation.
extension RelationBuilder {
  /// Inherits the parents' columns and CHECK constraints.
  func inherit(from parents: [Relation]) throws(EngineError) {
    for parent in parents {
      relation.parents.append(parent.id)
      var attributeMap: [Int: Int] = [:]
      for (index, column) in parent.liveColumns {
        attributeMap[index] = try inherit(column, of: parent)
      }
      for (index, column) in parent.liveColumns {
        guard let childAttribute = attributeMap[index],
          relation.columns[childAttribute].defaultValue == nil,
          column.identity == nil, var value = column.defaultValue
        else { continue }
        value.bound = value.bound.renumbering(attributeMap)
        relation.columns[childAttribute].defaultValue = value
      }
      for constraint in parent.constraints {
        try inherit(constraint, of: parent, attributeMap)
      }
    }
  }

  private func inherit(_ column: RelationColumn, of parent: Relation) throws(EngineError) -> Int {
    inheritedNames.insert(column.name)
    if let index = relation.attribute(named: column.name) {
      session.notice("merging multiple inherited definitions of column \"\(column.name)\"")
      guard relation.columns[index].type == column.type else {
        throw .sql(
          .datatypeMismatch, "inherited column \"\(column.name)\" has a type conflict",
          detail: "\(session.access.displayName(of: relation.columns[index].type)) versus "
            + session.access.displayName(of: column.type))
      }
      try requireCollation(of: column.type, at: index, "inherited column")
      if column.isNotNull { relation.columns[index].isNotNull = true }
      return index
    }
    var copy = RelationColumn(name: column.name, type: column.type)
    copy.isNotNull = column.isNotNull
    copy.storage = column.storage
    copy.compression = column.compression
    try append(copy, at: .none)
    return relation.columns.count - 1
  }

  /// Rejects a column whose parents compute it differently, unless it has its own default.
  func checkInheritedDefaults(_ parents: [Relation], _ elements: [TableElement]) throws(EngineError)
  {
    var overridden: Set<String> = []
    for case .column(let column) in elements {
      for constraint in column.constraints {
        if case .defaultValue = constraint.kind { overridden.insert(column.name.text) }
      }
    }
    for name in inheritedNames.sorted() {
      let sources = parents.compactMap { parent in
        parent.attribute(named: name).map { (table: parent, column: parent.columns[$0]) }
      }
      if overridden.contains(name) {
        guard sources.contains(where: \.column.isGenerated) else { continue }
        throw .sql(
          .invalidColumnDefinition,
          "column \"\(name)\" inherits from generated column but specifies default")
      }
      guard sources.count > 1 else { continue }
      let texts = sources.compactMap {
        session.inheritance.defaultText(of: $0.column, in: $0.table)
      }
      guard Set(texts).count > 1 else { continue }
      throw .sql(
        .invalidColumnDefinition, "column \"\(name)\" inherits conflicting default values",
        hint: "To resolve the conflict, specify a default explicitly.")
    }
  }

  private func inherit(_ constraint: Constraint, of parent: Relation, _ attributeMap: [Int: Int])
    throws(EngineError)
  {
    guard case .check(let syntax, let bound) = constraint.kind, !constraint.isNoInherit else {
      return
    }
    if WholeRowReferences(parent, session).occur(in: bound) {
      throw .sql(.featureNotSupported, "cannot convert whole-row table reference")
    }
    if relation.constraints.contains(where: { $0.name == constraint.name }) {
      // The deparser reads the columns from the catalog.
      session.catalogEditor.put(.relation(relation))
      guard session.inheritance.conflicts(constraint, of: parent, with: relation) else { return }
      throw .sql(
        .duplicateObject,
        "check constraint name \"\(constraint.name)\" appears multiple times but with different "
          + "expressions")
    }
    relation.constraints.append(
      Constraint(
        id: session.database.newObjectID(), name: constraint.name,
        kind: .check(syntax, bound.renumbering(attributeMap)),
        columns: constraint.columns.compactMap { attributeMap[$0] },
        isValidated: constraint.isValidated))
  }

  /// Merges a check into an inherited one that has the same name and condition.
  /// - Returns: whether there is one.
  func merge(check name: String, _ syntax: Expression, _ bound: BoundExpression) -> Bool {
    let new = Constraint(id: 0, name: name, kind: .check(syntax, bound), columns: [])
    func text(_ check: Constraint) -> String {
      session.printer.constraintDefinition(of: check, in: relation)
    }
    guard let index = relation.constraints.firstIndex(where: { $0.name == name }),
      !relation.constraints[index].isAlsoLocal,
      !session.catalog.parents(of: relation.constraints[index], in: relation).isEmpty
    else { return false }
    // Store the relation first, because the deparser reads its columns from the catalog.
    session.catalogEditor.put(.relation(relation))
    guard text(relation.constraints[index]).hasPrefix(text(new)) else { return false }
    relation.constraints[index].isAlsoLocal = !relation.isPartition
    session.notice("merging constraint \"\(name)\" with inherited definition")
    return true
  }

  /// Merges a column declared in the statement with the inherited column of the same name.
  /// - Returns: the column's attribute index; nil if no such column is inherited.
  func merge(_ definition: ColumnDefinition) throws(EngineError) -> Int? {
    let name = definition.name.text
    guard inheritedNames.contains(name), let index = relation.attribute(named: name) else {
      if definition.type == nil {
        throw .sql(.undefinedColumn, "column \"\(name)\" does not exist", at: definition.span)
      }
      return nil
    }
    guard let typeName = definition.type else { return index }
    relation.columns[index].isAlsoLocal = true
    session.notice("merging column \"\(name)\" with inherited definition")
    let type = try session.names.resolve(typeName)
    guard type == relation.columns[index].type else {
      throw .sql(
        .datatypeMismatch, "column \"\(name)\" has a type conflict", at: typeName.span,
        detail: "\(session.access.displayName(of: relation.columns[index].type)) versus "
          + session.access.displayName(of: type))
    }
    let declared = try session.collations.declared(type, definition.collation)
    try requireCollation(of: declared, at: index, "column")
    return index
  }

  private func requireCollation(of type: SQLType, at index: Int, _ word: String) throws(EngineError)
  {
    let ids = [relation.columns[index].type, type].map(session.collations.id(of:))
    guard ids[0] != ids[1] else { return }
    throw .sql(
      .collationMismatch, "\(word) \"\(relation.columns[index].name)\" has a collation conflict",
      detail: ids.map { "\"\(session.collations.plainName($0))\"" }.joined(separator: " versus "))
  }

  /// Applies the PARTITION BY clause.
  func partition(by key: PartitionKey) throws(EngineError) {
    guard let strategy = Partitioning.Strategy(rawValue: key.strategy.text.lowercased()) else {
      throw .sql(
        .invalidParameterValue, "unrecognized partitioning strategy \"\(key.strategy.text)\"",
        at: key.strategy.span)
    }
    if strategy == .list, key.elements.count > 1 {
      throw .sql(
        .invalidObjectDefinition, "cannot use \"list\" partition strategy with more than one column"
      )
    }
    var keys: [Partitioning.Key] = []
    for element in key.elements {
      var attribute: Int?
      if case .column(let reference) = element.expression.kind, reference.table == nil {
        let name = reference.column.text
        guard let index = relation.attribute(named: name) else {
          if FromBinder.systemColumns.contains(where: { $0.0 == name }) {
            throw .sql(
              .invalidObjectDefinition, "cannot use system column \"\(name)\" in partition key",
              at: reference.span)
          }
          throw .sql(
            .undefinedColumn, "column \"\(name)\" named in partition key does not exist",
            at: reference.span)
        }
        attribute = index
      }
      let bound = try keyBinder.bindKey(element, Clause(name: "partition key expressions"))
      for index in bound.columns.sorted()
      where relation.columns[index].isGenerated || pendingGenerated.contains(index) {
        throw .sql(
          .invalidObjectDefinition, "cannot use generated column in partition key",
          at: element.expression.span,
          detail: "Column \"\(relation.columns[index].name)\" is a generated column.")
      }
      if bound.isVolatile || bound.isStable {
        throw .sql(
          .invalidObjectDefinition,
          "functions in partition key expression must be marked IMMUTABLE",
          at: element.expression.span)
      }
      if attribute == nil, bound.columns.isEmpty {
        throw .sql(
          .invalidObjectDefinition, "cannot use constant expression as partition key",
          at: element.expression.span)
      }
      if strategy == .hash { try requirePortableHash(of: bound.type, at: element.expression.span) }
      keys.append(
        Partitioning.Key(
          attribute: attribute, syntax: element.expression, bound: bound,
          operatorClass: try operatorClass(of: element, bound.type, strategy)))
    }
    relation.partitioning = Partitioning(strategy: strategy, keys: keys)
  }

  /// Refuses a key whose rows PostgreSQL would put into other partitions. It hashes an enum's OIDs,
  /// which differ between servers, so any assignment of those is valid.
  private func requirePortableHash(of type: SQLType, at span: SyntaxSpan) throws(EngineError) {
    let base = session.typeCatalog.baseType(of: type).id
    if case .enumeration? = session.typeCatalog.typeInfo(base)?.kind { return }
    guard !Partitioning.portableHashTypes.contains(base), !NameTable.namesObjects(base),
      base != type.id || base != .bpchar && base != .citext
    else { return }
    throw .unsupported(
      "a hash partition key of type \(session.typeCatalog.displayName(of: type))", at: span
    ).withHint("Partition by another column, or by an expression of type text.")
  }

  private func operatorClass(
    of element: IndexElement, _ type: SQLType, _ strategy: Partitioning.Strategy
  ) throws(EngineError) -> String? {
    guard let name = element.operatorClass else { return nil }
    let method = Partitioning(strategy: strategy, keys: []).method
    let found = try session.operatorClasses.operatorClass(named: name, method, for: type)
    if found.id == session.operatorClasses.defaultClass(of: type, method: method)?.id { return nil }
    // Rows are always routed by the type's own comparison, which these classes share.
    let strings: [TypeID] = [.text, .varchar]
    let isAlike =
      type.id == .bpchar
      ? found.type == .bpchar : strings.contains(type.id) && strings.contains(found.type)
    guard isAlike, strategy != .range || type.comparedAs == type.id.base else {
      throw .unsupported("the operator class \(found.name) for this partition key", at: name.span)
    }
    return found.name
  }

  /// A primary key or unique constraint on a partitioned table must include the whole partition
  /// key.
  func checkPartitionKey(_ keys: [IndexDefinition.Key], isPrimary: Bool) throws(EngineError) {
    guard let partitioning = relation.partitioning else { return }
    let columns = keys.filter { relation.isPartitioned(likeKey: $0) }.compactMap(\.attribute)
    let word = isPrimary ? "PRIMARY KEY" : "UNIQUE"
    for key in partitioning.keys {
      guard let attribute = key.attribute else {
        throw .sql(
          .featureNotSupported, "unsupported \(word) constraint with partition key definition",
          detail: "\(word) constraints cannot be used when partition keys include expressions.")
      }
      guard !columns.contains(attribute) else { continue }
      throw .sql(
        .featureNotSupported,
        "unique constraint on partitioned table must include all partitioning columns",
        detail: "\(word) constraint on table \"\(relation.name)\" lacks column "
          + "\"\(relation.columns[attribute].name)\" which is part of the partition key.")
    }
  }
}
