/// Every field of a catalog object that holds the ID of another object must be listed here.
extension Renumbering {
  func object(_ old: CatalogObject) -> CatalogObject {
    switch old {
    case .schema(var new):
      (new.id, new.database) = (id(new.id), database)
      return .schema(new)
    case .extension(var new):
      (new.id, new.schema, new.database) = (id(new.id), id(new.schema), database)
      return .extension(new)
    case .relation(let old): return .relation(relation(old))
    case .index(let old): return .index(index(old))
    case .type(let old): return .type(userType(old))
    case .routine(let old): return .routine(routine(old))
    case .entry(let old): return .entry(entry(old))
    }
  }

  private func relation(_ old: Relation) -> Relation {
    var new = old
    (new.id, new.schema, new.heap) = (id(old.id), id(old.schema), id(old.heap))
    new.columns = old.columns.map(column)
    new.constraints = old.constraints.map(constraint)
    new.triggers = old.triggers.map(trigger)
    new.indexes = old.indexes.map(id)
    new.clusterIndex = old.clusterIndex.map(id)
    if case .index(let index, let columns) = old.replicaIdentity {
      new.replicaIdentity = .index(id(index), columns: columns)
    }
    new.parents = old.parents.map(id)
    new.owner = old.owner.map { (id($0.relation), $0.attribute) }
    if let view = old.view {
      new.view?.names = names(view.names)
      new.view?.columns = Set(view.columns.map(address))
    }
    for (position, key) in (old.partitioning?.keys ?? []).enumerated() {
      new.partitioning?.keys[position].bound = expression(key.bound)
    }
    new.partitionBound = old.partitionBound.map(partitionBound)
    return new
  }

  private func column(_ old: RelationColumn) -> RelationColumn {
    var new = old
    new.type = type(old.type)
    if let given = old.defaultValue {
      new.defaultValue?.bound = expression(given.bound)
      new.defaultValue?.sequence = given.sequence.map(id)
    }
    return new
  }

  private func constraint(_ old: Constraint) -> Constraint {
    var new = old
    new.id = id(old.id)
    switch old.kind {
    case .check(let syntax, let bound): new.kind = .check(syntax, expression(bound))
    case .primaryKey(let index): new.kind = .primaryKey(index: id(index))
    case .unique(let index): new.kind = .unique(index: id(index))
    case .exclude(let index): new.kind = .exclude(index: id(index))
    case .foreignKey(var key):
      (key.target, key.targetIndex) = (id(key.target), id(key.targetIndex))
      new.kind = .foreignKey(key)
    }
    return new
  }

  private func trigger(_ old: Trigger) -> Trigger {
    var new = old
    (new.id, new.routine, new.parent) = (id(old.id), id(old.routine), old.parent.map(id))
    (new.referencedTable, new.dependencies) = (old.referencedTable.map(id), needs(old.dependencies))
    return new
  }

  private func needs(_ old: DefinitionDependencies) -> DefinitionDependencies {
    DefinitionDependencies(
      objects: Set(old.objects.map(id)), columns: Set(old.columns.map(address)))
  }

  private func partitionBound(_ old: Partitioning.Bound) -> Partitioning.Bound {
    func limits(_ limits: [Partitioning.Limit]) -> [Partitioning.Limit] {
      limits.map { if case .value(let old) = $0 { .value(value(old)) } else { $0 } }
    }
    switch old {
    case .list(let values): return .list(values.map(value))
    case .range(let from, let to): return .range(from: limits(from), to: limits(to))
    case .isDefault, .hash: return old
    }
  }

  private func names(_ old: NameTable) -> NameTable {
    var new = old
    new.relations = old.relations.mapValues(id)
    new.columns = Dictionary(uniqueKeysWithValues: old.columns.map { (id($0.key), $0.value) })
    new.types = old.types.mapValues(typeID)
    new.objects = Set(old.objects.map(id))
    return new
  }

  private func address(_ old: ColumnAddress) -> ColumnAddress {
    ColumnAddress(relation: id(old.relation), attribute: old.attribute)
  }

  private func index(_ old: IndexDefinition) -> IndexDefinition {
    var new = old
    (new.id, new.schema, new.relation) = (id(old.id), id(old.schema), id(old.relation))
    (new.storage, new.parent) = (id(old.storage), old.parent.map(id))
    for position in old.keys.indices {
      new.keys[position].bound = expression(old.keys[position].bound)
    }
    new.predicate = old.predicate.map { ($0.syntax, expression($0.bound)) }
    return new
  }

  private func userType(_ old: UserType) -> UserType {
    var new = old
    (new.schema, new.relation) = (id(old.schema), old.relation.map(id))
    (new.info.id, new.info.arrayID) = (typeID(old.info.id), typeID(old.info.arrayID))
    switch old.info.kind {
    case .array(let element): new.info.kind = .array(element: typeID(element))
    case .domain(let base): new.info.kind = .domain(base: type(base))
    case .composite(let fields): new.info.kind = .composite(fields: fields.map(field))
    case .range(let subtype, let multirange):
      new.info.kind = .range(subtype: typeID(subtype), multirange: typeID(multirange))
      new.range.collation = type(SQLType.text.collated(old.range.collation)).collation
      new.range.differenceRoutine = old.range.differenceRoutine.map(id)
    case .multirange(let range): new.info.kind = .multirange(range: typeID(range))
    case .base, .pseudo, .enumeration: break
    }
    if let domain = old.domain { new.domain?.needs = needs(domain.needs) }
    for (position, check) in (old.domain?.checks ?? []).enumerated() {
      new.domain?.checks[position].bound = expression(check.bound)
    }
    return new
  }

  private func routine(_ old: Routine) -> Routine {
    var new = old
    (new.id, new.schema, new.result) = (id(old.id), id(old.schema), type(old.result))
    for (position, parameter) in old.parameters.enumerated() {
      new.parameters[position].type = type(parameter.type)
    }
    (new.referencedObjects, new.dependencies) = (
      Set(old.referencedObjects.map(id)), needs(old.dependencies)
    )
    if case .aggregate(var aggregate) = old.body {
      aggregate.stateType = type(aggregate.stateType)
      aggregate.moving = aggregate.moving.map { (type($0.type), $0.initial) }
      new.body = .aggregate(aggregate)
    }
    return new
  }

  /// An entry kind needs a case only if it stores IDs besides its container and dependencies.
  private func entry(_ old: CatalogEntry) -> CatalogEntry {
    var new = old
    new.id = id(old.id)
    // A container that was not copied is the source database itself.
    new.container = id(old.container) == old.container ? database : id(old.container)
    new.requiredObjects = Set(old.requiredObjects.map(id))
    new.requiredColumns = Set(old.requiredColumns.map(address))
    switch old.kind {
    case .policy:
      var policy = Policy(new)
      if let known = policy.filter?.names { policy.filter?.names = names(known) }
      if let known = policy.check?.names { policy.check?.names = names(known) }
      return policy.entry
    case .statistics, .publishedTable:
      new.expressions = new.expressions.map { expression in
        var copy = expression
        copy.names = expression.names.map(names)
        return copy
      }
      return new
    case .searchConfiguration:
      new.searchMappings = new.searchMappings.mapValues { dictionaries in
        dictionaries.map { ObjectID($0).map { String(id($0)) } ?? $0 }
      }
      return new
    case .cast:
      guard var cast = UserCast(new) else { return new }
      (cast.source, cast.target) = (typeID(cast.source), typeID(cast.target))
      if case .function(let function) = cast.method { cast.method = .function(id(function)) }
      new = cast.entry(in: database)
      new.comment = old.comment
      return new
    case .defaultPrivileges:
      var rules = DefaultPrivileges(new)
      rules.schema = id(rules.schema)
      rules.home = rules.schema == 0 ? database : rules.schema
      return rules.entry
    default: return new
    }
  }
}
