/// Drops the dependents of temporary objects, which were not logged and so are gone after recovery.
/// A clean session exit would have dropped them.
///
/// The cleanup is not logged either. Each recovery repeats it until the next checkpoint, and may
/// find that a later statement has logged a table or type in its cleaned state.
struct OrphanCleanup {
  let session: SQLSession

  func dropDefinitions() {
    while let orphan = firstOrphan {
      // A part that has an owner, such as a partition's index, has no plan of its own.
      let plan = try? DropPlan(session.catalog, [orphan.cause])
      let parts = plan?.targets.map(\.part) ?? []
      for part in parts { session.dropper.discard(part) }
      if !parts.contains(orphan.part) { session.dropper.discard(orphan.part) }
    }
  }

  /// A part to drop, and the object from which the drop cascades.
  private var firstOrphan: (part: CatalogPart, cause: CatalogPart)? {
    let catalog = session.catalog
    // There are hundreds of built-in objects, and none depends on a user object.
    for object in catalog.sorted where object.id >= Catalog.firstUserID {
      if hasLostColumn(object) { return (.object(object.id), .object(object.id)) }
      let broken = catalog.dependencies(of: object).first {
        catalog.objects[$0.referenced.object] == nil && catalog.objects[$0.dependent.object] != nil
      }
      if let broken { return (broken.dependent, .object(broken.referenced.object)) }
    }
    return nil
  }

  /// Whether an earlier cleanup dropped this index or view together with a column.
  private func hasLostColumn(_ object: CatalogObject) -> Bool {
    switch object {
    case .index(let index):
      return session.catalog.relation(index.relation)?.indexes.contains(index.id) != true
    case .relation(let relation):
      return (relation.view?.columns ?? []).contains { address in
        guard let columns = session.catalog.relation(address.relation)?.columns,
          columns.indices.contains(address.attribute)
        else { return false }
        let column = columns[address.attribute]
        return column.isDropped && isMissing(column.type)
      }
    default: return false
    }
  }

  private func isMissing(_ type: SQLType) -> Bool {
    type.id >= .firstUserDefined && session.access.typeInfo(type.id) == nil
  }

  /// Removes the fields of missing types from a table's composite values.
  func dropStoredFields(in table: Relation) {
    guard let heap = session.database.heaps[table.heap] else { return }
    for (attribute, column) in table.liveColumns where holdsRecords(column.type.id) {
      let isAffected = (0..<heap.versionCount).contains {
        !heap.version($0).isRemoved && hasLostField(heap.value($0, attribute))
      }
      guard isAffected else { continue }
      for page in heap.pages { page.map(attribute) { _, value in cleaned(value) } }
      session.database.statistics.forget(heap.id)
    }
  }

  private func holdsRecords(_ id: TypeID) -> Bool {
    guard id >= .firstUserDefined else { return false }
    switch session.access.typeInfo(id)?.kind {
    case .composite: return true
    case .domain(let base): return holdsRecords(base.id)
    case .array(let element): return holdsRecords(element)
    default: return false
    }
  }

  private func hasLostField(_ value: SQLValue) -> Bool {
    switch value {
    case .array(let array): array.elements.contains(where: hasLostField)
    case .record(let record):
      record.fields.contains { isMissing($0.type) } || record.values.contains(where: hasLostField)
    default: false
    }
  }

  private func cleaned(_ value: SQLValue) -> SQLValue {
    switch value {
    case .array(var array):
      array.elements = array.elements.map(cleaned)
      return .array(array)
    case .record(var record):
      record.values = record.values.map(cleaned)
      let kept = zip(record.fields, record.values).filter { !isMissing($0.0.type) }
      // A value that matches its type has lost nothing, even if it names an outdated field type.
      if case .composite(let fields)? = session.access.typeInfo(record.type)?.kind,
        fields.count == kept.count
      {
        (record.fields, record.values) = (fields, kept.map(\.1))
      }
      return .record(record)
    default: return value
    }
  }
}
