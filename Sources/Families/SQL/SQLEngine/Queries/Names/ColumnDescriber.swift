import EngineAPI
import SQLSyntax

/// Describes result columns, both for display and for drivers.
struct ColumnDescriber {
  let session: any BindingContext

  /// - Parameter source: the table column that it comes from.
  func column(_ name: String, _ type: SQLType, of source: (ObjectID, Int)? = nil) -> Column {
    var base = session.typeCatalog.baseType(of: type)
    if base.id == .unknown { base = .text }
    var numbers = ColumnTypeIDs(
      type: session.typeCatalog.oid(of: base.id),
      sizeBytes: session.typeCatalog.typeInfo(base.id)?.length ?? -1,
      modifier: base.modifier)
    if let source, source.1 >= 0 {
      (numbers.table, numbers.attributeNumber) = (session.oids.oid(of: source.0), source.1 + 1)
    }
    return Column(
      name, type: session.typeCatalog.displayName(of: type), kind: kind(of: type), typeIDs: numbers)
  }

  func kind(of type: SQLType) -> Column.Kind {
    switch type.id {
    case .bool: .boolean
    case .json, .jsonb: .json
    case .bytea: .bytes
    case .int2, .int4, .int8, .float4, .float8, .numeric, .oid: .number
    default: .text
    }
  }
}
