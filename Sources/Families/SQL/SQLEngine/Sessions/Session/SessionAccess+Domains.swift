import EngineAPI

/// Gives decoded type IDs the ``TypeID/base`` that the catalog knows.
extension SessionAccess {
  func resolved(_ id: TypeID) -> TypeID { id < .firstUserDefined ? id : typeInfo(id)?.id ?? id }

  func resolved(type: SQLType) -> SQLType {
    var type = type
    type.id = resolved(type.id)
    return type
  }

  func resolved(field: TypeInfo.Field) -> TypeInfo.Field {
    TypeInfo.Field(name: field.name, type: resolved(type: field.type))
  }

  func resolved(value: SQLValue) -> SQLValue {
    switch value {
    case .array(var array) where array.elementType >= .firstUserDefined:
      array.elementType = resolved(array.elementType)
      array.elements = array.elements.map(resolved(value:))
      return .array(array)
    case .record(var record):
      record.fields = record.fields.map(resolved(field:))
      record.values = record.values.map(resolved(value:))
      return .record(record)
    default: return value
    }
  }

  /// Resolves the IDs in a table's decoded arrays and rows, where they affect comparisons.
  /// - Parameter first: the first row version that needs it.
  func resolveValues(of table: Relation, in heap: Heap?, from first: Int = 0) {
    for (attribute, column) in table.columns.enumerated()
    where column.type.id.base >= .firstUserDefined && holdsOrderedDomain(column.type.id) {
      for page in heap?.pages.dropFirst(first / HeapPage.rowCountMax) ?? [] {
        page.map(attribute) { _, value in resolved(value: value) }
      }
    }
  }

  private func holdsOrderedDomain(_ id: TypeID) -> Bool {
    guard id >= .firstUserDefined else { return false }
    switch typeInfo(id)?.kind {
    case .domain(let base): return base.id.hasOwnTextOrder || holdsOrderedDomain(base.id)
    case .array(let element): return holdsOrderedDomain(element)
    case .composite(let fields): return fields.contains { holdsOrderedDomain($0.type.id) }
    default: return false
    }
  }
}
