extension SystemKey {
  /// The objects from which rows with a value can come; nil if that may be any object.
  func scope(of value: Value, in catalog: Catalog, _ oids: OIDMap) -> Set<ObjectID>? {
    let value = if case .id(let oid) = value { Value.id(oids.id(of: oid)) } else { value }
    guard let found = objects(identifiedBy: value, in: catalog) else { return nil }
    var scope = Set(found.flatMap { Self.group(of: $0, in: catalog) })
    guard kind == .referenced else { return scope }
    if case .id(let id) = value, catalog.relation(id) == nil, catalog.index(id) == nil {
      return nil
    }
    let numbers = scope.union(scope.map(oids.oid(of:)))
    for id in numbers.flatMap({ catalog.objects(with: .reference($0)) }) {
      scope.formUnion(Self.group(of: id, in: catalog))
    }
    return scope
  }

  private func objects(identifiedBy value: Value, in catalog: Catalog) -> [ObjectID]? {
    switch value {
    case .name(let name):
      // The names of NOT NULL constraints and TOAST tables are generated, not stored.
      guard !name.hasSuffix("_not_null"), !name.hasPrefix("pg_toast_") else { return nil }
      let tables = [Catalog.systemSchema, Catalog.informationSchema].compactMap {
        SystemTables.id(of: name, in: $0)
      }
      let type = BuiltinTypes.byName[name].map { [$0.rawValue] } ?? []
      let functions = namesFunction ? SystemTables.builtinFunctionIDs[name] ?? [] : []
      return catalog.objects(with: .name(name)) + tables + type + functions
        + (name.hasPrefix("pg_")
          ? SystemIndex.all.map(\.definition).filter { $0.name == name }.map(\.id) : [])
    // OID 0 means "none" and can appear in any object's rows, but identifies no object.
    case .id(0): return attribute == 0 && kind == .own ? [] : nil
    case .id(let id):
      if id < Catalog.firstUserID || catalog.objects[id] != nil { return [id] }
      // Other OIDs, such as those of column defaults, are derived from the owning object's OID.
      return catalog.holder(ofPart: id).map { [$0.id] }
    }
  }

  /// An object and those created and dropped with it: a relation's indexes, row type and array
  /// type.
  private static func group(of id: ObjectID, in catalog: Catalog) -> [ObjectID] {
    var main = id
    if case .type(let type)? = catalog.objects[main], case .array(let element) = type.info.kind {
      main = element.rawValue
    }
    if case .type(let type)? = catalog.objects[main], case .multirange(let range) = type.info.kind {
      return [id, main, type.info.arrayID.rawValue, range.rawValue]
    }
    switch catalog.objects[main] {
    case .index(let index): main = index.relation
    case .type(let type):
      guard let relation = type.relation else { return [id, main, type.info.arrayID.rawValue] }
      main = relation
    default: break
    }
    let types = catalog.rowType(of: main).map { [$0.id, $0.info.arrayID.rawValue] } ?? []
    return [id, main] + (catalog.relation(main)?.indexes ?? []) + types
      + SystemIndex.of(main).map(\.definition.id)
  }
}
