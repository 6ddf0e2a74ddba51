import EngineAPI

/// Describes result columns, and encodes values in the format and encoding that the client
/// requested.
struct ResultEncoder {
  let session: SQLSession

  // MARK: - Results

  /// Describes a result column, both for display and for drivers.
  /// - Parameter source: the table column that it comes from.
  func column(_ name: String, _ type: SQLType, of source: (ObjectID, Int)? = nil) -> Column {
    var base = session.access.baseType(of: type)
    if base.id == .unknown { base = .text }
    var numbers = ColumnTypeIDs(
      type: session.access.oid(of: base.id),
      sizeBytes: session.access.typeInfo(base.id)?.length ?? -1,
      modifier: base.modifier)
    if let source, source.1 >= 0 {
      (numbers.table, numbers.attributeNumber) = (session.oids.oid(of: source.0), source.1 + 1)
    }
    return Column(
      name, type: session.access.displayName(of: type), kind: kind(of: type), typeIDs: numbers)
  }

  /// Encodes a non-null result value in the format that the client requested.
  func cell(_ value: SQLValue, _ type: SQLType, at column: Int, _ forms: ResultFormats?)
    throws(EngineError) -> [UInt8]
  {
    let encoding = forms == nil ? nil : session.settings.clientEncoding
    guard forms?.isBinary(at: column) == true else {
      let text = try TextForm.printed(value, as: type, &session.evaluation)
      return try encoding?.encoded(text) ?? text
    }
    guard let encoding else { return try BinaryForm.printed(value, as: type, &session.evaluation) }
    var context = session.evaluation
    context.binaryEncoding = encoding
    return try BinaryForm.printed(value, as: type, &context)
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
