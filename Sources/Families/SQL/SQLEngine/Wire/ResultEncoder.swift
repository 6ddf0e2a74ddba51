import EngineAPI

/// Describes result columns, and encodes values in the format and encoding that the client
/// requested.
struct ResultEncoder {
  let session: SQLSession

  // Results.

  /// A column of a result, as people and as drivers are told of it.
  /// - Parameter source: the column of a table that it shows.
  func column(_ name: String, _ type: SQLType, of source: (ObjectID, Int)? = nil) -> Column {
    var base = session.access.baseType(of: type)
    if base.id == .unknown { base = .text }
    var numbers = ColumnNumbers(
      type: base.id.rawValue, sizeBytes: session.access.typeInfo(base.id)?.length ?? -1,
      modifier: base.modifier)
    if let source, source.1 >= 0 {
      (numbers.table, numbers.place) = (source.0, source.1 + 1)
    }
    return Column(
      name, type: session.access.displayName(of: type), kind: kind(of: type), numbers: numbers)
  }

  /// Encodes a non-null result value in the format that the client requested.
  func cell(_ value: SQLValue, _ type: SQLType, at column: Int, _ forms: ResultForms?)
    throws(EngineError) -> [UInt8]
  {
    guard let forms else { return try TextForm.printed(value, as: type, &session.evaluation) }
    let isBinary = forms.isBinary(at: column)
    let bytes =
      isBinary
      ? try BinaryForm.printed(value, as: type, &session.evaluation)
      : try TextForm.printed(value, as: type, &session.evaluation)
    guard let clientEncoding = session.settings.clientEncoding else { return bytes }
    if isBinary, session.access.typeInfo(session.access.baseType(of: type).id)?.category != .string
    {
      return bytes
    }
    return try clientEncoding.encoded(bytes)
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
