/// Object dependencies: the equivalent of pg_depend, computed from the object definitions.
///
/// **Source:** PostgreSQL 15, src/backend/catalog (dependency.c, heap.c, index.c), for which
/// dependencies are normal, automatic or internal.
extension Catalog {
  /// All dependencies, ordered by the age of the dependent object, oldest first.
  var dependencies: [Dependency] {
    var result: [Dependency] = []
    for object in sorted { addDependencies(of: object, to: &result) }
    return result
  }

  /// The dependencies on a relation, an index, or a row or array type; nil for other objects, whose
  /// dependents are not indexed.
  func dependencies(on id: ObjectID) -> [Dependency]? {
    var ids = Set([id] + objects(with: .reference(id)))
    ids.formUnion(objects(with: .reference(oids(around: id).oid(of: id))))
    switch objects[id] {
    case .relation(let relation)?:
      ids.formUnion(relation.indexes + [rowType(of: id)?.id ?? id] + referrers(ofRowsIn: relation))
    case .index(let index)?: ids.formUnion(referrers(of: index.relation))
    case .type(let type)? where type.relation != nil || type.info.isArray: break
    default: return nil
    }
    // The dependencies of an exclusion constraint are listed with its table.
    ids.formUnion(ids.compactMap { index($0)?.relation })
    let found = ids.sorted().compactMap { objects[$0] }.flatMap(dependencies(of:)).filter {
      $0.referenced.object == id
    }
    assert(found.count == dependencies.count { $0.referenced.object == id })
    return found
  }

  /// The dependencies of one object.
  func dependencies(of object: CatalogObject) -> [Dependency] {
    var result: [Dependency] = []
    addDependencies(of: object, to: &result)
    return result
  }

  private func addDependencies(of object: CatalogObject, to result: inout [Dependency]) {
    switch object {
    case .schema: break
    case .extension(let found):
      if found.id >= Self.firstUserID { result.append(inSchema(found.id, found.schema)) }
    case .entry(let entry):
      for id in entry.requiredObjects.sorted() {
        let kind: Dependency.Kind = Publication(objects[id]) == nil ? .normal : .automatic
        result.add(.object(entry.id), on: .object(id), kind)
      }
      for column in entry.requiredColumns.sorted(by: { $0.attribute < $1.attribute }) {
        result.add(
          .object(entry.id), on: .column(column.relation, column.attribute),
          entry.kind == .statistics ? .automatic : .normal)
      }
      guard entry.container != 0 else { break }
      result.add(
        .object(entry.id), on: .object(entry.container), entry.isInSchema ? .normal : .automatic)
    case .relation(let relation): addDependencies(of: relation, to: &result)
    case .index(let index): addDependencies(of: index, to: &result)
    case .type(let type): addDependencies(of: type, to: &result)
    case .routine(let routine): addDependencies(of: routine, to: &result)
    }
  }

  private func addDependencies(of routine: Routine, to result: inout [Dependency]) {
    result.append(inSchema(routine.id, routine.schema))
    let types = routine.parameters.map(\.type.id) + [routine.result.id]
    for type in Set(types).sorted() where type >= .firstUserDefined {
      result.add(.object(routine.id), on: .object(type.rawValue))
    }
    add(routine.dependencies, of: .object(routine.id), to: &result)
    for id in routine.referencedObjects.sorted() where id != routine.id {
      result.add(.object(routine.id), on: .object(id), routine.isNative ? .internal : .normal)
    }
  }

  private func add(
    _ needs: DefinitionDependencies, of part: CatalogPart, to result: inout [Dependency]
  ) {
    for other in needs.parts where other != .object(part.object) { result.add(part, on: other) }
  }

  /// The extension that provides a type; nil for a built-in type.
  private func extensionObject(of type: TypeID, in schema: ObjectID) -> ObjectID? {
    system.extensionName(providing: type).flatMap { extensionObject(named: $0, in: schema) }
  }

  private func extensionObject(named owner: String, in schema: ObjectID) -> ObjectID? {
    var database: ObjectID = 0
    if case .schema(let schema)? = objects[schema] { database = schema.database }
    return find(.extension, owner, in: database)?.id
  }

  private func inSchema(_ id: ObjectID, _ schema: ObjectID) -> Dependency {
    Dependency(dependent: .object(id), referenced: .object(schema), kind: .normal)
  }

  private func addDependencies(of relation: Relation, to result: inout [Dependency]) {
    let id = relation.id
    result.append(inSchema(id, relation.schema))
    for (index, column) in relation.liveColumns {
      if column.type.id >= .firstUserDefined, relation.view == nil || relation.kind != .view {
        result.add(.column(id, index), on: .object(column.type.id.rawValue))
      }
      addCollation(
        of: column.type, relation.view == nil ? .column(id, index) : .object(id), &result)
      if let owner = extensionObject(of: column.type.id, in: relation.schema) {
        result.add(.column(id, index), on: .object(owner))
      }
      addDependencies(ofValue: column, .columnDefault(id, index), .column(id, index), &result)
    }
    for constraint in relation.constraints {
      addDependencies(of: constraint, of: relation, to: &result)
    }
    for trigger in relation.triggers {
      let part = CatalogPart.trigger(of: id, trigger.id)
      result.add(part, on: .object(id), .automatic)
      if let other = trigger.referencedTable, other != id {
        result.add(part, on: .object(other), .automatic)
      }
      var needs = trigger.dependencies
      needs.columns.formUnion(trigger.columns.map { ColumnAddress(relation: id, attribute: $0) })
      add(needs, of: part, to: &result)
      guard trigger.rule == nil else { continue }
      result.add(part, on: .object(trigger.routine))
    }
    addStructuralDependencies(of: relation, to: &result)
  }

  /// Adds the dependencies on a relation's partition key, parents, query and owning column.
  private func addStructuralDependencies(of relation: Relation, to result: inout [Dependency]) {
    let id = relation.id
    for key in relation.partitioning?.keys ?? [] { addObjects(in: key.bound, .object(id), &result) }
    for parent in relation.parents {
      // A partition is dropped with its parent, while an inheritance child blocks the DROP.
      result.add(.object(id), on: .object(parent), relation.isPartition ? .automatic : .normal)
    }
    if let view = relation.view {
      let owner = extensionID(of: relation)
      for other in view.dependencies {
        result.add(.object(id), on: .object(other), other == owner ? .internal : .normal)
      }
      for column in view.columns.sorted(by: { $0.attribute < $1.attribute }) {
        result.add(.object(id), on: .column(column.relation, column.attribute))
      }
      for type in view.names.types.values.sorted()
      where type >= .firstUserDefined && !view.names.objects.contains(type.rawValue) {
        result.add(.object(id), on: .object(type.rawValue))
      }
    }
    if let owner = relation.owner {
      let isIdentity =
        self.relation(owner.relation)?.columns[owner.attribute].identity != nil
      result.add(
        .object(id), on: .column(owner.relation, owner.attribute),
        isIdentity ? .internal : .automatic)
    }
  }

  private func addDependencies(
    ofValue column: RelationColumn, _ value: CatalogPart, _ columnPart: CatalogPart,
    _ result: inout [Dependency]
  ) {
    guard let given = column.defaultValue, column.identity == nil else { return }
    result.add(value, on: columnPart, .automatic)
    if given.isGenerated {
      for other in given.bound.columns.sorted() {
        result.add(columnPart, on: .column(columnPart.object, other))
      }
    }
    // A generated column depends on the objects in its expression, so it is dropped with them.
    addObjects(in: given.bound, given.isGenerated ? columnPart : value, &result)
  }

  private func addCollation(
    of type: SQLType, _ dependent: CatalogPart, _ result: inout [Dependency]
  ) {
    guard let id = type.collation?.id, id >= Self.firstUserID else { return }
    result.add(dependent, on: .object(id))
  }

  /// Adds dependencies on the objects that an expression references, such as sequences and types.
  private func addObjects(
    in expression: BoundExpression, _ dependent: CatalogPart, _ result: inout [Dependency]
  ) {
    let named = expression.namedObjects(oids(around: dependent.object))
    for id in named.sorted() where objects[id] != nil || lacks(id) && expression.callsRoutine(id) {
      result.add(dependent, on: .object(id))
    }
  }

  /// Whether the ID is that of a user's object that no longer exists.
  func lacks(_ id: ObjectID) -> Bool { id >= Self.firstUserID && objects[id] == nil }

  private func addDependencies(
    of constraint: Constraint, of relation: Relation, to result: inout [Dependency]
  ) {
    let part = CatalogPart.constraint(of: relation.id, constraint.id)
    for column in constraint.columns {
      result.add(part, on: .column(relation.id, column), .automatic)
    }
    if constraint.columns.isEmpty { result.add(part, on: .object(relation.id), .automatic) }
    switch constraint.kind {
    case .check(_, let bound): addObjects(in: bound, part, &result)
    case .primaryKey(let index), .unique(let index):
      result.add(.object(index), on: part, .internal)
    case .exclude(let id):
      result.add(.object(id), on: part, .internal)
      guard let index = index(id) else { break }
      for key in index.keys { addObjects(in: key.bound, part, &result) }
      if let predicate = index.predicate { addObjects(in: predicate.bound, part, &result) }
    case .foreignKey(let key):
      for column in key.targetColumns { result.add(part, on: .column(key.target, column)) }
      result.add(part, on: .object(key.targetIndex))
      if let original = parents(of: constraint, in: relation).first,
        let parent = relation.parents.first
      {
        result.add(part, on: .constraint(of: parent, original.id), .automatic)
      } else if self.relation(key.target)?.isPartitioned == true {
        for partition in hierarchy(of: key.target).dropFirst() {
          result.add(part, on: .object(partition.id))
        }
      }
    }
  }

  private func addDependencies(of index: IndexDefinition, to result: inout [Dependency]) {
    if let parent = index.parent { result.add(.object(index.id), on: .object(parent), .automatic) }
    for owner in index.providers {
      guard let id = extensionObject(named: owner, in: index.schema) else { continue }
      result.add(.object(index.id), on: .object(id))
    }
    guard !index.isConstraint else { return }
    var columns = Set(index.included)
    for key in index.keys {
      columns.formUnion(key.bound.columns)
      addObjects(in: key.bound, .object(index.id), &result)
    }
    if let predicate = index.predicate {
      columns.formUnion(predicate.bound.columns)
      addObjects(in: predicate.bound, .object(index.id), &result)
    }
    for column in columns.sorted() {
      result.add(.object(index.id), on: .column(index.relation, column), .automatic)
    }
    if columns.isEmpty { result.add(.object(index.id), on: .object(index.relation), .automatic) }
  }

  private func addDependencies(of type: UserType, to result: inout [Dependency]) {
    if let relation = type.relation {
      result.add(.object(type.id), on: .object(relation), .internal)
    } else if case .array(let element) = type.info.kind {
      result.add(.object(type.id), on: .object(element.rawValue), .internal)
      return
    } else {
      result.append(inSchema(type.id, type.schema))
    }
    if case .domain(let base) = type.info.kind { addCollation(of: base, .object(type.id), &result) }
    switch type.info.kind {
    case .domain(let base) where base.id >= .firstUserDefined:
      result.add(.object(type.id), on: .object(base.id.rawValue))
    case .range(let subtype, _):
      addCollation(of: SQLType(subtype).collated(type.range.collation), .object(type.id), &result)
      let needed = [
        subtype >= .firstUserDefined ? subtype.rawValue : nil,
        extensionObject(of: subtype, in: type.schema), type.range.differenceRoutine,
      ]
      for case let id? in needed { result.add(.object(type.id), on: .object(id)) }
    case .multirange(let range):
      result.add(.object(type.id), on: .object(range.rawValue), .internal)
    case .composite(let fields) where type.relation == nil:
      for (index, field) in fields.enumerated() {
        addCollation(of: field.type, .field(type.id, index), &result)
      }
      for (index, field) in fields.enumerated() where field.type.id >= .firstUserDefined {
        result.add(.field(type.id, index), on: .object(field.type.id.rawValue))
      }
    default: break
    }
    if let domain = type.domain { add(domain.needs, of: .object(type.id), to: &result) }
    for check in type.domain?.checks ?? [] {
      result.add(.domainCheck(type.id, check.name), on: .object(type.id), .automatic)
      addObjects(in: check.bound, .domainCheck(type.id, check.name), &result)
    }
  }

  /// The extension that has created a view; nil for any other relation.
  func extensionID(of relation: Relation) -> ObjectID? {
    relation.view?.names.objects.first { if case .extension? = objects[$0] { true } else { false } }
  }
}

extension BoundExpression {
  /// The objects referenced by ID: `regclass` constants and user-defined types and functions.
  /// - Parameter oids: the database's OID map. Without it, constants yield OIDs instead of IDs.
  func namedObjects(_ oids: OIDMap = OIDMap()) -> Set<ObjectID> {
    var found: Set<ObjectID> = []
    collectObjects(into: &found, oids)
    return found
  }

  fileprivate func callsRoutine(_ id: ObjectID) -> Bool {
    contains { if case .call(let call) = $0 { call.routineID == id } else { false } }
  }

  private func collectObjects(into found: inout Set<ObjectID>, _ oids: OIDMap) {
    if type.id >= .firstUserDefined, case .column = self {
    } else if type.id >= .firstUserDefined {
      found.insert(type.id.rawValue)
    }
    if case .constant(.int(let id), let type) = self, type.id == .regclass {
      found.insert(oids.id(of: ObjectID(truncatingIfNeeded: id)))
    }
    if case .call(let call) = self, case .routine(let id, _) = call.body { found.insert(id) }
    if let id = outerCollation?.id, id >= Catalog.firstUserID { found.insert(id) }
    for child in children { child.collectObjects(into: &found, oids) }
  }
}

extension [Dependency] {
  fileprivate mutating func add(
    _ part: CatalogPart, on other: CatalogPart, _ kind: Dependency.Kind = .normal
  ) {
    append(Dependency(dependent: part, referenced: other, kind: kind))
  }
}
