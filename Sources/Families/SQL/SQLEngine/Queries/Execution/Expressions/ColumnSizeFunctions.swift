import EngineAPI

/// `pg_column_size` and `pg_column_compression`, computed by the rules of ``TupleLayout``.
///
/// A computed value has a four-byte header and is never compressed. A table's column has the form
/// in which it is stored.
///
/// **Differs:** a column's value is compressed as if it were the only large value in its row.
enum ColumnSizeFunctions {
  static let functions: [FunctionDefinition] = [
    typedFunction("pg_column_size(any) int4", .stable) { a, types, context in
      if case .record(let record) = a[0] { return .int(sizeBytes(of: record, context)) }
      let column = layout(of: types.arguments[0], context)
      return .int(column.dataSizeBytes(of: a[0]) + (column.isVariable ? 4 : 0))
    },
    function("pg_column_compression(any) text", .stable) { _, _ in .null },
  ]

  /// The body of one of the functions for a table's column; nil for any other function.
  static func body(
    of name: String, for attribute: Int, of table: Relation, _ session: any StorageContext
  )
    -> ScalarBody?
  {
    guard functions.contains(where: { $0.name == name }) else { return nil }
    var whole = TupleLayout(table, session)
    whole.columns = [whole.columns[attribute]]
    let (layout, column) = (whole, whole.columns[0])
    let wantsSize = name == "pg_column_size"
    return { a, _ in
      let toasted = layout.tuple(of: a).toasted.first
      guard wantsSize else { return toasted?.isCompressed == true ? .text("pglz") : .null }
      return .int(
        toasted?.sizeBytes ?? column.storedSizeBytes(data: column.dataSizeBytes(of: a[0])))
    }
  }

  private static func layout(of type: SQLType, _ context: EvaluationContext) -> ColumnLayout {
    let catalog = context.catalog
    return ColumnLayout(catalog.typeInfo(type.id).map { TypeLayout($0, lookUp: catalog.typeInfo) })
  }

  /// A table's row keeps its compressed values, but has no TOAST pointers.
  private static func sizeBytes(of record: SQLRecord, _ context: EvaluationContext) -> Int {
    let row = TupleLayout(columns: record.fields.map { layout(of: $0.type, context) })
    let toasted = record.type == .record ? [] : row.tuple(of: record.values).toasted
    var end = 0
    for (attribute, (column, value)) in zip(row.columns, record.values).enumerated()
    where !value.isNull {
      if let packed = toasted.first(where: { $0.attribute == attribute && $0.isCompressed }) {
        end =
          end.aligned(to: column.alignmentBytes) + packed.sizeBytes + (packed.isExternal ? 4 : 0)
      } else {
        end = column.end(after: end, data: column.dataSizeBytes(of: value))
      }
    }
    return row.headerSizeBytes(hasNulls: record.values.contains(where: \.isNull)) + end
  }
}
