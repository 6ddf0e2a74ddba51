import SQLSyntax

/// Sorts types, functions, and relations so that each follows the objects it depends on.
struct DumpOrder {
  private(set) var objects: [CatalogObject] = []
  private let catalog: Catalog
  private let schemas: Set<ObjectID>
  private var seen: Set<ObjectID> = []

  init(_ catalog: Catalog, schemas: Set<ObjectID>) {
    self.catalog = catalog
    self.schemas = schemas
    for object in catalog.sorted { add(object) }
  }

  private mutating func add(_ object: CatalogObject) {
    guard schemas.contains(object.schemaID), isDefined(object), seen.insert(object.id).inserted
    else { return }
    for id in dependencies(of: object).sorted() where id != object.id {
      if let needed = catalog.objects[id] { add(needed) }
    }
    objects.append(object)
  }

  /// Whether an object needs its own definition. Row types and array types are created implicitly.
  private func isDefined(_ object: CatalogObject) -> Bool {
    switch object {
    case .type(let type):
      if case .multirange = type.info.kind {
        false
      } else {
        type.relation == nil && !type.info.isArray
      }
    case .relation(let relation):
      relation.kind != .composite && !relation.isTemporary
        && catalog.extensionID(of: relation) == nil
    case .routine(let routine): !routine.isNative
    default: false
    }
  }

  private func dependencies(of object: CatalogObject) -> Set<ObjectID> {
    var needs = Set(catalog.objectsNamedInDefaults(of: object))
    let oids = catalog.oids(around: object.id)
    func note(_ type: TypeID) {
      guard type >= .firstUserDefined, case .type(let found)? = catalog.objects[type.rawValue]
      else { return }
      if case .array(let element) = found.info.kind { return note(element) }
      if case .multirange(let range) = found.info.kind { return note(range) }
      needs.insert(found.relation ?? found.id)
    }
    switch object {
    case .type(let type):
      switch type.info.kind {
      case .composite(let fields): for field in fields { note(field.type.id) }
      case .domain(let base): note(base.id)
      case .range(let subtype, _):
        note(subtype)
        if let function = type.range.differenceRoutine { needs.insert(function) }
      default: break
      }
      needs.formUnion(type.domain?.needs.objects ?? [])
      for check in type.domain?.checks ?? [] { needs.formUnion(check.bound.namedObjects(oids)) }
    case .routine(let routine):
      for parameter in routine.parameters { note(parameter.type.id) }
      note(routine.result.id)
      needs.formUnion(routine.referencedObjects.union(routine.dependencies.objects))
      if case .aggregate(let aggregate) = routine.body {
        for name in [aggregate.transition, aggregate.final].compactMap({ $0 }) {
          needs.formUnion(catalog.routines(named: name.name.text).map(\.id))
        }
      }
    case .relation(let relation):
      needs.formUnion(relation.parents)
      for key in relation.partitioning?.keys ?? [] { needs.formUnion(key.bound.namedObjects(oids)) }
      if let view = relation.view {
        needs.formUnion(view.dependencies)
        for type in view.names.types.values { note(type) }
      }
      for (_, column) in relation.liveColumns {
        note(column.type.id)
        guard let value = column.defaultValue, column.identity == nil else { continue }
        needs.formUnion(value.bound.namedObjects(oids))
      }
      for constraint in relation.constraints {
        if case .check(_, let bound) = constraint.kind { needs.formUnion(bound.namedObjects(oids)) }
      }
    default: break
    }
    // A range constructor or multirange type is created implicitly with its range type.
    for id in needs {
      if let routine = catalog.routine(id), routine.isNative { note(routine.result.id) }
      note(TypeID(id))
    }
    return needs
  }
}
