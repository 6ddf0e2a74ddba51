import EngineAPI

/// The properties of other objects on which a temporary object's values and expressions rely.
///
/// On one node, DDL that changes them converts the temporary object or is refused. A gateway's DDL
/// cannot see other sessions, so each session compares them when it installs a catalog.
struct TemporaryAssumptions {
  private enum Property: Equatable {
    case column(SQLType, Collation?)
    case fields([TypeInfo.Field])
    case domain(isNotNull: Bool, checks: [String])
    case parent(columns: [TypeInfo.Field], notNull: [Bool], checks: [ObjectID])
  }

  private var properties: [CatalogPart: Property] = [:]

  init(of object: CatalogObject, in catalog: Catalog) {
    let parents = catalog.relation(object.id)?.parents ?? []
    var pending = catalog.dependencies(of: object).map(\.referenced)
    var seen: Set<CatalogPart> = []
    while let part = pending.popLast() {
      guard seen.insert(part).inserted, let needed = catalog.objects[part.object] else { continue }
      if case .type(let type) = needed {
        pending += catalog.dependencies(of: needed).map(\.referenced)
        if case .composite(let fields) = type.info.kind {
          pending += fields.map { CatalogPart.object($0.type.id.rawValue) }
        }
      } else if !part.isPart, !parents.contains(part.object) {
        continue
      }
      properties[part] = Self.property(of: part, in: catalog)
    }
  }

  func hold(in catalog: Catalog) -> Bool {
    properties.allSatisfy { Self.property(of: $0.key, in: catalog) == $0.value }
  }

  private static func property(of part: CatalogPart, in catalog: Catalog) -> Property? {
    switch (part, catalog.objects[part.object]) {
    case (.column(_, let attribute), .relation(let table)?):
      guard table.columns.indices.contains(attribute) else { return nil }
      let column = table.columns[attribute]
      return column.isDropped ? nil : .column(column.type, column.type.collation)
    case (_, .relation(let table)?):
      let columns = table.columns.filter { !$0.isDropped }
      let checks = table.constraints.filter { if case .check = $0.kind { true } else { false } }
      return .parent(
        columns: columns.map { TypeInfo.Field(name: $0.name, type: $0.type) },
        notNull: columns.map(\.isNotNull), checks: checks.map(\.id))
    case (_, .type(let type)?):
      if case .composite(let fields) = type.info.kind { return .fields(fields) }
      guard let domain = type.domain else { return nil }
      return .domain(
        isNotNull: domain.isNotNull, checks: domain.checks.filter(\.isValidated).map(\.name))
    default: return nil
    }
  }
}
