/// A key of the catalog's inverted index, which finds objects by something other than their ID or
/// qualified name. See ``Catalog/objects(with:)``.
enum CatalogTerm: Hashable {
  /// The object, or one of its constraints or triggers, has this name in some schema.
  case name(String)
  /// The object contains the constraint or trigger with this ID.
  case part(ObjectID)
  /// The object references the object with this ID. Complete for relations, indexes and row types.
  /// For a `regclass` constant, the value is an OID.
  case reference(ObjectID)
  /// The object is the default partition of the table with this ID.
  case defaultPartition(ObjectID)
  /// The object is a table with a foreign key to the table with this ID.
  case foreignKey(ObjectID)
  case entry(CatalogEntry.Kind)
  /// The object is a schema.
  case schema
}

extension CatalogObject {
  /// The object's index terms. They depend only on the object, so removal finds the same ones.
  var terms: Set<CatalogTerm> {
    var terms: Set<CatalogTerm> = []
    var references: Set<ObjectID> = []
    switch self {
    case .schema: terms = [.schema]
    case .extension: break
    case .entry(let entry):
      terms = [.entry(entry.kind)]
      references = entry.requiredObjects.union(entry.requiredColumns.map(\.relation))
      if entry.container != 0 { references.insert(entry.container) }
    case .routine(let routine):
      terms = [.name(routine.name)]
      references = routine.referencedObjects.union(routine.dependencies.objects)
    case .type(let type):
      terms = [.name(type.name)]
      references = type.domain?.needs.objects ?? []
      for check in type.domain?.checks ?? [] {
        terms.insert(.name(check.name))
        references.formUnion(check.bound.namedObjects())
      }
    case .index(let index):
      terms = [.name(index.name)]
      for key in index.keys { references.formUnion(key.bound.namedObjects()) }
      references.formUnion(index.predicate?.bound.namedObjects() ?? [])
      if let parent = index.parent { references.insert(parent) }
    case .relation(let relation):
      terms = [.name(relation.name)]
      for part in relation.constraints { terms.formUnion([.name(part.name), .part(part.id)]) }
      for part in relation.triggers { terms.formUnion([.name(part.name), .part(part.id)]) }
      if relation.partitionBound?.isDefault == true {
        terms.formUnion(relation.parents.map(CatalogTerm.defaultPartition))
      }
      terms.formUnion(relation.referenceTargets.map(CatalogTerm.foreignKey))
      references = relation.references
    }
    for type in usedTypes where type >= .firstUserDefined { references.insert(type.rawValue) }
    return terms.union(references.map(CatalogTerm.reference))
  }

  private var usedTypes: [TypeID] {
    switch self {
    case .relation(let relation):
      return relation.columns.map(\.type.id) + (relation.view?.names.types.map(\.value) ?? [])
    case .routine(let routine): return routine.parameters.map(\.type.id) + [routine.result.id]
    case .type(let type):
      switch type.info.kind {
      case .array(let other), .range(let other, _): return [other]
      case .domain(let base): return [base.id]
      case .composite(let fields): return fields.map(\.type.id)
      default: return []
      }
    default: return []
    }
  }
}

extension Relation {
  fileprivate var references: Set<ObjectID> {
    var found = Set(parents + (view?.dependencies ?? []))
    found.formUnion(triggers.compactMap(\.referencedTable))
    found.formUnion(triggers.flatMap(\.dependencies.parts).map(\.object))
    for key in partitioning?.keys ?? [] { found.formUnion(key.bound.namedObjects()) }
    if let owner { found.insert(owner.relation) }
    for column in columns { found.formUnion(column.defaultValue?.bound.namedObjects() ?? []) }
    for constraint in constraints {
      switch constraint.kind {
      case .check(_, let bound): found.formUnion(bound.namedObjects())
      case .foreignKey(let key): found.insert(key.target)
      case .primaryKey, .unique, .exclude: break
      }
    }
    return found
  }
}

extension Catalog {
  /// The sequences that belong to the columns of a table, oldest first.
  func sequences(ownedBy table: ObjectID) -> [Relation] {
    objects(with: .reference(table)).compactMap(relation).filter { $0.owner?.relation == table }
  }

  /// The relation that holds a constraint or a trigger.
  func holder(ofPart part: ObjectID) -> Relation? {
    (objects(with: .part(part)).first ?? system.table(ofIndex: part)).flatMap {
      relation($0)
    }
  }
}
