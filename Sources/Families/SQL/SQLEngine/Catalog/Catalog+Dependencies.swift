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
        result.append(Dependency(dependent: .object(entry.id), referenced: .object(id), kind: kind))
      }
      for column in entry.requiredColumns.sorted(by: { $0.attribute < $1.attribute }) {
        result.append(
          Dependency(
            dependent: .object(entry.id), referenced: .column(column.relation, column.attribute),
            kind: entry.kind == .statistics ? .automatic : .normal))
      }
      guard entry.container != 0 else { break }
      result.append(
        Dependency(
          dependent: .object(entry.id), referenced: .object(entry.container),
          kind: entry.isInSchema ? .normal : .automatic))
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
      result.append(
        Dependency(
          dependent: .object(routine.id), referenced: .object(type.rawValue), kind: .normal))
    }
    add(routine.dependencies, of: .object(routine.id), to: &result)
    for id in routine.referencedObjects.sorted() where id != routine.id {
      result.append(
        Dependency(
          dependent: .object(routine.id), referenced: .object(id),
          kind: routine.isNative ? .internal : .normal))
    }
  }

  private func add(
    _ needs: DefinitionDependencies, of part: CatalogPart, to result: inout [Dependency]
  ) {
    for other in needs.parts where other != .object(part.object) {
      result.append(Dependency(dependent: part, referenced: other, kind: .normal))
    }
  }

  /// The extension that provides a type; nil for a built-in type.
  private func extensionObject(of type: TypeID, in schema: ObjectID) -> ObjectID? {
    ExtensionLibrary.owner(of: type).flatMap { extensionObject(named: $0, in: schema) }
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
        result.append(
          Dependency(
            dependent: .column(id, index), referenced: .object(column.type.id.rawValue),
            kind: .normal))
      }
      addCollation(
        of: column.type, relation.view == nil ? .column(id, index) : .object(id), &result)
      if let owner = extensionObject(of: column.type.id, in: relation.schema) {
        result.append(
          Dependency(dependent: .column(id, index), referenced: .object(owner), kind: .normal))
      }
      addDependencies(ofValue: column, .columnDefault(id, index), .column(id, index), &result)
    }
    for constraint in relation.constraints {
      addDependencies(of: constraint, of: relation, to: &result)
    }
    for trigger in relation.triggers {
      let part = CatalogPart.trigger(of: id, trigger.id)
      result.append(
        Dependency(dependent: part, referenced: .object(id), kind: .automatic))
      if let other = trigger.referencedTable, other != id {
        result.append(Dependency(dependent: part, referenced: .object(other), kind: .automatic))
      }
      var needs = trigger.dependencies
      needs.columns.formUnion(trigger.columns.map { ColumnAddress(relation: id, attribute: $0) })
      add(needs, of: part, to: &result)
      guard trigger.rule == nil else { continue }
      result.append(
        Dependency(dependent: part, referenced: .object(trigger.routine), kind: .normal))
    }
    addStructuralDependencies(of: relation, to: &result)
  }

  /// Adds the dependencies on a relation's partition key, parents, query and owning column.
  private func addStructuralDependencies(of relation: Relation, to result: inout [Dependency]) {
    let id = relation.id
    for key in relation.partitioning?.keys ?? [] { addObjects(in: key.bound, .object(id), &result) }
    for parent in relation.parents {
      // A partition is dropped with its parent, while an inheritance child blocks the DROP.
      result.append(
        Dependency(
          dependent: .object(id), referenced: .object(parent),
          kind: relation.isPartition ? .automatic : .normal))
    }
    if let view = relation.view {
      let owner = extensionID(of: relation)
      for other in view.dependencies {
        result.append(
          Dependency(
            dependent: .object(id), referenced: .object(other),
            kind: other == owner ? .internal : .normal))
      }
      for column in view.columns.sorted(by: { $0.attribute < $1.attribute }) {
        result.append(
          Dependency(
            dependent: .object(id), referenced: .column(column.relation, column.attribute),
            kind: .normal))
      }
      for type in view.names.types.values.sorted()
      where type >= .firstUserDefined && !view.names.objects.contains(type.rawValue) {
        result.append(
          Dependency(dependent: .object(id), referenced: .object(type.rawValue), kind: .normal))
      }
    }
    if let owner = relation.owner {
      let isIdentity =
        self.relation(owner.relation)?.columns[owner.attribute].identity != nil
      result.append(
        Dependency(
          dependent: .object(id), referenced: .column(owner.relation, owner.attribute),
          kind: isIdentity ? .internal : .automatic))
    }
  }

  private func addDependencies(
    ofValue column: RelationColumn, _ value: CatalogPart, _ columnPart: CatalogPart,
    _ result: inout [Dependency]
  ) {
    guard let given = column.defaultValue, column.identity == nil else { return }
    result.append(Dependency(dependent: value, referenced: columnPart, kind: .automatic))
    if given.isGenerated {
      for other in given.bound.columns.sorted() {
        result.append(
          Dependency(
            dependent: columnPart, referenced: .column(columnPart.object, other), kind: .normal))
      }
    }
    // A generated column depends on the objects in its expression, so it is dropped with them.
    addObjects(in: given.bound, given.isGenerated ? columnPart : value, &result)
  }

  private func addCollation(
    of type: SQLType, _ dependent: CatalogPart, _ result: inout [Dependency]
  ) {
    guard let id = type.collation?.id, id >= Self.firstUserID else { return }
    result.append(Dependency(dependent: dependent, referenced: .object(id), kind: .normal))
  }

  /// Adds dependencies on the objects that an expression references, such as sequences and types.
  private func addObjects(
    in expression: BoundExpression, _ dependent: CatalogPart, _ result: inout [Dependency]
  ) {
    let named = expression.namedObjects(oids(around: dependent.object))
    for id in named.sorted() where objects[id] != nil {
      result.append(Dependency(dependent: dependent, referenced: .object(id), kind: .normal))
    }
  }

  private func addDependencies(
    of constraint: Constraint, of relation: Relation, to result: inout [Dependency]
  ) {
    let part = CatalogPart.constraint(of: relation.id, constraint.id)
    for column in constraint.columns {
      result.append(
        Dependency(
          dependent: part, referenced: .column(relation.id, column), kind: .automatic))
    }
    if constraint.columns.isEmpty {
      result.append(
        Dependency(dependent: part, referenced: .object(relation.id), kind: .automatic))
    }
    switch constraint.kind {
    case .check(_, let bound): addObjects(in: bound, part, &result)
    case .primaryKey(let index), .unique(let index):
      result.append(Dependency(dependent: .object(index), referenced: part, kind: .internal))
    case .exclude(let id):
      result.append(Dependency(dependent: .object(id), referenced: part, kind: .internal))
      guard let index = index(id) else { break }
      for key in index.keys { addObjects(in: key.bound, part, &result) }
      if let predicate = index.predicate { addObjects(in: predicate.bound, part, &result) }
    case .foreignKey(let key):
      for column in key.targetColumns {
        result.append(
          Dependency(dependent: part, referenced: .column(key.target, column), kind: .normal))
      }
      result.append(
        Dependency(dependent: part, referenced: .object(key.targetIndex), kind: .normal))
    }
  }

  private func addDependencies(of index: IndexDefinition, to result: inout [Dependency]) {
    if let parent = index.parent {
      result.append(
        Dependency(dependent: .object(index.id), referenced: .object(parent), kind: .automatic))
    }
    for owner in index.providers {
      guard let id = extensionObject(named: owner, in: index.schema) else { continue }
      result.append(
        Dependency(dependent: .object(index.id), referenced: .object(id), kind: .normal))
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
      result.append(
        Dependency(
          dependent: .object(index.id), referenced: .column(index.relation, column),
          kind: .automatic))
    }
    if columns.isEmpty {
      result.append(
        Dependency(
          dependent: .object(index.id), referenced: .object(index.relation), kind: .automatic))
    }
  }

  private func addDependencies(of type: UserType, to result: inout [Dependency]) {
    if let relation = type.relation {
      result.append(
        Dependency(dependent: .object(type.id), referenced: .object(relation), kind: .internal))
    } else if case .array(let element) = type.info.kind {
      result.append(
        Dependency(
          dependent: .object(type.id), referenced: .object(element.rawValue), kind: .internal))
      return
    } else {
      result.append(inSchema(type.id, type.schema))
    }
    if case .domain(let base) = type.info.kind { addCollation(of: base, .object(type.id), &result) }
    switch type.info.kind {
    case .domain(let base) where base.id >= .firstUserDefined:
      result.append(
        Dependency(
          dependent: .object(type.id), referenced: .object(base.id.rawValue), kind: .normal))
    case .range(let subtype, _):
      addCollation(of: SQLType(subtype).collated(type.range.collation), .object(type.id), &result)
      let needed = [
        subtype >= .firstUserDefined ? subtype.rawValue : nil,
        extensionObject(of: subtype, in: type.schema), type.range.differenceRoutine,
      ]
      for case let id? in needed {
        result.append(
          Dependency(dependent: .object(type.id), referenced: .object(id), kind: .normal))
      }
    case .multirange(let range):
      result.append(
        Dependency(
          dependent: .object(type.id), referenced: .object(range.rawValue), kind: .internal))
    case .composite(let fields) where type.relation == nil:
      for (index, field) in fields.enumerated() {
        addCollation(of: field.type, .field(type.id, index), &result)
      }
      for (index, field) in fields.enumerated() where field.type.id >= .firstUserDefined {
        result.append(
          Dependency(
            dependent: .field(type.id, index), referenced: .object(field.type.id.rawValue),
            kind: .normal))
      }
    default: break
    }
    if let domain = type.domain { add(domain.needs, of: .object(type.id), to: &result) }
    for check in type.domain?.checks ?? [] {
      result.append(
        Dependency(
          dependent: .domainCheck(type.id, check.name), referenced: .object(type.id),
          kind: .automatic))
      addObjects(in: check.bound, .domainCheck(type.id, check.name), &result)
    }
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
